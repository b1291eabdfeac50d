using Blockchain.Infrastructure.Http;

namespace Blockchain.Bookkeeping.Lists;

/// <summary>Finds a list's delimiter and heading row.</summary>
public static class HeaderSearch
{
    public const string Delimiters = ",;\t|";

    private const int MaxTitleRows = 50;

    /// <param name="options">Null for a command that takes none.</param>
    /// <exception cref="InvalidDataException">There is no usable heading row.</exception>
    public static ListHeader Find(string text, ListLayout layout, ListOptions? options = null)
    {
        ListHeader header = FindLikeliest(text, layout, options ?? ListOptions.None);
        return header.Check(takesOptions: options is not null) is { } error
            ? throw new InvalidDataException(error)
            : header;
    }

    /// <summary>The row that is most like a heading row, even if it lacks columns.</summary>
    /// <exception cref="InvalidDataException">The text is empty, or the options are malformed.</exception>
    public static ListHeader FindLikeliest(string text, ListLayout layout, ListOptions options)
    {
        ListSample[] samples = Read(text, layout, options);
        ListSample table = MostRegular(samples);
        int width = table.Records.Max(FilledCells);
        ListHeader likeliest = samples
            .SelectMany(sample => sample.Records.Select(record => new ListHeader(record, sample, layout, options)))
            .Where(row => row.Record.Line == (options.HeadingLine ?? row.Record.Line))
            .MinBy(row =>
                (row.Faults.Unknown, row.Missing.Any() ? Rank(row, table, width) : default, row.UsesPositions))
            ?? throw new InvalidDataException($"line {options.HeadingLine} is not one of its first rows.");

        // A limit explains more than the columns that were cut off would.
        _ = CsvRecords.Read(text, likeliest.Delimiter).Take(MaxTitleRows).Count();
        if (!likeliest.UsesPositions || options.HeadingLine is not null)
        {
            return likeliest;
        }

        ListHeader numbered = Numbered(table, layout, options);
        if (numbered.Faults.CompareTo(likeliest.Faults) > 0)
        {
            return likeliest;
        }

        // An import can name its members by position, and still have a heading for their balances.
        if (numbered.Amount < 0 && table.Records.Select(record => new ListHeader(record, table, layout, options))
            .FirstOrDefault(row => row.Amount >= 0) is { } headed)
        {
            return headed;
        }

        // No heading is needed, so only a word in place of the first amount shows that there is a heading row.
        CsvRecord? above = table.Records.TakeWhile(record => !IsAmount(record[numbered.Amount]))
            .LastOrDefault(record => record[numbered.Amount].Any(char.IsLetter));
        return above is null ? numbered : new ListHeader(above, table, layout, options) { IsInferred = true };
    }

    /// <summary>For a file that is known to have no heading row.</summary>
    public static ListHeader WithoutHeadings(string text, ListLayout layout, ListOptions options) =>
        Numbered(MostRegular(Read(text, layout, options)), layout, options);

    /// <summary>The delimiter in Excel's first line <c>sep=;</c>, if there is one.</summary>
    public static char? DeclaredDelimiter(ReadOnlySpan<char> text) =>
        text.TrimStart('"') is ['s' or 'S', 'e' or 'E', 'p' or 'P', '=', (',' or ';' or '\t' or '|') and var sep, ..]
            ? sep
            : null;

    private static ListSample[] Read(string text, ListLayout layout, ListOptions options)
    {
        if (ListSyntax.Check(options, layout) is { } error)
        {
            throw new InvalidDataException(error);
        }

        ListSample[] samples =
        [
            .. ((options.Delimiter ?? DeclaredDelimiter(text))?.ToString() ?? Delimiters)
                .Select(each => new ListSample(each, [.. CsvRecords.Sample(text, each).Take(MaxTitleRows)]))
                .Where(sample => sample.Records.Length > 0),
        ];
        return samples is [] ? throw new InvalidDataException($"it has no heading row. {layout.Rule}") : samples;
    }

    // Among rows that lack roles, the likeliest spans the table, lacks the fewest, has the most text, and comes first.
    private static (int, int, int, int) Rank(ListHeader row, ListSample table, int width) => (
        row.Delimiter != table.Delimiter ? 3
            : FilledCells(row.Record) < width || row.Record.Cells.Any(IsAmount) ? 2
            : 1,
        row.Faults.Missing, -row.Named.Count(column => MemberCells.ValueOf(row.Record[column]) is null),
        row.Record.Line);

    private static int FilledCells(CsvRecord record) => record.Cells.Count(cell => cell.Length > 0);

    public static bool IsAmount(string cell) => cell.Any(char.IsAsciiDigit) && MemberCells.ValueOf(cell) is not null;

    // A comma loses a tie, because it may be the decimal separator.
    private static ListSample MostRegular(ListSample[] samples) => samples.MaxBy(sample => (
        sample.Records.Where(record => record is { HasBadQuote: false, Cells.Length: > 1 })
            .CountBy(record => record.Cells.Length).Select(width => width.Value).DefaultIfEmpty().Max(),
        sample.Delimiter != ','))!;

    // It has the width of most rows, so that an unquoted delimiter in another one is still an error.
    private static ListHeader Numbered(ListSample sample, ListLayout layout, ListOptions options)
    {
        int declared = DeclaredDelimiter(sample.Records[0].Raw) is null ? 0 : 1;
        int width = sample.Records.Skip(declared).CountBy(record => record.Cells.Length).DefaultIfEmpty()
            .MaxBy(each => (each.Value, -each.Key)).Key;
        CsvRecord numbers = new(declared, [.. Enumerable.Range(0, width).Select(ListHeader.PositionOf)], "", false);
        return new ListHeader(numbers, sample, layout, options) { IsInferred = true };
    }
}

/// <summary>The first records of a file, as one delimiter splits them.</summary>
public sealed record ListSample(char Delimiter, CsvRecord[] Records)
{
    public int Width => Records.Max(record => record.Cells.Length);
}
