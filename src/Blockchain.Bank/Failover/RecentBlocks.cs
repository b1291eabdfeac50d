using Blockchain.Bank.Forks;
using Blockchain.Bank.Store;
using Blockchain.Core.Bytes;
using Blockchain.Core.Ledger;
using Blockchain.Core.Protocol;

namespace Blockchain.Bank.Failover;

/// <summary>The latest blocks that a process has seen, so that it can write them again or report them if the database
/// loses them.</summary>
internal sealed class RecentBlocks(int capacity)
{
    public const int DefaultCapacity = 1 << 16;

    private readonly Lazy<byte[]?[]> _ring = new(() => new byte[capacity][]);

    public void Add(long index, ReadOnlyMemory<byte> canonical) => _ring.Value[index % capacity] = canonical.ToArray();

    /// <summary>A range of a ledger's blocks.</summary>
    /// <returns>Null if some are no longer here.</returns>
    public LedgerBatch? Find(LedgerState ledger, long from, long end) =>
        end - from > capacity || FirstKept(ledger, from, end) > from
            ? null
            : new(from, [.. Range(from, end).Select(Decode)], [.. Range(from, end).Select(ledger.HashAt)], null);

    /// <summary>The entries in a range of a ledger's blocks. A view counts only if it upgrades the format.</summary>
    public IEnumerable<LostEntry> Describe(LedgerState ledger, long from, long end)
    {
        long kept = FirstKept(ledger, from, end);
        if (kept > from)
        {
            BlockRef last = new(kept - 1, ledger.HashAt(kept - 1));
            yield return new($"{from}-{last.Hash}", $"the last of {kept - from} blocks that are too old to list", last);
        }

        Wording names = Wording.With(ledger);
        foreach (long index in Range(kept, end))
        {
            Block block = Decode(index);
            bool isView = block is Block.View;
            if (!isView || (index > 0 && Find(ledger, index - 1, index)?.Blocks[0].Format < block.Format))
            {
                Hash hash = ledger.HashAt(index);
                string text = isView ? $"the upgrade to block format {block.Format}" : EntryText.Of(block, names);
                yield return new($"{hash}", text, new(index, hash), block.Canonical.ToArray());
            }
        }
    }

    private static IEnumerable<long> Range(long from, long end) =>
        Enumerable.Range(0, (int)(end - from)).Select(offset => from + offset);

    private Block Decode(long index) => Block.Decode(_ring.Value[index % capacity]);

    // A slot may hold a later block, or one of another history.
    private long FirstKept(LedgerState ledger, long from, long end)
    {
        long first = end;
        while (first > from && _ring.Value[(first - 1) % capacity] is { } canonical
            && Hash.Link(first > 1 ? ledger.HashAt(first - 2) : Hash.Empty, canonical) == ledger.HashAt(first - 1))
        {
            first--;
        }

        return first;
    }
}
