using Blockchain.Core.Bytes;
using Blockchain.Lab.Programs;
using Blockchain.Lab.Submissions;

namespace Blockchain.Lab.Exams;

/// <summary>One student's work.</summary>
/// <param name="Name">Its file or folder in the download, or the common prefix of several.</param>
/// <param name="Folder">The working directory of its commands.</param>
public sealed record Submission(string Name, string Folder)
{
    /// <summary>The student's name.</summary>
    public string Student { get; init; } = Name;

    /// <summary>The student's ID on the learning platform; empty if there is none.</summary>
    public string Id { get; init; } = string.Empty;

    /// <summary>Whether a plan has replaced the ID in the download.</summary>
    public bool IsIdCorrected { get; init; }

    /// <summary>The path of the main file within the submission; empty if none was detected.</summary>
    public string MainFile { get; init; } = string.Empty;

    /// <summary>The build command; empty if none is needed.</summary>
    public string Build { get; init; } = string.Empty;

    /// <summary>The command that starts the node.</summary>
    public string Run { get; init; } = string.Empty;

    /// <summary>Why it cannot be run, if it cannot.</summary>
    public string? Problem { get; init; }

    /// <summary>Which of its files were left out, renamed or added.</summary>
    public IReadOnlyList<string> Notes { get; init; } = [];

    /// <summary>The notes as the table, the CSV file and the feedback show them.</summary>
    public IEnumerable<string> NoteLines => Notes.Select(note => $"Note: {note}");

    /// <summary>Why its grade is unknown, if it is. A problem alone earns 0 points, but this earns no grade.</summary>
    public string? Obstacle { get; init; }

    /// <summary>Whether it runs in the download's own folder instead of a temporary copy.</summary>
    public bool RunsInPlace { get; init; }

    /// <summary>Its file or folder in the download, if that is a single one on disk.</summary>
    public string? Original { get; init; }

    /// <summary>The teacher's commands that apply to it.</summary>
    public TeacherCommands Given { get; init; } = TeacherCommands.None;

    /// <summary>What grading would run, or why it would run nothing.</summary>
    public string Summary => Characters.Plain(this switch
    {
        { Obstacle: not null } => "NOT GRADED",
        { Problem: not null } => $"ERROR: {Problem}",
        { Build: "" } => Run,
        _ => $"{Build} && {Run}",
    });

    /// <summary>Lists a folder's subfolders and scripts by name, to be run where they are. For anything that needs
    /// grouping or unpacking, use <see cref="ClassDownload"/>.</summary>
    /// <param name="run">The command for every subfolder; null to detect the program.</param>
    /// <param name="build">The build command for every subfolder; null for the template's.</param>
    /// <param name="outputs">Paths that the grader itself writes.</param>
    public static IReadOnlyList<Submission> FindAll(
        string folder, string? run, string? build, IEnumerable<string> outputs) =>
    [
        .. Roster.Visible(DiskEntry.OfFolder(folder, outputs)).Cast<DiskEntry>().Select(entry => entry.IsFolder
            ? FromFolder(entry.Info.FullName, run, build)
            : FromFile(entry.Info.FullName)),
    ];

    /// <summary>Adds the commands that a search of its folder finds, or the reason why the search failed.</summary>
    internal Submission With(Func<Launch> find)
    {
        try
        {
            Launch launch = find();
            return this with
            {
                Folder = launch.Folder,
                Build = launch.Build,
                Run = launch.Run,
                MainFile = launch.MainFile is { } main ? Characters.Plain(Path.GetRelativePath(Folder, main)) : "",
            };
        }
        catch (NoProgramException fault)
        {
            return this with { Problem = Characters.Plain(fault.Message) };
        }
        catch (Exception fault) when (
            fault is InvalidDataException or IOException or UnauthorizedAccessException or NotSupportedException)
        {
            // The files may hold a correct program.
            string problem = Characters.Plain(fault.Message);
            return this with { Problem = problem, Obstacle = problem.TrimEnd('.') };
        }
    }

    /// <summary>Adapts a detected command to a machine, and checks that the machine has the tools.</summary>
    public Submission On(Toolchain tools)
    {
        string run = MainFile.Length > 0 ? tools.Localize(Run) : Run;
        return this with { Run = run, Obstacle = Obstacle ?? tools.Problem(Build, run) };
    }

    private static Submission FromFolder(string path, string? run, string? build)
    {
        Submission submission = new Submission(Characters.Plain(Path.GetFileName(path)), path).With(() => run is null
            ? ProgramFinder.Find(path, ProgramFinder.StarterFiles(path), notes: [])
            : new Launch(path, string.Empty, run));
        return submission with { Build = build ?? submission.Build };
    }

    private static Submission FromFile(string path)
    {
        Submission submission = new(Characters.Plain(Path.GetFileName(path)), Path.GetDirectoryName(path)!);
        return SourceFile.Of(path) is { IsScript: true } script
            ? submission.With(() => Launch.Of(script, []))
            : submission with { Problem = "not a folder, a .py file or a .js file." };
    }
}
