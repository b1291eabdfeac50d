using Blockchain.Core.Ledger;

namespace Blockchain.Core.Protocol.Bank;

/// <summary>Tells the operator what <see cref="BookingClock"/> has found wrong.</summary>
internal sealed class ClockWarnings(BookingClock clock, LedgerState ledger)
{
    private const long DayMs = 86_400_000;
    private const long ToleranceMs = BookingIndex.ClockToleranceMs;
    private const long WarnEveryMs = 1_000;
    private const string Refused = "Deposits, limits and closings are refused";
    private const string Remedy =
        "until you correct the clock, or confirm it with 'admin confirm-date' and today's date.";

    private long _nextWarningMs;
    private string[] _seen = [];
    private string[] _told = [];

    /// <summary>What is wrong with the clocks now, each with a key that stays the same while it lasts.</summary>
    public IEnumerable<(string Key, string Text)> Current()
    {
        long ledgerAheadMs = ledger.Bookings.LatestMs - clock.WallMs;
        if (ledgerAheadMs > ToleranceMs)
        {
            yield return ("ledger", $"the ledger is {Span(ledgerAheadMs)} ahead of the bank's clock. Booking times "
                + "never go backwards, so new entries get the ledger's time. Check this machine's clock.");
        }

        if (clock.IsBehindPayers)
        {
            long behindMs = ledger.Bookings.LatestPayerMs - clock.WallMs;
            yield return ("payers", $"the bank's clock is {Span(behindMs)} behind a "
                + $"payer's, and no client agrees with it. {Refused} {Remedy}");
        }

        if (clock.UnixMs < clock.WallMs)
        {
            string basis = clock.IsUnconfirmed
                ? $"the last trusted time, and no client has confirmed it. {Refused}"
                : "every client's. Entries get the earlier time";
            yield return (
                $"leap {clock.IsUnconfirmed}",
                $"the bank's clock is {Span(clock.WallMs - clock.UnixMs)} ahead of {basis} {Remedy}");
            yield break;
        }

        foreach ((int client, long skewMs) in clock.Skews)
        {
            if (client != LedgerRecovery.UnknownClient && Math.Abs(skewMs) > ToleranceMs)
            {
                yield return ($"client {client}", $"the clock of {Wording.With(ledger).Client(client)} is "
                    + $"{Span(Math.Abs(skewMs))} {(skewMs > 0 ? "ahead of" : "behind")} the bank's. "
                    + "Check both clocks.");
            }
        }
    }

    /// <summary>The warnings to announce: each once, after it has outlasted a reconnect.</summary>
    public string[] TakeNew(long nowMs)
    {
        if (nowMs < _nextWarningMs)
        {
            return [];
        }

        _nextWarningMs = nowMs + WarnEveryMs;
        (string Key, string Text)[] current = [.. Current()];
        (string Key, string Text)[] lasting = Array.FindAll(current, each => _seen.Contains(each.Key));
        string[] fresh = [.. lasting.Where(each => !_told.Contains(each.Key)).Select(each => each.Text)];
        (_seen, _told) = ([.. current.Select(each => each.Key)], [.. lasting.Select(each => each.Key)]);
        return fresh;
    }

    private static string Span(long ms) => ms switch
    {
        >= 2 * DayMs => $"{(ms + (DayMs / 2)) / DayMs} days",
        >= 2 * 3_600_000 => $"{(ms + 1_800_000) / 3_600_000} hours",
        _ => $"{(ms + 30_000) / 60_000} minutes",
    };
}
