using System.Globalization;
using Blockchain.Infrastructure;

namespace Blockchain.Bookkeeping.Statements;

/// <summary>Whole days, both ends included. A missing end is open.</summary>
public readonly record struct Period(DateOnly? From, DateOnly? To)
{
    /// <summary>The time zone of the days.</summary>
    public Zone Zone { get; init; }

    /// <summary>Its first millisecond since 1970.</summary>
    public long FromMs => From is { } day ? Zone.StartOf(day) : long.MinValue;

    /// <summary>The first millisecond after it.</summary>
    public long UntilMs => To is { } day ? Zone.EndOf(day) : long.MaxValue;

    /// <summary>Reads ISO 8601 dates. A month or year stands for its first day at the start, and its last at the
    /// end.</summary>
    /// <exception cref="FormatException">A date is invalid, or the period ends before it starts.</exception>
    public static Period Parse(string? from, string? to)
    {
        Period period = new(from is null ? null : Days(from).First, to is null ? null : Days(to).Last);
        return period.From > period.To
            ? throw new FormatException($"the period ends on {period.To:O}, before it starts on {period.From:O}.")
            : period;
    }

    /// <summary>The same in a time zone, or in UTC if that is null.</summary>
    /// <exception cref="FormatException">The dates or the zone are invalid.</exception>
    public static Period Parse(string? from, string? to, string? zone) =>
        Parse(from, to) with { Zone = Zone.Parse(zone) };

    /// <summary>A block's time in UTC. A clock beyond the calendar counts as the calendar's last moment.</summary>
    public static DateTime TimeOf(long unixMs) => DateTimeOffset.FromUnixTimeMilliseconds(
        Math.Min(unixMs, DateTimeOffset.MaxValue.ToUnixTimeMilliseconds())).UtcDateTime;

    private static (DateOnly First, DateOnly Last) Days(string text)
    {
        return Is(out DateOnly day, "yyyy-M-d", "yyyy/M/d") ? (day, day)
            : Is(out day, "yyyy-M") ? (day, day.AddDays(DateTime.DaysInMonth(day.Year, day.Month) - 1))
            : Is(out day, "yyyy") ? (day, new DateOnly(day.Year, 12, 31))
            : throw new FormatException(
                $"'{string.Concat(Secrets.HideInValue(text).Take(40))}' is not a valid date. "
                    + "Write YYYY-MM-DD, YYYY-MM or YYYY.");

        bool Is(out DateOnly date, params string[] formats) =>
            DateOnly.TryParseExact(text.Trim(), formats, CultureInfo.InvariantCulture, DateTimeStyles.None, out date);
    }
}
