using Blockchain.Core.Bytes;
using Blockchain.Core.Ledger;

namespace Blockchain.Simulator.Worlds;

/// <summary>Every block that was ever durable. The current history is the one that the bank wrote last; it keeps the
/// blocks that a rollback took until the bank writes others in their place.</summary>
public sealed class Histories
{
    private readonly List<(Block Block, Hash Hash)> _current = [];
    private readonly Dictionary<Hash, Hash> _parents = [];
    private readonly List<(string Name, PublicKey Key)> _accounts = [];
    private readonly HashSet<Transfer?> _transfers = [];
    private readonly HashSet<TransferId> _lost = [];
    private readonly List<(long AtMs, int Index)> _forks = [];

    public int Count => _current.Count;

    /// <summary>The accounts of the current history, in order.</summary>
    public IReadOnlyList<(string Name, PublicKey Key)> Accounts => _accounts;

    public bool IsCurrent(long index, Hash hash) => index < Count && _current[(int)index].Hash == hash;

    public bool IsCurrent(LedgerState chain) => chain.Count == 0 || IsCurrent(chain.Count - 1, chain.Head);

    public bool WasDurable(Hash hash) => _parents.ContainsKey(hash);

    public bool WasDurable(Transfer transfer) => _transfers.Contains(transfer);

    public bool WasDropped(Hash hash) => WasDurable(hash) && !_current.Exists(each => each.Hash == hash);

    /// <summary>Whether a fork has dropped a block with this transfer.</summary>
    public bool WasLost(TransferId id) => _lost.Contains(id);

    /// <summary>Whether a fork has dropped some of the blocks that a read saw.</summary>
    public bool WasLost(ReadOperation read) => _forks.Exists(
        fork => fork.AtMs >= read.Invoked && fork.Index < read.Blocks);

    /// <summary>The hashes from a block back to the first.</summary>
    public IEnumerable<Hash> Ancestry(Hash hash)
    {
        for (; _parents.TryGetValue(hash, out Hash parent); hash = parent)
        {
            yield return hash;
        }
    }

    public void Append(Block block, Hash hash)
    {
        _parents[hash] = Count == 0 ? Hash.Empty : _current[^1].Hash;
        _current.Add((block, hash));
        _transfers.Add(block.Movement?.Transfer);
        TrackAccounts(block);
    }

    /// <summary>Drops the blocks from an index on.</summary>
    public void Fork(int index, long nowMs)
    {
        _forks.Add((nowMs, index));
        _lost.UnionWith(
            _current.Skip(index).Select(each => each.Block).OfType<Block.Payment>().Select(each => each.Transfer.Id));
        _current.RemoveRange(index, Count - index);
        _accounts.Clear();
        _current.ForEach(each => TrackAccounts(each.Block));
    }

    private void TrackAccounts(Block block)
    {
        if (block is Block.Open open)
        {
            _accounts.Add((open.Name, open.PublicKey));
        }
        else if (block is Block.KeyChange change)
        {
            _accounts[change.Account - 1] = (_accounts[change.Account - 1].Name, change.PublicKey);
        }
    }
}
