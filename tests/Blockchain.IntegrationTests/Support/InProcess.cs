using System.Text;
using Blockchain.Cli;

namespace Blockchain.IntegrationTests.Support;

/// <summary>
/// Runs a command line of `blockchain` inside the process of the tests: the same code, without the second or two of
/// processor time that a process of its own needs to start. Not for verbs that start processes, follow standard input
/// or write bytes to standard output.
/// </summary>
public static class InProcess
{
    private static readonly AsyncLocal<(StringWriter Output, StringWriter Errors)?> Current = new();

    static InProcess()
    {
        // Nothing may reach the data folder of who runs the tests, not even by a mistake in a test.
        Environment.SetEnvironmentVariable("BLOCKCHAIN_DATA", Path.Combine(Path.GetTempPath(), "blockchain tests"));
        Console.SetOut(new Switch(Console.Out, static own => own.Output));
        Console.SetError(new Switch(Console.Error, static own => own.Errors));
    }

    /// <summary>Runs a command line to its end.</summary>
    /// <param name="data">Stands for the user's data folder; null for command lines that have no use for one.</param>
    public static async Task<RunResult> RunAsync(TempFolder? data, params string[] arguments)
    {
        string[] all = data is null ? arguments : [.. arguments, "--data", data.Path];
        if (TestedProgram.Native is not null)
        {
            // The native program must pass the same tests, and starts quickly enough.
            using TempFolder home = new();
            return await ProcessRunner.RunAsync(home, all);
        }

        return await RunHereAsync(all);
    }

    /// <summary>Runs a command line in this process even if there is a native program, for tests of thousands.
    /// </summary>
    public static async Task<RunResult> RunHereAsync(string[] all)
    {
        using StringWriter output = new();
        using StringWriter errors = new();
        Current.Value = (output, errors);
        int exitCode = await Task.Run(() => CommandLine.RunAsync(all)).WaitAsync(ProcessRunner.Patience);
        return new RunResult(exitCode, TextOf(output), TextOf(errors));
    }

    private static string TextOf(StringWriter writer)
    {
        lock (writer)
        {
            return writer.ToString().ReplaceLineEndings("\n").TrimEnd('\n');
        }
    }

    /// <summary>What a command prints goes to who ran it, everything else where it went before.</summary>
    private sealed class Switch(
        TextWriter usual, Func<(StringWriter Output, StringWriter Errors), StringWriter> choose) : TextWriter
    {
        public override Encoding Encoding => usual.Encoding;

        public override void Write(char value) => Write([value]);

        public override void Write(string? value) => Write(value.AsSpan());

        public override void Write(ReadOnlySpan<char> buffer)
        {
            TextWriter target = Current.Value is { } own ? choose(own) : usual;
            lock (target)
            {
                target.Write(buffer);
            }
        }
    }
}
