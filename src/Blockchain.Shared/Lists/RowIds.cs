using Blockchain.Core;

namespace Blockchain.Host.Csv;

/// <summary>Identifies the rows of a bank's download, so that the treasurer's choice for one row also holds in an
/// overlapping download.</summary>
internal static class RowIds
{
    /// <summary>An ID has the row's payer, date and amount, and its place among the rows that share them. A row without
    /// a payer is known by all its cells.</summary>
    /// <param name="records">Enumerated twice.</param>
    public static IEnumerable<CsvRecord> Assign(ListHeader header, IEnumerable<CsvRecord> records)
    {
        if (header.Options.Choices is null)
        {
            return records;
        }

        DateStyle dates = CellDate.StyleOf(
            header.Options.DateOrder,
            records.Where(IsData).Take(Limits.PendingTransfers).Select(record => record[header.Date]));
        Dictionary<string, int> counts = [];
        return records.Select(record => IsData(record) ? WithId(record) : record);

        bool IsData(CsvRecord record) => record.Line > header.Record.Line;

        CsvRecord WithId(CsvRecord record)
        {
            string facts = RowFilter.Matches(header, record) ? FactsOf(record) : string.Empty;
            counts[facts] = counts.GetValueOrDefault(facts) + 1;
            return record with { Id = $"{facts}\n{counts[facts]}" };
        }

        string FactsOf(CsvRecord record) => ListHeader.OneLine(record[header.Party]) is [_, ..] payer
            && CellDate.Parse(record[header.Date], dates, out DateOnly? date) is null
            && header.AmountOf(record).Value is { } amount
                ? FormattableString.Invariant($"{payer}\n{date:O}\n{amount:0.00}")
                : string.Join('\t', record.Cells.Select(ListHeader.OneLine));
    }
}
