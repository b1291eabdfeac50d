using Blockchain.Core.Protocol;

namespace Blockchain.Infrastructure.Links;

/// <summary>How long to wait before dialling again: 100 ms, doubling to 2 s, and from the start after a
/// success. Each wait is shortened by up to half at random, so that clients do not retry in step.</summary>
/// <param name="longest">The longest wait, when that is not 2 s.</param>
public sealed class Backoff(TimeProvider time, TimeSpan? longest = null)
{
    private static readonly TimeSpan Shortest = TimeSpan.FromMilliseconds(HostTiming.FirstRedialMs);
    private readonly TimeSpan _longest = longest ?? TimeSpan.FromSeconds(2);
    private TimeSpan _next = Shortest;

    /// <summary>It worked.</summary>
    public void Reset() => _next = Shortest;

    /// <summary>Waits.</summary>
    public Task WaitAsync(CancellationToken cancellationToken)
    {
        TimeSpan now = _next;
        _next = now * 2 < _longest ? now * 2 : _longest;
        return Task.Delay(now * (1 - (Random.Shared.NextDouble() / 2)), time, cancellationToken);
    }
}
