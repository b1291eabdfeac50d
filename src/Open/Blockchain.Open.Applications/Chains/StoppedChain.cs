using System.Runtime.CompilerServices;
using Blockchain.Infrastructure.Files;
using Blockchain.Open.Core.Chain;
using Blockchain.Open.Node.Store;

namespace Blockchain.Open.Applications.Chains;

/// <summary>The best chain of a stopped node, as it is on disk.</summary>
internal sealed class StoppedChain(string folder) : ChainSource
{
    /// <inheritdoc/>
    public override string? Note => File.Exists(Path.Combine(folder, NodeStore.SealName))
        ? null
        : "the node was not stopped cleanly, or last ran 0.1.0, so it may lack blocks. It fetches them when it starts";

    private protected override async IAsyncEnumerable<Block> ReadBlocksAsync(
        [EnumeratorCancellation] CancellationToken cancellation)
    {
        using StoppedNode node = StoppedNode.Open(folder);
        foreach (Block block in node.Read())
        {
            cancellation.ThrowIfCancellationRequested();
            yield return block;
        }

        // The database as a whole is judged at the end: what can be read comes first.
        if (node.FindFault() is { } fault)
        {
            throw new IntegrityException(-1, fault);
        }

        await Task.CompletedTask;
    }
}
