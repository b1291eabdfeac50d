using Blockchain.Benchmarks.Network;
using Blockchain.Benchmarks.Tabs;
using Blockchain.Hosting.Commands.Settings;
using Blockchain.Infrastructure;

namespace Blockchain.Benchmarks.Wallets;

/// <summary><c>scripts/bench --wallet</c>: how the node's cost of a miner's wallet grows with the chain.</summary>
internal static class WalletRun
{
    private const int Growth = 10;
    private const int MaxRatio = 20;

    public static readonly Setting<int> Blocks = new(
        "--wallet", "Measure a node's CPU time for its miner's 'wallet balance' and 'wallet send' at this many blocks, "
            + $"and ten times as many. Fails above a ratio of {MaxRatio}.",
        "BLOCKS", null, Texts.Number(20, 100_000));

    /// <returns>Failed if a ratio is over the limit.</returns>
    /// <exception cref="CliException">A wallet command failed.</exception>
    public static async Task<int> RunAsync(BenchOptions options, int blocks, bool asJson, CancellationToken cancel)
    {
        await using MiningNode small = await MiningNode.StartAsync(options.Data, blocks, cancel);
        await using MiningNode large = await MiningNode.StartAsync(options.Data, blocks * Growth, cancel);
        TabFigures figures = new();
        foreach (string command in (string[])["balance", "send"])
        {
            List<(double Small, double Large)> rounds = [];
            for (int round = 0; round <= options.Rounds; round++)
            {
                Console.Error.WriteLine($"bench: {command}, {(round == 0 ? "warm-up" : $"round {round}")}");
                rounds.Add((await small.MeasureAsync(command, cancel), await large.MeasureAsync(command, cancel)));
            }

            double before = AddTimes(figures, command, blocks, [.. rounds.Skip(1).Select(each => each.Small)]);
            double after = AddTimes(figures, command, blocks * Growth, [.. rounds.Skip(1).Select(each => each.Large)]);
            double ratio = after / before;
            figures.Add($"{command}_ratio", $"{command}: ratio", ratio, $"at most {MaxRatio}", ratio <= MaxRatio);
        }

        figures.Add("block_interval_s", "seconds per new block", await large.BlockIntervalAsync(cancel));
        Console.Out.WriteLine(figures.Format(asJson));
        return figures.AreMet ? ExitCode.Done : ExitCode.Failed;
    }

    /// <returns>The median.</returns>
    private static double AddTimes(TabFigures figures, string command, int blocks, double[] times)
    {
        double median = Stats.Median(times);
        figures.Add($"{command}_{blocks}_ms", $"{command}: node's CPU time at {blocks:N0} blocks, ms", median);
        figures.Add($"{command}_{blocks}_min_ms", "  minimum", times.Min());
        figures.Add($"{command}_{blocks}_max_ms", "  maximum", times.Max());
        return median;
    }
}
