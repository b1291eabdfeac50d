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

    /// <summary>What the payer has sent after a block, less refunds.</summary>
    public IEnumerable<(long Minor, long Index)> SentAfter(long block, LedgerState ledger) =>
        from each in _transfers
        where each.Index > block
        let kept = ledger.FindRefundable(each.Id)?.Remaining.Minor ?? 0
        where kept > 0
        select (kept, each.Index);

    /// <summary>The failures, oldest first, each with the block of a later transfer that may have paid it: one of the
    /// same amount or of the total of several failures, or the installment that completes its amount or the total of
    /// all. A transfer does not say what it pays, so it counts for every failure that it fits.</summary>
    public (FailedCollection Failure, long? SentIn)[] Match(LedgerState ledger)
    {
        (FailedCollection Failure, long? SentIn)[] rows = [.. Failures.Select(each => (each, (long?)null))];
        long[] amounts = Array.ConvertAll(rows, row => row.Failure.Transfer.Amount.Minor);
        decimal[] sentBefore = new decimal[rows.Length];
        Dictionary<long, long> latestByAmount = [];
        Dictionary<decimal, long> byRunningTotal = [];
        Dictionary<long, int>? combinations = null;
        (int earlier, decimal total, decimal running) = (0, 0, 0);
        foreach ((long sent, long index) in SentAfter(_failures.Keys.FirstOrDefault(), ledger))
        {
            for (; earlier < rows.Length && rows[earlier].Failure.Index < index; earlier++)
            {
                (sentBefore[earlier], total, combinations) = (running, total + amounts[earlier], null);
            }

            running += sent;
            latestByAmount[sent] = byRunningTotal[running] = index;
            bool paysAll = sent == total || running == total;
            int first = Math.Max(0, earlier - MaxCombined);
            int fitting = (combinations ??= Combine(amounts[first..earlier])).GetValueOrDefault(sent);
            for (int row = paysAll ? 0 : first; row < earlier; row++)
            {
                rows[row].SentIn = paysAll || (fitting & (1 << (row - first))) != 0 ? index : rows[row].SentIn;
            }
        }

        for (int row = 0; row < earlier; row++)
        {
            if ((latestByAmount.TryGetValue(amounts[row], out long index) && index > rows[row].Failure.Index)
                || byRunningTotal.TryGetValue(sentBefore[row] + amounts[row], out index))
            {
                rows[row].SentIn = index;
            }
        }

        return rows;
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
