using System.Globalization;
using CsvHelper;
using CsvHelper.Configuration;

namespace Blockchain.Host.Csv;

/// <summary>A non-empty CSV record.</summary>
/// <param name="Line">The line on which it starts, from 1.</param>
/// <param name="Raw">Its text, quotes included.</param>
internal sealed record CsvRecord(int Line, string[] Cells, string Raw, bool HasBadQuote)
{
    /// <summary>The cell that a chosen account has replaced; null in a list without choices.</summary>
    public string? Payer { get; init; }

    /// <summary>Identifies the row in every download that has it; empty in a list without choices.</summary>
    public string Id { get; init; } = string.Empty;

    /// <summary>What was chosen for it; null for nothing. See <see cref="ChosenPayers"/>.</summary>
    public string? Choice { get; init; }

    /// <summary>A cell; empty if the record has none at this position.</summary>
    public string this[int column] => column >= 0 && column < Cells.Length ? Cells[column] : string.Empty;
}

/// <summary>Splits text into RFC 4180 records.</summary>
internal static class CsvRecords
{
    private const int MaxRecordLength = 65_536;

    /// <exception cref="InvalidDataException">A record is too long.</exception>
    public static IEnumerable<CsvRecord> Read(string text, char delimiter)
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
