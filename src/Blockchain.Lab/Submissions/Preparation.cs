namespace Blockchain.Lab.Submissions;

/// <summary>Turns what a student handed in into a program that can be started.</summary>
/// <param name="folder">Where to put the student's files. It does not exist yet.</param>
internal sealed class Preparation(
    HandIn handIn, string folder, TeacherCommands commands, FileNameRules rules, CancellationToken cancel)
{
    private readonly WorkFolder _work = new(folder, keepsGit: commands.Text.Length > 0, cancel) { Rules = rules };

    /// <summary>What was left out, renamed or added.</summary>
    public List<string> Notes => _work.Notes;

    /// <summary>Copies and unpacks the files, and finds the program.</summary>
    /// <exception cref="InvalidDataException">The files are refused, or hold no single program.</exception>
    /// <exception cref="NoProgramException">They are only documents.</exception>
    public Launch Run()
    {
        bool isLooseScript = handIn.IsLooseScript && handIn.MayStart(handIn.Parts[0].Name);
        if (isLooseScript && handIn.Parts[0].Entry is DiskEntry { Info.FullName: var path } && !path.Contains('"'))
        {
            return InPlace(SourceFile.Of(path)!);
        }

        SourceFile[] starters = Unpack();
        SourceRepair repair = new(folder, Notes);
        bool isRenamed = repair.RestoreNames(commands.Text, starters);

        // The teacher's commands are for folders, so a script that stands alone keeps its language's command.
        TeacherCommands given = isLooseScript ? TeacherCommands.None
            : handIn.Parts is [(DiskEntry original, _)] ? commands.From(original.Info.FullName)
            : commands;
        if (given.Run is not null)
        {
            bool mayBeWrapped = !given.Unzips && (handIn.IsFromPlatform || !handIn.IsFolder);
            return new Launch(given.WorkingDirectory(folder, mayBeWrapped), given.Build ?? string.Empty, given.Run);
        }

        if (given.Build is null)
        {
            repair.ConvertJava();
            repair.AddTemplateFiles();
        }

        SourceFile[] chosen = starters.Length == 0 && handIn.Plan is { Program: not null } row
            ? [repair.Promote(ProgramFinder.Chosen(folder, row))]
            : starters;
        Launch launch = ProgramFinder.Find(folder, chosen, Notes, handIn.Uploads, handIn.Plan?.Program is not null);

        // A script that is laid out like its template runs in its own folder, from which it may reach shared modules.
        return starters is [{ IsScript: true } main] && given.Build is null && !isRenamed
            && handIn.Parts[0].Entry is DiskEntry own
                ? launch with { Folder = own.Info.FullName, Run = WithoutCaches(main, main.Name) }
                : launch with { Build = given.Build ?? launch.Build };
    }

    /// <summary>Why the program might behave differently here than on another system; null if it will not.</summary>
    /// <param name="workingDirectory">Where the program runs. The folders around it may have any name.</param>
    public string? Obstacle(string workingDirectory) => _work.Displaced
        .Where(one => !WorkFolder.IsWithin(workingDirectory, one.Path) && MayBeCode(one.Path, one.Original))
        .Select(one => $"this file system cannot store {one.Original} under that name")
        .Concat(_work.Unreadable.Where(path => SourceFile.Of(path) is not null || FileKinds.IsZip(path))
            .Select(path => $"{path} cannot be read"))
        .FirstOrDefault();

    private bool MayBeCode(string path, string original)
    {
        if (original.Split('/').Any(FileKinds.IsClutter))
        {
            return false;
        }

        // The teacher's commands may be for any language.
        return (Directory.Exists(path) ? FileKinds.OwnFiles(path) : [path]).Any(file =>
            SourceFile.Of(file) is not null || (commands.Text.Length > 0 && !FileKinds.IsDocument(file)
                && !FileKinds.IsZip(file) && new FileInfo(file) is { Exists: true, Length: > 0 }));
    }

    private static string WithoutCaches(SourceFile script, string path) => script.Starter.Run
        .Replace(script.Starter.MainFile, (script.Extension == ".py" ? "-B " : null) + Launch.Word(path));

    /// <summary>Runs a script where it is, so that it can import a module that the class shares.</summary>
    private Launch InPlace(SourceFile script)
    {
        Directory.CreateDirectory(folder);
        string run = WithoutCaches(script, script.FullName);
        return new Launch(folder, string.Empty, run) { MainFile = Path.Combine(folder, script.Name) };
    }

    /// <summary>Returns the main files of a folder that is laid out like a template and needs no unzipping.</summary>
    private SourceFile[] Unpack()
    {
        try
        {
            _work.Copy(handIn);
            SourceFile[] starters = handIn.IsFolder
                ? [.. ProgramFinder.StarterFiles(folder).Where(file => handIn.MayStart(file.Name))]
                : [];
            if (commands.Unzips)
            {
                return starters;
            }

            if (starters.Length > 0 || commands.NamesFileIn(folder))
            {
                Notes.AddRange(FileKinds.OwnFiles(folder).Where(FileKinds.IsZip).Select(
                    zip => $"{Path.GetRelativePath(folder, zip)} was not unpacked: the program is outside it."));
            }
            else
            {
                SourceSet sources = new(folder);
                _work.UnpackZips(areOptional: sources.All.Any(sources.IsWork));
            }

            return starters;
        }
        catch (InvalidDataException fault)
        {
            throw new InvalidDataException($"cannot unpack: {fault.Message}", fault);
        }
    }
}
