using Blockchain.Open.Node.Http;
using Refit;

namespace Blockchain.WebUi.Nodes;

/// <summary>A request of a node that <see cref="INodeApi"/> lacks.</summary>
internal interface IWholeBlocksApi : IDisposable
{
    /// <summary>A page of blocks with their transactions.</summary>
    [Get(NodeRoutes.Blocks + "?transactions=true")]
    Task<NodeBlocksDto> GetWholeBlocksAsync(int from, CancellationToken cancellationToken);
}
