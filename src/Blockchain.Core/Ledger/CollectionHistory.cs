namespace Blockchain.Core.Ledger;

/// <summary>One collector's unpaid collections from one payer, and what that payer has sent it meanwhile.</summary>
internal sealed class CollectionHistory(int payer, int collector)
{
    private readonly SortedDictionary<long, FailedCollection> _failures = [];
    private readonly List<(TransferId Id, long Index)> _transfers = [];

    public int Payer => payer;

    public int Collector => collector;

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

    /// <summary>The failures, oldest first, each with the block of a later transfer that may have paid it: one of the
    /// same amount, or of the total of the latest failures. Refunds are deducted. A transfer does not say what it pays,
    /// so it counts for every failure that it fits.</summary>
    public (FailedCollection Failure, long? SentIn)[] Match(LedgerState ledger)
    {
        (FailedCollection Failure, long? SentIn)[] rows = [.. _failures.Values.Select(each => (each, (long?)null))];
        Dictionary<long, long> latestByAmount = [];
        Dictionary<decimal, int> rowAfterTotal = [];
        (int earlier, decimal total) = (0, 0);
        foreach ((TransferId id, long index) in _transfers)
        {
            for (; earlier < rows.Length && rows[earlier].Failure.Index < index; earlier++)
            {
                rowAfterTotal[total] = earlier;
                total += rows[earlier].Failure.Transfer.Amount.Minor;
            }

            long sent = ledger.FindRefundable(id)?.Remaining.Minor ?? 0;
            latestByAmount[sent] = index;
            for (int row = rowAfterTotal.GetValueOrDefault(total - sent, earlier); row < earlier; row++)
            {
                rows[row].SentIn = index;
            }
        }

        return Array.ConvertAll(rows, row =>
            latestByAmount.TryGetValue(row.Failure.Transfer.Amount.Minor, out long index) && index > row.Failure.Index
                ? (row.Failure, index)
                : row);
    }
}
