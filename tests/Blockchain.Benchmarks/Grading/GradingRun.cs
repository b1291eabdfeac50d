using System.Diagnostics;
using System.Globalization;
using System.Runtime.InteropServices;
using System.Text.Json.Nodes;
using Blockchain.Benchmarks.Callers;
using Blockchain.Benchmarks.Network;
using Blockchain.Hosting.Commands.Processes;
using Blockchain.Hosting.Commands.Settings;
using Blockchain.Infrastructure;

namespace Blockchain.Benchmarks.Grading;

/// <summary><c>scripts/bench --lab</c>: grades the same correct Python node with two programs in turn.</summary>
internal static class GradingRun
{
    private const int Levels = 5;
    private const int SetChildSubreaper = 36;

    private static readonly TimeSpan Timeout = TimeSpan.FromMinutes(30);

    public static readonly Setting<int> Seeds = new(
        "--lab", "Compare the CPU time of 'lab --level all' on this many seeds, for a correct Python node, with the "
            + "last release or --against.",
        "SEEDS", null, Texts.Number(1, 10_000));

    /// <param name="other">Null for the last release.</param>
    public static async Task<int> RunAsync(
        int seeds, int rounds, Checkout? other, bool asJson, CancellationToken cancel)
    {
        Checkout baseline = other ?? Checkout.Release ?? throw new CliException(
            ExitCode.Usage, "--lab: needs --against, or scripts/bench, which builds the last release");

        // A node's time counts once it is reaped, and the lab may exit before it has reaped the last ones.
        if (!OperatingSystem.IsLinux() || prctl(SetChildSubreaper, 1, 0, 0, 0) != 0)
        {
            throw new CliException(ExitCode.Usage, "--lab: needs Linux");
        }

        List<(Cost Here, Cost There)> costs = [];
        for (int round = 0; round < rounds; round++)
        {
            bool isOwnFirst = round % 2 == 0;
            Cost first = await MeasureAsync(isOwnFirst ? Checkout.Own : baseline, seeds, cancel);
            Cost second = await MeasureAsync(isOwnFirst ? baseline : Checkout.Own, seeds, cancel);
            costs.Add(isOwnFirst ? (first, second) : (second, first));
        }

        string where = other is null ? $"in {Checkout.ReleaseVersion}" : "there";
        Print("CPU time", cost => cost.Cpu);
        Print("elapsed time", cost => cost.Elapsed);
        return ExitCode.Done;

        void Print(string figure, Func<Cost, double> seconds)
        {
            (double here, double there, double ratio) =
                Compared.Of([.. costs.Select(pair => (seconds(pair.Here), seconds(pair.There)))]);
            JsonObject json = new() { ["figure"] = figure, ["here_s"] = here, ["there_s"] = there, ["ratio"] = ratio };
            Console.Out.WriteLine(asJson ? json.ToJsonString() : string.Create(
                CultureInfo.InvariantCulture,
                $"{figure}: {here:0.0} s here, {there:0.0} s {where}, ratio {ratio:0.00}"));
        }
    }

    private static async Task<Cost> MeasureAsync(Checkout checkout, int seeds, CancellationToken cancel)
    {
        string node = Path.Combine(AppContext.BaseDirectory, "corpus", "node.py");
        (double cpu, long start) = (UsageMeter.CpuSecondsOfReapedChildren(), Stopwatch.GetTimestamp());
        await using (ChildProcess lab = checkout.Start(
            "the lab", "lab", "--level", "all", "--seeds", $"1..{seeds}", "--json",
            "--node", $"python3 -B \"{node}\" lamport selective"))
        {
            for (int level = 0; level < Levels; level++)
            {
                JsonNode verdict = JsonNode.Parse(await lab.ReadAsync(Timeout, cancel))!;
                if (!(bool)verdict["passed"]!)
                {
                    throw new CliException(
                        ExitCode.Integrity, $"the correct node failed {verdict["level"]}: {verdict["summary"]}");
                }
            }
        }

        double elapsed = Stopwatch.GetElapsedTime(start).TotalSeconds;
        while (wait(0) > 0)
        {
            cancel.ThrowIfCancellationRequested();
        }

        return new Cost(UsageMeter.CpuSecondsOfReapedChildren() - cpu, elapsed);
    }

    [DllImport("libc")]
    private static extern int prctl(int option, nint second, nint third, nint fourth, nint fifth);

    [DllImport("libc")]
    private static extern int wait(nint status);

    private sealed record Cost(double Cpu, double Elapsed);
}
