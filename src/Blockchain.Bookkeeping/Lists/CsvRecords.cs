using System.Text;
using Blockchain.Core.Bytes;
using CsvHelper;

namespace Blockchain.Bookkeeping.Lists;

/// <summary>A non-empty CSV record.</summary>
/// <param name="Line">The line on which it starts, from 1.</param>
/// <param name="Raw">Its text, quotes included.</param>
public sealed record CsvRecord(int Line, string[] Cells, string Raw, bool HasBadQuote)
{
    /// <summary>A cell; empty if the record has none at this position.</summary>
    public string this[int column] => column >= 0 && column < Cells.Length ? Cells[column] : string.Empty;
}

/// <summary>Splits text into RFC 4180 records.</summary>
public static class CsvRecords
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
        ReadOnlyMemory<byte> rest = Encoding.UTF8.GetBytes(text);
        for (int strays = 0, line = 1; !rest.IsEmpty; strays++)
        {
            ReadOnlyMemory<byte> part = rest;
            rest = default;
            foreach ((CsvRecord record, int start) in Parse(part, line, delimiter))
            {
                bool isTooLong = record.Raw.Length > MaxRecordLength;
                if (record.HasBadQuote && record.Raw.AsSpan().TrimEnd().IndexOf('\n') is >= 0 and < MaxRecordLength
                    && strays < MaxStrayQuotes && (isTooLong || HoldsRows(record.Raw, delimiter)))
                {
                    int end = start + part.Span[start..].IndexOf((byte)'\n') + 1;
                    (rest, line) = (part[end..], record.Line + 1);
                    yield return Parse(part[start..end], record.Line, delimiter).First().Record with
                    {
                        HasBadQuote = true,
                    };
                    break;
                }

                yield return !isTooLong ? record : throw new InvalidDataException(
                    $"line {record.Line} has an unclosed quote or is longer than {MaxRecordLength:N0} characters.");
            }
        }
    }

    // Otherwise it is a cell of several lines, with quotes inside that are not doubled.
    private static bool HoldsRows(string raw, char delimiter) => raw.Count('"') % 2 == 1
        || (raw.Split('\n') is var lines && lines.Skip(1).Max(e => e.Count(delimiter)) >= lines[0].Count(delimiter));

    // A record that is too long has no cells, and only the beginning of its text.
    private static IEnumerable<(CsvRecord Record, int Start)> Parse(ReadOnlyMemory<byte> text, int line, char delimiter)
    {
        bool hasBadQuote = false;
        using CsvReader reader = CsvReader.Create(text, new CsvReaderOptions
        {
            Separator = delimiter,
            DetectSeparatorHint = false,
            HasHeader = false,
            SkipEmptyLines = false,
            TrimWhitespace = true,
            WhitespaceCharacters = " ",
            OnMalformedRecord = _ => hasBadQuote = true,
        });
        // The reader skips a byte order mark, and leaves the line break out of a record's text.
        int start = text.Span.StartsWith(Encoding.UTF8.Preamble) ? Encoding.UTF8.Preamble.Length : 0;
        while (reader.Read())
        {
            Invariant.Holds(text.Span[start..].StartsWith(reader.RawRecord), "the reader skips no line");
            int length = reader.RawRecord.Length;
            length += text.Span[(start + length)..] switch { [] => 0, [(byte)'\r', (byte)'\n', ..] => 2, _ => 1 };
            string raw = Encoding.UTF8.GetString(text.Span.Slice(start, Math.Min(length, 4 * MaxRecordLength)));
            string[] cells = raw.Length > MaxRecordLength
                ? []
                : [.. Enumerable.Range(0, reader.FieldCount).Select(reader.GetString)];
            hasBadQuote |= raw.AsSpan().Count('"') % 2 == 1;
            if (hasBadQuote || cells is [] || !cells.All(string.IsNullOrWhiteSpace))
            {
                yield return (new CsvRecord(line, cells, raw, hasBadQuote), start);
            }

            (hasBadQuote, start, line) = (false, start + length, line + raw.AsSpan().Count('\n'));
        }
    }
}
