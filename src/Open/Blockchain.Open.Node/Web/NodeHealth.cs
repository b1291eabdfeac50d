using Blockchain.Open.Core.Node;
using Blockchain.Open.Core.Proof;
using Blockchain.Open.Node.Service;
using Microsoft.Extensions.Diagnostics.HealthChecks;

namespace Blockchain.Open.Node.Web;

/// <summary>A node is ready when it has the best chain that it knows of, can hear of a better one, and agrees with the
/// others on the time. It is asked on its loop, so that a loop that hangs is not called healthy.</summary>
public sealed class NodeHealth(NodeService service) : IHealthCheck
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
    public static string? LastingFaultOf(NodeService service, FullNode node)
    {
        if (Target.FromCompact(node.Tree.NextBits(node.Tip), out _) != CompactFault.None)
        {
            return "the chain has halted, because its target fell to zero. Start a new network with a larger --window.";
        }

        if (node.Peers.Count == 0 && service.Reward is null)
        {
            return Alone(service);
        }

        return service.HasWrongClock ? service.ClockAdvice : null;
    }

    /// <summary>What to check when a node has no peers.</summary>
    public static string Alone(NodeService service) =>
        $"no other node is connected on the network '{service.Parameters.Name}'. Check that all nodes have the same "
            + "--network and consensus parameters, and that --peer or --tracker reaches one.";
}
