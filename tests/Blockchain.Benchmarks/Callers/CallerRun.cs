using Blockchain.Benchmarks.Classes;
using Blockchain.Benchmarks.Network;
using Blockchain.Benchmarks.Peers;
using Blockchain.Infrastructure;

namespace Blockchain.Benchmarks.Callers;

/// <summary><c>scripts/bench --callers</c>: the ledger and its baselines take turns serving the same callers.</summary>
internal static class CallerRun
{
    private const int WarmUpCallers = 8;
    private const int WarmUpRounds = 3;
    private const int JitWarmUpRounds = 25;

    // The gRPC client is compiled while it runs.
    private const int GrpcWarmUpRounds = 8;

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
        await using EtcdCluster etcd = new();
        List<CallerSide> sides =
        [
            new("Here", "here", await StartAsync("this program", here, Checkout.Own)),
            new("Postgres", "PostgreSQL", await WarmUpAsync(new("PostgreSQL", peer), WarmUpRounds)),
        ];
        if (there is not null)
        {
            sides.Add(new("There", "there", await StartAsync("the other program", there, other!)));
        }

        string? etcdVersion = null;
        if (EtcdCluster.Program is { } program)
        {
            etcdVersion = await etcd.StartAsync(program, Path.Combine(options.Data, "etcd"), cancel);
            await AddEtcdAsync("EtcdSwap", $"etcd {etcdVersion}, compare-and-swap", takesLock: false);
            await AddEtcdAsync("EtcdLock", $"etcd {etcdVersion}, lock", takesLock: true);
        }
        else
        {
            Console.Error.WriteLine("bench: skipping etcd, which is not on the PATH (Debian: etcd-server)");
        }

        Console.Error.WriteLine("bench: CPU time and context switches are per payment, without the load generator");
        foreach (int callers in counts)
        {
            CallerResult result = new(
                callers, etcdVersion, [.. sides.Select(side => (side.Key, side.Title))],
                await MeasureAsync(options, sides, callers, cancel));
            Console.Out.WriteLine(asJson ? result.ToJson() : result.ToTable() + Environment.NewLine);
        }

        Console.Error.WriteLine("bench: every payment succeeded, and the balances were right after every round");
        return ExitCode.Done;

        async Task<CallerLoad> StartAsync(string name, ClassNetwork network, Checkout checkout) => await WarmUpAsync(
            new(name, await LedgerSystem.StartAsync(network, cancel)),
            checkout.IsNative ? WarmUpRounds : JitWarmUpRounds);

        async Task AddEtcdAsync(string key, string title, bool takesLock)
        {
            EtcdSystem system = new(etcd, takesLock);
            await system.OpenAccountsAsync();
            sides.Add(new(key, title, await WarmUpAsync(new(title, system), GrpcWarmUpRounds)));
        }

        async Task<CallerLoad> WarmUpAsync(CallerLoad load, int rounds)
        {
            Console.Error.WriteLine($"bench: warming up {load.Name}");
            await load.RunAsync(WarmUpCallers, options.Seconds * rounds, cancel);
            return load;
        }
    }

    private static async Task<List<CallerFigures>[]> MeasureAsync(
        BenchOptions options, List<CallerSide> sides, int callers, CancellationToken cancel)
    {
        List<CallerFigures>[] rounds = [.. sides.Select(_ => new List<CallerFigures>())];
        int[] order = [.. Enumerable.Range(0, sides.Count)];
        for (int round = 0; round < options.Rounds; round++)
        {
            foreach (int side in order)
            {
                rounds[side].Add(await sides[side].Load.RunAsync(callers, options.Seconds, cancel));
            }

            Array.Reverse(order);
        }

        return rounds;
    }
}
