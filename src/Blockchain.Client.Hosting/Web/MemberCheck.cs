using Blockchain.Client.Application;
using Blockchain.Core.Protocol.Client;
using Microsoft.Extensions.Diagnostics.HealthChecks;

namespace Blockchain.Client.Hosting.Web;

/// <summary>A client can do its work while it is a member, or a follower that has caught up.</summary>
internal sealed class MemberCheck(ClientApplication app) : IHealthCheck
{
    /// <inheritdoc/>
    public async Task<HealthCheckResult> CheckHealthAsync(
        HealthCheckContext context, CancellationToken cancellationToken = default)
    {
        ClientStatus status = await app.Queries.StatusAsync().ConfigureAwait(false);
        return status.IsReady
            ? HealthCheckResult.Healthy()
            : HealthCheckResult.Unhealthy(status switch
            {
                { Phase: ClientPhase.Joining, HasFollowed: true } when !app.Session.BankReachable =>
                    "the follower has lost its link to the bank",
                { Phase: ClientPhase.Following } or { Phase: ClientPhase.Joining, HasFollowed: true } =>
                    "the follower has not caught up with the bank",
                _ => $"the client is not a member: {status.Phase}",
            });
    }
}
