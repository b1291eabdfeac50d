using System.Globalization;
using Blockchain.Infrastructure.Text;

namespace Blockchain.Bookkeeping.Lists;

/// <summary>One column of some rows of a list.</summary>
public sealed class ListColumn(ListHeader header, IReadOnlyList<CsvRecord> records, int index)
{
    private const int MaxShown = 6;

    public ListHeader Header => header;

    public IReadOnlyList<CsvRecord> Records => records;

    public int Index => index;

    public string Heading => header.HeadingOf(index);

    public string Reference => header.ReferenceTo(index);

    /// <summary>Its distinct values, including the empty one, in the order in which they first appear.</summary>
    public IEnumerable<string> Values => Cells.Distinct(StringComparer.OrdinalIgnoreCase);

    public IEnumerable<string> Cells => records.Select(CellOf);

    public string CellOf(CsvRecord record) => ListHeader.OneLine(record[index]);

    /// <summary>The first values, each with its number of rows and their total.</summary>
    public string Describe()
    {
        string[] values = [.. Values.Take(MaxShown + 1)];
        return string.Join(";  ", values.Take(MaxShown).Select(Describe)) + (values.Length > MaxShown ? ";  ..." : "");
    }

    /// <summary>The number of some rows, and their total if it is known. A statement's row without an amount may have
    /// it in a column for the other direction.</summary>
    public static string Sum(ListHeader header, CsvRecord[] rows)
    {
        decimal?[] amounts = Array.ConvertAll(rows, row => MemberCells.ValueOf(row[header.Amount]));
        bool isKnown = header.Amount >= 0 && (header.Layout == ListLayout.Members || !amounts.Contains(0));
        return RowFilter.Count(rows.Length)
            + (isKnown ? string.Create(CultureInfo.InvariantCulture, $"  {amounts.Sum():0.00}") : null);
    }

    private string Describe(string value) => $"{(value.Length == 0 ? "(empty)" : FieldText.Excerpt(value))}  "
        + Sum(header, [.. records.Where(row => CellOf(row).Equals(value, StringComparison.OrdinalIgnoreCase))]);
}
