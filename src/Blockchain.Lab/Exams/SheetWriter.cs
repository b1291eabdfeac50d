using CsvHelper;

namespace Blockchain.Lab.Exams;

/// <summary>Writes CSV rows for a spreadsheet, and takes ownership of the writer.</summary>
public sealed class SheetWriter(TextWriter writer) : IDisposable
{
    // Students control names and error text, which a spreadsheet must not evaluate.
    private readonly CsvWriter _csv = CsvWriter.Create(writer, new CsvWriterOptions
    {
        Injection = CsvInjection.Escape,
        Quoting = CsvQuoting.WhenNeededOrWhitespace,
        ValidateFieldCount = false,
    });

    /// <summary>Writes and flushes a row.</summary>
    public void WriteRow(string[] fields)
    {
        Array.ForEach(fields, field => _csv.WriteField(field));
        _csv.EndRecord();
        _csv.Flush();
    }

    /// <inheritdoc/>
    public void Dispose() => _csv.Dispose();
}
