using Blockchain.Core.Messages;

namespace Blockchain.Client.Links;

/// <summary>Decides when to tell the bank this machine's wall clock on one link: ahead of the hello, so that the bank
/// has it before it writes, and then ahead of a heartbeat every few seconds or after the clock has jumped.</summary>
internal sealed class ClockReports(TimeProvider time)
{
    private const long PeriodMs = 5_000;
    private long? _lastMs;

    /// <summary>The report to send before a message, if one is due.</summary>
    public ToBank.WallClock? Before(ToBank message)
    {
        if (message is not (ToBank.Hello or ToBank.Heartbeat))
        {
            return null;
        }

        long nowMs = Math.Max(0, time.GetUtcNow().ToUnixTimeMilliseconds());
        if (_lastMs is { } last && Math.Abs(nowMs - last) < PeriodMs)
        {
            return null;
        }

        _lastMs = nowMs;
        return new ToBank.WallClock(nowMs);
    }
}
