namespace Blockchain.Lab.Submissions;

/// <summary>A student's source files and how they depend on each other.</summary>
internal sealed class SourceSet
{
    private readonly ILookup<string, SourceFile> _modules;
    private readonly Dictionary<SourceFile, HashSet<SourceFile>> _helpers = [];

    public SourceSet(string folder)
    {
        All = SourceFile.AllIn(folder);
        _modules = All.SelectMany(file => file.ModuleNames, (file, name) => (file, name))
            .ToLookup(one => one.name, one => one.file);
    }

    /// <summary>The files, at any depth.</summary>
    public SourceFile[] All { get; }

    /// <summary>The set's instance of a file, which is the one that imports lead to. A link has none.</summary>
    public SourceFile Own(SourceFile file) => Array.Find(All, one => one.FullName == file.FullName) ?? file;

    /// <summary>Whether a file can be started. A script may leave the reading to a module that it imports.</summary>
    public bool IsProgram(SourceFile file) => file.Extension != ".cs"
        && (file.IsEntryPoint || (file.IsScript && Helpers(file).Any(one => one.IsEntryPoint && !one.IsTest)));

    /// <summary>Whether a file is a program that the student wrote, not a test or an untouched template.</summary>
    public bool IsWork(SourceFile file) => IsProgram(file) && !file.IsTest && !IsTemplate(file);

    /// <summary>Whether a program is still the starter template.</summary>
    public bool IsTemplate(SourceFile file) => file.Extension == ".csproj"
        ? Helpers(file).Where(one => one.Extension == ".cs" && one.Folder == file.Folder).ToArray() is [var only]
            && only.IsUntouched("Node.cs")
        : file.IsUntouched(file.Starter.MainFile);

    /// <summary>Whether a program may use a file.</summary>
    public bool Uses(SourceFile program, SourceFile file) => Helpers(program).Contains(file);

    /// <summary>Whether a script is only a part of another one.</summary>
    public bool IsModuleOf(SourceFile file, SourceFile other) => file.IsScript && !file.HasMainGuard
        && Uses(other, file) && !Uses(file, other);

    /// <summary>Whether a file or its helpers use the words that every node of one exercise needs.</summary>
    public bool MentionsProtocol(SourceFile file) =>
        (Mentions(file, "want") && Mentions(file, "enter")) || MentionsSnapshots(file);

    /// <summary>Whether a file or its helpers use the words that every node of the snapshot exercise needs.</summary>
    public bool MentionsSnapshots(SourceFile file) =>
        Mentions(file, "snapshot") && Mentions(file, "paid") && Mentions(file, "record");

    /// <summary>Whether two files are the same program: they are identical, and no helper has two versions.</summary>
    public bool AreCopies(SourceFile file, SourceFile other) => file.HasSameContent(other) && Helpers(file)
        .GroupBy(helper => helper.Name).All(versions => versions.Skip(1).All(versions.First().HasSameContent));

    private bool Mentions(SourceFile file, string word) =>
        Helpers(file).Prepend(file).Any(one => one.Text.Contains(word, StringComparison.OrdinalIgnoreCase));

    /// <summary>The files that a program may use: all that a script imports, even indirectly, or all that could be
    /// compiled with it.</summary>
    private HashSet<SourceFile> Helpers(SourceFile file)
    {
        if (_helpers.TryGetValue(file, out HashSet<SourceFile>? known))
        {
            return known;
        }

        HashSet<SourceFile> found = file.IsScript
            ? []
            : [.. All.Where(one => one.Starter == file.Starter && (one.Extension == ".cs" || !one.IsEntryPoint))];
        for (Stack<SourceFile> open = new([file]); file.IsScript && open.TryPop(out SourceFile? next);)
        {
            foreach (SourceFile module in next.ImportedNames.SelectMany(name => _modules[name]))
            {
                if (module != file && module.Starter == file.Starter && found.Add(module))
                {
                    open.Push(module);
                }
            }
        }

        return _helpers[file] = found;
    }
}
