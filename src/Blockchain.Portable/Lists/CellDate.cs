using System.Globalization;
using System.Text.RegularExpressions;
using Blockchain.Host.Terminal;

namespace Blockchain.Host.Csv;

/// <summary>Reads a day as a spreadsheet formats it, provided that it has only one meaning.</summary>
public static partial class CellDate
{
    private static readonly string[] Unambiguous =
    [
        "yyyy-M-d", "yyyy/M/d", "yyyy.M.d", "yyyyMMdd", "d.M.yyyy", "d MMM yyyy", "d MMMM yyyy", "d-MMM-yyyy",
        "MMM d, yyyy", "MMMM d, yyyy", "MMM d yyyy", "MMMM d yyyy",
    ];

    /// <summary>Returns an error message, or null. Empty text means no date.</summary>
    public static string? Parse(string text, out DateOnly? date) => Parse(text, isDayFirst: null, out date);

    /// <param name="isDayFirst">The order in a date such as 3/4/2026; null if it is not known.</param>
    internal static string? Parse(string text, bool? isDayFirst, out DateOnly? date)
    {
        date = null;
        if (string.IsNullOrWhiteSpace(text))
        {
            return null;
        }

        string day = WithoutTime(text);
        date = Read(day, Unambiguous);
        if (date is not null)
        {
            return null;
        }

        (DateOnly? dayFirst, DateOnly? monthFirst) = ReadBothWays(day);
        if (isDayFirst is null && dayFirst is not null && monthFirst is not null && dayFirst != monthFirst)
        {
            return $"the date {day} is ambiguous. Write {dayFirst:O} or {monthFirst:O}.";
        }

        date = isDayFirst == false ? monthFirst ?? dayFirst : dayFirst ?? monthFirst;
        string cause = ShortYear().IsMatch(day) ? "has no four-digit year" : "is not a date";
        return date is null ? $"{FieldText.Excerpt(text)} {cause}. Write it as YYYY-MM-DD." : null;
    }

    /// <summary>Whether a column puts the day before the month; null if its dates show neither order, or both.
    /// </summary>
    internal static bool? IsDayFirst(IEnumerable<string> column) => column.Distinct()
        .Select(cell => ReadBothWays(WithoutTime(cell)))
        .Where(date => date.DayFirst.HasValue != date.MonthFirst.HasValue)
        .Select(date => date.DayFirst.HasValue).Distinct().ToArray() is [var only] ? only : null;

    private static string WithoutTime(string text) => Time().Replace(KeyForms.Visible(text), string.Empty);

    private static (DateOnly? DayFirst, DateOnly? MonthFirst) ReadBothWays(string day) =>
        (Read(day, "d/M/yyyy", "d-M-yyyy"), Read(day, "M/d/yyyy", "M-d-yyyy"));

    private static DateOnly? Read(string text, params string[] formats) =>
        DateOnly.TryParseExact(text, formats, CultureInfo.InvariantCulture, DateTimeStyles.None, out DateOnly date)
            ? date
            : null;

    [GeneratedRegex(@"(?<=[0-9])[ T]([01]?[0-9]|2[0-3]):[0-5][0-9](:[0-5][0-9](\.[0-9]+)?)?( [AP]M)?"
        + @"( ?(Z|UTC|[+-][0-9]{2}:?[0-9]{2}))?\z")]
    private static partial Regex Time();

    [GeneratedRegex(@"^[0-9]{1,2}[-./ ]([0-9]{1,2}|\p{L}+)[-./ ][0-9]{2}\z")]
    private static partial Regex ShortYear();
}
