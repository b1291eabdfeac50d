using Blockchain.Core.Bytes;
using Blockchain.Lab.Submissions;

namespace Blockchain.Lab.Exams;

/// <summary>A class's submissions as a folder or zip file. Builds and unpacking happen in temporary copies.
/// </summary>
public sealed class ClassDownload : IDisposable
{
    private const int MaxEntries = 250_000;
    private const int MaxGibibytes = 16;

    private readonly Archive? _archive;
    private readonly Roster _roster;
    private readonly TeacherCommands _commands;
    private readonly FileNameRules _rules;
    private IReadOnlyList<HandIn> _students;

    /// <summary>Lists the students.</summary>
    /// <param name="run">The command for every submission; null to find each one's program.</param>
    /// <param name="build">The build command for every submission; null for that of its language.</param>
    /// <param name="outputs">Paths that the grader itself writes.</param>
    /// <exception cref="InvalidDataException">A file is not a zip file, or is unsafe or too large.</exception>
    public ClassDownload(string path, string? run, string? build, IEnumerable<string> outputs)
        : this(path, new TeacherCommands(run, build), outputs, FileNameRules.Local)
    {
    }

    /// <summary>Lists the students for a file system with the given rules.</summary>
    internal ClassDownload(string path, TeacherCommands commands, IEnumerable<string> outputs, FileNameRules rules)
    {
        (_commands, _rules) = (commands, rules);
        _archive = Directory.Exists(path) ? null : new Archive(path, MaxEntries);
        try
        {
            _roster = _archive?.Root.All().Sum(entry => (double)entry.Size) > (long)MaxGibibytes << 30
                ? throw new InvalidDataException($"it unpacks to more than {MaxGibibytes} GiB.")
                : new Roster((Entry?)_archive?.Root ?? DiskEntry.OfFolder(path, outputs), rules);
            _students = _roster.Students;
        }
        catch (InvalidDataException)
        {
            Dispose();
            throw;
        }
    }

    /// <summary>The number of students.</summary>
    public int Count => _students.Count;

    /// <summary>The documents that belong to no student.</summary>
    public IReadOnlyList<string> Skipped => _roster.Skipped;

    /// <summary>The names of all submissions, including those that a plan skips.</summary>
    public IReadOnlyList<string> Labels => [.. _roster.Students.Select(one => one.Label)];

    /// <summary>The names of the submissions that a plan skips.</summary>
    public IReadOnlyList<string> SkippedByPlan => [.. Labels.Except(_students.Select(one => one.Label))];

    /// <summary>Prepares one student's submission, whose files exist until <paramref name="use"/> returns. Several
    /// threads may call this at once.</summary>
    public T Use<T>(int index, Func<Submission, T> use, CancellationToken cancel)
    {
        DirectoryInfo temporary = Directory.CreateTempSubdirectory("blockchain-grade-");
        try
        {
            return use(Prepare(_students[index], Path.Combine(temporary.FullName, "work"), cancel));
        }
        finally
        {
            try
            {
                temporary.Delete(recursive: true);
            }
            catch (Exception fault) when (fault is IOException or UnauthorizedAccessException)
            {
                // A program left something that cannot be deleted, which must not cost anyone a grade.
            }
        }
    }

    /// <inheritdoc/>
    public void Dispose() => _archive?.Dispose();

    /// <summary>Applies a plan, which has a row for each of <see cref="Labels"/>.</summary>
    public void Follow(IReadOnlyDictionary<string, PlanRow> plan) => _students =
    [
        .. from one in _roster.Students
           let row = plan[one.Label]
           where !row.IsSkipped
           select one with
           {
               Student = Characters.Plain(row.Student ?? one.Student),
               Id = Characters.Plain(row.Id ?? one.Id),
               Plan = row with { Id = row.Id == one.Id ? null : row.Id },
           },
    ];

    private Submission Prepare(HandIn handIn, string folder, CancellationToken cancel)
    {
        TeacherCommands commands = handIn.Plan?.Commands ?? _commands;
        Preparation preparation = new(handIn, folder, commands, _rules, cancel);
        Submission submission = new Submission(handIn.Label, folder).With(preparation.Run);
        return submission with
        {
            Obstacle = preparation.Obstacle(submission.Folder) is { } obstacle
                ? Characters.Plain(obstacle)
                : submission.Obstacle,
            RunsInPlace = !WorkFolder.IsWithin(submission.Folder, folder),
            Original = handIn.Parts is [(DiskEntry original, _)] ? original.Info.FullName : null,
            Given = handIn.IsLooseScript ? TeacherCommands.None : commands,
            Student = handIn.Student,
            Id = handIn.Id,
            IsIdCorrected = handIn.Plan?.Id is { Length: > 0 },
            Notes = [.. preparation.Notes.Select(Characters.Plain)],
        };
    }
}
