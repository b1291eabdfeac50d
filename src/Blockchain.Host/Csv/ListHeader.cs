using Blockchain.Host.Terminal;

namespace Blockchain.Host.Csv;

/// <summary>The heading row of a list. Finding it also determines the delimiter.</summary>
internal sealed class ListHeader
{
    private const int MaxTitleRows = 50;
    private readonly ListLayout _layout;
    private readonly string[] _names;

    private ListHeader(CsvRecord record, char delimiter, ListLayout layout)
    {
        _names = layout.Canonical([.. record.Cells.Select(cell => KeyForms.Visible(cell).ToLowerInvariant())]);
        (Record, Delimiter, _layout) = (record, delimiter, layout);
        (Party, Amount, Key, Memo) = (At(layout.Required[0]), At(layout.Amount), At("key"), At("memo"));
        (Own, Date) = (At(layout.Own), At("date"));
        Width = Array.FindLastIndex(_names, name => name.Length > 0) + 1;
    }

    public CsvRecord Record { get; }

    public char Delimiter { get; }

    /// <summary>The number of columns up to the last named one.</summary>
    public int Width { get; }

    public int Party { get; }

    public int Amount { get; }

    public int Key { get; }

    /// <summary>-1 if there is no such column.</summary>
    public int Memo { get; }

    /// <summary>-1 if there is no such column.</summary>
    public int Own { get; }

    /// <summary>-1 if there is no such column.</summary>
    public int Date { get; }

    /// <summary>-1 if there is no such column. It is only checked for mixed values.</summary>
    public int Currency => Array.IndexOf(_names, "currency");

    /// <summary>The named columns that are not in the layout.</summary>
    public IEnumerable<int> Extra =>
        Enumerable.Range(0, Width).Where(column => IsNamed(column) && !_layout.Known.Contains(_names[column]));

    /// <exception cref="InvalidDataException">There is no usable heading row.</exception>
    public static ListHeader Find(string text, ListLayout layout)
    {
        ListHeader? header = (DeclaredDelimiter(text)?.ToString() ?? ",;\t|")
            .SelectMany(delimiter => CsvRecords.Read(text, delimiter).Take(MaxTitleRows)
                .Select(record => new ListHeader(record, delimiter, layout)))
            .MaxBy(candidate => layout.Required.Count(candidate._names.Contains));
        if (header is null || !layout.Required.Any(header._names.Contains))
        {
            throw new InvalidDataException($"it has no heading row. {layout.Rule}");
        }

        int line = header.Record.Line;
        if (layout.Required.Except(header._names).FirstOrDefault() is { } missing)
        {
            throw new InvalidDataException($"line {line} names no column '{missing}'. {layout.Rule}");
        }

        if (header.Record.HasBadQuote)
        {
            throw new InvalidDataException($"line {line} has an unclosed or misplaced quote.");
        }

        string? twice = header._names.Where(name => name.Length > 0).CountBy(name => name)
            .FirstOrDefault(name => name.Value > 1).Key;
        return twice is null
            ? header
            : throw new InvalidDataException(
                $"line {line} names the column '{FieldText.Excerpt(twice)}' twice. Remove or rename one.");
    }

    /// <summary>The delimiter in Excel's first line <c>sep=;</c>, if there is one.</summary>
    public static char? DeclaredDelimiter(ReadOnlySpan<char> text) =>
        text.TrimStart('"') is ['s' or 'S', 'e' or 'E', 'p' or 'P', '=', (',' or ';' or '\t' or '|') and var sep, ..]
            ? sep
            : null;

    public bool IsNamed(int column) => column < Width && _names[column].Length > 0;

    /// <summary>Checks that a record's quotes are balanced, and that its cells all have headings.</summary>
    public string? CheckCells(CsvRecord record)
    {
        if (record.HasBadQuote)
        {
            return "a quote is unclosed or misplaced. Put the whole cell in quotes, and double any quote inside it.";
        }

        for (int column = 0; column < record.Cells.Length; column++)
        {
            if (!IsNamed(column) && !string.IsNullOrWhiteSpace(record[column]))
            {
                return $"the row has more cells than headings: '{FieldText.Excerpt(record[column])}' in column "
                    + $"{column + 1} has no heading. Quote cells that contain the delimiter, or name the column.";
            }
        }

        return null;
    }

    public bool IsRepeatedBy(CsvRecord record) =>
        record[Amount].Equals("amount", StringComparison.OrdinalIgnoreCase);

    /// <summary>Says which named columns are not used; null if all are.</summary>
    public string? DescribeIgnored()
    {
        string[] ignored =
        [
            .. Extra.Select(column => $"'{FieldText.Excerpt(Record[column])}'"
                + (Misspelled(column) is { } meant ? $" (did you mean {meant}?)" : string.Empty)),
        ];
        return ignored.Length == 0 ? null : $"ignored columns: {string.Join(", ", ignored)}";
    }

    /// <summary>The missing column that an ignored heading resembles; null for none.</summary>
    public string? Misspelled(int column) =>
        Suggestion.Nearest(_names[column], _layout.Known.Where(name => name != _layout.Own && At(name) < 0));

    /// <summary>The missing column that an ignored heading contains, as in "Balance (EUR)"; null for none.</summary>
    public string? Qualified(int column) =>
        Array.Find(_layout.Known, name => At(name) < 0 && _names[column].Contains(name, StringComparison.Ordinal));

    /// <summary>The position of a column of the layout; -1 if the file or the layout lacks it.</summary>
    public int At(string? name) => _layout.Known.Contains(name) ? Array.IndexOf(_names, name) : -1;
}
