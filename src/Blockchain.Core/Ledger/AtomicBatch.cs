namespace Blockchain.Core.Ledger;

/// <summary>Transfers that succeed together or not at all. A batch is always exactly one request.</summary>
public static class AtomicBatch
{
    /// <summary>Removes the rows of incomplete batches from stored intents. A crash leaves them behind while a batch is
    /// being written, before it is acknowledged, or while it is being erased, after it has ended.</summary>
    public static IReadOnlyList<Transfer> WithoutFragments(IReadOnlyList<Transfer> intents)
    {
        Dictionary<TransferTerms.Atomic, int> rows =
            new(intents.Select(each => each.Terms).OfType<TransferTerms.Atomic>().CountBy(batch => batch));
        return [.. intents.Where(each => each.Terms is not TransferTerms.Atomic batch || rows[batch] == batch.Size)];
    }

    /// <summary>Whether a request is either one complete batch or has no batch rows.</summary>
    internal static bool IsWellFormed(IReadOnlyList<Transfer> request) => request[0].Terms is TransferTerms.Atomic batch
        ? Starts(request[0], request.Count) && request.All(each => each.Terms == batch)
        : request.All(static each => each.Terms is not TransferTerms.Atomic);

    /// <summary>Whether a transfer is the first row of a batch of this size.</summary>
    internal static bool Starts(Transfer first, int size) =>
        size <= Limits.AtomicTransfers && first.Terms == new TransferTerms.Atomic(first.Id, size);

    /// <summary>The outcomes of a batch that comes next. Each row is decided as if the successful rows before it had
    /// been paid. If any row fails, it keeps its reason and the others abort with it.</summary>
    internal static Outcome[] Decide(IReadOnlyList<Transfer> rows, LedgerState ledger)
    {
        Outcome[] outcomes = new Outcome[rows.Count];
        HashSet<string> keys = [];
        long spent = 0;
        for (int i = 0; i < rows.Count; i++)
        {
            string key = rows[i].PaymentKey;
            outcomes[i] = key.Length > 0 && keys.Contains(key) ? Outcome.PaymentKeyUsed : ledger.Decide(rows[i], spent);
            if (outcomes[i] == Outcome.Success)
            {
                spent += rows[i].Amount.Minor;
                keys.Add(key);
            }
        }

        return Array.TrueForAll(outcomes, static each => each == Outcome.Success)
            ? outcomes
            : Array.ConvertAll(outcomes, static each => each == Outcome.Success ? Outcome.BatchAborted : each);
    }

    /// <summary>Whether a request that comes next is a batch with other outcomes than the rules give. Asked before its
    /// first block is appended, so that half a batch never counts.</summary>
    internal static bool IsMisreported(IReadOnlyList<Block> request, LedgerState ledger) =>
        request[0] is Block.Payment { Transfer.Terms: TransferTerms.Atomic }
        && !Decide([.. request.Cast<Block.Payment>().Select(row => row.Transfer)], ledger)
            .SequenceEqual(request.Cast<Block.Payment>().Select(row => row.Outcome));
}
