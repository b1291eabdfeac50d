using Blockchain.Bookkeeping.Lists;
using Blockchain.Client.Application;
using Blockchain.Client.Service;
using Blockchain.Infrastructure.Http;

namespace Blockchain.Client.AccountPage;

// What the account page and its server exchange. This is private to the program, not a public API.

/// <summary>What the page is to show. Without an account, a recovery or a stop, it offers to set one up.</summary>
/// <param name="Accounts">The accounts in the data folder.</param>
/// <param name="Invitation">The one on the command line.</param>
public sealed record PageState(
    IReadOnlyList<string>? Accounts = null, string? Invitation = null, RecoveryStatus? Recovery = null,
    RunningState? Running = null, StoppedState? Stopped = null);

/// <summary>A client that is starting or running.</summary>
/// <param name="Account">Null until the client has the account's blocks.</param>
/// <param name="Verified">How many blocks the client has verified.</param>
/// <param name="IsCurrent">Whether it has the block that the bank has just named as its last.</param>
/// <param name="Trouble">Why the bank cannot be reached or accepts no transfers, if that is known.</param>
/// <param name="WaitingFor">Whom the pending transfers wait for.</param>
public sealed record RunningState(
    string Name, AccountOverview? Account = null, long Verified = 0, bool IsCurrent = false,
    bool IsBankReachable = false, string? Trouble = null, IReadOnlyList<string>? WaitingFor = null,
    bool LacksBackup = false)
{
    /// <summary>The machine's time zone.</summary>
    public string TimeZone => TimeZoneInfo.Local.Id;

    /// <summary>Whether the account's page was last on another port, where the browser has left its drafts.</summary>
    public bool HasPageMoved { get; init; }

    /// <summary>Whether the bank says that it is being restored.</summary>
    public bool IsBankRestoring { get; init; }

    /// <summary>Whether the bank says that it is in ALARM.</summary>
    public bool IsBankAlarmed { get; init; }

    /// <summary>Whether the bank's address serves another ledger, such as a successor.</summary>
    public bool HasBankOtherLedger { get; init; }

    /// <summary>How many blocks it has fetched. It verifies a long ledger only when it has all of them.</summary>
    public long Downloaded { get; init; }

    /// <inheritdoc cref="FreshnessReport.DownloadFault"/>
    public string? DownloadFault { get; init; }

    /// <inheritdoc cref="FreshnessReport.HasInvalidBlocks"/>
    public bool HasInvalidBlocks { get; init; }

    /// <summary>Whether other members have the same chain.</summary>
    public CopyStatus? Copy { get; init; }

    /// <summary>While the client catches up with the bank's latest view, the number of blocks up to it.</summary>
    public long? Total { get; init; }

    /// <summary>Whether the chain ends in the middle of a download.</summary>
    public bool IsIncomplete { get; init; }

    public OwedNotices? Owed { get; init; }

    /// <summary>The key on this machine; null while the client starts.</summary>
    public string? PublicKey { get; init; }

    /// <summary>Whether the client has stopped to replace its key, and is about to start again.</summary>
    public bool IsReplacingKey { get; init; }
}

/// <summary>A client that has stopped, or could not start.</summary>
/// <param name="Cause">alarm, damaged, unreachable, failed, elsewhere, key-unconfirmed, other-ledger, or the problem
/// type of a refused join.</param>
/// <param name="Page">For "elsewhere", the URL of the page that has the account open.</param>
public sealed record StoppedState(string Name, string Cause, string Detail, string Folder, string? Page = null)
{
    public IReadOnlyList<StoredPayment> Payments { get; init; } = [];

    /// <summary>The balance in its own records; null if they are unreadable or incomplete.</summary>
    public string? Balance { get; init; }

    /// <summary>Whether the bank has excluded the client, which therefore has no request that can still be applied.
    /// </summary>
    public bool CanCancel => Cause is "suspended" or "superseded";
}

/// <summary>A transfer of a stopped client that is not in its chain. The bank may have it all the same.</summary>
/// <param name="IsHeld">Whether the next start will hold it, and not send it.</param>
/// <param name="IsLost">Whether the client had accepted it, and its folder no longer has it.</param>
/// <param name="Batch">The ID of its atomic batch, which is canceled as a whole; null for none.</param>
public sealed record StoredPayment(AccountEntry Entry, bool IsHeld, bool IsLost, string? Batch);

