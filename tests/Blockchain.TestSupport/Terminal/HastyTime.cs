namespace Blockchain.Tests.Terminal;

/// <summary>A clock on which every delay is over at once, and has taken its time.</summary>
/// <param name="periodsCount">Whether periodic timers also advance it, as fast as the machine runs them.</param>
internal sealed class HastyTime(bool periodsCount = true) : TimeProvider
{
    private long _now;

    /// <summary>How far its date is ahead of the real one.</summary>
    public TimeSpan Ahead { get; init; }

    public override long TimestampFrequency => TimeSpan.TicksPerSecond;

    public override DateTimeOffset GetUtcNow() => base.GetUtcNow() + Ahead;

    public override long GetTimestamp() => Interlocked.Read(ref _now);

    public override ITimer CreateTimer(TimerCallback callback, object? state, TimeSpan dueTime, TimeSpan period)
    {
        Interlocked.Add(ref _now, dueTime.Ticks);
        return period <= TimeSpan.Zero
            ? base.CreateTimer(callback, state, TimeSpan.Zero, period)
            : base.CreateTimer(Tick, state, TimeSpan.Zero, TimeSpan.FromMilliseconds(1));

        void Tick(object? of)
        {
            Interlocked.Add(ref _now, periodsCount ? period.Ticks : 0);
            callback(of);
        }
    }
}
