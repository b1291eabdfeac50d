using Blockchain.Core.Bytes;

namespace Blockchain.Core.Ledger;

/// <summary>A block that is known and not settled.</summary>
/// <param name="Hash">Its hash at its present place in the sorted chain.</param>
public readonly record struct ProvisionalBlock(Block Block, long Index, Hash Hash);

/// <summary>What came of telling the chain that the bank's disk holds a block.</summary>
public enum SettleResult
{
    /// <summary>Everything up to the block is settled, now or before.</summary>
    Settled,

    /// <summary>Blocks are missing; they are under way, or must be fetched.</summary>
    Incomplete,

    /// <summary>The blocks are all there and their hash is another one: what is provisional is wrong.</summary>
    ProvisionalWrong,

    /// <summary>A settled block has another hash: the ledger was rewritten.</summary>
    Forked,

    /// <summary>The hash is the bank's, yet the block breaks a rule of the ledger: the bank is wrong.</summary>
    Invalid,
}

/// <summary>
/// The chain that a client keeps: blocks sorted by key, each hashed over its predecessor. Releases of different members
/// may come in any order, so a block is inserted at its sorted place and the chain is hashed again from there on.
/// </summary>
/// <remarks>
/// Invariants: keys rise; every provisional hash is right for its present place; the settled prefix, whose head has the
/// hash that the bank has on disk, never changes; nothing is settled that its owner did not sign.
/// </remarks>
public sealed class LedgerChain(LedgerState settled, ISignatureScheme signatures)
{
    private readonly List<ProvisionalBlock> _provisional = [];

    // A lower bound on ContiguousCount, which saves scanning the pages of a download again and again.
    private long _contiguous;

    /// <summary>The settled blocks and what they amount to.</summary>
    public LedgerState Settled => settled;

    /// <summary>Number of settled blocks.</summary>
    public long SettledCount => settled.Count;

    /// <summary>Blocks above the settled ones, sorted by key.</summary>
    public IReadOnlyList<ProvisionalBlock> Provisional => _provisional;

    /// <summary>Links hashed so far: one for a block that comes in order, the length of the changed suffix
    /// otherwise.</summary>
    public long LinksHashed { get; private set; }

    /// <summary>The blocks that the last insert displaced and rehashed; empty if it only appended.</summary>
    public IReadOnlyList<HashChange> Rehashed { get; private set; } = [];

    /// <summary>Why <see cref="Settle"/> last said <see cref="SettleResult.Invalid"/>.</summary>
    public LedgerFault Fault { get; private set; }

    /// <summary>If set, each new block is added to this list, for the trace.</summary>
    public List<InsertedBlock>? Inserts { get; set; }

    /// <summary>Inserts a block at its sorted place and hashes what changed by it.</summary>
    /// <returns>False when it is there already, lies in the settled prefix, or there is no room.</returns>
    public bool Insert(Block block, long index) => Insert([block], index) == 1;

    /// <summary>Inserts the blocks of one request, and hashes once what changed by all of them: one by one, a request
    /// that comes late would have everything behind it hashed again for each of its blocks.</summary>
    /// <param name="blocks">The blocks, sorted by key.</param>
    /// <param name="firstIndex">The index that their holder or the bank gave the first; the others follow.</param>
    /// <returns>How many were inserted; the others are there already, lie in the settled prefix, or find no
    /// room.</returns>
    public int Insert(IReadOnlyList<Block> blocks, long firstIndex)
    {
        int lowest = int.MaxValue;
        int inserted = 0;
        for (int i = 0; i < blocks.Count; i++)
        {
            if (TryPlace(blocks[i], firstIndex + i, out int place))
            {
                lowest = Math.Min(lowest, place);
                inserted++;
            }
        }

        List<HashChange> changes = [];
        if (inserted > 0)
        {
            HashFrom(lowest, changes);
        }

        Rehashed = changes;
        return inserted;
    }

