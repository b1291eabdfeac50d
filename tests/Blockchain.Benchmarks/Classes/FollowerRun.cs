using System.Diagnostics;
using Blockchain.Benchmarks.Network;
using Blockchain.Infrastructure;

namespace Blockchain.Benchmarks.Classes;

/// <summary>What idle clients cost a member that pays. Latencies are medians of sequential transfers over HTTP.
/// </summary>
/// <param name="FirstMs">An idle client's own transfer, which for a follower includes its join.</param>
/// <param name="Cold">Every idle client pays for the first time, <paramref name="AtATime"/> at a time.</param>
/// <param name="Warm">They all pay again, once they have left the lock group.</param>
/// <param name="Views">View changes that the frozen and the killed client caused.</param>
internal sealed record FollowerResult(
    double BesideTwoMs, double BesideAllMs, double IdleCores, double FirstMs, int AtATime, Burst Cold, Burst Warm,
    double FrozenMs, double KilledMs, int Views);

/// <summary>One member pays beside two idle clients, and then beside many.</summary>
internal static class FollowerRun
{
    private const int Transfers = 200;
    private const int LargestBurst = 60;
    private const int FewAtATime = 5;

    // Longer than a follower stays in the lock group.
    private static readonly TimeSpan Retirement = TimeSpan.FromSeconds(15);

    /// <param name="follow">Whether the idle clients are followers, or members.</param>
    public static async Task<FollowerResult> RunAsync(
        Checkout checkout, BenchOptions options, int idle, bool follow, CancellationToken cancel)
    {
        await using ClassNetwork network = new(checkout, Path.Combine(options.Data, Path.GetRandomFileName()));
        await network.StartBankAsync(cancel);
        await network.AddAsync(1, follow: false, cancel);
        await network.AddAsync(2, follow, cancel);
        await Task.Delay(3 * options.Seconds, cancel);
        double besideTwo = await MedianAsync();
        await network.AddAsync(idle - 2, follow, cancel);
        double idleCores = await network.MeasureIdleCoresAsync(options.Seconds, cancel);
        double besideAll = await MedianAsync();

        // The first round also loads and compiles code in every client, which would dominate the later figures.
        int atATime = idle <= LargestBurst ? idle : FewAtATime;
        using SemaphoreSlim turns = new(atATime);
        Burst cold = await Burst.MeasureAsync(idle, 1, PayInTurnAsync);
        await Task.Delay(Retirement, cancel);
        Burst warm = await Burst.MeasureAsync(idle, 1, PayInTurnAsync);
        await Task.Delay(Retirement, cancel);
        double first = await TimeAsync(1);
        await Task.Delay(Retirement, cancel);

        int views = await network.CountViewsAsync(cancel);
        await network.Client(idle).PauseAsync();
        double frozen = await TimeAsync(0);
        await network.Client(idle - 1).KillAsync();
        double killed = await TimeAsync(0);
        await Task.Delay(options.Seconds, cancel);
        views = await network.CountViewsAsync(cancel) - views;
        await network.Client(idle).ResumeAsync();
        return new FollowerResult(besideTwo, besideAll, idleCores, first, atATime, cold, warm, frozen, killed, views);

        async Task<bool> PayInTurnAsync(int client)
        {
            await turns.WaitAsync(cancel);
            try
            {
                return await network.PayAsync(client + 1, cancel);
            }
            finally
            {
                turns.Release();
            }
        }

        async Task<double> MedianAsync()
        {
            List<double> times = [];
            while (times.Count < 2 * Transfers)
            {
                times.Add(await TimeAsync(0));
            }

            return Stats.Median(times.Skip(Transfers));
        }

        async Task<double> TimeAsync(int client)
        {
            Stopwatch watch = Stopwatch.StartNew();
            return await network.PayAsync(client, cancel)
                ? watch.Elapsed.TotalMilliseconds
                : throw new CliException(ExitCode.Failed, "a transfer did not succeed in time.");
        }
    }
}
