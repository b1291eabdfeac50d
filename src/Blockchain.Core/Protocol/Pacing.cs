namespace Blockchain.Core.Protocol;

/// <summary>A rate limit for work whose cost grows with the group. Small groups are never delayed.</summary>
public sealed class Pacing
{
    internal const int SmallGroup = 10;

    private readonly int _perMemberMs;
    private readonly int _maxIntervalMs;
    private readonly int _delayMs;
    private long _busyUntilMs;

    private Pacing(int perMemberMs, int maxIntervalMs, int delayMs = 0) =>
        (_perMemberMs, _maxIntervalMs, _delayMs) = (perMemberMs, maxIntervalMs, delayMs);

    /// <summary>Spaces a client's new peer connections, so that the whole group does at most 100 handshakes a second.
    /// The bank relays messages meanwhile.</summary>
    public static Pacing ForDials() => ForDials(follows: false);

    /// <summary>Like <see cref="ForDials()"/>, but a follower first waits a minute. It has usually left the group by
    /// then, and its handshakes would have cost more than its relayed messages.</summary>
    public static Pacing ForDials(bool follows) =>
        new(perMemberMs: 10, maxIntervalMs: int.MaxValue, delayMs: follows ? 60_000 : 0);

    /// <summary>Spaces the views that admit clients.</summary>
    internal static Pacing ForJoins() => new(perMemberMs: 50, maxIntervalMs: 3_000);

    /// <summary>Reserves the next slot.</summary>
    /// <returns>Milliseconds until that slot.</returns>
    public long Reserve(int groupSize, long nowMs)
    {
        long waitMs = WaitMs(groupSize, nowMs);
        _busyUntilMs = Math.Max(_busyUntilMs, nowMs) + IntervalMs(groupSize);
        return waitMs;
    }

    /// <summary>Reserves a slot only if one is free now.</summary>
    internal bool TryReserve(int groupSize, long nowMs) =>
        WaitMs(groupSize, nowMs) == 0 && Reserve(groupSize, nowMs) == 0;

    private long WaitMs(int groupSize, long nowMs) =>
        groupSize <= SmallGroup ? 0 : _delayMs + Math.Max(0, _busyUntilMs - nowMs);

    private long IntervalMs(int groupSize) =>
        groupSize <= SmallGroup ? 0 : Math.Min(groupSize * _perMemberMs, _maxIntervalMs);
}
