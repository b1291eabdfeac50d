using System.Diagnostics;
using System.Globalization;
using System.Text.Json.Nodes;
using Blockchain.Benchmarks.Network;
using Blockchain.Benchmarks.Recovery;
using Blockchain.Hosting.Commands.Processes;
using Blockchain.Infrastructure;

namespace Blockchain.Benchmarks.Groups;

/// <summary><c>scripts/bench --deposits</c>: a payer's latency during a deposit list, against as many payments right
/// after it.</summary>
internal static class DepositRun
{
    private static readonly TimeSpan Timeout = TimeSpan.FromMinutes(1);
    private static readonly TimeSpan WarmUp = TimeSpan.FromSeconds(3);
    private static readonly int[] DelaysMs = [0, 50];

    // One slow flush can decide the tail of a round.
    private static readonly (string Name, double Share, double MaxRatio)[] Ranks =
        [("median", 0.5, 5), ("p99", 0.99, 10), ("worst", 1, 10)];

    /// <returns>Failed if a ratio is above its limit.</returns>
    public static async Task<int> RunAsync(BenchOptions options, int rows, bool asJson, CancellationToken cancel)
    {
        bool isWithinLimits = true;
        foreach (int delayMs in DelaysMs)
        {
            List<Round> rounds = await MeasureAsync(options, rows, delayMs, cancel);
            double seconds = Stats.Median(rounds.Select(round => round.Duration.TotalSeconds));
            JsonObject json = new() { ["deposits"] = rows, ["delay_ms"] = delayMs, ["list_s"] = seconds };
            List<FormattableString> lines = [$"{rows:N0} deposits in {seconds:0.0} s, with a peer {delayMs} ms away"];
            foreach ((string name, double share, double maxRatio) in Ranks)
            {
                double[] usual = [.. rounds.Select(round => Stats.Percentile(round.Usual, share) / 1000)];
                double[] during = [.. rounds.Select(round => Stats.Percentile(round.During, share) / 1000)];
                double[] ratios = [.. during.Zip(usual, (slow, fast) => slow / fast)];
                (double from, double to, double ratio) =
                    (Stats.Median(usual), Stats.Median(during), Stats.Median(ratios));
                isWithinLimits &= ratio <= maxRatio;
                json[name] = new JsonObject { ["usual_ms"] = from, ["during_ms"] = to, ["ratio"] = ratio };
                json[name]!["highest_ratio"] = ratios.Max();
                lines.Add($"  {name,-6} {from,6:0.0} -> {to,6:0.0} ms, ratio {ratio:0.0} (up to {ratios.Max():0.0})");
            }

            Console.Out.WriteLine(asJson
                ? json.ToJsonString()
                : string.Join(Environment.NewLine, lines.Select(line => line.ToString(CultureInfo.InvariantCulture))));
        }

        return isWithinLimits ? ExitCode.Done : ExitCode.Failed;
    }

    private static async Task<List<Round>> MeasureAsync(
        BenchOptions options, int rows, int delayMs, CancellationToken cancel)
    {
        string data = Directory.CreateDirectory(Path.Combine(options.Data, $"{delayMs}")).FullName;
        await using ChildProcess bank = Checkout.Own.Start(
            "a bank",
            ["bank", "--with-parent", "--json", "--deposit", "1000000", "--listen", "127.0.0.1:0", "--data", data]);
        string address = (string)JsonNode.Parse(await bank.ReadAsync(Timeout, cancel))!["address"]!;
        string[] client = ["client", "--json", "--bank", address, "--data", data, "--delay", $"{delayMs}ms", "--name"];
        await using ChildProcess peer = Checkout.Own.Start("a peer", [.. client, "peer", "--stay", "--with-parent"]);

        // It prints its address, then its first view.
        await peer.ReadAsync(Timeout, cancel);
        await peer.ReadAsync(Timeout, cancel);
        await using Payer payer = new(() => Checkout.Own.Start("a payer", [.. client, "payer"]), "peer");
        payer.Start();
        await payer.LongestWaitAsync(Stopwatch.GetTimestamp(), WarmUp, cancel);
        List<Round> rounds = [];
        string list = Path.Combine(data, "deposits.csv");
        while (rounds.Count < options.Rounds)
        {
            await File.WriteAllLinesAsync(
                list, ["to,amount,key", .. Enumerable.Range(0, rows).Select(i => $"peer,5,r{rounds.Count}-row{i}")],
                cancel);
            rounds.Add(await TimeAsync(payer, ["admin", "deposit", list, "--data", data], cancel));
        }

        return rounds;
    }

    // The command runs in this process, so that payments during a program's startup do not dilute the samples.
    private static async Task<Round> TimeAsync(Payer payer, string[] command, CancellationToken cancel)
    {
        TextWriter output = Console.Out;
        Console.SetOut(TextWriter.Null);
        long start = Stopwatch.GetTimestamp();
        int exit = await Cli.CommandLine.RunAsync(command);
        long end = Stopwatch.GetTimestamp();
        Console.SetOut(output);
        if (exit != ExitCode.Done)
        {
            throw new CliException(exit, "the list was not deposited.");
        }

        await payer.LongestWaitAsync(end, TimeSpan.Zero, cancel);
        (long[] during, long after) = (payer.Latencies(start, end), Stopwatch.GetTimestamp());
        while (payer.Latencies(after).Length < during.Length)
        {
            await payer.LongestWaitAsync(Stopwatch.GetTimestamp(), TimeSpan.FromMilliseconds(100), cancel);
        }

        return new Round(Stopwatch.GetElapsedTime(start, end), during, payer.Latencies(after)[..during.Length]);
    }

    private sealed record Round(TimeSpan Duration, long[] During, long[] Usual);
}
