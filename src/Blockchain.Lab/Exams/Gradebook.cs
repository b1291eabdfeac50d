using Blockchain.Lab.Schedules;

namespace Blockchain.Lab.Exams;

/// <summary>A class's results as CSV, one row per submission.</summary>
public sealed class Gradebook : IDisposable
{
    private readonly SheetWriter _csv;
    private readonly Level[] _levels;

    /// <summary>Takes ownership of the writer and writes the header.</summary>
    public Gradebook(TextWriter writer, IEnumerable<Level> levels)
    {
        _levels = [.. levels];
        _csv = new SheetWriter(writer);

        // New columns go last, for programs that read columns by position.
        _csv.WriteRow(
            ["submission", .. _levels.Select(level => level.Name), "total", "possible", "notes", "name", "id"]);
    }

    /// <summary>Writes a row for a submission that is known only by name.</summary>
    public void Add(string name, IReadOnlyList<Verdict> verdicts) => Add(new Submission(name, string.Empty), verdicts);

    /// <summary>Writes and flushes a row, so that an interrupted run keeps its results. A row is one line.</summary>
    public void Add(Submission submission, IReadOnlyList<Verdict> verdicts) => _csv.WriteRow(
    [
        submission.Name,
        .. verdicts.Select(verdict => $"{verdict.Score}"),
        $"{verdicts.Sum(verdict => verdict.Score)}",
        $"{verdicts.Sum(verdict => verdict.Level.Points)}",
        string.Join(' ', Reasons.Of(verdicts).SelectMany(reason => reason.Split('\n', StringSplitOptions.TrimEntries))
            .Concat(Reasons.Unchecked(verdicts)).Concat(submission.NoteLines)),
        submission.Student,
        submission.Id,
    ]);

    /// <summary>Writes a row without points, which a spreadsheet or an import cannot take for a 0.</summary>
    public void AddUngraded(Submission submission) => _csv.WriteRow(
    [
        submission.Name,
        .. _levels.Select(_ => string.Empty),
        string.Empty,
        $"{_levels.Sum(level => level.Points)}",
        string.Join(' ', submission.NoteLines.Prepend(Reasons.NotGraded(submission))),
        submission.Student,
        submission.Id,
    ]);

    /// <inheritdoc/>
    public void Dispose() => _csv.Dispose();
}
