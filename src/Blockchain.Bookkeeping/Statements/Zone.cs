using System.Text.RegularExpressions;
using Blockchain.Infrastructure.Text;
using TimeZoneConverter;

namespace Blockchain.Bookkeeping.Statements;

/// <summary>The time zone in which dates are read and shown. The default is UTC. Times are milliseconds since
/// 1970.</summary>
public readonly partial record struct Zone
{
    private const long DayMs = 86_400_000;
    private static readonly int EpochDay = new DateOnly(1970, 1, 1).DayNumber;
    private static readonly long MinMs = DateTimeOffset.MinValue.ToUnixTimeMilliseconds();
    private static readonly long MaxMs = DateTimeOffset.MaxValue.ToUnixTimeMilliseconds();

    private readonly TimeZoneInfo? _rules;

    private Zone(string id, TimeZoneInfo rules) => (Id, _rules) = (id, rules);

    /// <summary>Its name; null for UTC.</summary>
    public string? Id { get; }

    /// <summary>Finds a zone by its IANA name, in any letter case. Null means UTC.</summary>
    /// <exception cref="FormatException">The zone is unknown, or the system has no time zone database.</exception>
    public static Zone Parse(string? name)
    {
        name = name?.Trim();
        if (name is null || name.Equals("UTC", StringComparison.OrdinalIgnoreCase))
        {
            return default;
        }

        if (NamePattern().IsMatch(name) && TimeZoneInfo.TryFindSystemTimeZoneById(name, out TimeZoneInfo? rules))
        {
            return new Zone(rules.Id, rules);
        }

        return Find(name, TimeZoneInfo.GetSystemTimeZones(skipSorting: true), OperatingSystem.IsWindows());
    }

    /// <summary>Finds a zone among the system's, which may know it by another name.</summary>
    internal static Zone Find(string name, IReadOnlyList<TimeZoneInfo> known, bool isWindows)
    {
        if (Lookup(name) is { } rules)
        {
            return new Zone(rules.Id, rules);
        }

        if (TZConvert.KnownIanaTimeZoneNames.FirstOrDefault(each => IsSame(each, name)) is { } iana
            && Lookup(SystemName(iana, isWindows)) is { } translated)
        {
            return new Zone(iana, translated);
        }

        throw new FormatException(known.Count <= 1
            ? "the time zone database is missing. Install the tzdata package, or use UTC."
            : $"{FieldText.Excerpt(name)} is not a known time zone. Use an IANA name, such as America/Los_Angeles.");

        TimeZoneInfo? Lookup(string? id) => known.FirstOrDefault(each => IsSame(each.Id, id));

        static bool IsSame(string one, string? other) => one.Equals(other, StringComparison.OrdinalIgnoreCase);
    }

    /// <summary>The day that a time belongs to. A time beyond the calendar counts as its last day.</summary>
    public DateOnly DayOf(long unixMs)
    {
        DateOnly day = DateOnly.FromDateTime(ClockAt(unixMs));

        // Clocks that are set back across midnight show the previous day again, but that day has ended.
        return day < DateOnly.MaxValue && unixMs >= EndOf(day) ? day.AddDays(1) : day;
    }

    /// <summary>The first moment of a day.</summary>
    public long StartOf(DateOnly day) => FirstReaching((day.DayNumber - EpochDay) * DayMs);

    /// <summary>The first moment after a day.</summary>
    public long EndOf(DateOnly day) => FirstReaching((day.DayNumber - EpochDay + 1) * DayMs);

    /// <summary>A time to the minute, with the zone's name.</summary>
    public string Format(long unixMs) => $"{ClockAt(unixMs):yyyy-MM-dd HH:mm} {this}";

    /// <summary>Its name.</summary>
    public override string ToString() => Id ?? "UTC";

    // .NET needs ICU to translate IANA names for Windows, and InvariantGlobalization turns ICU off. Some Linux systems
    // lack the old names that browsers still report, such as Asia/Calcutta.
    private static string? SystemName(string iana, bool isWindows)
    {
        if (isWindows)
        {
            return TZConvert.TryIanaToWindows(iana, out string? windows) ? windows : null;
        }

        return TZConvert.TryGetIanaCanonicalName(iana, out string? current) ? current : null;
    }

    // Names are paths in the database, whose folder also holds files that are not IANA zones.
    [GeneratedRegex(@"^(?!localtime|posix|right/)[A-Za-z][A-Za-z0-9_+/-]{0,63}\z")]
    private static partial Regex NamePattern();

    private static DateTimeOffset Clamp(long unixMs) =>
        DateTimeOffset.FromUnixTimeMilliseconds(Math.Clamp(unixMs, MinMs, MaxMs));

    private long OffsetAt(long unixMs) => (long)(_rules?.GetUtcOffset(Clamp(unixMs)).TotalMilliseconds ?? 0);

    private DateTime ClockAt(long unixMs) => Clamp(Math.Min(unixMs, MaxMs + DayMs) + OffsetAt(unixMs)).UtcDateTime;

    // The first moment at which local clocks show this midnight or later. They may skip it or show it twice.
    private long FirstReaching(long midnight)
    {
        (long before, long after) = (midnight - DayMs, midnight + DayMs);
        long usual = midnight - OffsetAt(before);
        if (usual + OffsetAt(usual) == midnight)
        {
            return usual;
        }

        while (after - before > 1)
        {
            long middle = before + ((after - before) / 2);
            (before, after) = middle + OffsetAt(middle) < midnight ? (middle, after) : (before, middle);
        }

        return after;
    }
}
