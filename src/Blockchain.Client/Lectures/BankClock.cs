namespace Blockchain.Client.Lectures;

/// <summary>A lower bound on the bank's time, whatever this device's wall clock says. A message that is timestamped
/// with it was therefore sent before the bank relayed it. Any thread may read it.</summary>
internal sealed class BankClock(TimeProvider time)
{
    // Slower than any real clock drifts.
    private const double Rate = 0.999;

    private static readonly TimeSpan MaxDrift = TimeSpan.FromSeconds(1);

    private volatile Reading _last = new(0, time.GetTimestamp(), default);

    public double NowMs => _last.Extrapolate(time);

    /// <summary>Whether the wall clock has run ahead since the last poll. A suspended phone's monotonic clock stands
    /// still, so its steps after waking would be dated to when it fell asleep.</summary>
    public bool IsStale => _last is var last && time.GetUtcNow() - last.Wall - time.GetElapsedTime(last.At) > MaxDrift;

    /// <summary>Takes the time in a response that has just arrived.</summary>
    /// <param name="asked">The wall clock when the request was sent.</param>
    public void Observe(long bankMs, DateTimeOffset asked, TimeSpan roundTrip)
    {
        double ownMs = NowMs;
        bool wasSetBack = ownMs > bankMs + roundTrip.TotalMilliseconds;
        _last = new Reading(wasSetBack ? bankMs : Math.Max(ownMs, bankMs), time.GetTimestamp(), asked + roundTrip);
    }

    private sealed record Reading(double BankMs, long At, DateTimeOffset Wall)
    {
        public double Extrapolate(TimeProvider time) => BankMs + (Rate * time.GetElapsedTime(At).TotalMilliseconds);
    }
}
