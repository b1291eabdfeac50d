using System.Globalization;
using System.Text.Json;
using System.Text.Json.Serialization;
using Blockchain.Core.Bytes;

namespace Blockchain.Infrastructure.Http;

/// <summary>An account.</summary>
/// <param name="Name">Name of the client that owns it.</param>
/// <param name="Balance">What it holds, with two decimals.</param>
/// <param name="PublicKey">130 hexadecimal digits.</param>
public sealed record AccountDto(int Id, string Name, string Balance, string PublicKey) : IJsonOnDeserialized
{
    /// <summary>Whether a client passes the bank's answer on although its chain does not confirm it yet.</summary>
    [JsonIgnore]
    public bool IsUnverified { get; init; }

    /// <summary>How far below zero the balance may go; omitted for none.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string? CreditLimit { get; init; }

    /// <summary>True for a closed account; otherwise omitted.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool Closed { get; init; }

    /// <summary>The owner's name for people; omitted for none.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string? DisplayName { get; init; }

    /// <summary>True for an imported account that its member has not claimed; otherwise omitted.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool Managed { get; init; }

    /// <summary>Its guardians and allowances; omitted for none.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public MandateDto? Mandate { get; init; }

    void IJsonOnDeserialized.OnDeserialized()
    {
        const NumberStyles Signed = NumberStyles.AllowDecimalPoint | NumberStyles.AllowLeadingSign;
        if (Id <= 0 || !Characters.AreWellFormed(Name)
            || !decimal.TryParse(Balance, Signed, CultureInfo.InvariantCulture, out _))
        {
            throw new JsonException("an account has a number, a name and a balance");
        }
    }
}

/// <summary>What moved, or was meant to move, on an account.</summary>
/// <param name="Entries">In the order of the ledger.</param>
/// <param name="Next">The <c>from</c> with which to go on; null when there is no more.</param>
public sealed record HistoryDto(int Account, HistoryEntryDto[] Entries, long? Next);

/// <summary>One line of an account's history.</summary>
/// <param name="Index">Index of the block.</param>
/// <param name="Kind">The kind of the block.</param>
/// <param name="Txid">The transfer; null for OPEN.</param>
/// <param name="From">The paying account; null for OPEN.</param>
/// <param name="To">The account paid; null for OPEN.</param>
/// <param name="Amount">With two decimals.</param>
/// <param name="Status">SUCCESS or ABORT; null for OPEN.</param>
/// <param name="Reason">Why ABORT, else null.</param>
/// <param name="Memo">The sender's note; null for OPEN.</param>
/// <param name="Timestamp">The maker's wall clock, ISO 8601, UTC.</param>
public sealed record HistoryEntryDto(
    long Index,
    string Kind,
    string? Txid,
    int? From,
    int? To,
    string Amount,
    string? Status,
    string? Reason,
    string? Memo,
    string Timestamp);

/// <summary>A member of a view.</summary>
/// <param name="Endpoint">Where it listens; empty while the bank does not know.</param>
public sealed record MemberDto(int Id, string Endpoint);

/// <summary>A view.</summary>
/// <param name="Index">Index of its block.</param>
/// <param name="Hash">Hash of its block.</param>
/// <param name="Clock">Clock of its block.</param>
/// <param name="Members">Ascending by id.</param>
public sealed record ViewDto(int Epoch, long Index, string Hash, long Clock, MemberDto[] Members)
{
    /// <summary>The connected followers outside the view, ascending by id. Only <c>GET /members</c> has them.</summary>
    public MemberDto[]? Followers { get; init; }
}

/// <summary>The bank's word that its ledger reaches a block.</summary>
/// <param name="Index">Index of the block.</param>
/// <param name="Signature">The bank's signature, 128 hexadecimal digits.</param>
public sealed record CheckpointDto(long Index, string Hash, string Signature);

/// <summary>A checkpoint and what is needed to check it.</summary>
/// <param name="Index">Index of the block.</param>
/// <param name="Ledger">Hash of the ledger's first block.</param>
public sealed record LedgerCheckpointDto(long Index, string Hash, string Signature, string Ledger, string BankKey);

/// <summary>The last line of an exported ledger.</summary>
/// <param name="Kind">END.</param>
/// <param name="Blocks">How many blocks stand before it.</param>
/// <param name="Head">Hash of the last of them.</param>
/// <param name="Checkpoint">The latest of the bank that covers no more; null when there is none.</param>
public sealed record LedgerEndDto(string Kind, long Blocks, string Head, CheckpointDto? Checkpoint);

/// <summary>What shows that a payment stands in a ledger, without the ledger.</summary>
/// <param name="Kind">RECEIPT.</param>
/// <param name="Ledger">Hash of the ledger's first block.</param>
/// <param name="PayerKey">The public key of the paying account.</param>
/// <param name="Block">The payment.</param>
/// <param name="Request">Digests of all transfers that the payer signed together.</param>
/// <param name="Signature">The payer's signature over them.</param>
/// <param name="Following">Canonical bytes of the blocks behind it, up to the checkpoint.</param>
/// <param name="Checkpoint">The bank's signature over the place.</param>
public sealed record ReceiptDto(
    string Kind, string Ledger, string BankKey, string PayerKey, BlockDto Block, string[] Request, string Signature,
    string[] Following, CheckpointDto Checkpoint)
{
    /// <summary>Format 1 only: the canonical bytes of every transfer of the request.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string[]? Transfers { get; init; }
}

