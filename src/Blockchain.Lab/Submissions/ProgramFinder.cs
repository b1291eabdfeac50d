using Blockchain.Lab.Starters;

namespace Blockchain.Lab.Submissions;

/// <summary>Finds the node among a student's files. It changes nothing.</summary>
internal static class ProgramFinder
{
    private const int MaxListed = 12;

    /// <summary>The starter templates' main files that are directly in a folder, unless they are untouched or only
    /// serve a program with another name.</summary>
    public static SourceFile[] StarterFiles(string folder)
    {
        SourceFile[] starters =
        [
            .. Starter.All.Select(starter => new SourceFile(Path.Combine(folder, starter.MainFile), starter))
                .Where(file => FileKinds.HasFile(folder, file.Name)),
        ];
        SourceSet sources = new(folder);
        starters = [.. starters.Select(sources.Own).Where(file => !sources.IsTemplate(file))];
        if (starters.Any(sources.IsProgram))
        {
            return [.. starters.Where(sources.IsProgram)];
        }

        // A node may read its input in a way that is not recognized, such as through a module outside its folder.
        SourceFile[] others = [.. sources.All.Where(sources.IsWork)];
        return others.Length == 0 || starters.Any(IsNode) ? starters : [];

        bool IsNode(SourceFile file) => sources.MentionsProtocol(file) && others.Where(sources.MentionsProtocol)
            .All(other => file.IsScript && other.Depth > file.Depth && !sources.Uses(other, file));
    }

    /// <summary>Finds the only program, or the only one with a starter template's name.</summary>
    /// <param name="starters">The main files of a folder that is laid out like a template, or that of a plan.</param>
    /// <param name="notes">Receives the names of other programs.</param>
    /// <param name="uploads">The files in the order of their upload, if that is known.</param>
    /// <param name="isChosen">Whether a plan has named the main file.</param>
    /// <exception cref="InvalidDataException">No single program is recognized.</exception>
    /// <exception cref="NoProgramException">There is nothing that could be one.</exception>
    public static Launch Find(
        string folder, SourceFile[] starters, List<string> notes, string[]? uploads = null, bool isChosen = false)
    {
        SourceSet sources = new(folder);
        SourceFile[] programs = Programs(sources);
        SourceFile[] candidates = starters.Length > 0 ? starters : Candidates(programs, sources);
        if (candidates is [var preferred] && !isChosen)
        {
            // A name does not say which exercise is being graded.
            SourceFile own = sources.Own(preferred);
            bool takesSnapshots = sources.MentionsSnapshots(own);
            candidates =
            [
                preferred, .. programs.Where(file => sources.MentionsProtocol(file)
                    && sources.MentionsSnapshots(file) != takesSnapshots && !sources.Uses(own, file)),
            ];
        }

        if (candidates is not [var main])
        {
            throw candidates.Length > 1 ? new InvalidDataException(Several(folder, candidates, uploads ?? []))
                : FileKinds.OwnFiles(folder).Any(FileKinds.MayBeWork) ? new InvalidDataException(None(folder))
                : new NoProgramException(None(folder));
        }

        if (string.IsNullOrWhiteSpace(main.Text))
        {
            notes.Add($"{List(folder, [main.FullName])} is empty.");
        }

        string[] others =
        [
            .. programs
                .Union(sources.All.Where(file => file is { HasStarterName: true, IsScript: true })
                    .Where(file => !sources.IsTemplate(file) && !sources.Uses(main, file)))
                .Where(file => !(file.Name == main.Name && sources.AreCopies(file, main)))
                .Where(file => !sources.IsModuleOf(file, main))
                .Select(file => file.FullName).Where(path => path != main.FullName),
        ];
        if (others.Length > 0)
        {
            notes.Add($"{List(folder, [main.FullName])} is graded, not {List(folder, others)}.");
        }

        // The main file may be only a demonstration of the node that it imports.
        string[] imported =
        [
            .. programs.Where(file => sources.IsModuleOf(file, main) && sources.MentionsProtocol(file))
                .Select(file => file.FullName),
        ];
        if (imported.Length > 0 && !main.HasStarterName)
        {
            notes.Add($"{List(folder, [main.FullName])} is started, because it imports {List(folder, imported)}.");
        }

        return Launch.Of(main, sources.All);
    }

