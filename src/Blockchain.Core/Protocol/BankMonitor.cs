namespace Blockchain.Core.Protocol;

/// <summary>Schedules a client's heartbeats and decides when the bank is silent: a bank that hangs or loses power does
/// not close its links.</summary>
internal sealed class BankMonitor
{
    private const int HeartbeatsPerLease = 4;
    private const int MaxPeriodMs = 500;
    private const int RelaxedPeriodMs = 5_000;
    private const int MinUnanswered = 2;

    // A gap between ticks may be a suspended laptop, and a timeout a real failure, so they count only up to this.
    private const int MaxInferredMs = 1_000;

    private readonly DelayEstimate _delay = new();
    private int _leaseMs = HostTiming.DefaultLeaseMs;
    private int _unanswered;
    private long? _askedMs;
    private long? _tickMs;
    private long _nextMs;
    private bool _mayTickSlowly;

    public bool IsUp { get; private set; }

    /// <summary>Whether the client holds no lease, so that ticks and answered heartbeats can be slow.</summary>
    public bool IsRelaxed
    {
        get;
        set
        {
            field = value;
            _mayTickSlowly |= value;
            _nextMs = Math.Min(_nextMs, NowMs + PeriodMs);
        }
    }

    public bool IsHeartbeatDue => IsUp && NowMs >= _nextMs;

    /// <summary>Counts heartbeats instead of time, so that a pause of this client is not blamed on the bank. A long
    /// lease does not extend it: a standby that takes over expects the members within a second.</summary>
    public bool IsSilent => _unanswered >= MinUnanswered + (GraceMs / PeriodMs);

    /// <summary>The time to add to a timeout, given late answers and late ticks; zero on a quiet system.</summary>
    public long GraceMs => _delay.GraceMs(NowMs);

    private long NowMs => _tickMs ?? 0;

    private int PeriodMs => IsRelaxed && _unanswered == 0 ? RelaxedPeriodMs : HeartbeatPeriodMs(_leaseMs);

    public static int HeartbeatPeriodMs(int leaseMs) => Math.Clamp(leaseMs / HeartbeatsPerLease, 1, MaxPeriodMs);

    public void Tick(long nowMs)
    {
        long gapMs = nowMs - (_tickMs ?? nowMs);
        _delay.Observe(_mayTickSlowly ? 0 : Math.Min(gapMs, MaxInferredMs), nowMs);

        // The bank's answer was not late while this client slept.
        _askedMs += Math.Max(0, gapMs - MaxInferredMs);
        (_tickMs, _mayTickSlowly) = (nowMs, IsRelaxed);
    }

    public void SetLease(int leaseMs)
    {
        _leaseMs = leaseMs;

        // If the link came up first, the next heartbeat was scheduled by the default lease.
        _nextMs = Math.Min(_nextMs, NowMs + PeriodMs);
    }

    public void Connected() => (IsUp, _unanswered, _askedMs, _nextMs) = (true, 0, null, NowMs);

    public void Disconnected() => IsUp = false;

    /// <summary>Gives up on the link. The next one gets longer, in case the bank was only slow.</summary>
    public void TimedOut()
    {
        _delay.Observe(Math.Min(_unanswered * PeriodMs / 3, MaxInferredMs), NowMs);
        (IsUp, _askedMs) = (false, null);
    }

    /// <summary>Records a heartbeat. One that is sent ahead of schedule does not bring the timeout closer.</summary>
    public void Sent()
    {
        _askedMs ??= NowMs;
        if (IsHeartbeatDue)
        {
            _unanswered++;
            _nextMs = NowMs + PeriodMs;
        }
    }

    public void Heard()
    {
        _delay.Observe(NowMs - (_askedMs ?? NowMs), NowMs);
        _nextMs = IsRelaxed && _unanswered > 0 ? NowMs + RelaxedPeriodMs : _nextMs;
        (_unanswered, _askedMs) = (0, null);
    }
}