    // Without its hash, which is to follow.
    private bool TryPlace(Block block, long index, out int place)
    {
        place = FirstNotBefore(block.Key);
        if ((block.Key <= settled.LastKey && settled.Count > 0) || _provisional.Count >= Limits.ProvisionalBlocks
            || (place < _provisional.Count && _provisional[place].Block.Key == block.Key))
        {
            return false;
        }

        _provisional.Insert(place, new ProvisionalBlock(block, index, default));
        _contiguous = Math.Min(_contiguous, settled.Count + place);
        return true;
    }

    /// <summary>Number of blocks from index 0 without a gap, as far as their indexes say: what a fetch goes on
    /// from.</summary>
    public long ContiguousCount
    {
        get
        {
            int count = (int)Math.Max(0, _contiguous - settled.Count);
            while (count < _provisional.Count && _provisional[count].Index == settled.Count + count)
            {
                count++;
            }

            return _contiguous = settled.Count + count;
        }
    }

    /// <summary>Puts fetched blocks in place of whatever is provisional in their range.</summary>
    /// <param name="from">Index of the first.</param>
    /// <param name="blocks">The blocks, in order of the ledger.</param>
    /// <returns>False when they are not sorted or do not follow on what is there.</returns>
    public bool Replace(long from, IReadOnlyList<Block> blocks)
    {
        int skip = (int)Math.Clamp(settled.Count - from, 0, blocks.Count);
        if (from > ContiguousCount || skip == blocks.Count)
        {
            return false;
        }

        int place = (int)(from + skip - settled.Count);
        BlockKey last = place > 0 ? _provisional[place - 1].Block.Key : settled.LastKey;
        ProvisionalBlock[] fetched = new ProvisionalBlock[blocks.Count - skip];
        for (int i = 0; i < fetched.Length; i++)
        {
            Block block = blocks[skip + i];
            if (block.Key <= last && (settled.Count > 0 || place + i > 0))
            {
                return false;
            }

            last = block.Key;
            fetched[i] = new ProvisionalBlock(block, from + skip + i, default);
        }

        int end = place;
        while (end < _provisional.Count
            && (_provisional[end].Block.Key <= last || _provisional[end].Index < from + blocks.Count))
        {
            end++;
        }

        HashSet<Hash>? known = Inserts is null ? null : [.. _provisional[place..end].Select(entry => entry.Hash)];
        _provisional.RemoveRange(place, end - place);
        _provisional.InsertRange(place, fetched);
        _contiguous = from + blocks.Count;
        HashFrom(place, known: known);
        return true;
    }

    /// <summary>Settles everything up to a block that the bank has on disk, if the chain has it with the same
    /// hash.</summary>
    /// <param name="onSettled">Called for each block settled now, in order, with its index and hash.</param>
    public SettleResult Settle(long index, Hash hash, Action<Block, long, Hash> onSettled)
    {
        long needed = index - settled.Count + 1;
        if (needed <= 0)
        {
            return settled.HashAt(index) == hash ? SettleResult.Settled : SettleResult.Forked;
        }

        if (needed > _provisional.Count)
        {
            return SettleResult.Incomplete;
        }

        int count = (int)needed;
        if (_provisional[count - 1].Hash != hash)
        {
            return ContiguousCount > index ? SettleResult.ProvisionalWrong : SettleResult.Incomplete;
        }

        return Freeze(count, onSettled);
    }

    /// <summary>Drops the provisional blocks of earlier views: a new view's ledger holds what they came to, or they
    /// are void.</summary>
    public void DropBefore(int epoch)
    {
        if (_provisional.RemoveAll(entry => entry.Block.Epoch < epoch) > 0)
        {
            _contiguous = 0;
            HashFrom(0);
        }
    }

    /// <summary>Drops everything provisional.</summary>
    public void DropProvisional()
    {
        _provisional.Clear();
        _contiguous = 0;
    }

