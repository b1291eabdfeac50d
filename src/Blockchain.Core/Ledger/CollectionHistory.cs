namespace Blockchain.Core.Ledger;

/// <summary>One collector's unpaid collections from one payer, and what that payer has sent it meanwhile.</summary>
internal sealed class CollectionHistory(int payer, int collector)
{
    // Bounds the combinations of failures that a transfer is compared with.
    private const int MaxCombined = 12;

    private readonly SortedDictionary<long, FailedCollection> _failures = [];
    private readonly List<(TransferId Id, long Index)> _transfers = [];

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

    public void AddTransfer(TransferId id, long index)
    {
        if (_failures.Count > 0)
        {
            _transfers.Add((id, index));
        }
    }

    /// <summary>The block of a transfer of this amount after another block; null for none.</summary>
    public long? FindTransfer(Money amount, long after, LedgerState ledger) => _transfers
        .Where(each => each.Index > after && ledger.FindRefundable(each.Id)?.Remaining == amount)
        .Select(each => (long?)each.Index).LastOrDefault();

    /// <summary>The failures, oldest first, each with the block of a later transfer that may have paid it: one of the
    /// same amount, or of the total of several failures. Refunds are deducted. A transfer does not say what it pays,
    /// so it counts for every failure that it fits.</summary>
    public (FailedCollection Failure, long? SentIn)[] Match(LedgerState ledger)
    {
        (FailedCollection Failure, long? SentIn)[] rows = [.. Failures.Select(each => (each, (long?)null))];
        long[] amounts = Array.ConvertAll(rows, row => row.Failure.Transfer.Amount.Minor);
        Dictionary<long, long> latestByAmount = [];
        Dictionary<long, int>? combinations = null;
        (int earlier, decimal total) = (0, 0);
        foreach ((TransferId id, long index) in _transfers)
        {
            for (; earlier < rows.Length && rows[earlier].Failure.Index < index; earlier++)
            {
                (total, combinations) = (total + amounts[earlier], null);
            }

            long sent = ledger.FindRefundable(id)?.Remaining.Minor ?? 0;
            latestByAmount[sent] = index;
            int first = Math.Max(0, earlier - MaxCombined);
            int fitting = (combinations ??= Combine(amounts[first..earlier])).GetValueOrDefault(sent);
            for (int row = sent == total ? 0 : first; row < earlier; row++)
            {
                rows[row].SentIn = sent == total || (fitting & (1 << (row - first))) != 0 ? index : rows[row].SentIn;
            }
        }

        return Array.ConvertAll(rows, row =>
            latestByAmount.TryGetValue(row.Failure.Transfer.Amount.Minor, out long index) && index > row.Failure.Index
                ? (row.Failure, index)
                : row);
    }

    /// <summary>Every subset sum, with a bit for each amount that can be part of it.</summary>
    private static Dictionary<long, int> Combine(long[] amounts)
    {
        Dictionary<long, int> sums = new() { [0] = 0 };
        foreach ((int bit, long amount) in amounts.Index())
        {
            foreach ((long sum, int parts) in sums.ToArray())
            {
                sums[sum + amount] = sums.GetValueOrDefault(sum + amount) | parts | (1 << bit);
            }
        }

        return sums;
    }
}
