using System.Globalization;
using System.Text.RegularExpressions;
using Blockchain.Infrastructure.Text;

namespace Blockchain.Bookkeeping.Lists;

/// <summary>Reads a day as a spreadsheet formats it, provided that it has only one meaning.</summary>
public static partial class CellDate
{
    private const string Option = ListSyntax.DateOrder;
    private const string OrderMenu = "choose \"Order of dates\" under Columns";

    private static readonly string[] Unambiguous =
    [
        "yyyy-M-d", "yyyy/M/d", "yyyy.M.d", "yyyyMMdd", "d MMM yyyy", "d MMMM yyyy", "d-MMM-yyyy",
        "MMM d, yyyy", "MMMM d, yyyy", "MMM d yyyy", "MMMM d yyyy",
    ];

    // They apply once every separator is a hyphen.
    private static readonly Dictionary<string, string[]> Orders = new(StringComparer.OrdinalIgnoreCase)
    {
        ["dmy"] = ["d-M-yyyy", "d-M-yy", "d-MMM-yyyy", "d-MMM-yy", "d-MMMM-yy", "ddMMyyyy", "ddMMyy"],
        ["mdy"] = ["M-d-yyyy", "M-d-yy", "MMM-d-yyyy", "MMM-d-yy", "MMMM-d-yy", "MMddyyyy", "MMddyy"],
        ["ymd"] = ["yyyy-M-d", "yy-M-d", "yyyy-MMM-d", "yy-MMM-d", "yy-MMMM-d", "yyMMdd"],
    };

    /// <summary>Returns an error message, or null. Empty text means no date.</summary>
    public static string? Parse(string text, out DateOnly? date) => Parse(text, default, out date);

    public static string? Parse(string text, DateStyle style, out DateOnly? date)
    {
        date = null;
        if (string.IsNullOrWhiteSpace(text))
        {
            return null;
        }

        string day = DayOf(text);
        date = Read(day, Unambiguous);
        if (style.Order is { } order)
        {
            date ??= Read(Separator().Replace(day, "-"), Orders[order]);
            return date is null ? $"{FieldText.Excerpt(text)} is not a date in the order {order}." : null;
        }

        date ??= Read(day, "d.M.yyyy");
        if (date is not null)
        {
            return null;
        }

        (DateOnly? dayFirst, DateOnly? monthFirst) = ReadBothWays(day);
        if (style.IsDayFirst is null && dayFirst is not null && monthFirst is not null && dayFirst != monthFirst)
        {
            string remedy = style.IsFromPage ? OrderMenu : $"add {Option} dmy or {Option} mdy";
            return $"the date {day} is ambiguous. Write {dayFirst:O} or {monthFirst:O}, or {remedy}.";
        }

        date = style.IsDayFirst == false ? monthFirst ?? dayFirst : dayFirst ?? monthFirst;
        return date is null ? Explain(text, day, style) : null;
    }

    /// <summary>Whether some text is a date, even one with several readings or a month in another language.</summary>
    public static bool IsDate(string text) =>
        (Parse(text, new DateStyle(Order: null, IsDayFirst: true), out DateOnly? date) is null && date is not null)
            || ShortYear().IsMatch(DayOf(text)) || NamedMonth().IsMatch(DayOf(text));

    /// <summary>Returns an error message unless the value of <c>--date-order</c> is valid or absent.</summary>
    public static string? CheckOrder(string? order) =>
        order is null || Orders.ContainsKey(order) ? null : $"{ListSyntax.DateOrder} takes dmy, mdy or ymd.";

    /// <summary>The order that the user has given, or else the one that a column's dates show.</summary>
    public static DateStyle StyleOf(string? order, IEnumerable<string> column)
    {
        bool[] shown =
        [
            .. column.Distinct().Select(cell => ReadBothWays(DayOf(cell)))
                .Where(date => date.DayFirst.HasValue != date.MonthFirst.HasValue)
                .Select(date => date.DayFirst.HasValue).Distinct(),
        ];
        return new DateStyle(order, shown is [var only] ? only : null);
    }

    /// <summary>The values of <c>--date-order</c> with which some text is a date.</summary>
    public static string[] FittingOrders(string text) =>
        [.. Orders.Keys.Where(order => Read(Separator().Replace(DayOf(text), "-"), Orders[order]) is not null)];

    private static string Explain(string text, string day, DateStyle style)
    {
        string cause = ShortYear().IsMatch(day) ? "has no four-digit year" : "is not a date";
        string[] fitting = FittingOrders(text);
        string remedy = style.IsFromPage ? OrderMenu : $"add {Option} {string.Join(" or ", fitting)}";
        string option = fitting is [] ? "" : $", or {remedy}";
        return $"{FieldText.Excerpt(text)} {cause}. Write it as YYYY-MM-DD{option}.";
    }

    // Some locales put a space after each period, and a period at the end.
    private static string DayOf(string text)
    {
        string day = Time().Replace(KeyForms.Visible(text), string.Empty);
        return day.Contains('.') ? Periods().Replace(day, "$1.$2.$3") : day;
    }

    private static (DateOnly? DayFirst, DateOnly? MonthFirst) ReadBothWays(string day) =>
        (Read(day, "d/M/yyyy", "d-M-yyyy"), Read(day, "M/d/yyyy", "M-d-yyyy"));

    private static DateOnly? Read(string text, params string[] formats) =>
        DateOnly.TryParseExact(text, formats, CultureInfo.InvariantCulture, DateTimeStyles.None, out DateOnly date)
            ? date
            : null;

    [GeneratedRegex(@"(?<=[0-9]\.?)[ T]([01]?[0-9]|2[0-3]):[0-5][0-9](:[0-5][0-9](\.[0-9]+)?)?( [AP]M)?"
        + @"( ?(Z|UTC|[+-][0-9]{2}:?[0-9]{2}))?\z")]
    private static partial Regex Time();

    [GeneratedRegex(@"^([0-9]{1,4})\. ?([0-9]{1,2})\. ?([0-9]{1,4})\.?\z")]
    private static partial Regex Periods();

    [GeneratedRegex(@"[./ ,]{1,2}")]
    private static partial Regex Separator();

    [GeneratedRegex(@"^[0-9]{1,2}[-./ ]([0-9]{1,2}|\p{L}+)[-./ ][0-9]{2}\z")]
    private static partial Regex ShortYear();

    [GeneratedRegex(@"^[0-9]{1,2}[-./ ]{1,2}\p{L}{3,}[-./ ]{1,2}[0-9]{4}\z")]
    private static partial Regex NamedMonth();
}

/// <summary>How to read a date such as 3/4/2026.</summary>
/// <param name="Order">The valid value of <c>--date-order</c>; null for none.</param>
/// <param name="IsDayFirst">What the column's other dates show; null for neither order, or both.</param>
/// <param name="IsFromPage">Whether advice names a page's control, and not an option.</param>
public readonly record struct DateStyle(string? Order, bool? IsDayFirst, bool IsFromPage = false);
