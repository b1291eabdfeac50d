using Blockchain.Core.Bytes;

namespace Blockchain.Core.Ledger;

/// <summary>One collector's unpaid collections from one payer, and what that payer has sent it meanwhile.</summary>
public sealed class CollectionHistory(int payer, int collector)
{
    private readonly SortedDictionary<long, FailedCollection> _failures = [];
    private readonly List<(TransferId Id, long Index, string Memo)> _transfers = [];

    public int Payer => payer;

    public int Collector => collector;

    public IEnumerable<FailedCollection> Failures => _failures.Values;

    /// <summary>The latest collection that succeeded; the default for none.</summary>
    public (Money Amount, long Index) LastCollected { get; set; }

    public void SetFailure(FailedCollection failure) => _failures[failure.Index] = failure;

    public void RemoveFailure(FailedCollection failure)
    {
        _failures.Remove(failure.Index);
        if (_failures.Count == 0)
        {
            _transfers.Clear();
        }
    }

    public void AddTransfer(Transfer transfer, long index)
    {
        if (_failures.Count > 0)
        {
            _transfers.Add((transfer.Id, index, transfer.Memo));
        }
    }

    /// <summary>The block in which one transfer since a failure, or all up to it, came to exactly an amount, less
    /// refunds; null for none.</summary>
    public long? FindExactPayment(FailedCollection failure, Money amount, LedgerState ledger)
    {
        decimal total = 0;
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

    /// <summary>The block of a transfer since a failure that covers a collection, less refunds, and has the same memo;
    /// null for none, and for a collection without a memo.</summary>
    /// <param name="normalize">Gives equal text for memos that count as the same.</param>
    public long? FindPaymentWithMemo(
        FailedCollection failure, Transfer collection, LedgerState ledger, Func<string, string> normalize)
    {
        string memo = normalize(collection.Memo);
        return _transfers
            .Where(each => each.Index > failure.Index && memo.Length > 0 && normalize(each.Memo) == memo
                && ledger.FindRefundable(each.Id)?.Remaining.Minor >= collection.Amount.Minor)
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
        snapshot.Each(_transfers, transfer =>
        {
            snapshot.Value(transfer.Id);
            snapshot.Value(transfer.Index);
            snapshot.Text(transfer.Memo);
        });
        snapshot.Each(_failures.Values, failure =>
        {
            snapshot.Encoded(failure.Transfer.Write);
            snapshot.Value(failure.Outcome);
            snapshot.Value(failure.Index);
        });
    }

    public static CollectionHistory Load(SnapshotReader snapshot)
    {
        CollectionHistory history = new(snapshot.Value<int>(), snapshot.Value<int>())
        {
            LastCollected = snapshot.Value<(Money, long)>(),
        };
        snapshot.Each(() =>
            history._transfers.Add((snapshot.Value<TransferId>(), snapshot.Value<long>(), snapshot.Text())));
        snapshot.Each(() => history.SetFailure(
            new FailedCollection(snapshot.Encoded(Transfer.Read), snapshot.Value<Outcome>(), snapshot.Value<long>())));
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
