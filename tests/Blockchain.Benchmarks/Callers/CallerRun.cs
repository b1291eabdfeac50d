using Blockchain.Benchmarks.Classes;
using Blockchain.Benchmarks.Network;
using Blockchain.Benchmarks.Peers;
using Blockchain.Host;

namespace Blockchain.Benchmarks.Callers;

/// <summary><c>scripts/bench --callers</c>: the ledger and its baselines take turns serving the same callers.</summary>
internal static class CallerRun
{
    private const int WarmUpCallers = 8;
    private const int WarmUpRounds = 3;
    private const int JitWarmUpRounds = 25;

    public static async Task<int> RunAsync(
        BenchOptions options, int[] counts, Checkout? other, bool asJson, CancellationToken cancel)
    {
        if (!OperatingSystem.IsLinux() || !PostgresServer.IsInstalled)
        {
            throw new CliException(ExitCode.Failed, "this benchmark needs Linux and PostgreSQL (Debian: postgresql).");
        }

        await using PostgresPeer peer = await PostgresPeer.StartAsync(Path.Combine(options.Data, "postgres"), cancel);

        // The processes are killed, so they leave their diagnostic sockets behind. This directory is deleted.
        Environment.SetEnvironmentVariable("TMPDIR", options.Data);
        await using ClassNetwork here = new(Checkout.Own, Path.Combine(options.Data, "here"));
        await using ClassNetwork? there = other is null ? null : new(other, Path.Combine(options.Data, "there"));
        List<CallerLoad> loads =
        [
            await WarmUpAsync("this program", await LedgerSystem.StartAsync(here, cancel), Checkout.Own.IsNative),
            await WarmUpAsync("PostgreSQL", peer, isNative: true),
        ];
        if (there is not null)
        {
            LedgerSystem system = await LedgerSystem.StartAsync(there, cancel);
            loads.Add(await WarmUpAsync("the other program", system, other!.IsNative));
        }

        Console.Error.WriteLine("bench: CPU time and context switches are per payment, without the load generator");
        foreach (int callers in counts)
        {
            CallerResult result = await MeasureAsync(options, loads, callers, cancel);
            Console.Out.WriteLine(asJson ? result.ToJson() : result.ToTable() + Environment.NewLine);
        }

        Console.Error.WriteLine("bench: every payment succeeded, and the balances were right after every round");
        return ExitCode.Done;

        async Task<CallerLoad> WarmUpAsync(string name, IPaymentSystem system, bool isNative)
        {
            Console.Error.WriteLine($"bench: warming up {name} ({(isNative ? "native" : ".NET runtime")})");
            CallerLoad load = new(name, system);
            await load.RunAsync(WarmUpCallers, options.Seconds * (isNative ? WarmUpRounds : JitWarmUpRounds), cancel);
            return load;
        }
    }

    private static async Task<CallerResult> MeasureAsync(
        BenchOptions options, List<CallerLoad> loads, int callers, CancellationToken cancel)
    {
        List<CallerFigures>[] rounds = [[], [], []];
        int[] order = [.. Enumerable.Range(0, loads.Count)];
        for (int round = 0; round < options.Rounds; round++)
        {
            foreach (int side in order)
            {
                rounds[side].Add(await loads[side].RunAsync(callers, options.Seconds, cancel));
            }

            Array.Reverse(order);
        }

        (List<CallerFigures> here, List<CallerFigures> postgres, List<CallerFigures> there) =
            (rounds[0], rounds[1], rounds[2]);
        return new CallerResult(
            callers, CallerFigures.Median(here), CallerFigures.Median(postgres), CallerFigures.Ratio(here, postgres),
            there is [] ? null : CallerFigures.Median(there), there is [] ? null : CallerFigures.Ratio(here, there));
    }
}
