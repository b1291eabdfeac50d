using System.Text;
using Blockchain.Core;
using Blockchain.Host.Terminal;

namespace Blockchain.Host.Csv;

/// <summary>A CSV file of transfers or deposits, as spreadsheets save it and people type it.</summary>
/// <param name="Rows">Every data row, valid or not, except totals that are right.</param>
/// <param name="Notes">Which parts of the file are ignored.</param>
public sealed record AmountList(IReadOnlyList<ListRow> Rows, IReadOnlyList<string> Notes)
{
    /// <summary>Why the list may be incomplete.</summary>
    public IReadOnlyList<(int Line, string Text)> Warnings { get; private init; } = [];

    /// <summary>Reads a file.</summary>
    /// <exception cref="InvalidDataException">The file as a whole is unusable; the message says why.</exception>
    public static AmountList Parse(ReadOnlySpan<byte> content, ListLayout layout)
    {
        (string text, bool isAssumed) = ListText.Decode(content);
        ListHeader header = ListHeader.Find(text, layout);
        RowReader reader = new(header, isAssumed);
        List<CsvRecord> data = [];
        List<ListRow> misplaced = [];
        List<int> titles = [];
        foreach (CsvRecord record in CsvRecords.Read(text, header.Delimiter))
        {
            if (record.Line > header.Record.Line)
            {
                data.Add(record);
            }
            else if (reader.CountTransferLines(record) > 0)
            {
                misplaced.Add(new(record.Line, null, "this looks like a transfer, but it is above the headings."));
            }
            else if (record.Line < header.Record.Line && ListHeader.DeclaredDelimiter(record.Raw) is null)
            {
                titles.Add(record.Line);
            }

            if (misplaced.Count + data.Count > Limits.PendingTransfers)
            {
                throw new InvalidDataException($"it has more than {Limits.PendingTransfers:N0} rows. Split it.");
            }
        }

        string?[] notes =
        [
            titles.Count == 0 ? null : $"ignored lines above the headings: {string.Join(", ", titles)}",
            header.DescribeIgnored(),
            data.FindAll(record => TotalRows.IsOne(header, record)) is { Count: > 0 } totals
                ? "lines read as totals, and not paid: "
                    + FieldText.Excerpt(string.Join(", ", totals.Select(total => total.Line)))
                : null,
            isAssumed && data.TrueForAll(record => Ascii.IsValid(record[header.Memo]))
                ? $"the file is not UTF-8, and was read as {ListText.Assumed}."
                : null,
        ];
        ILookup<bool, CsvRecord> byIsTotal =
            data.ToLookup(record => TotalRows.IsOne(header, record) && reader.CheckCells(record) is null);
        (List<CsvRecord> transfers, List<CsvRecord> sums) = ([.. byIsTotal[false]], [.. byIsTotal[true]]);
        return new([.. misplaced, .. ReadRows(header, reader, transfers, sums)], [.. notes.OfType<string>()])
        {
            Warnings = transfers.Count == 0 ? [] :
                [.. FindGaps(header, transfers, sums), .. layout == ListLayout.Deposits ? FindMisnamed(header) : []],
        };
    }

    private static IEnumerable<ListRow> ReadRows(
        ListHeader header, RowReader reader, List<CsvRecord> transfers, List<CsvRecord> totals)
    {
        ILookup<int, string> conflicts = ExtraColumns.FindConflicts(header, transfers);

        // A conflicting row loses its entry, so that the error stands even if that row is the one already paid.
        List<ListRow> rows = transfers.ConvertAll(reader.Read).ConvertAll(reader.Review).ConvertAll(row =>
            conflicts[row.Line].FirstOrDefault() is { } conflict ? new(row.Line, null, row.Error ?? conflict) : row);
        return rows.Concat(TotalRows.Check(header, totals, rows)).OrderBy(row => row.Line);
    }

    // Scripts rely on 'pay' only noting such a column.
    private static IEnumerable<(int Line, string Text)> FindMisnamed(ListHeader header) =>
        from column in header.Extra
        let meant = header.Misspelled(column) ?? header.Qualified(column)
        where meant is not null
        select (header.Record.Line,
            $"the column '{FieldText.Excerpt(header.Record[column])}' is ignored. To use it, name it '{meant}'.");

    private static IEnumerable<(int Line, string Text)> FindGaps(
        ListHeader header, List<CsvRecord> transfers, List<CsvRecord> totals)
    {
        foreach (CsvRecord bare in totals.Where(record => TotalRows.IsUnlabeled(header, record)))
        {
            yield return (bare.Line, "this row has only an amount, so it may be a total or an incomplete transfer.");
        }

        if (totals.TrueForAll(total => total.Line < transfers[^1].Line) && CutRow.Check(header, transfers) is { } cut)
        {
            yield return (transfers[^1].Line, cut);
        }
    }
}
