using System.Text.RegularExpressions;

namespace Blockchain.Lab.Submissions;

/// <summary>The commands that a teacher gave; null for those to detect.</summary>
public sealed partial record TeacherCommands(string? Run, string? Build)
{
    /// <summary>Both commands are detected.</summary>
    public static TeacherCommands None { get; } = new(null, null);

    /// <summary>Both commands as one text; empty if none was given.</summary>
    public string Text => $"{Build} {Run}".Trim();

    /// <summary>Whether the commands unpack zip files themselves.</summary>
    public bool Unzips => SourceFile.Mentions(Text, "unzip");

    /// <summary>Makes paths that start with ../ lead from the student's original folder, not from its copy.</summary>
    public TeacherCommands From(string original)
    {
        string parent = Path.GetDirectoryName(original)!;
        return new TeacherCommands(Resolve(Run), Resolve(Build));

        string? Resolve(string? command) => command is null ? null : ParentPath().Replace(
            command, match => command.AsSpan(0, match.Index).Count('"') % 2 == 0 ? Launch.Word(parent) : parent);
    }

    /// <summary>Whether the commands name one of the student's files, other than a zip file.</summary>
    public bool NamesFileIn(string folder) => Run is not null && Wrappers(folder)
        .Any(one => Paths().Any(path => !FileKinds.IsZip(path) && File.Exists(Path.Combine(one, path))));

    /// <summary>A source file that the commands name in vain: a shared one that does not exist, or the first of the
    /// student's, if the folder has none of those, but may hold other work.</summary>
    /// <param name="original">Where paths that start with ../ lead from.</param>
    public string? MissingSource(string folder, string original)
    {
        ILookup<bool, string> byIsShared = Words().Select(word => word.Split('=')[^1])
            .Where(word => SourceName().IsMatch(word))
            .ToLookup(path => Path.IsPathRooted(path) || ParentPath().IsMatch(path));
        return byIsShared[true].FirstOrDefault(path => !File.Exists(Path.GetFullPath(path, original)))
            ?? (!byIsShared[false].Any(path => File.Exists(Path.Combine(folder, path)))
                && FileKinds.OwnFiles(folder).Any(FileKinds.MayBeWork) ? byIsShared[false].FirstOrDefault() : null);
    }

    /// <summary>Chooses where to run: in the folder, or inside the single folders that wrap the student's files.
    /// </summary>
    /// <param name="mayBeWrapped">Whether to go inside when the commands name no file that decides it.</param>
    public string WorkingDirectory(string folder, bool mayBeWrapped)
    {
        List<string> folders = Wrappers(folder);
        return folders.Find(one => Paths().Any(path => Path.Exists(Path.Combine(one, path))))
            ?? (mayBeWrapped ? folders[^1] : folder);
    }

    private static List<string> Wrappers(string folder)
    {
        List<string> folders = [folder];
        while (new DirectoryInfo(folders[^1]).GetFileSystemInfos().Where(IsWork).ToArray()
            is [DirectoryInfo { LinkTarget: null } only])
        {
            folders.Add(only.FullName);
        }

        return folders;

        static bool IsWork(FileSystemInfo entry) => !FileKinds.IsClutter(entry.Name)
            && (entry is DirectoryInfo || !(FileKinds.IsDocument(entry.Name) || FileKinds.IsZip(entry.Name)));
    }

    private IEnumerable<string> Words() => new[] { Build, Run }
        .SelectMany(command => (command ?? string.Empty).Split([' ', '"', '\'', ';'])
            .Where((word, index) => index > 0 || word.Contains('/')));

    private IEnumerable<string> Paths() =>
        Words().Where(word => word.Trim('.', '/').Length > 0 && !Path.IsPathRooted(word));

    [GeneratedRegex(@"^[^*?$]+\.(?:py|[mc]?js|ts|java|kt|scala|go|cs|csproj|c|cc|cpp|rs|rb|hs|ml|exs|lua|swift|sh)\z")]
    private static partial Regex SourceName();

    [GeneratedRegex("""(?<=^|[\s"'=:;])\.\.(?=[/\\])""")]
    private static partial Regex ParentPath();
}
