using System.Globalization;
using Blockchain.Lab.Schedules;
using CsvHelper;
using CsvHelper.Configuration;

namespace Blockchain.Lab.Exams;

/// <summary>A class's results as CSV, one row per submission.</summary>
public sealed class Gradebook : IDisposable
{
    private readonly CsvWriter _csv;

    /// <summary>Takes ownership of the writer and writes the header.</summary>
    public Gradebook(TextWriter writer, IEnumerable<Level> levels)
    {
        // Students control names and error text, which a spreadsheet must not evaluate.
        _csv = new CsvWriter(
            writer, new CsvConfiguration(CultureInfo.InvariantCulture) { InjectionOptions = InjectionOptions.Escape });
        WriteRow(["submission", .. levels.Select(level => level.Name), "total", "possible", "notes"]);
    }

    /// <summary>Writes and flushes a row, so that an interrupted run keeps its results.</summary>
    public void Add(string name, IReadOnlyList<Verdict> verdicts) => WriteRow(
    [
        name,
        .. verdicts.Select(verdict => $"{verdict.Score}"),
        $"{verdicts.Sum(verdict => verdict.Score)}",
        $"{verdicts.Sum(verdict => verdict.Level.Points)}",
        string.Join(' ', verdicts.Where(verdict => verdict.Broken is not null)
            .GroupBy(verdict => $"{verdict.GradeStatus}: {verdict.Summary}", verdict => verdict.Level.Name)
            .Select(same => $"{string.Join(", ", same)} {same.Key}")),
    ]);

    /// <inheritdoc/>
    public void Dispose() => _csv.Dispose();

    private void WriteRow(string[] fields)
    {
        Array.ForEach(fields, field => _csv.WriteField(field));
        _csv.NextRecord();
        _csv.Flush();
    }
}
