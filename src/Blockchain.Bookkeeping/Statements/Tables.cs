using Blockchain.Core.Bytes;
using Blockchain.Core.Protocol;
using Blockchain.Infrastructure.Text;
using CsvHelper;

namespace Blockchain.Bookkeeping.Statements;

/// <summary>Writes rows as aligned text or as CSV.</summary>
public static class Tables
{
    /// <param name="headings">As for <see cref="TextTable"/>.</param>
    public static void WriteText(TextWriter writer, string title, string[] headings, IEnumerable<string[]> rows)
    {
        TextTable table = new(headings);
        foreach (string[] row in rows)
        {
            table.Add(row);
        }

        foreach (string line in table.Lines().Prepend(title))
        {
            writer.WriteLine(line);
        }
    }

    /// <param name="freeText">The headings of the columns that users write, which must not become formulas.</param>
    /// <param name="rows">Each is cut or padded to the number of headings.</param>
    public static void WriteCsv(TextWriter writer, string[] headings, string[] freeText, IEnumerable<string?[]> rows)
    {
        CsvWriterOptions options = new() { NewLine = "\n", Quoting = CsvQuoting.WhenNeededOrWhitespace };
        using CsvWriter csv = CsvWriter.Create(writer, options, leaveOpen: true);
        foreach (string?[] row in rows.Prepend(headings))
        {
            foreach ((int column, string heading) in headings.Index())
            {
                string cell = row.ElementAtOrDefault(column) ?? string.Empty;

                // CsvHelper's own escaping would also turn negative amounts into text.
                csv.WriteField(freeText.Contains(heading) ? Spreadsheet.AsText(Wording.Plain(cell)) : cell);
            }

            csv.EndRecord();
        }
    }
}