    /// <summary>Where settling up to a durable block can pause after at least <paramref name="count"/> blocks.
    /// </summary>
    /// <returns>Null if nowhere, or if the provisional blocks do not lead to that block.</returns>
    internal BlockRef? FindPause(BlockRef durable, int count)
    {
        long last = durable.Index - settled.Count;
        if (last >= _provisional.Count || _provisional[(int)last].Hash != durable.Hash)
        {
            return null;
        }

        for (int place = count - 1; place < last; place++)
        {
            if (EndsGroup(settled.Count + place))
            {
                return new BlockRef(settled.Count + place, _provisional[place].Hash);
            }
        }

        return null;
    }

    /// <summary>Whether the provisional block at an index is known to end a request or a view change.</summary>
    internal bool EndsGroup(long index)
    {
        int place = (int)(index - settled.Count);
        Block last = _provisional[place].Block;
        return last is Block.View || (place >= last.Key.Seq
            && _provisional[place - last.Key.Seq].Block is Block.Payment { Owner.Transfers: var size }
            && size == last.Key.Seq + 1);
    }

    private SettleResult Freeze(int count, Action<Block, long, Hash> onSettled)
    {
        for (int i = 0; i < count; i++)
        {
            ProvisionalBlock entry = _provisional[i];
            long index = settled.Count;
            Fault = CheckSignature(i, count);
            if (Fault == LedgerFault.None)
            {
                Fault = settled.TryAppend(entry.Block, entry.Hash);
            }

            if (Fault != LedgerFault.None)
            {
                _provisional.RemoveRange(0, i);
                return SettleResult.Invalid;
            }

            onSettled(entry.Block, index, entry.Hash);
        }

        _provisional.RemoveRange(0, count);
        return SettleResult.Settled;
    }

    /// <summary>Checks what an owner must have signed, at the first block of each request for all of it.</summary>
    /// <param name="place">Place of the block among the provisional ones.</param>
    /// <param name="count">How many of them are to settle.</param>
    private LedgerFault CheckSignature(int place, int count)
    {
        Block first = _provisional[place].Block;
        if (place > 0 && BlockGroup.Continues(_provisional[place - 1].Block, first))
        {
            return LedgerFault.None;
        }

        int size = 1;
        while (place + size < count && !BlockGroup.IsFull(first, size)
            && BlockGroup.Continues(first, _provisional[place + size].Block))
        {
            size++;
        }

        List<Block> group = new(size);
        for (int i = 0; i < size; i++)
        {
            group.Add(_provisional[place + i].Block);
        }

        LedgerFault fault = BlockGroup.Check(group, settled, signatures);
        bool isMisreported = fault == LedgerFault.None && AtomicBatch.IsMisreported(group, settled);
        return isMisreported ? LedgerFault.WrongOutcome : fault;
    }

    /// <param name="known">The hashes of replaced blocks. Fetching one of them again is not an insert.</param>
    private void HashFrom(int place, List<HashChange>? changes = null, HashSet<Hash>? known = null)
    {
        Hash previous = place == 0 ? settled.Head : _provisional[place - 1].Hash;
        for (int i = place; i < _provisional.Count; i++)
        {
            ProvisionalBlock entry = _provisional[i];
            Hash hash = entry.Block.HashAfter(previous);
            LinksHashed++;
            if (entry.Hash != hash)
            {
                if (entry.Hash != default)
                {
                    changes?.Add(new HashChange(entry.Index, entry.Hash, hash));
                }
                else if (known?.Contains(hash) != true)
                {
                    Inserts?.Add(new InsertedBlock(entry.Block, entry.Index, previous, hash));
                }

                _provisional[i] = entry with { Hash = hash };
            }

            previous = hash;
        }
    }

    private int FirstNotBefore(BlockKey key)
    {
        // Nearly every block comes in order: look at the end first.
        int low = 0;
        int high = _provisional.Count;
        if (high > 0 && _provisional[high - 1].Block.Key < key)
        {
            return high;
        }

        while (low < high)
        {
            int middle = (low + high) / 2;
            if (_provisional[middle].Block.Key < key)
            {
                low = middle + 1;
            }
            else
            {
                high = middle;
            }
        }

        return low;
    }
}
