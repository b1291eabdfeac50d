using Blockchain.Host.Terminal;

namespace Blockchain.Host.Csv;

/// <summary>Applies <c>--where</c>.</summary>
internal static class RowFilter
{
    /// <param name="isDamaged">Such a row is kept for its error, because its cells may be in the wrong columns.</param>
    /// <exception cref="InvalidDataException">No row matches.</exception>
    public static List<CsvRecord> Apply(ListHeader header, List<CsvRecord> records, Func<CsvRecord, bool> isDamaged)
    {
        if (header.Conditions.Count == 0 || records.Count == 0)
        {
            return records;
        }

        List<CsvRecord> kept = records.FindAll(record =>
            header.Conditions.All(values => values.Contains(ListHeader.Fold(record[values.Key]))) || isDamaged(record));
        return kept.Count > 0
            ? kept
            : throw new InvalidDataException($"no row has the chosen values. {DescribeValues(header, records)}");
    }

    /// <summary>A note with the values of the rows that were left out, to expose a misspelled one; null for none.
    /// </summary>
    public static string? Describe(ListHeader header, List<CsvRecord> all, List<CsvRecord> kept, int totals)
    {
        if (all.Count == kept.Count)
        {
            return null;
        }

        List<CsvRecord> others = [.. all.ExceptBy(kept.Select(record => record.Line), record => record.Line)];
        return $"left out {others.Count} of {Count(all.Count)}{(totals > 0 ? ", so totals are not checked" : "")}. "
            + DescribeValues(header, others);
    }

    public static string Count(int rows) => rows == 1 ? "1 row" : $"{rows} rows";

    /// <summary>A note that lists the lines of some records; null for none.</summary>
    public static string? Note(string label, IEnumerable<CsvRecord> records) => records.Any()
        ? $"{label}: {FieldText.Excerpt(string.Join(", ", records.Select(record => record.Line)))}"
        : null;

    private static string DescribeValues(ListHeader header, List<CsvRecord> records) => string.Join(
        ". ",
        from values in header.Conditions
        select $"By {header.Quoted(values.Key)}:  {new ListColumn(header, records, values.Key).Describe()}");
}
