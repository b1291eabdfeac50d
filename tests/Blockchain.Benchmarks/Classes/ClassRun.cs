using System.Diagnostics;
using Blockchain.Benchmarks.Network;

namespace Blockchain.Benchmarks.Classes;

/// <summary>Measurements of a class on real processes.</summary>
/// <param name="Cold">The first burst, which is each client's first HTTP request.</param>
/// <param name="Warm">The bursts after it.</param>
internal sealed record ClassResult(
    int Clients, double JoinSeconds, double IdleCores, double ClientMiB, Burst Cold, Burst Warm, int Views,
    double OneShotMs)
{
    public int Paid => Math.Min(Cold.Paid, Warm.Paid);
}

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

        double idleCores = await network.MeasureIdleCoresAsync(options.Seconds, cancel);
        double memory = network.ClientMiB;

        Burst cold = await Burst.MeasureAsync(clients, 1, client => network.PayAsync(client, cancel));
        Burst warm = await Burst.MeasureAsync(clients, options.Rounds, client => network.PayAsync(client, cancel));
        int views = await network.CountViewsAsync(cancel);

        // The first run opens the account, and is not counted.
        List<double> oneShots = [];
        for (int round = 0; round <= options.Rounds; round++)
        {
            oneShots.Add((await TimeAsync(() => network.PayOnceAsync(cancel))).TotalMilliseconds);
        }

        return new ClassResult(
            clients, joining.TotalSeconds, idleCores, memory, cold, warm, views, Stats.Median(oneShots.Skip(1)));
    }

    private static async Task<TimeSpan> TimeAsync(Func<Task> work)
    {
        Stopwatch watch = Stopwatch.StartNew();
        await work();
        return watch.Elapsed;
    }
}
