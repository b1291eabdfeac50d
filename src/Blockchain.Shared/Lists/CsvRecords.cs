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
    private const int MaxStrayQuotes = 100;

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

    // A record with a stray quote ends with its first line, so that it does not swallow the rows below. They are then
    // parsed again, which is why there is a limit.
    private static IEnumerable<CsvRecord> Parse(string text, char delimiter)
    {
        BoundedReader? reader = new(text, start: 0, line: 1);
        for (int strays = 0; reader is { } current; strays++)
        {
            reader = null;
            foreach (CsvRecord record in Parse(current, delimiter))
            {
                int length = record.HasBadQuote ? record.Raw.AsSpan().TrimEnd().IndexOf('\n') + 1 : 0;
                if (length > 0 && strays < MaxStrayQuotes && (current.IsCut || HoldsRows(record.Raw, delimiter)))
                {
                    reader = new(text, current.Consumed + length, record.Line + 1);
                    BoundedReader first = new(record.Raw[..length], start: 0, record.Line);
                    yield return Parse(first, delimiter).First() with { HasBadQuote = true };
                    break;
                }

                yield return !current.IsCut ? record : throw new InvalidDataException(
                    $"line {record.Line} has an unclosed quote or is longer than {MaxRecordLength:N0} characters.");
            }
        }
    }

    // Otherwise it is a cell of several lines, with quotes inside that are not doubled.
    private static bool HoldsRows(string raw, char delimiter) => raw.Count('"') % 2 == 1
        || (raw.Split('\n') is var lines && lines.Skip(1).Max(e => e.Count(delimiter)) >= lines[0].Count(delimiter));

    private static IEnumerable<CsvRecord> Parse(BoundedReader reader, char delimiter)
    {
        bool hasBadQuote = false;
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
            if (hasBadQuote || reader.IsCut || !cells.All(string.IsNullOrWhiteSpace))
            {
                yield return new CsvRecord(reader.Line, cells, raw, hasBadQuote);
            }

            hasBadQuote = false;
            reader.Consume(raw);
        }
    }

    // The parser buffers a whole record, with several words of memory for each delimiter in it.
    private sealed class BoundedReader(string text, int start, int line) : TextReader
    {
        private int _buffered;

        public int Consumed { get; private set; } = start;

        public int Line { get; private set; } = line;

        /// <summary>Whether it has ended in a record that is too long.</summary>
        public bool IsCut { get; private set; }

        public void Consume(string record)
        {
            (Consumed, _buffered) = (Consumed + record.Length, _buffered - record.Length);
            Line += record.AsSpan().Count('\n');
        }

        public override int Read(char[] buffer, int index, int count)
        {
            IsCut |= _buffered > MaxRecordLength;
            int read = IsCut ? 0 : Math.Min(count, text.Length - Consumed - _buffered);
            text.CopyTo(Consumed + _buffered, buffer, index, read);
            _buffered += read;
            return read;
        }
    }
}
