using System.Text.Json.Serialization;

namespace Blockchain.Infrastructure.Http;

// One object per command of the client's prompt, as --json prints it.

/// <summary>A transfer and its outcome.</summary>
/// <param name="Command">"transfer".</param>
/// <param name="Txid">Id of the transfer.</param>
/// <param name="From">The paying account.</param>
/// <param name="To">The account paid.</param>
/// <param name="Amount">Two decimals.</param>
/// <param name="Clock">Clock of the token.</param>
/// <param name="Client">Client of the token.</param>
/// <param name="Seq">Place in the request.</param>
/// <param name="Status">SUCCESS or ABORT.</param>
/// <param name="Reason">Why it was aborted; null for SUCCESS.</param>
/// <param name="Index">Index of the block.</param>
/// <param name="Hash">Hash of the block.</param>
/// <param name="BalanceBefore">The own balance when the transfer was asked for.</param>
/// <param name="BalanceAfter">The own balance when it had settled.</param>
/// <param name="Earlier">True for one that an earlier run had left unfinished; else left out.</param>
public sealed record TransferAnswer(
    string Command, string Txid, int From, int To, string Amount, long Clock, int Client, int Seq, string Status,
    string? Reason, long Index, string Hash, string? BalanceBefore, string? BalanceAfter,
    [property: JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] bool? Earlier = null) : CopyAnswer
{
    /// <summary>What else a setting has changed, or still needs; omitted for nothing.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string? Note { get; init; }

    /// <summary>The memo that was recorded.</summary>
    public string Memo { get; init; } = string.Empty;

    /// <summary>The idempotency key that was recorded; null for none.</summary>
    public string? Key { get; init; }

    /// <summary>True if an earlier command with the same key made the transfer; otherwise left out.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool Replayed { get; init; }
}

/// <summary>A transfer that has no block.</summary>
/// <param name="Command">"transfer" or "cancel".</param>
/// <param name="Txid">Null for a transfer that was not submitted.</param>
/// <param name="Status">READY or ABORT in a dry run; otherwise PENDING, CANCELLED or ABORT.</param>
public sealed record UnsettledAnswer(
    string Command, string? Txid, int From, int To, string Amount, string Status, string? Reason, string Memo,
    string? Key, bool DryRun) : CopyAnswer;

/// <summary>A list of payments.</summary>
/// <param name="Command">"pay".</param>
/// <param name="DryRun">Whether nothing was paid, and only looked what would be.</param>
/// <param name="Payments">One for each line.</param>
/// <param name="Total">Their sum.</param>
public sealed record PaymentsAnswer(string Command, bool DryRun, PaymentLine[] Payments, string Total) : CopyAnswer
{
    /// <summary>Ignored parts of the file, and rows that might not mean what they say.</summary>
    public string[] Warnings { get; init; } = [];
}

/// <summary>One line of <see cref="PaymentsAnswer"/>.</summary>
/// <param name="Line">Its place in the file, from 1.</param>
/// <param name="To">The account paid.</param>
/// <param name="Amount">Two decimals.</param>
/// <param name="Key">The payment key.</param>
/// <param name="Status">SUCCESS, ABORT, PAID_BEFORE, REFUSED, HELD, FORGIVEN, or in a dry run READY or PENDING.
/// </param>
/// <param name="Reason">Why it was aborted or refused, else null.</param>
/// <param name="Index">Index of the block; null for none.</param>
public sealed record PaymentLine(
    int Line, int To, string Amount, string Key, string Status, string? Reason, long? Index)
{
    /// <summary>The payer of a collection; otherwise omitted.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public int? From { get; init; }

    /// <summary>More about the row, such as a refund or the day of an earlier booking; otherwise omitted.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string? Note { get; init; }

    /// <summary>The row's memo.</summary>
    public string Memo { get; init; } = string.Empty;
}

/// <summary>One balance.</summary>
/// <param name="Command">"balance".</param>
/// <param name="Balance">Two decimals.</param>
public sealed record BalanceAnswer(string Command, int Account, string Balance) : CopyAnswer;

/// <summary>All balances.</summary>
/// <param name="Command">"balances".</param>
/// <param name="Accounts">The accounts, by number.</param>
/// <param name="Total">Their sum.</param>
public sealed record BalancesAnswer(string Command, BalanceLine[] Accounts, string Total) : CopyAnswer;

/// <summary>One account of <see cref="BalancesAnswer"/>.</summary>
/// <param name="Balance">Two decimals.</param>
public sealed record BalanceLine(int Id, string Name, string Balance)
{
    /// <summary>The owner's name for people; omitted for none.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string? DisplayName { get; init; }
}

