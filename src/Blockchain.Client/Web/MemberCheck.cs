using Blockchain.Client.Application;
using Blockchain.Core.Protocol;
using Microsoft.Extensions.Diagnostics.HealthChecks;

namespace Blockchain.Client.Web;

/// <summary>A client can do its work while it is a member.</summary>
internal sealed class MemberCheck(ClientApplication app) : IHealthCheck
{
    /// <inheritdoc/>
    public async Task<HealthCheckResult> CheckHealthAsync(
        HealthCheckContext context, CancellationToken cancellationToken = default)
    {
        ClientPhase phase = (await app.Queries.StatusAsync().ConfigureAwait(false)).Phase;
        return phase == ClientPhase.Member
            ? HealthCheckResult.Healthy()
            : HealthCheckResult.Unhealthy($"the client is not a member: {phase}");
    }
}
