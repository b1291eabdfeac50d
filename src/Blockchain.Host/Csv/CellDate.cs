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
    public static string? Parse(string text, out DateOnly? date)
    {
        string day = Midnight().Replace(KeyForms.Visible(text), string.Empty);
        DateOnly[] readings =
        [
            .. new[] { Read(day, Unambiguous), Read(day, "d/M/yyyy", "d-M-yyyy"), Read(day, "M/d/yyyy", "M-d-yyyy") }
                .OfType<DateOnly>().Distinct(),
        ];
        date = readings is [var only] ? only : null;
        return date is not null || string.IsNullOrWhiteSpace(text) ? null
            : readings is [var first, var second]
                ? $"the date {day} is ambiguous. Write {first:O} or {second:O}."
            : $"{FieldText.Excerpt(text)} is not a date. Write it as YYYY-MM-DD.";
    }

    private static DateOnly? Read(string text, params string[] formats) =>
        DateOnly.TryParseExact(text, formats, CultureInfo.InvariantCulture, DateTimeStyles.None, out DateOnly date)
            ? date
            : null;

    [GeneratedRegex(@"(?<=[0-9])[ T](0?0:00(:00(\.0+)?)?|12:00(:00)? AM)\z")]
    private static partial Regex Midnight();
}
