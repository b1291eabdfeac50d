using System.Diagnostics;
using Blockchain.Benchmarks.Network;

namespace Blockchain.Benchmarks.Classes;

/// <summary>Measurements of a class on real processes.</summary>
internal sealed record ClassResult(
    int Clients, double JoinSeconds, double IdleCores, double ClientMiB, int Paid, double P50Ms, double P99Ms,
    int Views, double OneShotMs);

/// <summary>A class on one machine: all clients start together, idle, and then pay at the same moment. Finally, one
/// more client runs one-shot transfers.</summary>
internal static class ClassRun
{
    public static async Task<ClassResult> RunAsync(
        Checkout checkout, BenchOptions options, int clients, CancellationToken cancel)
    {
        await using ClassNetwork network = new(checkout, Path.Combine(options.Data, Path.GetRandomFileName()));
        await network.StartBankAsync(cancel);
        TimeSpan joining = await TimeAsync(() => network.JoinAsync(clients, cancel));

        await Task.Delay(3 * options.Seconds, cancel);
        double before = network.ProcessorSeconds;
        TimeSpan idle = await TimeAsync(() => Task.Delay(options.Seconds, cancel));
        double idleCores = (network.ProcessorSeconds - before) / idle.TotalSeconds;
        double memory = network.ClientMiB;

        Stopwatch watch = Stopwatch.StartNew();
        (bool IsPaid, long Ticks)[] transfers = await Task.WhenAll(Enumerable.Range(0, clients).Select(
            async client => (await network.PayAsync(client, cancel), watch.ElapsedTicks)));
        int views = await network.CountViewsAsync(cancel);

        // The first run opens the account, and is not counted.
        List<double> oneShots = [];
        for (int round = 0; round <= options.Rounds; round++)
        {
            oneShots.Add((await TimeAsync(() => network.PayOnceAsync(cancel))).TotalMilliseconds);
        }

        return new ClassResult(
            clients, joining.TotalSeconds, idleCores, memory, transfers.Count(transfer => transfer.IsPaid),
            LatencyMs(0.5), LatencyMs(0.99), views, Stats.Median(oneShots.Skip(1)));

        double LatencyMs(double share) => Stats.Percentile(transfers.Select(transfer => transfer.Ticks), share) / 1e3;
    }

    private static async Task<TimeSpan> TimeAsync(Func<Task> work)
    {
        Stopwatch watch = Stopwatch.StartNew();
        await work();
        return watch.Elapsed;
    }
}
