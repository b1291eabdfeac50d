namespace Blockchain.Host.Csv;

/// <summary>The records behind the rows of an <see cref="AmountList"/>.</summary>
/// <param name="All">Every record below the headings, except the totals.</param>
/// <param name="Transfers">Those that the filters keep, and that have an amount.</param>
/// <param name="Declined">Those that the filters keep, but that the treasurer has left out.</param>
internal sealed record ListSource(
    ListHeader Header, RowReader Reader, List<CsvRecord> All, List<CsvRecord> Transfers, List<CsvRecord> Declined,
    List<CsvRecord> Totals);
