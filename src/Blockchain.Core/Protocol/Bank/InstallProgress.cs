using Blockchain.Core.Messages;

namespace Blockchain.Core.Protocol.Bank;

/// <summary>Tells from a client's heartbeats whether it is catching up. Every transfer needs a reply from every
/// member, so one that never installs the view blocks them all.</summary>
internal sealed class InstallProgress
{
    private const int MinTimeoutMs = 5_000;

    // A little less than the usual time between two heartbeats.
    private const int LateMs = 400;

    private ToBank.Heartbeat _last = new(0, 0);
    private long? _behindSinceMs;
    private long? _installingSinceMs;
    private long _mustSettle;

    /// <summary>Whether the last two heartbeats reported the same state.</summary>
    public bool IsUnchanged { get; private set; }

    /// <summary>Whether it stalled and has not reached the view that it stalled on, so it must stay out.</summary>
    public bool IsStalled => _last.Settled < _mustSettle;

    /// <summary>Whether it is a member that has tried for a while to install a view. If views come faster than it can
    /// fetch them, it never gets to make a request.</summary>
    public bool IsLate { get; private set; }

    /// <summary>Records a heartbeat.</summary>
    /// <param name="view">The view that the client should have installed; null if it is not a member.</param>
    public void Observe(ToBank.Heartbeat heartbeat, ViewInfo? view, long nowMs, int leaseMs, long graceMs)
    {
        IsUnchanged = (heartbeat.Epoch, heartbeat.Settled) == (_last.Epoch, _last.Settled);
        long sinceMs = heartbeat.Epoch == _last.Epoch ? _installingSinceMs ?? nowMs : nowMs;
        _installingSinceMs = heartbeat.Epoch < view?.Epoch ? sinceMs : null;
        IsLate = nowMs - _installingSinceMs >= LateMs;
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
