using System.Globalization;
using CsvHelper;
using CsvHelper.Configuration;

namespace Blockchain.Host.Csv;

/// <summary>A non-empty CSV record.</summary>
/// <param name="Line">The line on which it starts, from 1.</param>
/// <param name="Raw">Its text, quotes included.</param>
internal sealed record CsvRecord(int Line, string[] Cells, string Raw, bool HasBadQuote)
{
    /// <summary>A cell; empty if the record has none at this position.</summary>
    public string this[int column] => column >= 0 && column < Cells.Length ? Cells[column] : string.Empty;
}

/// <summary>Splits text into RFC 4180 records.</summary>
internal static class CsvRecords
{
    public const int MaxCellLength = 2_000;

    private const int MaxColumns = 200;
    private const int MaxCells = 3_000_000;
    private const int MaxRecordLength = 65_536;

    /// <exception cref="InvalidDataException">The text is beyond a limit. Empty cells do not count.</exception>
    public static IEnumerable<CsvRecord> Read(string text, char delimiter)
    {
        int cells = 0;
        foreach (CsvRecord record in Parse(text, delimiter))
        {
            cells += record.Cells.Count(cell => cell.Length > 0);
            string? excess = record.Cells.Skip(MaxColumns).Any(cell => cell.Length > 0)
                    ? $"line {record.Line} has more than {MaxColumns} columns. Remove those that you do not need."
                : Array.Exists(record.Cells, cell => cell.Length > MaxCellLength)
                    ? $"line {record.Line} has an unclosed quote, or a cell of more than {MaxCellLength:N0} characters."
                : cells > MaxCells ? $"it has more than {MaxCells:N0} cells. Split it."
                : null;
            yield return excess is not null ? throw new InvalidDataException(excess)
                : record.Cells.Length > MaxColumns ? Cut(record)
                : record;
        }
    }

    /// <summary>For trying a delimiter. Records are cut to the limits, which the wrong one may exceed.</summary>
    public static IEnumerable<CsvRecord> Sample(string text, char delimiter) => Parse(text, delimiter).Select(Cut);

    private static CsvRecord Cut(CsvRecord record) => record with
    {
        Cells = [.. record.Cells.Take(MaxColumns).Select(cell => cell[..Math.Min(cell.Length, MaxCellLength)])],
    };

    private static IEnumerable<CsvRecord> Parse(string text, char delimiter)
    {
        bool hasBadQuote = false;
        using BoundedReader reader = new(text);
        using CsvParser parser = new(reader, new CsvConfiguration(CultureInfo.InvariantCulture)
        {
            Delimiter = delimiter.ToString(),
            TrimOptions = TrimOptions.Trim,
            IgnoreBlankLines = false,
            BadDataFound = _ => hasBadQuote = true,
        });
        while (parser.Read())
        {
            (string[] cells, string raw) = (parser.Record ?? [], parser.RawRecord);
            hasBadQuote |= raw.AsSpan().Count('"') % 2 == 1;
            if (hasBadQuote || !cells.All(string.IsNullOrWhiteSpace))
            {
                yield return new CsvRecord(reader.Line, cells, raw, hasBadQuote);
            }

            hasBadQuote = false;
            reader.Consume(raw);
        }
    }

    // The parser buffers a whole record, with several words of memory for each delimiter in it.
    private sealed class BoundedReader(string text) : StringReader(text)
    {
        private int _buffered;

        public int Line { get; private set; } = 1;

        public void Consume(string record)
        {
            _buffered -= record.Length;
            Line += record.AsSpan().Count('\n');
        }

        public override int Read(char[] buffer, int index, int count)
        {
            if (_buffered > MaxRecordLength)
            {
                throw new InvalidDataException(
                    $"line {Line} has an unclosed quote or is longer than {MaxRecordLength:N0} characters.");
            }

            int read = base.Read(buffer, index, count);
            _buffered += read;
            return read;
        }
    }
}
