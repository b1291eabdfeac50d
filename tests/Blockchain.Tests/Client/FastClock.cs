namespace Blockchain.Tests.Client;

/// <summary>A clock on which a second passes in a millisecond. Timers keep their real duration.</summary>
internal sealed class FastClock : TimeProvider
{
    public override long TimestampFrequency => base.TimestampFrequency / 1_000;
}
