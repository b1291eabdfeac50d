using System.Diagnostics;
using Blockchain.Commands.Settings;
using Blockchain.Host;

namespace Blockchain.Benchmarks.Runs;

/// <summary><c>scripts/bench --runs</c>: repeats a benchmark in new processes. A run that misses a limit counts like
/// any other, but one without valid results ends them all, so that the worst run is never left out.</summary>
internal static class RepeatedRun
{
    private const string Flag = "--runs";

    public static readonly Setting<int> Count = new(
        Flag, "Run the whole benchmark N times, and report the median and range of each figure.", "N", "1",
        Texts.Number(1, 100));

    /// <returns>The highest exit code of any run.</returns>
    public static async Task<int> RunAsync(int runs, bool asJson, CancellationToken cancel)
    {
        RunSummary summary = new();
        List<int> exitCodes = [];
        for (int run = 1; run <= runs; run++)
        {
            (int exitCode, string output) = await RunOnceAsync(cancel);
            if (output.Length == 0 || exitCode == ExitCode.Integrity)
            {
                Console.Error.Write(output);
                return exitCode;
            }

            Console.Error.WriteLine($"{output}bench: run {run} of {runs} exited with {exitCode}");
            summary.Add(output.Split(Environment.NewLine, StringSplitOptions.RemoveEmptyEntries));
            exitCodes.Add(exitCode);
        }

        Console.Out.WriteLine(string.Join(Environment.NewLine, summary.Lines(asJson)));
        Console.Error.WriteLine($"bench: {exitCodes.Count(code => code != ExitCode.Done)} of {runs} runs failed");
        return exitCodes.Max();
    }

    private static async Task<(int ExitCode, string Output)> RunOnceAsync(CancellationToken cancel)
    {
        // The first word is this assembly.
        string[] words = Environment.GetCommandLineArgs();
        IEnumerable<string> kept = words.Where((word, i) =>
            word.Split('=', ':')[0] is not (Flag or "--json") && words.ElementAtOrDefault(i - 1) != Flag);
        using Process run = Process.Start(
            new ProcessStartInfo("dotnet", [.. kept, Flag, "1", "--json"]) { RedirectStandardOutput = true })!;

        // Ctrl-C reaches the run too, which must be left to stop its servers.
        string output = await run.StandardOutput.ReadToEndAsync(CancellationToken.None);
        await run.WaitForExitAsync(CancellationToken.None);
        cancel.ThrowIfCancellationRequested();
        return (run.ExitCode, output);
    }
}
