using System.Reflection;
using System.Text.RegularExpressions;

namespace Blockchain.Lab.Starters;

/// <summary>What a student begins with: a program that reads events and answers each with nothing.</summary>
/// <param name="Language">Names it on the command line.</param>
/// <param name="Build">How it is built; empty when it need not be.</param>
/// <param name="Run">How it is started.</param>
public sealed partial record Starter(string Language, string Build, string Run)
{
    /// <summary>The languages.</summary>
    public static readonly IReadOnlyList<Starter> All =
    [
        new("python", string.Empty, "python3 node.py") { MainFile = "node.py" },
        new("javascript", string.Empty, "node node.js") { MainFile = "node.js" },
        new("java", "javac -d out Node.java Json.java", "java -cp out Node") { MainFile = "Node.java" },
        new("go", "go build -o node .", "./node") { MainFile = "main.go" },
        new("csharp", "dotnet build -c Release -o out", "dotnet out/Node.dll") { MainFile = "Node.csproj" },
    ];

    /// <summary>The file that identifies a submission in this language.</summary>
    public string MainFile { get; init; } = string.Empty;

    /// <summary>Writes the files.</summary>
    /// <param name="folder">A folder that has none of them yet.</param>
    /// <exception cref="IOException">One is there already.</exception>
    public void Write(string folder) => Write(folder, Run);

    /// <summary>Writes the files, with this machine's command in the README. The workflow runs on Linux.</summary>
    public void Write(string folder, string localRun)
    {
        string build = Build.Length == 0 ? string.Empty : $"$1{Build}\n";
        (string Path, string Text)[] files =
        [
            .. Files(Language),
            .. Files("common").Select(file => (
                file.Path == "lab.yml" ? Path.Combine(".github", "workflows", file.Path) : file.Path,
                BuildLine().Replace(file.Text, build).Replace("RUN", file.Path == "lab.yml" ? Run : localRun))),
        ];
        if (files.Select(file => Path.Combine(folder, file.Path)).FirstOrDefault(File.Exists) is { } present)
        {
            throw new IOException($"{present} already exists. Choose another folder.");
        }

        foreach ((string path, string text) in files)
        {
            string full = Path.Combine(folder, path);
            Directory.CreateDirectory(Path.GetDirectoryName(full)!);
            File.WriteAllText(full, text);
        }
    }

    /// <summary>The text of one of this language's files, with LF line endings; null if there is none.</summary>
    internal string? Template(string name) => Files(Language).FirstOrDefault(file => file.Path == name).Text;

    /// <summary>Files whose names would make the build of this program take them have .txt behind.</summary>
    private static IEnumerable<(string Path, string Text)> Files(string set)
    {
        Assembly assembly = typeof(Starter).Assembly;
        string prefix = $"Starters/{set}/";
        foreach (string name in assembly.GetManifestResourceNames().Where(name => name.StartsWith(prefix)))
        {
            using StreamReader reader = new(assembly.GetManifestResourceStream(name)!);
            string path = name[prefix.Length..];
            yield return (path.EndsWith(".txt") ? path[..^4] : path, reader.ReadToEnd().ReplaceLineEndings("\n"));
        }
    }

    [GeneratedRegex("^( *)BUILD\n", RegexOptions.Multiline)]
    private static partial Regex BuildLine();
}
