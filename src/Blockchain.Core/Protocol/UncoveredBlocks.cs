using Blockchain.Core.Bytes;
using Blockchain.Core.Ledger;

namespace Blockchain.Core.Protocol;

/// <summary>Checks recovered blocks that no checkpoint covers. A request or view change is checked as a whole before
/// any of it is appended, because the ledger cannot undo a block.</summary>
internal static class UncoveredBlocks
{
    private const long MaxClockSkewMs = 24 * 60 * 60 * 1000;

    /// <summary>No signature covers these booking times, and one far in the future would date every later block.
    /// </summary>
    public static bool IsTimely(List<Block> blocks, LedgerState ledger, long unixMs) =>
        blocks.TrueForAll(block => block.BookedMs == blocks[0].BookedMs)
        && !(blocks[0].BookedMs > Math.Max(unixMs + MaxClockSkewMs, ledger.Bookings.LatestMs));

    public static bool IsRequest(List<Block> blocks, LedgerState ledger, ISignatureScheme signatures) =>
        blocks[0] is Block.Payment && blocks[0].Epoch == ledger.Epoch
        && BlockGroup.Check(blocks, ledger, signatures) == LedgerFault.None
        && RequestPreview.IsConsistent(blocks, ledger);

    /// <summary>Whether the blocks are signed orders and key changes, followed by their view.</summary>
    public static bool IsViewChange(List<Block> blocks, LedgerState ledger, ISignatureScheme signatures)
    {
        Token token = new(ledger.LastKey.Token.Clock + 1, Limits.Bank);
        return blocks[^1] is Block.View
            && blocks.Index().All(each => each.Item.Key == new BlockKey(token, each.Index)
                && each.Item.Format == blocks[0].Format && ledger.Check(each.Item) == LedgerFault.None)
            && blocks.SkipLast(1).All(block => block is Block.KeyChange or OperatorBlock
                && BlockGroup.Check([block], ledger, signatures) == LedgerFault.None)
            && AreIndependent(blocks.OfType<Block.KeyChange>(), ledger);
    }

    // Each was checked against the ledger before the view change, so none may invalidate a later one.
    private static bool AreIndependent(IEnumerable<Block.KeyChange> changes, LedgerState ledger)
    {
        HashSet<int> accounts = [];
        HashSet<PublicKey> keys = [];
        return changes.All(change =>
            (!change.IsRecovery || IsStillApproved(change)) && accounts.Add(change.Account)
            && keys.Add(change.PublicKey));

        bool IsStillApproved(Block.KeyChange change) => accounts
            .Aggregate(ledger.Find(change.Account)!.Mandate, (mandate, id) => mandate.WithoutApprovalsBy(id))
            .ApprovedKeys.Contains(change.PublicKey);
    }
}
