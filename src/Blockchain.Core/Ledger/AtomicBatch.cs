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

    /// <summary>Checks the next row of a batch whose earlier rows end the ledger.</summary>
    internal static LedgerFault CheckRow(Block.Payment row, IReadOnlyList<Block.Payment> earlier, LedgerState ledger)
    {
        Block.Payment first = earlier.Count > 0 ? earlier[0] : row;
        if (first.Owner is not { Transfers: var size } || !Starts(first.Transfer, size)
            || row.Transfer.Terms != first.Transfer.Terms)
        {
            return LedgerFault.WrongBatch;
        }

        // An aborted batch changes nothing, so its reasons can still be checked at its last row.
        bool isRight = first.Outcome == Outcome.Success
            ? row.Outcome == Outcome.Success && ledger.Decide(row.Transfer) == Outcome.Success
            : row.Outcome != Outcome.Success
                && (earlier.Count + 1 < size || Evaluator.Confirms([.. earlier, row], ledger));
        return isRight ? LedgerFault.None : LedgerFault.WrongOutcome;
    }

    /// <summary>Whether a request that comes next is a batch with other outcomes than the rules give. Asked before its
    /// first block is appended, so that half a batch never counts.</summary>
    internal static bool IsMisreported(IReadOnlyList<Block> request, LedgerState ledger) =>
        request[0] is Block.Payment { Transfer.Terms: TransferTerms.Atomic } && !Evaluator.Confirms(request, ledger);
}
