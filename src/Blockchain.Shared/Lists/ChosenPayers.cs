using Blockchain.Host.Http;

namespace Blockchain.Host.Csv;

/// <summary>Makes the <see cref="RowChoices"/> the account column of a list, so that every other rule applies as if the
/// treasurer had typed that column.</summary>
internal static class ChosenPayers
{
    /// <summary>A payer without a choice names no account, even if an account has the same name.</summary>
    public static CsvRecord Apply(ListHeader header, CsvRecord record)
    {
        if (header.Options.Choices is not { } choices)
        {
            return record;
        }

        string payer = ListHeader.OneLine(record[header.Party]);
        string? choice = choices.Find(record.Id, payer);
        string[] cells = new string[Math.Max(record.Cells.Length, choice is [_, ..] ? header.Party + 1 : 0)];
        for (int column = 0; column < cells.Length; column++)
        {
            cells[column] = column == header.Party ? choice ?? string.Empty : record[column];
        }

        return record with { Cells = cells, Payer = payer, Choice = choice };
    }

    /// <summary>Divides the rows that the list's filters keep by whether the treasurer has left them out. A damaged row
    /// stays, for its error.</summary>
    public static (List<CsvRecord> Kept, List<CsvRecord> Declined) Filter(
        ListHeader header, RowReader reader, List<CsvRecord> records)
    {
        ILookup<bool, CsvRecord> byIsDeclined = RowFilter.Apply(header, records, reader.IsDamaged)
            .ToLookup(record => record.Choice is RowChoices.LeftOut && !reader.IsDamaged(record));
        return ([.. byIsDeclined[false]], [.. byIsDeclined[true]]);
    }

    /// <summary>Interest may have no payer, and a payer's name may read like the label of a total.</summary>
    public static bool AdmitsTotal(ListHeader header, CsvRecord record) => header.Options.Choices is null
        || ((TotalRows.IsLabeled(header, record) || TotalRows.IsLabel(record[header.Date].Trim()))
            && Apply(header, record).Choice is null);
}