/// <summary>Some blocks of a ledger or chain.</summary>
/// <param name="Blocks">In order.</param>
/// <param name="Count">How many blocks there are in all.</param>
/// <param name="Head">Hash of the last of them.</param>
public sealed record LedgerPageDto(BlockDto[] Blocks, long Count, string Head)
{
    /// <summary>Only from a client whose download is unfinished: how many blocks the bank has at least.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public long? ExpectedCount { get; init; }
}

/// <summary>
/// A block. What its kind does not have is null. <c>index</c>, <c>previousHash</c>, <c>hash</c> and <c>settled</c> are
/// derived; all else is what is hashed.
/// </summary>
public sealed record BlockDto
{
    /// <summary>Place in the ledger, from 0.</summary>
    public required long Index { get; init; }

    /// <summary>The block format. Omitted for format 2, as in stored exports.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public int? Format { get; init; }

    /// <summary>OPEN, VIEW, TRANSFER, KEY, DEPOSIT, LIMIT, CLOSE or IMPORT.</summary>
    public required string Kind { get; init; }

    /// <summary>The view in which it was made.</summary>
    public required int Epoch { get; init; }

    /// <summary>Logical clock of its token.</summary>
    public required long Clock { get; init; }

    /// <summary>Client of its token; 0 for the bank.</summary>
    public required int Client { get; init; }

    /// <summary>Place in its request.</summary>
    public required int Seq { get; init; }

    /// <summary>TRANSFER: its id, 32 hexadecimal digits.</summary>
    public string? Txid { get; init; }

    /// <summary>TRANSFER: the paying account.</summary>
    public int? From { get; init; }

    /// <summary>TRANSFER: the account paid.</summary>
    public int? To { get; init; }

    /// <summary>TRANSFER and OPEN: how much, with two decimals.</summary>
    public string? Amount { get; init; }

    /// <summary>TRANSFER: SUCCESS or ABORT.</summary>
    public string? Status { get; init; }

    /// <summary>TRANSFER: why ABORT.</summary>
    public string? Reason { get; init; }

    /// <summary>TRANSFER: the sender's note.</summary>
    public string? Memo { get; init; }

    /// <summary>TRANSFER: the payer's own name for the payment, under which it is made once at most.</summary>
    public string? PaymentKey { get; init; }

    /// <summary>The maker's wall clock, ISO 8601, UTC, milliseconds.</summary>
    public required string Timestamp { get; init; }

    /// <summary>TRANSFER in format 3: the bank's booking time.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string? Booked { get; init; }

    /// <summary>TRANSFER: true for a withdrawal.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool Withdrawal { get; init; }

    /// <summary>TRANSFER: the id of the transfer that it refunds.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string? RefundOf { get; init; }

    /// <summary>TRANSFER: the id of the first transfer of its atomic batch.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string? Batch { get; init; }

    /// <summary>TRANSFER: the number of transfers in its atomic batch.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public int? BatchSize { get; init; }

    /// <summary>TRANSFER: true if the payee signed it, within an allowance.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool Collection { get; init; }

    /// <summary>TRANSFER: the id of the deposit that it corrects.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string? CorrectionOf { get; init; }

    /// <summary>TRANSFER: the idempotency key of the payee's failed collection that it pays.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string? PaysClaim { get; init; }

    /// <summary>TRANSFER: the setting that it makes instead of moving money.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public SettingDto? Setting { get; init; }

    /// <summary>DEPOSIT: its value date.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public DateOnly? ValueDate { get; init; }

    /// <summary>IMPORT: the account's credit limit.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string? CreditLimit { get; init; }

    /// <summary>IMPORT: the display name, the guardians, and the allowance if there is one.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public SettingDto[]? Settings { get; init; }

    /// <summary>OPEN, KEY, DEPOSIT, LIMIT, CLOSE and IMPORT: number of the account.</summary>
    public int? Account { get; init; }

    /// <summary>OPEN: name of the client.</summary>
    public string? Name { get; init; }

    /// <summary>OPEN and KEY: key that pays from the account from here on.</summary>
    public string? PublicKey { get; init; }

    /// <summary>VIEW: the members, ascending.</summary>
    public int[]? Members { get; init; }

    /// <summary>VIEW: key of the bank.</summary>
    public string? BankKey { get; init; }

    /// <summary>TRANSFER with seq 0: how many transfers the request has.</summary>
    public int? Transfers { get; init; }

    /// <summary>TRANSFER with seq 0: the payer's signature over the whole request. KEY: that of the key
    /// before.</summary>
    public string? Signature { get; init; }

    /// <summary>Hash of the block before.</summary>
    public required string PreviousHash { get; init; }

    /// <summary>Hash of this block.</summary>
    public required string Hash { get; init; }

    /// <summary>Whether it can no longer move.</summary>
    public required bool Settled { get; init; }
}

/// <summary>A client's request queue.</summary>
/// <param name="Epoch">The view; 0 before the first.</param>
/// <param name="Entries">In the order in which their turns come.</param>
public sealed record QueueDto(int Epoch, QueueEntryDto[] Entries);

/// <summary>One request that waits.</summary>
/// <param name="Clock">Clock of its token.</param>
/// <param name="Client">Client of its token.</param>
/// <param name="Transfers">How many transfers it carries.</param>
/// <param name="Heard">Other members heard from later.</param>
/// <param name="Needed">Other members in all.</param>
public sealed record QueueEntryDto(long Clock, int Client, int Transfers, int Heard, int Needed);

/// <summary>A client's logical clock and where it stands.</summary>
/// <param name="Client">Its number; 0 before the first join.</param>
/// <param name="Phase">Joining, Installing, Member, Following, Leaving or Stopped.</param>
public sealed record ClockDto(int Client, long Clock, string Phase);
