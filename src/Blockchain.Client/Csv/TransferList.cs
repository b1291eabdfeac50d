using Blockchain.Client.Application;
using Blockchain.Core;

namespace Blockchain.Client.Csv;

/// <summary>A CSV file of transfers, as spreadsheets save it and people type it.</summary>
/// <param name="Rows">Every data row, valid or not.</param>
/// <param name="Notes">Which parts of the file are ignored.</param>
internal sealed record TransferList(IReadOnlyList<BatchRow> Rows, IReadOnlyList<string> Notes)
{
    /// <exception cref="InvalidDataException">The file as a whole is unusable; the message says why.</exception>
    public static TransferList Parse(ReadOnlySpan<byte> content)
    {
        string text = ListFile.Decode(content);
        ListHeader header = ListHeader.Find(text);
        RowReader reader = new(header);
        List<BatchRow> rows = [];
        List<int> titles = [];
        foreach (CsvRecord record in CsvRecords.Read(text, header.Delimiter))
        {
            if (record.Line > header.Record.Line)
            {
                rows.Add(reader.Read(record));
            }
            else if (reader.CountTransferLines(record) > 0)
            {
                rows.Add(new BatchRow(record.Line, null, "this looks like a transfer, but it is above the headings."));
            }
            else if (record.Line < header.Record.Line && ListHeader.DeclaredDelimiter(record.Raw) is null)
            {
                titles.Add(record.Line);
            }

            if (rows.Count > Limits.PendingTransfers)
            {
                throw new InvalidDataException($"it has more than {Limits.PendingTransfers:N0} rows. Split it.");
            }
        }

        string?[] notes =
        [
            titles.Count == 0 ? null : $"ignored lines above the headings: {string.Join(", ", titles)}",
            header.DescribeIgnored(),
        ];
        return new TransferList(rows.ConvertAll(reader.Review), [.. notes.OfType<string>()]);
    }
}
