using Blockchain.Open.Core.Proof;
using Blockchain.Open.Core.Transactions;

namespace Blockchain.Open.Core.Chain;

/// <summary>Judges a chain from its first block on by every rule of a full node, the signatures included. It believes
/// nobody: the first block says the numbers of the network, and its hash names the network.</summary>
/// <param name="nowUnixMs">Wall clock: a block may not be far ahead of it.</param>
public sealed class ChainAudit(IEd25519 signatures, long nowUnixMs)
{
    private NetworkParameters? _parameters;
    private BlockTree? _tree;

    /// <summary>What the good blocks amount to; null before the first.</summary>
    public ChainState? State { get; private set; }

    /// <summary>The name of the network; empty before the first block.</summary>
    public string Network => _parameters?.Name ?? string.Empty;

    /// <summary>Takes the next block.</summary>
    /// <returns>What is wrong with it, in words; null when it may stand there. Behind a bad block nothing can be
    /// judged.</returns>
    public string? Add(Block block)
    {
        if (State is not { } state)
        {
            return Begin(block);
        }

        if (block.Header.Previous != state.Tip)
        {
            return "it does not link to the previous block";
        }

        BlockRefusal refusal = new(_tree!.TryAdd(block.Header, nowUnixMs, out _));
        refusal = refusal.Fault == BlockFault.None ? BlockForm.Check(block, _parameters!) : refusal;
        refusal = refusal.Fault == BlockFault.None
            ? state.TryConnect(
                block, transaction => TransactionForm.IsSigned(transaction, state.GenesisHash, signatures), out _)
            : refusal;
        return refusal.Fault == BlockFault.None ? null : refusal.Describe();
    }

    private string? Begin(Block block)
    {
        if (Genesis.Read(block) is not { } parameters)
        {
            return "it is not a valid genesis block";
        }

        _parameters = parameters;
        _tree = new BlockTree(parameters);
        State = new ChainState(parameters);
        return null;
    }
}