/// <summary>An account's guardians, allowances and open approvals.</summary>
/// <param name="Command">"mandate".</param>
/// <param name="Mandate">What <c>GET /mandate</c> returns.</param>
public sealed record MandateAnswer(string Command, System.Text.Json.JsonElement Mandate);

/// <summary>Blocks of the own chain.</summary>
/// <param name="Command">"chain", "block" or "history".</param>
/// <param name="Blocks">The blocks, by index.</param>
/// <param name="Earlier">How many more there are before them; null for "block".</param>
public sealed record ChainAnswer(
    string Command, BlockDto[] Blocks,
    [property: JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] long? Earlier = null) : CopyAnswer
{
    /// <summary>For "history": the booking time of each block, in UTC.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public DateTime[]? Dates { get; init; }
}

/// <summary>The request queue.</summary>
/// <param name="Command">"queue".</param>
/// <param name="Entries">The requests, earliest first.</param>
/// <param name="Waiting">Own transfers that wait for the next request.</param>
public sealed record QueueAnswer(string Command, QueueEntryDto[] Entries, int Waiting)
{
    /// <summary>The ids of the held transfers; null for none.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string[]? Held { get; init; }
}

/// <summary>Why the own request waits.</summary>
/// <param name="Command">"why".</param>
/// <param name="Token">The own token, "(clock,client)"; null for none.</param>
/// <param name="State">In words.</param>
/// <param name="Conditions">What must hold.</param>
public sealed record WhyAnswer(string Command, string? Token, string State, ConditionLine[] Conditions)
{
    /// <summary>The members that this client ignores; omitted for none.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public IgnoredPeerDto[]? Ignored { get; init; }
}

/// <summary>One condition of <see cref="WhyAnswer"/>.</summary>
/// <param name="Because">What makes it so.</param>
public sealed record ConditionLine(bool Holds, string Condition, string Because);

/// <summary>The clock and where the client stands.</summary>
/// <param name="Command">"clock".</param>
/// <param name="Client">Own number.</param>
/// <param name="Clock">The Lamport clock.</param>
/// <param name="Phase">Where the client stands.</param>
/// <param name="Epoch">The view installed; 0 for none.</param>
/// <param name="Settled">Settled blocks.</param>
/// <param name="Provisional">Blocks known and not settled.</param>
/// <param name="Pending">Transfers accepted and not settled.</param>
public sealed record ClockAnswer(
    string Command, int Client, long Clock, string Phase, int Epoch, int[] Members, long Settled, int Provisional,
    int Pending);

/// <summary>The other members.</summary>
/// <param name="Command">"peers".</param>
public sealed record PeersAnswer(string Command, PeerLine[] Peers)
{
    /// <summary>The other clients that follow from outside the view; none if the bank cannot be asked.</summary>
    public PeerLine[] Followers { get; init; } = [];
}

/// <summary>One member of <see cref="PeersAnswer"/>.</summary>
/// <param name="Endpoint">Where it listens.</param>
/// <param name="Direct">Whether frames go directly; through the bank otherwise.</param>
public sealed record PeerLine(int Id, string Name, string Endpoint, bool Direct);

/// <summary>An audit of the own chain.</summary>
/// <param name="Command">"verify".</param>
/// <param name="Valid">Whether nothing is wrong.</param>
/// <param name="Blocks">Blocks that are right, from index 0.</param>
/// <param name="Head">Hash of the last of them.</param>
/// <param name="Total">Sum of the balances there.</param>
/// <param name="Comparison">How the chain stands to the bank's.</param>
/// <param name="FaultIndex">Index of the first bad block; null for none.</param>
/// <param name="Explanation">What is wrong with it; null for nothing.</param>
public sealed record VerifyAnswer(
    string Command, bool Valid, long Blocks, string Head, string Total, string Comparison, long? FaultIndex,
    string? Explanation)
{
    /// <summary>The last block's index and the start of its hash, to compare with another member's.</summary>
    public string? Code { get; init; }

    /// <summary>The account that last confirmed this chain; null for none.</summary>
    public string? ConfirmedBy { get; init; }

    /// <summary>The last block that it confirmed.</summary>
    public long? ConfirmedBlock { get; init; }

    /// <summary>When it did.</summary>
    public DateTimeOffset? ConfirmedAt { get; init; }

    /// <summary>An account that has signed another hash for one of this chain's blocks; null for none.</summary>
    public string? DisputedBy { get; init; }
}

/// <summary>Accounts, chain and queue.</summary>
/// <param name="Command">"all".</param>
public sealed record AllAnswer(string Command, BalancesAnswer Balances, ChainAnswer Chain, QueueAnswer Queue);

/// <summary>Lines of text.</summary>
/// <param name="Command">"help", "log", "trace" or "delay".</param>
public sealed record LinesAnswer(string Command, string[] Lines);
