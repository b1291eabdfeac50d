using System.Text.RegularExpressions;
using Blockchain.Lab.Starters;

namespace Blockchain.Lab.Submissions;

/// <summary>A source or project file in one of the starter templates' languages.</summary>
/// <param name="packed">Its entry if it is still in a zip file.</param>
internal sealed partial class SourceFile(string path, Starter starter, ArchiveEntry? packed = null)
{
    private const int MaxLength = 256 << 10;

    private bool? _isEntryPoint;

    /// <summary>Its full path.</summary>
    public string FullName => path;

    /// <summary>The template of its language.</summary>
    public Starter Starter => starter;

    /// <summary>Its file name.</summary>
    public string Name { get; } = Path.GetFileName(path);

    /// <summary>Its name without the extension.</summary>
    public string Stem { get; } = Path.GetFileNameWithoutExtension(path);

    /// <summary>Its extension in lowercase.</summary>
    public string Extension { get; } = FileKinds.Extension(path);

    /// <summary>The folder that holds it.</summary>
    public string Folder { get; } = Path.GetDirectoryName(path)!;

    /// <summary>Its content, or the beginning of it if it is very long.</summary>
    public string Text => field ??= Read();

    /// <summary>How many folders lead to it.</summary>
    public int Depth => Folder.Count(Path.DirectorySeparatorChar.Equals);

    /// <summary>Whether it needs no build.</summary>
    public bool IsScript => starter.Build.Length == 0;

    /// <summary>Whether it is named like its template's main file, apart from case and a copy suffix.</summary>
    public bool HasStarterName =>
        FileKinds.WithoutCopySuffix(Name).Equals(starter.MainFile, StringComparison.OrdinalIgnoreCase);

    /// <summary>Whether it is named like a test.</summary>
    public bool IsTest => TestName().IsMatch(Stem);

    /// <summary>Whether a program starts here. For a script, that means that it reads standard input.</summary>
    public bool IsEntryPoint => _isEntryPoint ??= Extension switch
    {
        ".py" => PythonInput().IsMatch(Code),
        ".java" or ".go" => MainFunction().IsMatch(Text),
        ".csproj" => Text.Contains("Exe</OutputType>", StringComparison.OrdinalIgnoreCase),
        ".cs" => CSharpInput().IsMatch(Text),
        _ => JavaScriptInput().IsMatch(Code),
    };

    /// <summary>Whether a script is written to be both imported and started.</summary>
    public bool HasMainGuard => MainGuard().IsMatch(Text);

    /// <summary>The names under which a script can be imported.</summary>
    public string[] ModuleNames => Stem is "__init__" or "index" ? [Stem, Path.GetFileName(Folder)] : [Stem];

    /// <summary>The names in a script's import statements.</summary>
    public string[] ImportedNames => field ??=
    [
        .. (Extension == ".py" ? PythonImport() : JavaScriptImport()).Matches(Code)
            .SelectMany(match => match.Groups["names"].Captures)
            .SelectMany(names => Extension == ".py"
                ? names.Value.Split([' ', '\t', '\r', ',', '.', '(', ')'], StringSplitOptions.RemoveEmptyEntries)
                : [Path.GetFileName(names.Value), Path.GetFileNameWithoutExtension(names.Value)]),
    ];

    /// <summary>A script's text without comments and docstrings.</summary>
    private string Code => field ??=
        (Extension == ".py" ? PythonComment() : JavaScriptComment()).Replace(Text, "${kept}");

    /// <summary>The file at a path; null if it is in none of the languages.</summary>
    public static SourceFile? Of(string path, ArchiveEntry? packed = null)
    {
        string extension = FileKinds.Extension(path) switch
        {
            ".mjs" or ".cjs" => ".js",
            ".cs" => ".csproj",
            var other => other,
        };
        return Starter.All.FirstOrDefault(one => Path.GetExtension(one.MainFile) == extension) is { } found
            ? new SourceFile(path, found, packed)
            : null;
    }

    /// <summary>A student's source files, at any depth.</summary>
    public static SourceFile[] AllIn(string folder) =>
        [.. FileKinds.OwnFiles(folder).Select(file => Of(file)).OfType<SourceFile>()];

    /// <summary>Whether it equals a file of its template, apart from line endings. The Python template that students
    /// got up to 0.11.0 counts too, or it would be graded in place of their work.</summary>
    public bool IsUntouched(string name) => starter.Template(name) == Text.ReplaceLineEndings("\n").Replace(
        "print(json.dumps(step(json.loads(line))), flush=True)",
        "sys.stdout.write(json.dumps(step(json.loads(line))) + \"\\n\")\n    sys.stdout.flush()",
        StringComparison.Ordinal);

    /// <summary>Whether another file is known to be identical.</summary>
    public bool HasSameContent(SourceFile other) =>
        other.Starter == starter && Text.Length < MaxLength && other.Text == Text;

    /// <summary>Whether a text has a name as a whole word.</summary>
    public static bool Mentions(string text, string name) =>
        Regex.IsMatch(text, $@"(?<![\w-]){Regex.Escape(name)}(?![\w-])");

    private string Read()
    {
        if (packed is not null)
        {
            return packed.Peek(MaxLength);
        }

        FileInfo file = new(path);
        if ((file.ResolveLinkTarget(returnFinalTarget: true) ?? file) is not FileInfo { Length: > 0 and var length })
        {
            return string.Empty;
        }

        using StreamReader reader = new(path);
        char[] text = new char[Math.Min(length, MaxLength)];
        return new string(text, 0, reader.ReadBlock(text));
    }

    [GeneratedRegex(@"^(?i:tests?)(?![a-z])|[._-](?i:tests?|spec)\z|Tests?\z")]
    private static partial Regex TestName();

    // Strings and escapes match too, so that a comment sign inside one starts no comment.
    [GeneratedRegex(@"#.*|(""{3}|'{3})[\s\S]*?\1|(?<kept>([""'])(?:\\.|[^\\\n])*?\2)")]
    private static partial Regex PythonComment();

    [GeneratedRegex(@"//.*|/\*[\s\S]*?\*/|(?<kept>\\.|([""'])(?:\\.|[^\\\n])*?\1|`(?:\\.|[^\\`])*`)")]
    private static partial Regex JavaScriptComment();

    [GeneratedRegex(@"\bstdin\b(?!\s*=)|(?<!def |self\.)\binput\s*\(|\bfileinput\b|\bopen\(0\b")]
    private static partial Regex PythonInput();

    [GeneratedRegex(@"\bstdin\b|\bread(?:File)?Sync\(\s*0\b")]
    private static partial Regex JavaScriptInput();

    [GeneratedRegex(@"\bConsole\.(?:Read|In\b|OpenStandardInput)")]
    private static partial Regex CSharpInput();

    [GeneratedRegex(@"\b(?:void|func)\s+main\s*\(")]
    private static partial Regex MainFunction();

    [GeneratedRegex(@"\b__main__\b|\brequire\.main\b|\bimport\.meta\.main\b")]
    private static partial Regex MainGuard();

    [GeneratedRegex(
        @"(?:^|[;:])[ \t]*(?:from[ \t]+(?<names>[\w.]+)[ \t]+)?import[ \t]+(?<names>[^#;\n]+)",
        RegexOptions.Multiline)]
    private static partial Regex PythonImport();

    [GeneratedRegex(@"\b(?:require|import|from)[\s(]*[""'`](?<names>[^""'`\n]+)[""'`]")]
    private static partial Regex JavaScriptImport();
}
