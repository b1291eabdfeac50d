using System.Globalization;
using Blockchain.Bookkeeping.Lists;
using Blockchain.Core.Ledger;

namespace Blockchain.Client.Application;

/// <summary>One row of a transfer list, as read from its source.</summary>
/// <param name="Line">Its line in the source, from 1.</param>
/// <param name="Order">Null if the row could not be read.</param>
/// <param name="Error">Why it must not be paid. Does not apply to an order that the ledger has already paid.</param>
/// <param name="Question">Why it, and so the list, might not mean what it says.</param>
/// <param name="From">The client's own account, if the row names one.</param>
public sealed record BatchRow(
    int Line, TransferOrder? Order, string? Error = null, string? Question = null, string? From = null)
{
    /// <inheritdoc cref="ListRow.KeyUsedOn"/>
    public string? KeyUsedOn { get; init; }

    /// <inheritdoc cref="ListRow.Uncertainty"/>
    public string? Uncertainty { get; init; }

    /// <inheritdoc cref="ListRow.Note"/>
    public string? Note { get; init; }

    /// <summary>Says that another row may take it back; null if none does.</summary>
    public string? Returned { get; init; }
}

/// <summary>A list to pay.</summary>
public sealed record BatchOrder(IReadOnlyList<BatchRow> Rows)
{
    /// <summary>Whether the ledger must pay all unpaid rows or none.</summary>
    public bool IsAtomic { get; init; }

    /// <summary>Whether the rows are collections. One that the ledger would abort is submitted only once.</summary>
    public bool IsCollection { get; init; }

    /// <summary>Whether to collect rows that are held.</summary>
    public bool OverridesHolds { get; init; }

    /// <summary>Whether a row is held if it may be returned, or partly paid by hand. That is so until those questions
    /// are answered.</summary>
    public bool IsStrict { get; init; } = true;

    public bool DryRun { get; init; }

    public KeyLookalikes Lookalikes { get; init; } = KeyLookalikes.Typed;

    /// <summary>Questions about the whole list. Unlike those about a row, they stand whichever rows are paid.</summary>
    public IReadOnlyList<(int Line, string Text)> Questions { get; init; } = [];

    /// <summary>Whether to pay nothing of a valid list, so that the user can be asked.</summary>
    public Func<BatchPlan, bool> NeedsConfirmation { get; init; } = static _ => false;

    /// <summary>Called once, when the rows have been checked and nothing is paid yet.</summary>
    public Action<BatchPlan>? Checked { get; init; }

    /// <summary>The most that the unpaid rows may add up to; null for any amount.</summary>
    public decimal? Reviewed { get; init; }

    /// <summary>Called just before the unpaid rows are submitted.</summary>
    public Action<BatchPlan>? Paying { get; init; }
}

/// <summary>What has become of a row.</summary>
public enum BatchStatus
{
    Ready,
    Pending,
    Success,
    PaidBefore,
    Aborted,
    Cancelled,
    Refused,

    /// <summary>A failed collection that its payer may have paid by hand since, a row whose key may be that of
    /// another, or one that the list may take back.</summary>
    Held,
    Forgiven,
}

/// <summary>A valid row and its state.</summary>
/// <param name="Transfer">What pays it. It has an id once that is known.</param>
public sealed record BatchItem(int Line, TransferOrder Order, Transfer Transfer, BatchStatus Status, long? Index)
{
    /// <summary>Whether an earlier request created the transfer.</summary>
    public bool IsReplay { get; init; }

    /// <summary>What the ledger decided in this run, or would decide.</summary>
    public Outcome? Outcome { get; init; }

    /// <summary>Why the client canceled or refused it.</summary>
    public string? Refusal { get; init; }

    public RejectionCode RefusalCode { get; init; } = RejectionCode.Refused;

    /// <summary>Why it is not paid, for output.</summary>
    public string? Reason => Refusal ?? Outcome?.Reason();

    public string? Note { get; init; }

    /// <summary>Whether it is held only because the order <see cref="BatchOrder.IsStrict"/>.</summary>
    public bool AwaitsAnswer { get; init; }

    /// <summary>Whether it is held because its payer has sent money since it failed.</summary>
    public bool MayBePaidByHand { get; init; }

