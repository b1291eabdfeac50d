using System.Runtime.CompilerServices;
using Blockchain.Core.Bytes;
using Blockchain.Infrastructure.Files;
using Blockchain.Open.Core.Chain;
using Blockchain.Open.Node.Http;

namespace Blockchain.Open.Applications.Chains;

/// <summary>The best chain of a running node, as it was when the reading began.</summary>
internal sealed class RunningChain(Uri address) : ChainSource
{
    private protected override async IAsyncEnumerable<Block> ReadBlocksAsync(
        [EnumeratorCancellation] CancellationToken cancellation)
    {
        using INodeApi node = NodeRest.Connect(address);
        string tip = (await node.GetInfoAsync(cancellation)).Tip;
        int height = 0;
        for (int? from = 0; from is { } start;)
        {
            ChainDto page = await node.GetChainAsync(tip, start, cancellation);
            foreach (string hex in page.Blocks)
            {
                yield return Decode(hex, height++);
            }

            from = page.Next > start ? page.Next : null;
        }

        if (Audit.State?.Tip.ToString() != tip)
        {
            throw new IntegrityException(height, $"the node reports {tip} as its last block but does not return it");
        }
    }

    private static Block Decode(string hex, int height)
    {
        try
        {
            return Block.Decode(Convert.FromHexString(hex));
        }
        catch (Exception fault) when (fault is FormatException or FormatFaultException)
        {
            throw new IntegrityException(height, $"the node returned an invalid block: {fault.Message}");
        }
    }
}
