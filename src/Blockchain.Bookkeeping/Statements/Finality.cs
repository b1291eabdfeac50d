using Blockchain.Core.Ledger;

namespace Blockchain.Bookkeeping.Statements;

/// <summary>Explains whether a copy of the ledger has the whole of a period.</summary>
internal sealed class Finality
{
    public Finality(BookingIndex bookings, Period period, long nowMs)
    {
        Zone zone = period.Zone;
        Latest = $"the bank's latest time in this copy of the ledger is {zone.Format(bookings.LatestMs)}";
        if (bookings.IsFinal(period.UntilMs, nowMs))
        {
            return;
        }

        bool isAhead = bookings.LatestMs > nowMs + BookingIndex.ClockToleranceMs;
        ClockWarning = isAhead
            ? "the ledger is ahead of this machine's clock, so recent entries may have later dates and be missing."
            : bookings.LatestPayerMs > nowMs + BookingIndex.ClockToleranceMs
                ? $"a payer's clock has dated a transfer {zone.Format(bookings.LatestPayerMs)}, which is in the "
                    + "future. It gets the bank's time when a client with a correct clock next joins or leaves."
                : null;
        bool hasEnded = nowMs >= period.UntilMs;
        Note = $"not final: latest bank time {zone.Format(bookings.LatestMs)}";
        string reason = !hasEnded ? $"{period.To:O} has not ended"
            : isAhead ? $"{Latest}, which is in the future"
            : $"{Latest}, before the end of {period.To:O}";
        string finalize = $"admin finalize {period.To:O}{zone.Id?.Insert(0, " --tz ")}";
        Caveat = Explain($"If the copy is current, ask the operator to run '{finalize}'.");
        PageCaveat = Explain($"Ask your treasurer to finalize the books up to {period.To:O}.");

        string? Explain(string remedy)
        {
            string? advice = ClockWarning is not null ? $" Warning: {ClockWarning}" : hasEnded ? $" {remedy}" : null;
            return period.To is null ? ClockWarning : $"not final: {reason}.{advice}";
        }
    }

    /// <summary>How far the copy reaches.</summary>
    public string Latest { get; }

    /// <summary>The remark for the statement itself; null if the period is final.</summary>
    public string? Note { get; }

    /// <summary>Set if a wrong clock may have moved entries out of the period.</summary>
    public string? ClockWarning { get; }

    /// <summary>What to tell the user beside the statement; null for nothing.</summary>
    public string? Caveat { get; }

    /// <summary>The same for the account page, which names no command.</summary>
    public string? PageCaveat { get; }
}
