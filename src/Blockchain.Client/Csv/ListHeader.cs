using Blockchain.Client.Application;
using Blockchain.Host.Terminal;

namespace Blockchain.Client.Csv;

/// <summary>The heading row of a transfer list. Finding it also determines the delimiter.</summary>
internal sealed class ListHeader
{
    private const int MaxTitleRows = 50;
    private const string Rule = "The columns are to, amount, key and, optionally, memo.";
    private static readonly string[] Required = ["to", "amount", "key"];
    private static readonly string[] Known = [.. Required, "memo", "from"];
    private readonly string[] _names;

    private ListHeader(CsvRecord record, char delimiter)
    {
        _names = [.. record.Cells.Select(cell => KeyForms.Visible(cell).ToLowerInvariant())];
        (Record, Delimiter) = (record, delimiter);
        (To, Amount, Key, Memo, From) = (At("to"), At("amount"), At("key"), At("memo"), At("from"));
        Width = Array.FindLastIndex(_names, name => name.Length > 0) + 1;
    }

    public CsvRecord Record { get; }

    public char Delimiter { get; }

    /// <summary>The number of columns up to the last named one.</summary>
    public int Width { get; }

    public int To { get; }

    public int Amount { get; }

    public int Key { get; }

    /// <summary>-1 if there is no such column.</summary>
    public int Memo { get; }

    /// <summary>-1 if there is no such column.</summary>
    public int From { get; }

    /// <summary>-1 if there is no such column. It is only checked for mixed values.</summary>
    public int Currency => At("currency");

    /// <summary>The named columns that are not part of a transfer.</summary>
    public IEnumerable<int> Extra =>
        Enumerable.Range(0, Width).Where(column => IsNamed(column) && !Known.Contains(_names[column]));

    /// <exception cref="InvalidDataException">There is no usable heading row.</exception>
    public static ListHeader Find(string text)
    {
        ListHeader? header = (DeclaredDelimiter(text)?.ToString() ?? ",;\t|")
            .SelectMany(delimiter => CsvRecords.Read(text, delimiter).Take(MaxTitleRows)
                .Select(record => new ListHeader(record, delimiter)))
            .MaxBy(candidate => Required.Count(candidate._names.Contains));
        if (header is null || !Required.Any(header._names.Contains))
        {
            throw new InvalidDataException($"it has no heading row. {Rule}");
        }

        int line = header.Record.Line;
        if (Required.Except(header._names).FirstOrDefault() is { } missing)
        {
            throw new InvalidDataException($"line {line} names no column '{missing}'. {Rule}");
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
                $"line {line} names the column '{Rejection.Excerpt(twice)}' twice. Remove or rename one.");
    }

    /// <summary>The delimiter in Excel's first line <c>sep=;</c>, if there is one.</summary>
    public static char? DeclaredDelimiter(ReadOnlySpan<char> text) =>
        text.TrimStart('"') is ['s' or 'S', 'e' or 'E', 'p' or 'P', '=', (',' or ';' or '\t' or '|') and var sep, ..]
            ? sep
            : null;

    public bool IsNamed(int column) => column < Width && _names[column].Length > 0;

    public bool IsRepeatedBy(CsvRecord record) =>
        record[Amount].Equals("amount", StringComparison.OrdinalIgnoreCase);

    /// <summary>Says which named columns are not used; null if all are.</summary>
    public string? DescribeIgnored()
    {
        string[] ignored =
        [
            .. Extra.Select(column => $"'{Rejection.Excerpt(Record[column])}'"
                + (Memo < 0 && Suggestion.Nearest(_names[column], ["memo"]) is not null
                    ? " (did you mean memo?)"
                    : string.Empty)),
        ];
        return ignored.Length == 0 ? null : $"ignored columns: {string.Join(", ", ignored)}";
    }

    private int At(string name) => Array.IndexOf(_names, name);
}
