using System.Globalization;

namespace Blockchain.Host.Statements;

/// <summary>Whole days in UTC, both ends included. A missing end is open.</summary>
public readonly record struct Period(DateOnly? From, DateOnly? To)
{
    private const long DayMs = 86_400_000;
    private static readonly int EpochDay = new DateOnly(1970, 1, 1).DayNumber;

    /// <summary>Its first millisecond since 1970.</summary>
    public long FromMs => From is { } day ? (day.DayNumber - EpochDay) * DayMs : long.MinValue;

    /// <summary>The first millisecond after it.</summary>
    public long UntilMs => To is { } day ? (day.DayNumber - EpochDay + 1) * DayMs : long.MaxValue;

    /// <summary>Reads ISO 8601 dates. A month stands for its first day at the start, and its last at the end.</summary>
    /// <exception cref="FormatException">A date is invalid, or the period ends before it starts.</exception>
    public static Period Parse(string? from, string? to)
    {
        Period period = new(from is null ? null : Days(from).First, to is null ? null : Days(to).Last);
        return period.From > period.To
            ? throw new FormatException($"the period ends on {period.To:O}, before it starts on {period.From:O}.")
            : period;
    }

    /// <summary>A block's time in UTC. A clock beyond the calendar counts as the calendar's last moment.</summary>
    public static DateTime TimeOf(long unixMs) => DateTimeOffset.FromUnixTimeMilliseconds(
        Math.Min(unixMs, DateTimeOffset.MaxValue.ToUnixTimeMilliseconds())).UtcDateTime;

    private static (DateOnly First, DateOnly Last) Days(string text)
    {
        return Is(out DateOnly day, "yyyy-M-d", "yyyy/M/d") ? (day, day)
            : Is(out day, "yyyy-M") ? (day, day.AddDays(DateTime.DaysInMonth(day.Year, day.Month) - 1))
            : throw new FormatException(
                $"'{text[..Math.Min(text.Length, 40)]}' is not a valid date. Write YYYY-MM-DD, or YYYY-MM.");

        bool Is(out DateOnly date, params string[] formats) =>
            DateOnly.TryParseExact(text.Trim(), formats, CultureInfo.InvariantCulture, DateTimeStyles.None, out date);
    }
}
