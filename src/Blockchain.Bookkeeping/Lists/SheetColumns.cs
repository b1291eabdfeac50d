using Blockchain.Core;
using Blockchain.Infrastructure.Http;
using Blockchain.Infrastructure.Text;

namespace Blockchain.Bookkeeping.Lists;

/// <summary>The columns of a list as a page offers them, even while some roles have none.</summary>
public sealed class SheetColumns
{
    private const int MaxValues = 12;

    private readonly ListHeader _found;
    private readonly Lazy<CsvRecord[]> _records;

    /// <param name="byPosition">Whether the user says that the file has no heading row.</param>
    /// <exception cref="InvalidDataException">The text is empty, or the options are malformed.</exception>
    public SheetColumns(string text, ListLayout layout, ListOptions options, bool byPosition)
    {
        _found = HeaderSearch.FindLikeliest(text, layout, options);
        ListHeader header = Header = byPosition ? HeaderSearch.WithoutHeadings(text, layout, options) : _found;
        _records = new(() =>
        [
            .. CsvRecords.Read(text, header.Delimiter).Where(record => record.Line > header.Record.Line)
                .Take(Limits.PendingTransfers + 1),
        ]);
    }

    public ListHeader Header { get; }

    /// <summary>Those below the headings, up to one more than a list may have.</summary>
    public CsvRecord[] Records => _records.Value;

    /// <summary>The roles for which the user must choose a column.</summary>
    public string[] Missing =>
        [.. Header.Missing, .. Header.Named.Where(Header.IsAmbiguous).Select(Header.RoleOf).OfType<string>()];

    /// <summary>Set if reading the list would take a row for the headings that the user says it lacks.</summary>
    public string? HeadingError => _found.IsInFile && !Header.IsInFile
        ? $"the amount on line {_found.Line} is not a number. Correct it, or say that there are headings."
        : null;

    public SheetColumn[] Describe()
    {
        int width = _records.Value.Select(record => record.Cells.Length).Append(Header.Width).Max();
        return
        [
            .. from column in Enumerable.Range(0, width)
               where Header.IsNamed(column) || _records.Value.Any(record => record[column].Trim().Length > 0)
               let role = Header.IsAmbiguous(column) ? null : Header.RoleOf(column)
               select new SheetColumn(
                   Header.ReferenceTo(column), LabelOf(column), role, role is null ? ValuesOf(column) : []),
        ];
    }

    private string LabelOf(int column)
    {
        if (Header.ReferenceTo(column) != ListHeader.PositionOf(column))
        {
            return Header.HeadingOf(column);
        }

        string sample = _records.Value.Prepend(Header.Record).Skip(Header.IsInFile ? 0 : 1)
            .Select(record => record[column].Trim()).FirstOrDefault(cell => cell.Length > 0, "empty");
        return $"Column {column + 1} ({FieldText.Excerpt(sample)})";
    }

    private string[] ValuesOf(int column)
    {
        string[] values = [.. new ListColumn(Header, _records.Value, column).Values.Take(MaxValues + 1)];

        // The columns of a download are remembered, and the next one may have debits or pending rows.
        int fewest = Header.Layout == ListLayout.Deposits ? 1 : 2;
        return values.Length >= fewest && values.Length <= MaxValues ? values : [];
    }
}

/// <param name="Heading">How an option names it, which may be by its position.</param>
/// <param name="Role">What it is used for; null for nothing.</param>
/// <param name="Values">Those by which rows can be chosen; empty if there are many.</param>
public sealed record SheetColumn(string Heading, string Label, string? Role, IReadOnlyList<string> Values);
