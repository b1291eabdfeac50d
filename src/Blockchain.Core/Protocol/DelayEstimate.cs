namespace Blockchain.Core.Protocol;

/// <summary>Turns observed delays into extra time for a timeout. It rises at once and decays slowly, because a timeout
/// that fires too early adds to the load that caused the delay.</summary>
internal sealed class DelayEstimate
{
    // Timer granularity and ordinary jitter: the base timeouts already cover these.
    public const long IgnoredMs = 200;

    private const long Factor = 6;
    private const long MaxGraceMs = 20_000;
    private const long MinDecayMs = 20_000;

    private long _peakMs;
    private long _peakAtMs;

    // It must outlast the silence that it excuses.
    private long DecayMs => Math.Max(MinDecayMs, 3 * _peakMs);

    public static long GraceFor(long delayMs) => Math.Min(Factor * (delayMs - IgnoredMs), MaxGraceMs);

    public void Observe(long delayMs, long nowMs)
    {
        long graceMs = GraceFor(delayMs);
        if (graceMs > GraceMs(nowMs))
        {
            (_peakMs, _peakAtMs) = (graceMs, nowMs);
        }
    }

    public long GraceMs(long nowMs) => _peakMs * Math.Max(0, DecayMs - (nowMs - _peakAtMs)) / DecayMs;
}
