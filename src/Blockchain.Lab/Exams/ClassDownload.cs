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
        }
        catch (InvalidDataException)
        {
            Dispose();
            throw;
        }
    }

    /// <summary>The number of students.</summary>
    public int Count => _roster.Students.Count;

    /// <summary>The documents that belong to no student.</summary>
    public IReadOnlyList<string> Skipped => _roster.Skipped;

    /// <summary>Prepares one student's submission, whose files exist until <paramref name="use"/> returns. Several
    /// threads may call this at once.</summary>
    public T Use<T>(int index, Func<Submission, T> use, CancellationToken cancel)
    {
        DirectoryInfo temporary = Directory.CreateTempSubdirectory("blockchain-grade-");
        try
        {
            return use(Prepare(_roster.Students[index], Path.Combine(temporary.FullName, "work"), cancel));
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

    private Submission Prepare(HandIn handIn, string folder, CancellationToken cancel)
    {
        Preparation preparation = new(handIn, folder, _commands, _rules, cancel);
        Submission submission = new Submission(handIn.Label, folder).With(preparation.Run);
        return submission with
        {
            Obstacle = preparation.Obstacle(submission.Folder) is { } obstacle ? Characters.Plain(obstacle) : null,
            RunsInPlace = !WorkFolder.IsWithin(submission.Folder, folder),
            Student = handIn.Student,
            Id = handIn.Id,
            Notes = [.. preparation.Notes.Select(Characters.Plain)],
        };
    }
}
