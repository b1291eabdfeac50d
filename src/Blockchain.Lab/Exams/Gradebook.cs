using Blockchain.Core.Bytes;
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

    /// <summary>Writes and flushes a row, so that an interrupted run keeps its results. A row is one line. One with an
    /// obstacle has no points, so that a spreadsheet or an import cannot take it for a 0.</summary>
    public void Add(Submission submission, IReadOnlyList<Verdict> verdicts)
    {
        IEnumerable<string> points = submission.Obstacle is null
            ? verdicts.Select(verdict => $"{verdict.Score}").Append($"{verdicts.Sum(verdict => verdict.Score)}")
            : Enumerable.Repeat(string.Empty, _levels.Length + 1);
        IEnumerable<string> notes = Reasons.Of(verdicts)
            .SelectMany(reason => reason.Split('\n', StringSplitOptions.TrimEntries))
            .Prepend(Reasons.NotGraded(submission)).OfType<string>()
            .Concat(Reasons.Unchecked(verdicts)).Concat(submission.NoteLines);
        _csv.WriteRow(
        [
            submission.Name, .. points, $"{_levels.Sum(level => level.Points)}",
            Characters.Plain(string.Join(' ', notes)), submission.Student, submission.Id,
        ]);
    }

    /// <inheritdoc/>
    public void Dispose() => _csv.Dispose();
}
