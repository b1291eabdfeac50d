using Blockchain.Core.Messages;

namespace Blockchain.Core.Protocol;

/// <summary>Tells from a client's heartbeats whether it is catching up. Every transfer needs a reply from every
/// member, so one that never installs the view blocks them all.</summary>
internal sealed class InstallProgress
{
    private const int MinTimeoutMs = 5_000;

    private ToBank.Heartbeat _last = new(0, 0);
    private long? _behindSinceMs;
    private long _mustSettle;

    /// <summary>Whether the last two heartbeats reported the same state.</summary>
    public bool IsUnchanged { get; private set; }

    /// <summary>Whether it stalled and has not reached the view that it stalled on, so it must stay out.</summary>
    public bool IsStalled => _last.Settled < _mustSettle;

    /// <summary>Records a heartbeat.</summary>
    /// <param name="view">The view that the client should have installed; null if it is not a member.</param>
    public void Observe(ToBank.Heartbeat heartbeat, ViewInfo? view, long nowMs, int leaseMs, long graceMs)
    {
        IsUnchanged = (heartbeat.Epoch, heartbeat.Settled) == (_last.Epoch, _last.Settled);
        _last = heartbeat;
        _mustSettle = IsStalled ? _mustSettle : 0;
        _behindSinceMs = IsUnchanged && heartbeat.Epoch < view?.Epoch ? _behindSinceMs ?? nowMs : null;
        HasTimedOut = nowMs - _behindSinceMs >= Math.Max(MinTimeoutMs, leaseMs) + graceMs;
        if (HasTimedOut)
        {
            _mustSettle = view!.Index + 1;
        }
    }

    /// <summary>Whether it is a member that has made no progress towards the view for too long.</summary>
    public bool HasTimedOut { get; private set; }

    /// <summary>Restarts the timeout for a new link.</summary>
    public void Restart() => _behindSinceMs = null;
}
