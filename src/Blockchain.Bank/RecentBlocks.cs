using Blockchain.Bank.Store;
using Blockchain.Core.Bytes;
using Blockchain.Core.Ledger;

namespace Blockchain.Bank;

/// <summary>The latest blocks that a process has seen, so that it can write them again if the database loses them.
/// </summary>
internal sealed class RecentBlocks
{
    public const int Capacity = 1 << 16;

    private readonly Lazy<byte[]?[]> _ring = new(static () => new byte[Capacity][]);

    public void Add(long index, ReadOnlyMemory<byte> canonical) => _ring.Value[index % Capacity] = canonical.ToArray();

    /// <summary>The blocks that lead from one head to a later one.</summary>
    /// <returns>Null if some are no longer here, or the first head is on another branch.</returns>
    public LedgerBatch? FindBetween((long Count, Hash Head) from, (long Count, Hash Head) to)
    {
        List<Block> blocks = [];
        List<Hash> hashes = [];
        Hash head = from.Head;
        for (long index = from.Count; index < to.Count && blocks.Count < Capacity; index++)
        {
            if (_ring.Value[index % Capacity] is not { } canonical)
            {
                return null;
            }

            blocks.Add(Block.Decode(canonical));
            hashes.Add(head = Hash.Link(head, canonical));
        }

        return head == to.Head ? new LedgerBatch(from.Count, blocks, hashes, null) : null;
    }
}
