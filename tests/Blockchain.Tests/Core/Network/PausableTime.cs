namespace Blockchain.Tests.Core.Network;

/// <summary>The system's time, with periodic timers that can be silenced, so that heartbeats stay out of a count.
/// </summary>
internal sealed class PausableTime : TimeProvider
{
    public bool IsPaused { get; set; }

    public override ITimer CreateTimer(TimerCallback callback, object? state, TimeSpan dueTime, TimeSpan period) =>
        base.CreateTimer(
            _ =>
            {
                if (!IsPaused || period == Timeout.InfiniteTimeSpan)
                {
                    callback(state);
                }
            },
            null, dueTime, period);
}
