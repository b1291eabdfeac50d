using System.Text.RegularExpressions;

namespace Blockchain.Infrastructure;

/// <summary>Writes a program's path so that a shell accepts it.</summary>
public static partial class ShellText
{
    /// <summary>The path, in double quotes if it needs them.</summary>
    public static string Quote(string path, bool isWindows)
    {
        if (PlainPath().IsMatch(isWindows ? path.Replace('\\', '/') : path))
        {
            return path;
        }

        return $"\"{(isWindows ? path : SpecialInQuotes().Replace(path, @"\$0"))}\"";
    }

    /// <summary>The start of a Windows command. No quoted form works in both PowerShell and cmd.exe, so a relative path
    /// is used if that avoids the quotes.</summary>
    /// <param name="folder">The reader's current folder.</param>
    public static string WindowsCommand(string path, string folder)
    {
        string absolute = Quote(path, isWindows: true);
        string prefix = folder.TrimEnd('\\') + '\\';
        if (absolute == path || !path.StartsWith(prefix, StringComparison.OrdinalIgnoreCase))
        {
            return absolute;
        }

        return Quote($@".\{path[prefix.Length..]}", isWindows: true);
    }

    [GeneratedRegex(@"^[\w./:~+@-]+\z")]
    private static partial Regex PlainPath();

    [GeneratedRegex(@"[""$`\\]")]
    private static partial Regex SpecialInQuotes();
}
