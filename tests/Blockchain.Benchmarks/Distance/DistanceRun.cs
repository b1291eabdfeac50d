using System.Text.Json;
using Blockchain.Benchmarks.Classes;
using Blockchain.Benchmarks.Network;
using Blockchain.Benchmarks.Peers;
using Blockchain.Hosting.Commands.Processes;
using Blockchain.Infrastructure;

namespace Blockchain.Benchmarks.Distance;

/// <summary>The options of <c>scripts/bench --distance</c>.</summary>
/// <param name="Release">The last release, if it is a baseline.</param>
internal sealed record DistanceOptions(TimeSpan RoundTrip, int Payers, bool Postgres, Checkout? Release, int Bursts);

/// <summary><c>scripts/bench --distance</c>: followers far from their bank, beside baselines at the same distance.
/// </summary>
internal sealed class DistanceRun(DistanceOptions options, string data, DelayLine line)
{
    public const string LockName = "PostgreSQL, caller locks";
    public const string ProcedureName = "PostgreSQL, procedure";

    public static async Task<int> RunAsync(
        DistanceOptions options, string data, Checkout? other, bool asJson, CancellationToken cancel)
    {
        if (!ChildProcess.CanPause || (options.Postgres && !PostgresServer.IsInstalled))
        {
            throw new CliException(
                ExitCode.Failed, "this benchmark needs Linux, and PostgreSQL (Debian: postgresql) or --peers none.");
        }

        // The processes are killed, so they leave their diagnostic sockets behind. This directory is deleted.
        Environment.SetEnvironmentVariable("TMPDIR", data);
        using DelayLine line = new(options.RoundTrip);
        string thereName = other is null ? $"release {Checkout.ReleaseVersion}" : "the other program";
        DistanceResult result =
            await new DistanceRun(options, data, line).MeasureAsync(other ?? options.Release, thereName, cancel);
        Console.Out.WriteLine(asJson
            ? JsonSerializer.Serialize(result, JsonSerializerOptions.Web)
            : string.Join(Environment.NewLine, result.Lines(thereName)));
        foreach (string failure in result.Failures)
        {
            Console.Error.WriteLine($"bench: {failure}");
        }

        return result.Failures.Any() ? ExitCode.Failed : ExitCode.Done;
    }

    private async Task<DistanceResult> MeasureAsync(Checkout? other, string otherName, CancellationToken cancel)
    {
        using CancellationTokenSource stop = new();
        Task<List<double>> probe = DelayProxy.ProbeAsync(line, stop.Token);
        SystemResult here;
        SystemResult? there;
        SystemResult?[] postgres = [null, null];
        try
        {
            here = await MeasureLedgerAsync("this program", Checkout.Own, cancel);
            there = other is null ? null : await MeasureLedgerAsync(otherName, other, cancel);
            if (options.Postgres)
            {
                // Both servers are nearly idle, so they run side by side to save time.
                await using PostgresPeer first = await PostgresPeer.StartAsync(Path.Combine(data, "lock"), cancel);
                await using PostgresPeer second = await PostgresPeer.StartAsync(Path.Combine(data, "call"), cancel);
                postgres = await Task.WhenAll(
                    MeasurePostgresAsync(first, callerLocks: true, cancel),
                    MeasurePostgresAsync(second, callerLocks: false, cancel));
            }
        }
        finally
        {
            await stop.CancelAsync();
        }

        return new DistanceResult(
            options.Payers, options.RoundTrip.TotalMilliseconds, ProbeResult.Of(await probe), here, there, postgres[0],
            postgres[1]);
    }

    private async Task<SystemResult> MeasureLedgerAsync(string name, Checkout checkout, CancellationToken cancel)
    {
        string kind = checkout.IsNative ? "native" : ".NET runtime";
        Console.Error.WriteLine($"bench: starting {options.Payers} followers of {name} ({kind})");
        await using ClassNetwork network = new(checkout, Path.Combine(data, Path.GetRandomFileName()));
        await network.StartBankAsync(cancel, DistantLedger.Deposit);
        using DelayProxy proxy = new(line, network.Bank.Port);
        using DistantLedger ledger = new(network);
        await ledger.StartFollowersAsync(options.Payers, proxy.Port, cancel);
        return await new DistanceCases(name, ledger, proxy, options).RunAsync(cancel);
    }

    private async Task<SystemResult> MeasurePostgresAsync(PostgresPeer peer, bool callerLocks, CancellationToken cancel)
    {
        using DelayProxy proxy = new(line, peer.Port);
        using DistantPostgres postgres = new(peer, callerLocks);
        await postgres.ConnectAsync(options.Payers, proxy.Port, cancel);
        return await new DistanceCases(callerLocks ? LockName : ProcedureName, postgres, proxy, options)
            .RunAsync(cancel);
    }
}
