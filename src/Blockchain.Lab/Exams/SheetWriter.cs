using Blockchain.Core.Bytes;
using CsvHelper;

namespace Blockchain.Lab.Exams;

/// <summary>Writes CSV rows for a spreadsheet, and takes ownership of the writer.</summary>
public sealed class SheetWriter(TextWriter writer) : IDisposable
{
    private readonly CsvWriter _csv = CsvWriter.Create(writer, new CsvWriterOptions
    {
        Quoting = CsvQuoting.WhenNeededOrWhitespace,
        ValidateFieldCount = false,
    });

    /// <summary>Writes and flushes a row.</summary>
    public void WriteRow(string[] fields)
    {
        // Students control names and error text, which a spreadsheet must not evaluate.
        Array.ForEach(fields, field => _csv.WriteField(Spreadsheet.AsText(field)));
        _csv.EndRecord();
        _csv.Flush();
    }

    /// <inheritdoc/>
    public void Dispose() => _csv.Dispose();
}
