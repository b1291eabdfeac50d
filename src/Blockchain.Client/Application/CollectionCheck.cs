using Blockchain.Client.Files;
using Blockchain.Core.Ledger;
using Blockchain.Core.Protocol;

namespace Blockchain.Client.Application;

/// <summary>Finds the collections that cannot or must not be made now. Use it within one turn of the event loop.
/// </summary>
internal sealed class CollectionCheck(ClientProcess process, OwedFile? decisions)
{
    private readonly Dictionary<int, Dictionary<string, long?>> _sentIn = [];

    private LedgerState Ledger => process.Ledger;

    public static string DescribeHold(long block) => $"it may have been paid by the transfer in block {block}";

    /// <summary>Why a collection with an unpaid key needs the owner's explicit order; null if it does not.</summary>
    public Rejection? FindObjection(Transfer collection)
    {
        string? cause = FindManualPayment(collection) is { } block ? $"is held: {DescribeHold(block)}" : null;
        cause = IsForgiven(collection) ? "was forgiven" : cause;
        return cause is null
            ? null
            : Rejection.Refused($"{collection.PaymentKey} {cause}. 'collect --owed KEY' collects it anyway.");
    }

    /// <summary>Changes the status of a valid list's rows in place.</summary>
    public void Mark(List<BatchItem> items, bool overridesHolds)
    {
        for (int i = 0; i < items.Count; i++)
        {
            items[i] = items[i].Status switch
            {
                BatchStatus.Ready => Screen(items[i], overridesHolds),
                BatchStatus.PaidBefore => NoteRefund(items[i]),
                _ => items[i],
            };
        }

        int[] unpaid = [.. Enumerable.Range(0, items.Count).Where(i => items[i].Status == BatchStatus.Ready)];
        foreach ((int i, Outcome outcome) in unpaid.Zip(Ledger.Preview([.. unpaid.Select(i => items[i].Transfer)])))
        {
            items[i] = outcome == Outcome.Success ? items[i] : Abort(items[i], outcome);
        }
    }

    private BatchItem Screen(BatchItem item, bool overridesHolds)
    {
        if (!overridesHolds && IsForgiven(item.Transfer))
        {
            return item with { Status = BatchStatus.Forgiven };
        }

        if (!overridesHolds && FindManualPayment(item.Transfer) is { } block)
        {
            return item with { Status = BatchStatus.Held, Refusal = DescribeHold(block) };
        }

        return process.HasSuspendedPayer(item.Transfer)
            ? Untracked(item with { Status = BatchStatus.Refused, Refusal = Wording.Of(SubmitFault.PayerSuspended) })
            : item;
    }

    private BatchItem Abort(BatchItem item, Outcome outcome)
    {
        item = item with { Status = BatchStatus.Aborted, Outcome = outcome };

        // An operation that fails never moves the ledger to a new format.
        return Ledger.Format < Block.MandateFormat
            ? Untracked(item)
            : item with { RecordsFailure = !IsRecorded(item.Transfer) };
    }

    private BatchItem Untracked(BatchItem item) =>
        IsRecorded(item.Transfer) ? item : item with { Note = "not recorded as owed; repeat the list" };

    private BatchItem NoteRefund(BatchItem item) =>
        item.Transfer.Amount.Minor - Ledger.FindRefundable(item.Transfer.Id)?.Remaining.Minor is > 0 and long refunded
            ? item with { Note = $"{new Money(refunded)} refunded" }
            : item;

    private bool IsRecorded(Transfer row) => Ledger.Collections.FindFailure(row.To, row.PaymentKey)?.Transfer is { } old
        && (old.From, old.Amount, old.Memo) == (row.From, row.Amount, row.Memo);

    private bool IsForgiven(Transfer row) => decisions?.IsForgiven(Ledger.Find(row.From)!.Name, row.PaymentKey) == true;

    private long? FindManualPayment(Transfer row)
    {
        if (Ledger.Collections.FindFailure(row.To, row.PaymentKey)?.Transfer.From != row.From)
        {
            return null;
        }

        if (!_sentIn.TryGetValue(row.From, out Dictionary<string, long?>? byKey))
        {
            _sentIn[row.From] = byKey = Ledger.Collections.FindHistory(row.From, row.To)!.Match(Ledger)
                .ToDictionary(each => each.Failure.Transfer.PaymentKey, each => each.SentIn);
        }

        return byKey[row.PaymentKey];
    }
}
