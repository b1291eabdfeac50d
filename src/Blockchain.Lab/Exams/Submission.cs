using Blockchain.Core.Bytes;
using Blockchain.Lab.Starters;

namespace Blockchain.Lab.Exams;

/// <summary>One student's work: a folder, or a single Python or JavaScript file.</summary>
/// <param name="Folder">The working directory of its commands.</param>
public sealed record Submission(string Name, string Folder)
{
    /// <summary>The build command; empty if none is needed.</summary>
    public string Build { get; init; } = string.Empty;

    /// <summary>The command that starts the node.</summary>
    public string Run { get; init; } = string.Empty;

    /// <summary>Why it cannot be run, if it cannot.</summary>
    public string? Problem { get; init; }

    /// <summary>Lists the submissions in a folder by name. Only hidden and tool-generated entries are skipped.
    /// </summary>
    /// <param name="run">The command for every subfolder; null to detect the starter template.</param>
    /// <param name="build">The build command for every subfolder; null for the template's.</param>
    /// <param name="outputs">Paths that the grader itself writes.</param>
    public static IReadOnlyList<Submission> FindAll(
        string folder, string? run, string? build, IEnumerable<string> outputs) =>
    [
        .. Directory.GetFileSystemEntries(Path.GetFullPath(folder))
            .Except(outputs.Select(path => Path.TrimEndingDirectorySeparator(Path.GetFullPath(path))))
            .Where(path => Path.GetFileName(path) is not (['.', ..] or "__MACOSX" or "__pycache__"))
            .Order(StringComparer.Ordinal)
            .Select(path => Directory.Exists(path) ? FromFolder(path, run, build) : FromFile(path)),
    ];

    private static Submission FromFolder(string path, string? run, string? build)
    {
        Submission submission = new(Characters.Plain(Path.GetFileName(path)), path);
        if (run is not null)
        {
            return submission with { Run = run, Build = build ?? string.Empty };
        }

        Starter[] found = [.. Starter.All.Where(starter => File.Exists(Path.Combine(path, starter.MainFile)))];
        return found switch
        {
            [var only] => submission with { Run = only.Run, Build = build ?? only.Build },
            [] => submission with { Problem = $"no node found: expected one of {MainFiles(Starter.All)}." },
            _ => submission with { Problem = $"several nodes found: {MainFiles(found)}. Keep only one." },
        };
    }

    private static Submission FromFile(string path)
    {
        string name = Path.GetFileName(path);
        Submission submission = new(Characters.Plain(name), Path.GetDirectoryName(path)!);
        Starter? starter = Starter.All.FirstOrDefault(starter => starter.Build.Length == 0
            && name.EndsWith(Path.GetExtension(starter.MainFile), StringComparison.OrdinalIgnoreCase));
        return starter is null ? submission with { Problem = "not a folder, a .py file or a .js file." }
            : name.Contains('"') ? submission with { Problem = "the file name contains a quotation mark." }
            : submission with { Run = starter.Run.Replace(starter.MainFile, $"\"./{name}\"") };
    }

    private static string MainFiles(IEnumerable<Starter> starters) =>
        string.Join(", ", starters.Select(starter => starter.MainFile));
}
