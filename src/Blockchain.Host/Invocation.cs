using System.Reflection;
using System.Text.RegularExpressions;

namespace Blockchain.Host;

/// <summary>How the program was called, so that what it prints for copying runs where the reader stands: installed it
/// is <c>blockchain</c>, in a checkout <c>scripts/blockchain</c>, else the file that runs.</summary>
public static partial class Invocation
{
    /// <summary>Environment variable in which a script that starts the program says its own name.</summary>
    public const string Variable = "BLOCKCHAIN_COMMAND";

    private const string Program = "blockchain";
    private static readonly string? File = FindFile();

    /// <summary>The text with command lines that run here.</summary>
    /// <param name="fromElsewhere">Whether the reader goes to another folder first.</param>
    public static string Here(string text, bool fromElsewhere = false)
    {
        string? name = Environment.GetEnvironmentVariable(Variable);
        string? command = string.IsNullOrEmpty(name) ? File : fromElsewhere ? Path.GetFullPath(name) : name;
        return command is null
            ? text
            : CommandLine().Replace(text, command.Replace("$", "$$", StringComparison.Ordinal) + " ");
    }

    /// <returns>Null when the plain name does, and when another program uses these parts.</returns>
    private static string? FindFile()
    {
        if (Assembly.GetEntryAssembly()?.GetName().Name != Program || Environment.ProcessPath is not { } process)
        {
            return null;
        }

        if (Path.GetFileNameWithoutExtension(process) == "dotnet")
        {
            return $"dotnet {Quote(Path.Combine(AppContext.BaseDirectory, $"{Program}.dll"))}";
        }

        string[] folders = Environment.GetEnvironmentVariable("PATH")?.Split(Path.PathSeparator) ?? [];
        FileInfo? installed = folders.Where(folder => folder.Length > 0)
            .Select(folder =>
                new FileInfo(Path.Combine(folder, OperatingSystem.IsWindows() ? $"{Program}.exe" : Program)))
            .FirstOrDefault(file => file.Exists);
        string? target = installed?.ResolveLinkTarget(returnFinalTarget: true)?.FullName ?? installed?.FullName;
        return target == process ? null : Quote(process);
    }

    private static string Quote(string path) => path.Contains(' ', StringComparison.Ordinal) ? $"\"{path}\"" : path;

    [GeneratedRegex(@"(?<![\w./-])blockchain (?=--|[a-z])")]
    private static partial Regex CommandLine();
}
