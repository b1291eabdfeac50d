namespace Blockchain.Core.Ledger;

/// <summary>Limits how fast Lamport clocks advance, so that no member can exhaust their 63 bits.</summary>
public static class ClockRange
{
    /// <summary>A ledger whose clock is higher cannot continue.</summary>
    public const long Max = long.MaxValue - Limits.ClockAhead;

    // Four million of the largest steps reach the middle of the range. From there, a ledger's 2^31 blocks cannot reach
    // its end.
    private const long Middle = 1L << 62;
    private const long StepAboveMiddle = 1L << 30;

    /// <summary>How far a clock may be ahead of the ledger's.</summary>
    public static long StepAfter(long clock) => clock < Middle ? Limits.ClockAhead : StepAboveMiddle;

    /// <summary>The highest clock that is accepted after the ledger's.</summary>
    public static long LimitAfter(long clock) => Math.Min(Max, Math.Min(Max, clock) + StepAfter(clock));
}
