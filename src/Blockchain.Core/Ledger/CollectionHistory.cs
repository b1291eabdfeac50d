using Blockchain.Core.Bytes;

namespace Blockchain.Core.Ledger;

/// <summary>One collector's unpaid collections from one payer, and what that payer has sent it meanwhile.</summary>
public sealed class CollectionHistory(int payer, int collector)
{
    private readonly SortedDictionary<long, FailedCollection> _failures = [];
    private readonly List<(TransferId Id, long Index, string Memo)> _transfers = [];

    // Each claim as it was while open, with the block that ended it.
    private readonly List<(FailedCollection Claim, long Index, long BookedMs)> _ended = [];

    public int Payer => payer;

    public int Collector => collector;

    public IEnumerable<FailedCollection> Failures => _failures.Values;

    /// <summary>The collections that have ever failed, whatever has become of them.</summary>
    public IEnumerable<Transfer> Claimed =>
        Failures.Concat(_ended.Select(each => each.Claim)).Select(claim => claim.Transfer);

    /// <summary>The latest collection that succeeded; the default for none.</summary>
    public (Money Amount, long Index) LastCollected { get; set; }

    /// <summary>How many claims the payer has paid. A refund can reopen one, so later transfers still matter.</summary>
    internal int PaidCount { get; set; }

    public void SetFailure(FailedCollection failure) => _failures[failure.Index] = failure;

    public void RemoveFailure(FailedCollection failure, long index, long bookedMs)
    {
        _ended.Add((failure, index, bookedMs));
        _failures.Remove(failure.Index);
        if (_failures.Count + PaidCount == 0)
        {
            _transfers.Clear();
        }
    }

    /// <inheritdoc cref="CollectionIndex.FindOpenAt"/>
    public IEnumerable<FailedCollection> FindOpenAt(long untilMs, long count) => _ended
        .Where(each => each.BookedMs >= untilMs || each.Index >= count).Select(each => each.Claim).Concat(Failures)
        .Where(claim => claim.Since.Ms < untilMs && claim.Since.Index < count).DistinctBy(claim => claim.Index);

    public void AddTransfer(Transfer transfer, long index)
    {
        if (_failures.Count + PaidCount > 0)
        {
            _transfers.Add((transfer.Id, index, transfer.Memo));
        }
    }

    /// <summary>The block in which one transfer since a failure, or all up to it, came to exactly its amount, less
    /// refunds; null for none.</summary>
    public long? FindExactPayment(FailedCollection failure, LedgerState ledger)
    {
        (Money amount, decimal total) = (failure.Transfer.Amount, 0);
        foreach ((TransferId id, long index, _) in _transfers.Where(each => each.Index > failure.Index))
        {
            long kept = ledger.FindRefundable(id)?.Remaining.Minor ?? 0;
            total += kept;
            if (kept == amount.Minor || total == amount.Minor)
            {
                return index;
            }
        }

        return null;
    }

    /// <summary>The block of a transfer since a failure that covers it, less refunds, and has the same memo;
    /// null for none, and for a collection without a memo.</summary>
    /// <param name="normalize">Gives equal text for memos that count as the same.</param>
    public long? FindPaymentWithMemo(FailedCollection failure, LedgerState ledger, Func<string, string> normalize)
    {
        string memo = normalize(failure.Transfer.Memo);
        return _transfers
            .Where(each => each.Index > failure.Index && memo.Length > 0 && normalize(each.Memo) == memo
                && ledger.FindRefundable(each.Id)?.Remaining.Minor >= failure.Transfer.Amount.Minor)
            .Select(each => (long?)each.Index).FirstOrDefault();
    }

    /// <summary>What the payer has sent since each failure, less refunds, by the failure's key.</summary>
    public Dictionary<string, SentSince> SumTransfers(LedgerState ledger)
    {
        Dictionary<string, SentSince> sums = [];
        (SentSince sent, int next) = (default, _transfers.Count - 1);
        foreach (FailedCollection failure in Failures.Reverse())
        {
            for (; next >= 0 && _transfers[next].Index > failure.Index; next--)
            {
                if (ledger.FindRefundable(_transfers[next].Id)?.Remaining.Minor is > 0 and long kept)
                {
                    sent = new SentSince(sent.Total + (kept / 100m), Math.Max(sent.Latest, _transfers[next].Index));
                }
            }

            sums[failure.Transfer.PaymentKey] = sent;
        }

        return sums;
    }

    public void Save(SnapshotWriter snapshot)
    {
        snapshot.Value(payer);
        snapshot.Value(collector);
        snapshot.Value(LastCollected);
        snapshot.Value(PaidCount);
        snapshot.Each(_transfers, transfer =>
        {
            snapshot.Value(transfer.Id);
            snapshot.Value(transfer.Index);
            snapshot.Text(transfer.Memo);
        });
        snapshot.Each(_failures.Values, failure => failure.Save(snapshot));
        snapshot.Each(_ended, each =>
        {
            each.Claim.Save(snapshot);
            snapshot.Value(each.Index);
            snapshot.Value(each.BookedMs);
        });
    }

    public static CollectionHistory Load(SnapshotReader snapshot)
    {
        CollectionHistory history = new(snapshot.Value<int>(), snapshot.Value<int>())
        {
            LastCollected = snapshot.Value<(Money, long)>(),
            PaidCount = snapshot.Value<int>(),
        };
        snapshot.Each(() =>
            history._transfers.Add((snapshot.Value<TransferId>(), snapshot.Value<long>(), snapshot.Text())));
        snapshot.Each(() => history.SetFailure(FailedCollection.Load(snapshot)));
        snapshot.Each(() =>
            history._ended.Add((FailedCollection.Load(snapshot), snapshot.Value<long>(), snapshot.Value<long>())));
        return history;
    }
}

/// <summary>A payer's transfers to a collector after a collection failed.</summary>
/// <param name="Latest">The block of the last one.</param>
public readonly record struct SentSince(decimal Total, long Latest)
{
    public string Sum => FormattableString.Invariant($"{Total:0.00}");

    /// <summary>The last block if the transfers could have paid an amount; otherwise null. A transfer does not say
    /// what it pays: it may be an installment, a rounded amount, or the total of several rows.</summary>
    public long? Covering(Money amount) => Total > 0 && Total >= amount.Minor / 100m ? Latest : null;
}
