using System.Reflection;
using System.Text.RegularExpressions;

namespace Blockchain.Infrastructure;

/// <summary>How the program was called, so that what it prints for copying runs where the reader stands: installed it
/// is <c>blockchain</c>, in a checkout <c>scripts/blockchain</c>, else the file that runs.</summary>
public static partial class Invocation
{
    /// <summary>Environment variable in which a script that starts the program says its own name.</summary>
    public const string Variable = "BLOCKCHAIN_COMMAND";

    private const string Program = "blockchain";
    private static readonly string? File = FindFile();

    /// <summary>The text with command lines that run here. Do not use it for text that goes to another machine.
    /// </summary>
    /// <param name="fromElsewhere">Whether the reader goes to another folder first.</param>
    public static string Here(string text, bool fromElsewhere = false) =>
        Rewrite(text, Command(fromElsewhere), OperatingSystem.IsWindows());

    /// <summary>What starts the program here.</summary>
    public static string Command(bool fromElsewhere = false)
    {
        bool isWindows = OperatingSystem.IsWindows();
        if (Environment.GetEnvironmentVariable(Variable) is { Length: > 0 } name)
        {
            return fromElsewhere ? ShellText.Quote(Path.GetFullPath(name), isWindows) : name;
        }

        if (File is null)
        {
            return Program;
        }

        if (File.EndsWith(".dll", StringComparison.Ordinal))
        {
            return $"dotnet {ShellText.Quote(File, isWindows)}";
        }

        return isWindows && !fromElsewhere
            ? ShellText.WindowsCommand(File, Environment.CurrentDirectory)
            : ShellText.Quote(File, isWindows);
    }

    internal static string Rewrite(string text, string command, bool isWindows)
    {
        // Text may pass through twice, and a wrapper's command may itself end with the program's name.
        string rewritten = CommandLine().Replace(text, match =>
            text.AsSpan(0, match.Index + Program.Length).EndsWith(command) ? match.Value : $"{command} ");
        if (!isWindows || !command.StartsWith('"') || rewritten == text)
        {
            return rewritten;
        }

        string lines = rewritten.TrimEnd();
        return $"{lines}\n(in PowerShell, type & before the program's quoted path){rewritten[lines.Length..]}";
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
            return Path.Combine(AppContext.BaseDirectory, $"{Program}.dll");
        }

        string[] folders = Environment.GetEnvironmentVariable("PATH")?.Split(Path.PathSeparator) ?? [];
        FileInfo? installed = folders.Where(folder => folder.Length > 0)
            .Select(folder =>
                new FileInfo(Path.Combine(folder, OperatingSystem.IsWindows() ? $"{Program}.exe" : Program)))
            .FirstOrDefault(file => file.Exists);
        string? target = installed?.ResolveLinkTarget(returnFinalTarget: true)?.FullName ?? installed?.FullName;
        return target == process ? null : process;
    }

    // Error messages quote 'blockchain invite' as what the bank's operator runs, on another machine.
    [GeneratedRegex(@"(?<![\w./-])blockchain (?!invite')(?=--|[a-z])")]
    private static partial Regex CommandLine();
}
