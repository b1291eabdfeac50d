using System.Diagnostics;
using System.Text.Json;
using Blockchain.Benchmarks.Classes;
using Blockchain.Hosting.Commands.Settings;
using Blockchain.Infrastructure;
using Blockchain.Infrastructure.Text;

namespace Blockchain.Benchmarks.Runs;

/// <summary><c>scripts/bench --runs</c>: repeats a benchmark in new processes. A run without results ends
/// them all, so that the worst run is never left out.</summary>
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
        for (int run = 1; run <= runs; run++)
        {
            (int exitCode, string output) = await RunOnceAsync(cancel);
            if (exitCode == ExitCode.Usage)
            {
                return exitCode;
            }

            Console.Error.WriteLine($"{output}bench: run {run} of {runs} exited with {exitCode}");
            if (!summary.TryAdd(exitCode, output.Split(Environment.NewLine, StringSplitOptions.RemoveEmptyEntries)))
            {
                Console.Error.WriteLine("bench: that run has no valid results, so there is no summary");
                return exitCode;
            }
        }

        foreach (string line in Format(summary.Complete, asJson))
        {
            Console.Out.WriteLine(line);
        }

        foreach (RunSummary.Row row in summary.Incomplete)
        {
            Console.Error.WriteLine(
                $"bench: no median of {row.Figure} (case {row.Case}): it is in only {row.Values.Count} of {runs} runs");
        }

        int failed = summary.ExitCodes.Count(code => code != ExitCode.Done);
        Console.Error.WriteLine($"bench: {failed} of {runs} runs failed");
        return summary.ExitCodes.Max();
    }

    private static IEnumerable<string> Format(IEnumerable<RunSummary.Row> rows, bool asJson)
    {
        if (asJson)
        {
            return rows.Select(row => JsonSerializer.Serialize(row, JsonSerializerOptions.Web));
        }

        TextTable table = new("case", "figure", ">median", ">min", ">max", ">runs");
        foreach (RunSummary.Row row in rows)
        {
            double[] values = [row.Median, row.Min, row.Max, row.Values.Count];
            table.Add([row.Case, row.Figure, .. values.Select(ClassCommand.Format)]);
        }

        return table.Lines();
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