    /// <summary>Whether it is submitted although it will abort, so that the chain records its first failure.</summary>
    public bool RecordsFailure { get; init; }

    public bool IsSubmitted => Status == BatchStatus.Ready || RecordsFailure;

    /// <summary>The transfer that this run submitted for it, once that has settled.</summary>
    public TransferId? Settled { get; init; }
}

/// <summary>How an attempt to pay a list ended.</summary>
public enum BatchEnd
{
    /// <summary>Every row has its result, or it was a dry run.</summary>
    Done,

    /// <summary>The wait ended, and the stored transfers remain pending.</summary>
    Pending,

    /// <summary>Rows have errors. Nothing was paid in this and the following cases.</summary>
    Invalid,

    /// <summary>The account cannot cover the total.</summary>
    Uncovered,

    /// <summary>See <see cref="BatchOrder.NeedsConfirmation"/>.</summary>
    Unconfirmed,

    /// <summary>See <see cref="BatchResult.Rejection"/>.</summary>
    Rejected,
}

/// <param name="Plan">The rows in their final state.</param>
public sealed record BatchResult(BatchEnd End, BatchPlan Plan, Rejection? Rejection = null)
{
    public bool IsPending => End == BatchEnd.Pending;

    public bool IsUnconfirmed => End == BatchEnd.Unconfirmed;

    /// <summary>Why the list cannot be paid as it is; null if it can.</summary>
    /// <param name="name">What to call the list.</param>
    public BatchFault? FaultOf(string name) => End switch
    {
        BatchEnd.Invalid =>
            new($"{name} has {Plan.Errors.Count} error{(Plan.Errors.Count == 1 ? "" : "s")}", Plan.Errors.Lines),
        BatchEnd.Uncovered =>
            new($"{name} needs {BatchPlan.Total(Plan.Unpaid)} and the account has {Plan.Available}", []),
        _ => null,
    };
}

/// <summary>What is wrong with a list as a whole, and with its rows.</summary>
public sealed record BatchFault(string Summary, IReadOnlyList<string> Rows)
{
    /// <summary>The errors of the rows, or else the summary.</summary>
    public IReadOnlyList<string> Causes => Rows.Count > 0 ? Rows : [$"{Summary}."];
}

/// <summary>A list checked against the ledger. It may be paid only if it has no errors.</summary>
/// <param name="Available">What the account can spend once the pending rows are paid.</param>
public sealed record BatchPlan(
    IReadOnlyList<BatchItem> Items, Findings Errors, Findings Questions, Findings Notes, Money Available)
{
    /// <summary>The rows whose keys are new.</summary>
    public IEnumerable<BatchItem> Unpaid => Items.Where(item => item.Status == BatchStatus.Ready);

    public IEnumerable<BatchItem> Submitted => Items.Where(item => item.IsSubmitted);

    public IEnumerable<BatchItem> Pending => Items.Where(item => item.Status == BatchStatus.Pending);

    /// <summary>The collections that failed or would fail, or whose payer may have paid by hand, by payer.</summary>
    public IEnumerable<IGrouping<int, BatchItem>> Owing => Items
        .Where(item => item is { Order.Terms: TransferTerms.Collection, Reason: not null })
        .Where(item => item.Status != BatchStatus.Held || item.MayBePaidByHand)
        .GroupBy(item => item.Transfer.From);

    /// <summary>Why a row is among the <see cref="Owing"/>: a reason code, or what the collector has to decide.
    /// </summary>
    public static string CauseOf(BatchItem item) =>
        item.MayBePaidByHand ? "money was sent since, so decide whether that paid it" : item.Reason!;

    public bool IsCovered => !Unpaid.Any() || Sum(Unpaid) <= Available.Minor / 100m;

    /// <summary>A decimal, because a list can ask for more than <see cref="Money"/> holds.</summary>
    public static decimal Sum(IEnumerable<BatchItem> items) => items.Sum(item => item.Order.Amount.Minor / 100m);

    public static string Total(IEnumerable<BatchItem> items) =>
        Sum(items).ToString("0.00", CultureInfo.InvariantCulture);
}
