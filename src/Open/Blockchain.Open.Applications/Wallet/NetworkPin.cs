using Blockchain.Infrastructure.Text;
using Blockchain.Open.Core.Proof;
using Blockchain.Open.Node.Http;

namespace Blockchain.Open.Applications.Wallet;

/// <summary>Keeps a command on the network of the first node that answers it.</summary>
internal sealed class NetworkPin
{
    /// <summary>The first node's status; null until one has answered.</summary>
    public NodeInfoDto? First { get; private set; }

    /// <summary>Returns the network's ID.</summary>
    /// <exception cref="HttpRequestException">The node does not answer, or is on another network.</exception>
    public async Task<BlockHash> CheckAsync(INodeApi node, CancellationToken cancellation)
    {
        NodeInfoDto info = await node.GetStatusAsync(cancellation);
        First ??= info;
        BlockHash network = NodeAccess.NetworkOf(First);
        Require(info, network);
        return network;
    }

    /// <summary>Checks that a node is on a network.</summary>
    /// <exception cref="NetworkChangedException">It is on another.</exception>
    public static void Require(NodeInfoDto info, BlockHash network)
    {
        if (NodeAccess.NetworkOf(info) != network)
        {
            throw new NetworkChangedException(PlainText.Line(
                $"the node is now on another network, '{info.Name}' with another genesis block, where nothing sent "
                    + "before counts. Run the command again, then cast your ballot or send your transaction again. "
                    + "To stay on the previous network, restore its node"));
        }
    }
}

/// <summary>Another network's node has taken the address. Callers treat their own node as unreachable.</summary>
internal sealed class NetworkChangedException(string message) : HttpRequestException(message);
