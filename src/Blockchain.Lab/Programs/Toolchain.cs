using System.Collections.Concurrent;

namespace Blockchain.Lab.Programs;

/// <summary>The interpreters and compilers of a machine. Each check runs at most once.</summary>
/// <param name="exists">Whether a program is installed.</param>
/// <param name="succeeds">Runs a command and tells whether it exited with code 0.</param>
public sealed class Toolchain(bool isWindows, Func<string, bool> exists, Func<string, bool> succeeds)
{
    /// <summary>How the starter template and the detected commands call Python.</summary>
    private const string DefaultPython = "python3";

    private readonly string[] _pythons = isWindows ? ["py -3", "python", DefaultPython] : [DefaultPython, "python"];
    private readonly ConcurrentDictionary<string, Lazy<bool>> _results = new();

    /// <summary>This machine's tools in the temporary folder, where submissions are unpacked and built.</summary>
    public static Toolchain Local { get; } = In(Path.GetTempPath());

    /// <summary>The command that runs Python 3; null if there is none.</summary>
    public string? Python => Array.Find(_pythons, RunsPython3);

    /// <summary>This machine's tools in a folder, where a file such as .node-version may select others.</summary>
    public static Toolchain In(string folder) =>
        new(OperatingSystem.IsWindows(), ToolProbe.Exists, command => ToolProbe.Succeeds(command, folder));

    /// <summary>Adapts a template's command to this machine's name for Python.</summary>
    public string Localize(string command) =>
        command.StartsWith($"{DefaultPython} ", StringComparison.Ordinal) && Python is { } python
            ? python + command[DefaultPython.Length..]
            : command;

    /// <summary>Why the machine cannot run a submission's commands; null if it can.</summary>
    /// <param name="build">Empty if no build is needed.</param>
    public string? Problem(string build, string run)
    {
        // A path may name what the build is going to write.
        bool mayBeBuilt = build.Length > 0 && NodeProcess.Words(run) is [var program, ..] && IsPath(program);
        return Problem(build) ?? (mayBeBuilt ? null : Problem(run));
    }

    /// <summary>What to do about a command whose Python is missing or too old; null for any other command.</summary>
    public string? PythonAdvice(string command)
    {
        if (NodeProcess.Words(command) is not [var program, ..] || !IsPython(program) || RunsPython3(program))
        {
            return null;
        }

        return Python is { } python
            ? $"'{program}' does not run Python 3 here, but '{python}' does"
            : $"no working Python 3 was found (tried {string.Join(", ", _pythons)})";
    }

    private static bool IsPython(string program) => program is "py" or "python" or DefaultPython;

    private static bool IsPath(string program) => program.AsSpan().ContainsAny('/', '\\');

    // Windows and macOS come with placeholders for Python and Java, so a known tool has to run, not just exist.
    private static string? VersionCommand(string[] words) => words switch
    {
        [var program, ..] when IsPython(program) || program == "node" => $"{program} --version",
        ["java" or "javac", ..] => $"{words[0]} -version",
        ["go", ..] => "go version",
        ["dotnet", "build", ..] => "dotnet --version", // Fails if only the runtime is installed.
        _ => null,
    };

    private string? Problem(string command)
    {
        // A relative path names one of the student's own files.
        string[] words = NodeProcess.Words(command);
        if (words is not [var program, ..] || (IsPath(program) && !Path.IsPathRooted(program)))
        {
            return null;
        }

        string? version = VersionCommand(words);
        if (!exists(program))
        {
            return PythonAdvice(command) ?? $"'{program}' was not found";
        }

        return version is null || Succeeds(version) ? null : PythonAdvice(command) ?? $"'{version}' failed";
    }

    private bool RunsPython3(string python) =>
        Succeeds($"{python} -c \"import sys; sys.exit(sys.version_info[0] != 3)\"");

    private bool Succeeds(string command) =>
        _results.GetOrAdd(command, key => new Lazy<bool>(() => succeeds(key))).Value;
}