internal sealed record SetupRequest(string? Invitation = null, string? Name = null, bool IsSuccessor = false);

/// <param name="Invitation">Says where the bank is. A tab needs none.</param>
internal sealed record TextRequest(string? Text = null, string? Invitation = null);

/// <param name="Name">The account that has the text's key, according to the bank.</param>
internal sealed record TextAnswer(string Name);

internal sealed record RepairRequest(string? Name = null, bool AcceptsLoss = false);

/// <param name="Loss">What the member must agree to lose first; null if the account is repaired.</param>
internal sealed record RepairAnswer(string? Loss);

/// <param name="Id">Names it in the route of its statement.</param>
/// <param name="Ledger">The start of its ledger ID; null if that cannot be read.</param>
internal sealed record EarlierLedger(string Id, string? Ledger);

/// <param name="Invitation">For a bank that does not know the account's key.</param>
/// <param name="Reviewed">The digest of the plan that the member has confirmed; null to only compare.</param>
internal sealed record RejoinRequest(string? Name = null, string? Invitation = null, string? Reviewed = null);

/// <param name="Plan">Null if the bank's history cannot be read without an invitation.</param>
internal sealed record RejoinAnswer(RejoinPlan? Plan, string? Digest);

/// <summary>What an invitation turned out to be.</summary>
/// <param name="Terms">Null for a general invitation, and for an account that is already on this machine.</param>
/// <param name="Accounts">For a general invitation, this machine's accounts at that bank.</param>
internal sealed record InvitationAnswer(
    string Bank, bool IsPersonal, TermsAnswer? Terms, IReadOnlyList<string>? Accounts = null,
    bool IsAdmissionClosed = false);

internal sealed record TermsAnswer(
    Party Owner, string Balance, string CreditLimit, int Threshold, IReadOnlyList<Party> Guardians,
    IReadOnlyList<PartyAmount> Allowances, bool IsRecoverableByTreasurer, IReadOnlyList<string> Warnings,
    SuccessionNotice? Succession)
{
    public static TermsAnswer Of(ClaimTerms terms) => new(
        terms.Owner, $"{terms.Balance}", $"{terms.CreditLimit}", terms.Threshold, terms.Guardians,
        [.. terms.Allowances.Select(each => new PartyAmount(each.Collector, $"{each.Remaining}"))],
        terms.IsRecoverableByTreasurer, terms.Risk.Describe(), terms.Succession);
}

/// <param name="Reasons">Why it is owed; null for an allowance.</param>
internal sealed record PartyAmount(Party Party, string Amount, IReadOnlyList<string>? Reasons = null);

/// <summary>A list, checked or run.</summary>
/// <param name="Errors">If there are any, nothing was paid.</param>
/// <param name="Unpaid">The total of the rows that are ready.</param>
internal sealed record ListAnswer(
    IReadOnlyList<string> Errors, IReadOnlyList<string> Warnings, IReadOnlyList<ListAnswerRow> Rows, string Unpaid,
    IReadOnlyList<PartyAmount> Owing)
{
    public IReadOnlyList<SheetColumn> Columns { get; init; } = [];

    /// <summary>The roles for which the member must choose a column.</summary>
    public IReadOnlyList<string> Missing { get; init; } = [];

    /// <summary>The columns about which the member must decide.</summary>
    public IReadOnlyList<string> Conflicts { get; init; } = [];

    public IReadOnlyList<string> Remarks { get; init; } = [];

    /// <summary>Those of the warnings that are more than notes.</summary>
    public IReadOnlyList<string> Doubts { get; init; } = [];
}

/// <param name="Status">The name of a <see cref="BatchStatus"/>.</param>
internal sealed record ListAnswerRow(
    int Line, Party Party, string Amount, string Memo, string Status, string? Reason, string? Note, bool IsSubmitted,
    string Key, long? PaidMs, bool IsTwin = false);

/// <param name="Claim">The claim against the account, if there is exactly one.</param>
/// <param name="LowPayerCount">How many allowances for this account would not cover its last collection again.</param>
public sealed record OwedNotices(
    int OwedCount, string OwedTotal, int ClaimCount, string ClaimTotal, OwedRow? Claim, LowAllowance[] LowAllowances,
    int LowPayerCount);
