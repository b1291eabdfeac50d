using Blockchain.Client.Files;
using Blockchain.Core.Ledger;
using Blockchain.Core.Protocol.Client;
using Blockchain.Infrastructure.Text;

namespace Blockchain.Client.Application;

/// <summary>Finds the collections that cannot or must not be made now. Use it within one turn of the event loop.
/// </summary>
internal sealed class CollectionCheck(ClientProcess process, OwedFile? decisions, IdempotencyResolver keys)
{
    private readonly Dictionary<int, Dictionary<string, SentSince>> _sent = [];
    private readonly Dictionary<int, ILookup<string, Transfer>> _failed = [];

    private LedgerState Ledger => process.Ledger;

    /// <summary>About rows that <see cref="Mark"/> has left ready.</summary>
    public List<(int Line, string Text)> Notes { get; } = [];

    /// <summary>Whether an order is a new collection with a key.</summary>
    public static bool Concerns(OrderCheck check) => check is
    { Key.State: KeyState.New, Rejection: null, Transfer: { PaymentKey: not "", Terms: TransferTerms.Collection } };

    public static Rejection Held(Transfer collection, string cause) => new(
        RejectionCode.CollectionHeld,
        $"{collection.PaymentKey} is held: {cause}. If that paid it, run 'owed paid KEY', and collect any rest "
            + "under a new key. If not, run 'collect --owed KEY'.");

    /// <summary>Completes the check of a single order that this class <see cref="Concerns"/>.</summary>
    /// <param name="isListRow">Whether a list's plan has already decided on any hold.</param>
    public OrderCheck Review(OrderCheck check, bool isStrict, bool isListRow)
    {
        Transfer transfer = check.Transfer;
        check = check with { Warning = check.Warning ?? DescribeLookalike(transfer) };
        if (isListRow || FailureOf(transfer) is null)
        {
            return check;
        }

        string? sent = DescribeSent(transfer);
        return check with
        {
            Rejection = FindObjection(transfer, isStrict),
            HasDoubt = sent is not null,
            Warning = sent is null ? check.Warning : $"this may have been paid by hand: {sent}.",
        };
    }

    /// <summary>Changes the status of a valid collection list's rows in place.</summary>
    public void Mark(List<BatchItem> items, BatchOrder order)
    {
        for (int i = 0; i < items.Count; i++)
        {
            items[i] = items[i].Status switch
            {
                BatchStatus.Ready => Screen(items[i], order),
                BatchStatus.PaidBefore => NoteRefund(items[i]),
                _ => items[i],
            };
        }

        int[] unpaid = [.. Enumerable.Range(0, items.Count).Where(i => items[i].Status == BatchStatus.Ready)];
        Transfer[] rows = [.. unpaid.Select(i => items[i].Transfer)];
        foreach ((int i, Outcome outcome) in unpaid.Zip(Ledger.Preview(rows, process.HasSuspendedPayer)))
        {
            items[i] = outcome == Outcome.Success ? items[i] : Abort(items[i], outcome);
            if (outcome == Outcome.Success && !order.OverridesHolds && DescribeSent(items[i].Transfer) is { } sent)
            {
                Notes.Add((items[i].Line, $"this row may be partly paid: {sent}."));
            }
        }
    }

    /// <summary>Programs retry single collections, so only a payment of exactly the amount, or of enough with the same
    /// memo, holds one.</summary>
    /// <param name="isStrict">Whether any transfer since it failed holds it.</param>
    public string? FindSingleHold(Transfer collection, bool isStrict)
    {
        if (FindManualPayment(collection) is { } block)
        {
            return $"its amount was sent by hand, up to block {block}";
        }

        return isStrict ? DescribeSent(collection) : null;
    }

    public string? FindRowHold(Transfer row, BatchOrder order)
    {
        SentSince sent = SentSinceFailure(row);
        bool isHeld = sent.Total > 0
            && (order.IsStrict || (!order.OverridesHolds && sent.Covering(row.Amount) is not null));
        return isHeld ? $"it may have been paid by the transfers up to block {sent.Latest}, {sent.Sum} in all" : null;
    }

    /// <summary>What the payer has sent since a collection failed; null for nothing.</summary>
    public string? DescribeSent(Transfer collection) => SentSinceFailure(collection) is { Total: > 0 } sent
        ? $"{Ledger.Find(collection.From)!.Name} has sent you {sent.Sum} since it failed"
        : null;

