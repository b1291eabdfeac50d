using Blockchain.Core.Bytes;

namespace Blockchain.Core.Ledger;

/// <summary>The signed digest of a <see cref="BlockGroup"/>, with what it was computed from.</summary>
internal sealed record PreparedDigest(Hash Ledger, Block[] Group, Hash Digest)
{
    /// <returns>Null unless these are the very same blocks: a later page can replace part of a request.</returns>
    public Hash? Find(Hash ledger, IReadOnlyList<Block> group)
    {
        bool isSame = group.Count == Group.Length && ledger == Ledger;
        for (int i = 0; isSame && i < Group.Length; i++)
        {
            isSame = ReferenceEquals(group[i], Group[i]);
        }

        return isSame ? Digest : null;
    }
}
