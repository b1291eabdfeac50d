using System.Text.RegularExpressions;

namespace Blockchain.Lab.Submissions;

/// <summary>What a file's name says about it.</summary>
public static partial class FileKinds
{
    private static readonly string[] Documents =
    [
        ".pdf", ".txt", ".md", ".html", ".htm", ".rtf", ".doc", ".docx", ".odt", ".pages", ".tex", ".csv", ".xls",
        ".xlsx", ".ods", ".png", ".jpg", ".jpeg", ".heic",
    ];

    /// <summary>Whether it is hidden, or left by an operating system or interpreter.</summary>
    public static bool IsClutter(string name) =>
        name is ['.', ..] or "__MACOSX" or "__pycache__" or "Thumbs.db" or "desktop.ini";

    /// <summary>Whether a folder holds installed packages or build output.</summary>
    public static bool IsInstalled(string name) => name is "node_modules" or "site-packages" or "vendor" or "obj";

    /// <summary>Whether it is a written answer, a picture or a table.</summary>
    public static bool IsDocument(string name) => Documents.Contains(Extension(name));

    /// <summary>Whether it may be a program, perhaps saved as text or pasted into the learning platform.</summary>
    public static bool MayBeWork(string name) => !IsDocument(name) || Extension(name) is ".txt" or ".html" or ".htm";

    /// <summary>Whether it is a zip file.</summary>
    public static bool IsZip(string name) => Extension(name) == ".zip";

    /// <summary>Whether it is an archive of a kind that is not unpacked.</summary>
    public static bool IsOtherArchive(string name) =>
        Extension(name) is ".rar" or ".7z" or ".tar" or ".gz" or ".tgz" or ".bz2" or ".xz";

    /// <summary>The extension in lowercase, with its dot.</summary>
    public static string Extension(string name) => Path.GetExtension(name).ToLowerInvariant();

    /// <summary>Removes what Canvas or a browser adds to a repeated name: node-1.py, node (1).py.</summary>
    public static string WithoutCopySuffix(string name) => CopySuffix().Replace(name, string.Empty);

    /// <summary>Replaces the characters that no system's file name, or no quoted word of a command, can hold.</summary>
    public static string SafeName(string name) => string.Join('_', name.Split('\0', '/', '"'));

    /// <summary>Whether a folder has a file with exactly this name, even where the system ignores case.</summary>
    public static bool HasFile(string folder, string name) =>
        Directory.EnumerateFiles(folder).Any(path => Path.GetFileName(path) == name);

    /// <summary>The longest beginning of a name that fits in a number of UTF-8 bytes.</summary>
    public static string Shorten(string name, int bytes) =>
        string.Concat(name.EnumerateRunes().TakeWhile(rune => (bytes -= rune.Utf8SequenceLength) >= 0));

    /// <summary>The name, with a number before its extension if that is necessary to make it unique.</summary>
    public static string Unique(string name, Func<string, bool> isTaken) => Enumerable.Range(2, int.MaxValue - 2)
        .Select(number => $"{Path.GetFileNameWithoutExtension(name)} ({number}){Path.GetExtension(name)}")
        .Prepend(name).First(candidate => !isTaken(candidate));

    /// <summary>The files that a student wrote, at any depth: no links, clutter or installed packages.</summary>
    public static IEnumerable<string> OwnFiles(string folder) => new DirectoryInfo(folder).GetFileSystemInfos()
        .Where(entry => !IsClutter(entry.Name) && entry.LinkTarget is null)
        .OrderBy(entry => entry.Name, StringComparer.Ordinal)
        .SelectMany(entry => entry is FileInfo ? [entry.FullName]
            : IsInstalled(entry.Name) ? []
            : File.Exists(Path.Combine(entry.FullName, "pyvenv.cfg")) ? []
            : OwnFiles(entry.FullName));

    [GeneratedRegex(@"(?<=.)(?:-[0-9]{1,3}| ?\([0-9]{1,3}\))+(?=\.[^.]+\z)")]
    private static partial Regex CopySuffix();
}
