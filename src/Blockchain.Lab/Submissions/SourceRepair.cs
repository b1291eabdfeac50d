using System.Text;
using System.Text.Unicode;

namespace Blockchain.Lab.Submissions;

/// <summary>Undoes what uploading does to a program: changed file names, and template files left behind.</summary>
/// <param name="root">A copy of the student's files.</param>
/// <param name="notes">Receives a sentence for each change.</param>
internal sealed class SourceRepair(string root, List<string> notes)
{
    private const int WindowsCodePage = 1252;

    /// <summary>Renames files such as Node-1.java and helper (1).py if something needs the original name.</summary>
    /// <param name="commands">The teacher's commands, which may name a file too.</param>
    /// <param name="kept">Files that keep their names.</param>
    /// <returns>Whether a file was renamed.</returns>
    public bool RestoreNames(string commands, SourceFile[] kept)
    {
        int before = notes.Count;
        foreach (IGrouping<string, SourceFile> folder in SourceFile.AllIn(root).GroupBy(file => file.Folder))
        {
            // When two files claim one name, neither gets it.
            foreach (IGrouping<string, SourceFile> claim in folder
                .GroupBy(file => OriginalName(file, folder, commands)).ToArray())
            {
                string path = Path.Combine(folder.Key, claim.Key);
                if (claim.ToArray() is [var file] && file.Name != claim.Key && CanRename(file, claim.Key)
                    && kept.All(other => other.FullName != file.FullName))
                {
                    File.Move(file.FullName, path);
                    notes.Add($"{Path.GetRelativePath(root, file.FullName)} was renamed to {claim.Key}.");
                }
            }
        }

        return notes.Count > before;
    }

    /// <summary>Gives a chosen Java file the name of its class, in place of another version that has it.</summary>
    public SourceFile Promote(SourceFile main)
    {
        string name = OriginalName(main, siblings: [], commands: "");
        if (name == main.Name)
        {
            return main;
        }

        string path = Path.Combine(main.Folder, name);
        File.Move(main.FullName, path, overwrite: true);
        notes.Add($"{Path.GetRelativePath(root, main.FullName)} is graded as {name}.");
        return new SourceFile(path, main.Starter);
    }

    /// <summary>Adds the template's Json.java or project file to a program that was handed in without it.</summary>
    public void AddTemplateFiles()
    {
        SourceFile[] sources = SourceFile.AllIn(root);
        foreach (SourceFile file in sources.Where(file => file.Extension is ".java" or ".cs" && file.IsEntryPoint))
        {
            if (file.Extension == ".cs" && sources.All(other => other.Extension != ".csproj"))
            {
                Add(file, $"{file.Stem}.csproj", file.Starter.Template("Node.csproj")!.Replace("Node.cs", "*.cs"));
            }
            else if (file.Extension == ".java" && file.Text.Contains("Json.", StringComparison.Ordinal)
                && JavaOutline.Of(file.Text).Package is null
                && !sources.Any(other => SourceFile.Mentions(other.Text, "class Json")))
            {
                Add(file, "Json.java", file.Starter.Template("Json.java")!);
            }
        }
    }

    /// <summary>Converts Java files to UTF-8 without a byte order mark, which is all that javac accepts.</summary>
    public void ConvertJava()
    {
        foreach (SourceFile file in SourceFile.AllIn(root).Where(file => file.Extension == ".java"))
        {
            byte[] bytes = File.ReadAllBytes(file.FullName);
            if (bytes.AsSpan().StartsWith(Encoding.UTF8.Preamble) || !Utf8.IsValid(bytes))
            {
                // A byte order mark overrides the code page.
                Encoding fallback = CodePagesEncodingProvider.Instance.GetEncoding(WindowsCodePage)!;
                File.WriteAllText(file.FullName, File.ReadAllText(file.FullName, fallback));
                notes.Add($"{Path.GetRelativePath(root, file.FullName)} was converted to plain UTF-8.");
            }
        }
    }

    // Where the system ignores case, node.java is not in the way of its own new name, Node.java.
    private static bool CanRename(SourceFile file, string name) =>
        name.Equals(file.Name, StringComparison.OrdinalIgnoreCase)
            ? !FileKinds.HasFile(file.Folder, name) && !Directory.Exists(Path.Combine(file.Folder, name))
            : !Path.Exists(Path.Combine(file.Folder, name));

    private static string OriginalName(SourceFile file, IEnumerable<SourceFile> siblings, string commands)
    {
        if (file.Extension == ".java" && JavaOutline.Of(file.Text).PublicType is { } type)
        {
            return $"{type}.java";
        }

        string name = FileKinds.WithoutCopySuffix(file.Name);
        return name != file.Name && IsMentioned(Path.GetFileNameWithoutExtension(name)) && !IsMentioned(file.Stem)
            ? name
            : file.Name;

        bool IsMentioned(string stem) => SourceFile.Mentions(commands, stem)
            || siblings.Any(other => other != file && SourceFile.Mentions(other.Text, stem));
    }

    private void Add(SourceFile beside, string name, string text)
    {
        string path = Path.Combine(beside.Folder, name);
        if (!Path.Exists(path))
        {
            using StreamWriter file = new(new FileStream(path, FileMode.CreateNew));
            file.Write(text);
            notes.Add($"{Path.GetRelativePath(root, path)} was added from the starter template.");
        }
    }
}
