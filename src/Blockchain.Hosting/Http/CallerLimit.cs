using System.Net;
using System.Threading.RateLimiting;

namespace Blockchain.Hosting.Http;

/// <summary>Lets each address do something so often, and no other address wait for it.</summary>
/// <param name="atOnce">How often at once.</param>
/// <param name="each">After what time once more.</param>
public sealed class CallerLimit(int atOnce, TimeSpan each) : IDisposable
{
    // Created on first use, because its timer wakes the process ten times a second.
    private readonly Lazy<PartitionedRateLimiter<IPAddress>> _limit = new(
        () => PartitionedRateLimiter.Create<IPAddress, IPAddress>(
            caller => RateLimitPartition.GetTokenBucketLimiter(caller, _ => new TokenBucketRateLimiterOptions
            {
                TokenLimit = atOnce, TokensPerPeriod = 1, ReplenishmentPeriod = each, QueueLimit = 0,
            })));

    /// <summary>Whether this caller may do it now.</summary>
    public bool Allows(IPAddress? caller)
    {
        using RateLimitLease lease = _limit.Value.AttemptAcquire(Callers.GroupOf(caller));
        return lease.IsAcquired;
    }

    /// <inheritdoc/>
    public void Dispose()
    {
        if (_limit.IsValueCreated)
        {
            _limit.Value.Dispose();
        }
    }
}
