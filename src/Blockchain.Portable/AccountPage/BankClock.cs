namespace Blockchain.Cli.Member;

/// <summary>A lower bound on the bank's time, which ignores this device's wall clock. A message that is timestamped
/// with it was therefore sent before the bank relayed it. Any thread may read it.</summary>
internal sealed class BankClock(TimeProvider time)
{
    // Slower than any real clock drifts.
    private const double Rate = 0.999;

    private volatile Reading _last = new(0, time.GetTimestamp());

    public double NowMs => _last.Extrapolate(time);

    /// <summary>Takes the time in a response that has just arrived.</summary>
    public void Observe(long bankMs, TimeSpan roundTrip)
    {
        double ownMs = NowMs;
        bool wasSetBack = ownMs > bankMs + roundTrip.TotalMilliseconds;
        if (ownMs < bankMs || wasSetBack)
        {
            _last = new Reading(bankMs, time.GetTimestamp());
        }
    }

    private sealed record Reading(long BankMs, long At)
    {
        public double Extrapolate(TimeProvider time) => BankMs + (Rate * time.GetElapsedTime(At).TotalMilliseconds);
    }
}
