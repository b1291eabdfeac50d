using Blockchain.Open.Core.Node;
using Blockchain.Open.Node.Service;
using Microsoft.Extensions.Diagnostics.HealthChecks;

namespace Blockchain.Open.Node.Web;

/// <summary>A node is ready when it has the best chain that it knows of, can hear of a better one, and agrees with the
/// others on the time. It is asked on its loop, so that a loop that hangs is not called healthy.</summary>
internal sealed class NodeHealth(NodeService service) : IHealthCheck
{
    /// <inheritdoc/>
    public async Task<HealthCheckResult> CheckHealthAsync(
        HealthCheckContext context, CancellationToken cancellationToken = default)
    {
        string? fault = await service.ReadAsync(FaultOf, cancellationToken);
        return fault is null ? HealthCheckResult.Healthy() : HealthCheckResult.Unhealthy(fault);
    }

    /// <summary>Why a node cannot be relied on, and what to do; null when nothing is wrong.</summary>
    private string? FaultOf(FullNode node) =>
        node.IsSyncing
            ? $"the node is at height {node.Chain.Height} of {node.Tree.BestHeader.Height}. Try again later."
        : LastingFaultOf(service, node);

    /// <summary>The same without the wait for blocks, which ends by itself.</summary>
    public static string? LastingFaultOf(NodeService service, FullNode node) =>
        node.Peers.Count == 0 && service.Reward is null
            ? "no other node is connected, and this one does not mine. Specify a node with --peer or a tracker with "
                + "--tracker, and check that all have the same --network and the same consensus parameters."
        : service.HasWrongClock
            ? "the local clock differs from the peers' clocks by hours. Correct it."
        : null;
}
