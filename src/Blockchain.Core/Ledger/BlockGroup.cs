using Blockchain.Core.Bytes;

namespace Blockchain.Core.Ledger;

/// <summary>Blocks that count together or not at all: the transfers of one request, or any other single block.
/// </summary>
/// <remarks>A format 1 request does not state its length. It is the run of transfers with one token, and only its
/// signature shows that the run is complete.</remarks>
public static class BlockGroup
{
    /// <summary>Whether a block belongs to the group that <paramref name="first"/> starts.</summary>
    public static bool Continues(Block first, Block next) =>
        first is Block.Payment && next is Block.Payment && next.Key.Token == first.Key.Token;

    /// <summary>Whether a group has the number of blocks that it states. Never true of a format 1 request.</summary>
    public static bool IsFull(Block first, int count) =>
        first is not Block.Payment { Owner: { } owner } || count == owner.Transfers;

    /// <summary>The key that must have signed a group; null if the ledger before it has no such signer.</summary>
    public static PublicKey? FindKey(Block first, LedgerState ledger) => first.Signer switch
    {
        null => null,
        Limits.Bank => ledger.BankKey,
        int account => ledger.Find(account)?.PublicKey,
    };

    /// <summary>Checks that the blocks are one complete group with the signature that it requires.</summary>
    public static LedgerFault Check(IReadOnlyList<Block> group, LedgerState ledger, ISignatureScheme signatures)
    {
        Block first = group[0];
        if (first is Block.Payment { Owner: null } || (group.Count > 1 && !group.All(each => Continues(first, each))))
        {
            return LedgerFault.WrongSeq;
        }

        if (first.Format > 1 && !IsFull(first, group.Count))
        {
            return LedgerFault.UnfinishedRequest;
        }

        return first.GetRequiredSignature(ledger.LedgerId, group)?.IsValid(FindKey(first, ledger), signatures) == false
            ? LedgerFault.BadSignature
            : LedgerFault.None;
    }
}
