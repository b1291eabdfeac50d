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
            && rows.Select(row => row.Outcome).SequenceEqual(transfers[0].Terms is TransferTerms.Atomic
                ? AtomicBatch.Decide(transfers, ledger)
                : Decide(transfers, ledger));

        bool Fits(Block.Payment row) =>
            (row.Format, row.Epoch, row.BookedMs, row.Key.Seq) == (first.Format, first.Epoch, first.BookedMs, ids.Count)
            && row.Transfer.From == first.Key.Token.Client
            && ids.Add(row.Transfer.Id) && !ledger.TryFind(row.Transfer.Id, out _, out _);
    }

    // All transfers have one payer, so they affect each other only through its funds, keys and refunds.
    private static IEnumerable<Outcome> Decide(Transfer[] transfers, LedgerState ledger)
    {
        Dictionary<string, Transfer> paid = [];
        Dictionary<TransferId, long> refunded = [];
        long spent = 0;
        foreach (Transfer transfer in transfers)
        {
            long returned = transfer.RefundOf is { } id ? refunded.GetValueOrDefault(id) : 0;
            Outcome outcome = transfer.PaymentKey.Length > 0 && paid.TryGetValue(transfer.PaymentKey, out var earlier)
                ? LedgerState.DecideRetry(transfer, earlier)
                : ledger.Decide(transfer, spent, returned);
            if (outcome == Outcome.Success)
            {
                spent += transfer.Amount.Minor;
                paid[transfer.PaymentKey] = transfer;
                if (transfer.RefundOf is { } original)
                {
                    refunded[original] = returned + transfer.Amount.Minor;
                }
            }

            yield return outcome;
        }
    }
}
