namespace Blockchain.Core.Ledger;

/// <summary>Checks a whole request before any of it is appended. A ledger cannot take a block back, so a request that
/// failed halfway would leave it unable to continue.</summary>
internal static class RequestPreview
{
    /// <summary>Whether the ledger will accept every block of a complete request if it accepts the first.</summary>
    public static bool IsConsistent(IReadOnlyList<Block> blocks, LedgerState ledger)
    {
        Block.Payment[] rows = [.. blocks.Cast<Block.Payment>()];
        Transfer[] transfers = [.. rows.Select(row => row.Transfer)];
        Block first = rows[0];
        HashSet<TransferId> ids = [];
        return rows.Length <= Limits.RequestTransfers && AtomicBatch.IsWellFormed(transfers) && rows.All(Fits)
            && Evaluator.Confirms(blocks, ledger);

        bool Fits(Block.Payment row) =>
            (row.Format, row.Epoch, row.BookedMs, row.Key.Seq) == (first.Format, first.Epoch, first.BookedMs, ids.Count)
            && row.Transfer.Signer == first.Key.Token.Client
            && ids.Add(row.Transfer.Id) && !ledger.TryFind(row.Transfer.Id, out _, out _);
    }
}