    /// <summary>The main file that a plan names.</summary>
    /// <exception cref="InvalidDataException">The submission has no such file.</exception>
    public static SourceFile Chosen(string folder, PlanRow row)
    {
        SourceFile[] files = [.. SourceFile.AllIn(folder).Where(file => file.Extension != ".cs")];
        if (Array.FindAll(files, file => row.Chooses(Path.GetRelativePath(folder, file.FullName))) is [var main])
        {
            return main;
        }

        throw new InvalidDataException(files.Length == 0
            ? $"{None(folder)} For another language, give a command under node."
            : $"the program '{row.Program}' is not one of {List(folder, files.Select(file => file.FullName))}.");
    }

    private static SourceFile[] Programs(SourceSet sources)
    {
        SourceFile[] programs = sources.All.Any(sources.IsProgram)
            ? [.. sources.All.Where(sources.IsProgram)]
            : [.. sources.All.Where(file => file.IsScript || file.HasStarterName || file.Extension == ".csproj")];
        return Prefer(Prefer(programs, file => !file.IsTest), file => !sources.IsTemplate(file));
    }

    private static SourceFile[] Candidates(SourceFile[] programs, SourceSet sources)
    {
        // A template's name decides, unless another node is higher up, as final.py is above old/node.py.
        SourceFile[] nodes = Nodes(programs, sources);
        if (programs.Any(file => file.HasStarterName && nodes.All(other => other.Depth >= file.Depth)))
        {
            nodes = Nodes([.. programs.Where(file => file.HasStarterName)], sources);
        }

        // Of several copies, the deepest is the likeliest to have its helpers beside it.
        SourceFile[] ranked = [.. nodes.OrderByDescending(file => file.Depth).ThenBy(file => file.Name.Length)];
        return
        [
            .. nodes.Where(file => !ranked.TakeWhile(other => other != file)
                .Any(other => sources.AreCopies(file, other))),
        ];
    }

    private static SourceFile[] Nodes(SourceFile[] programs, SourceSet sources) => Prefer(
        Prefer(programs, file => !programs.Any(other => sources.IsModuleOf(file, other))), sources.MentionsProtocol);

    private static SourceFile[] Prefer(SourceFile[] files, Func<SourceFile, bool> isBetter) =>
        files.Where(isBetter).ToArray() is [_, ..] better ? better : files;

    private static string Several(string folder, SourceFile[] candidates, string[] uploads)
    {
        string[] paths = [.. candidates.Select(file => file.FullName)];
        string[] ordered = [.. uploads.Where(name => paths.Contains(Path.Combine(folder, name)))];
        return $"several nodes found: {List(folder, paths)}. Choose one with --plan."
            + (ordered.Length == paths.Length ? $" {ordered[^1]} was uploaded last." : null);
    }

    private static string None(string folder)
    {
        string[] files = [.. FileKinds.OwnFiles(folder)];
        return $"no node found: the submission {(files.Length > 0 ? $"has only {List(folder, files)}" : "is empty")}. "
            + "Expected a Python, JavaScript, Java, Go or C# program."
            + (files.All(file => FileKinds.IsDocument(file) || FileKinds.IsOtherArchive(file))
                ? null
                : " For another language, give the commands in --plan, or in --node and --build if everyone uses it.")
            + (files.Any(FileKinds.IsOtherArchive) ? " Only zip files are unpacked." : null);
    }

    private static string List(string folder, IEnumerable<string> paths)
    {
        string[] names = [.. paths.Select(path => Path.GetRelativePath(folder, path).Replace('\\', '/'))];
        return string.Join(", ", names.Take(MaxListed))
            + (names.Length > MaxListed ? $" and {names.Length - MaxListed} more" : null);
    }
}
