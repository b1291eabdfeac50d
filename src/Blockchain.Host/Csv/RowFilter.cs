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
        IEnumerable<string> found = header.Conditions.Select(values =>
            $"Column {header.Quoted(values.Key)} has:  {new ListColumn(header, records, values.Key).Describe()}.");
        return kept.Count > 0
            ? kept
            : throw new InvalidDataException($"no row has the chosen values. {string.Join(' ', found)}");
    }

    /// <summary>A note about the rows that were left out; null for none.</summary>
    public static string? Describe(int all, int kept, int totals) => all == kept
        ? null
        : $"left out {all - kept} of {Count(all)}{(totals > 0 ? ", so the totals are not checked" : "")}";

    public static string Count(int rows) => rows == 1 ? "1 row" : $"{rows} rows";

    /// <summary>A note that lists the lines of some records; null for none.</summary>
    public static string? Note(string label, IEnumerable<CsvRecord> records) => records.Any()
        ? $"{label}: {FieldText.Excerpt(string.Join(", ", records.Select(record => record.Line)))}"
        : null;
}