    private Rejection? FindObjection(Transfer collection, bool isStrict)
    {
        if (IsForgiven(collection))
        {
            return Rejection.Refused($"{collection.PaymentKey} was forgiven. Only a new key would collect it.");
        }

        return FindSingleHold(collection, isStrict) is { } cause ? Held(collection, cause) : null;
    }

    /// <summary>A warning if a single collection's new key looks like that of an equal one that failed.</summary>
    private string? DescribeLookalike(Transfer collection) => FindLookalike(collection, KeyLookalikes.Typed) is { } key
        ? $"the key '{collection.PaymentKey}' resembles that of the failed row '{key}', but counts as a new key."
        : null;

    private BatchItem Screen(BatchItem item, BatchOrder order)
    {
        if (IsForgiven(item.Transfer))
        {
            return item with { Status = BatchStatus.Forgiven };
        }

        if (FindRowHold(item.Transfer, order) is { } cause)
        {
            bool isPartial = FindRowHold(item.Transfer, order with { IsStrict = false }) is null;
            item = item with { Status = BatchStatus.Held, Refusal = cause };
            return item with { MayBePaidByHand = true, AwaitsAnswer = isPartial };
        }

        if (FindLookalike(item.Transfer, order.Lookalikes) is { } key)
        {
            string advice = FailureOf(item.Transfer) is null
                ? $"; if it does not, {order.Lookalikes.Terms.AddAllowSimilar}"
                : "";
            return item with { Status = BatchStatus.Held, Refusal = $"it seems to repeat the row '{key}'{advice}" };
        }

        return NoteSent(item);
    }

    private BatchItem Abort(BatchItem item, Outcome outcome) => item with
    {
        Status = BatchStatus.Aborted,
        Outcome = outcome,
        RecordsFailure = FailureOf(item.Transfer) is null,
    };

    private BatchItem NoteSent(BatchItem item) =>
        DescribeSent(item.Transfer) is { } note ? item with { Note = note } : item;

    private BatchItem NoteRefund(BatchItem item) =>
        item.Transfer.Amount.Minor - Ledger.FindRefundable(item.Transfer.Id)?.Remaining.Minor is > 0 and long refunded
            ? item with { Note = $"{new Money(refunded)} refunded{item.Note?.Insert(0, "; ")}" }
            : item;

    private FailedCollection? FailureOf(Transfer row) => Ledger.Collections.FindFailure(process.Id, row.PaymentKey);

    private bool IsForgiven(Transfer row) => decisions?.IsForgiven(Ledger.Find(row.From)!.Name, row.PaymentKey) == true;

    /// <summary>The similar key of an equal collection: a paid one for a failed row, and a failed one for a new row.
    /// </summary>
    private string? FindLookalike(Transfer row, KeyLookalikes lookalikes)
    {
        if (lookalikes.Confirmed || Ledger.Collections.FindHistory(row.From, row.To) is not { } history)
        {
            return null;
        }

        if (!_failed.TryGetValue(row.From, out ILookup<string, Transfer>? failed))
        {
            _failed[row.From] = failed = history.Claimed.ToLookup(each => lookalikes.FormOf(each.PaymentKey));
        }

        string key = row.PaymentKey;
        return (FailureOf(row) is null ? failed[lookalikes.FormOf(key)] : keys.Matching(key))
            .Where(each => (each.From, each.Amount) == (row.From, row.Amount)).Select(each => each.PaymentKey)
            .FirstOrDefault(other => KeyForms.Retyped(other) == KeyForms.Retyped(key)
                || (lookalikes.FromCsv && KeyForms.IsResaved(other, key)));
    }

    private long? FindManualPayment(Transfer row) =>
        FailureOf(row) is { } failure && Ledger.Collections.FindHistory(row.From, row.To) is { } history
            ? history.FindExactPayment(failure, Ledger) ?? history.FindPaymentWithMemo(failure, Ledger, KeyForms.OfMemo)
            : null;

    private SentSince SentSinceFailure(Transfer row)
    {
        if (!_sent.TryGetValue(row.From, out Dictionary<string, SentSince>? byKey))
        {
            _sent[row.From] = byKey = Ledger.Collections.FindHistory(row.From, process.Id)?.SumTransfers(Ledger) ?? [];
        }

        return byKey.GetValueOrDefault(row.PaymentKey);
    }
}
