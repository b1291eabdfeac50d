namespace Blockchain.Core.Ledger;

/// <summary>
/// The time at which each block counts in a statement. That is the bank's time where the block has one. A transfer in
/// format 1 or 2 has only the payer's clock, which is limited to the bank's times before and after it.
/// </summary>
public sealed class BookingTimes
{
    private readonly Gap[] _gaps;
    private readonly long[] _firsts;

    internal BookingTimes(Gap[] gaps) => (_gaps, _firsts) = (gaps, Array.ConvertAll(gaps, gap => gap.First));

    /// <summary>Milliseconds since 1970.</summary>
    public long Of(Block block, long index)
    {
        int found = Array.BinarySearch(_firsts, index);
        int at = found >= 0 ? found : ~found - 1;
        long own = block.BookedMs ?? block.UnixMs;
        return at >= 0 && index < _gaps[at].End ? Math.Clamp(own, _gaps[at].FloorMs, _gaps[at].CeilingMs) : own;
    }

    /// <summary>Consecutive blocks that have no bank time, or one that went backwards.</summary>
    /// <param name="End">The index after the last; unbounded until a block with a bank time follows.</param>
    internal readonly record struct Gap(long First, long End, long FloorMs, long CeilingMs);
}
