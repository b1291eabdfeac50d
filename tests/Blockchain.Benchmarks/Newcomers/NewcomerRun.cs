using System.Diagnostics;
using System.Text.Json;
using Blockchain.Benchmarks.Classes;
using Blockchain.Benchmarks.Distance;
using Blockchain.Benchmarks.Downloads;
using Blockchain.Benchmarks.Growth;
using Blockchain.Benchmarks.Network;
using Blockchain.Infrastructure;

namespace Blockchain.Benchmarks.Newcomers;

/// <summary><c>scripts/bench --newcomer</c>: a member pays while a new client downloads the ledger over a slow link.
/// </summary>
internal sealed class NewcomerRun(ClassNetwork network, string slowBank, CancellationToken cancel)
{
    /// <summary>A longer download would exceed the launcher's start timeout.</summary>
    public const int MaxBlocks = 50_000;

    public const int LinkKilobits = 500;

    private const int Member = 0;
    private const int Newcomer = 1;
    private const int ViewChanges = 5;
    private const string Payee = "client-1";

    // An unpaced member would add blocks faster than the link can carry them.
    private static readonly TimeSpan PaymentInterval = TimeSpan.FromMilliseconds(50);
    private static readonly TimeSpan WarmUp = TimeSpan.FromSeconds(3);

    /// <param name="other">The program of <c>--against</c>; null for the last release, if it is built.</param>
    public static async Task<int> RunAsync(
        string data, int blocks, Checkout? other, bool asJson, CancellationToken cancel)
    {
        // The processes are killed, so they leave their diagnostic sockets behind. This directory is deleted.
        Environment.SetEnvironmentVariable("TMPDIR", data);
        List<NewcomerResult> results = [await MeasureAsync("this program", Checkout.Own, data, blocks, cancel)];
        if ((other ?? Checkout.Release) is { } baseline)
        {
            string name = other is null ? $"release {Checkout.ReleaseVersion}" : "the other program";
            results.Add(await MeasureAsync(name, baseline, data, blocks, cancel));
        }

        string title = $"a member pays while a newcomer downloads {blocks} blocks at {LinkKilobits} kbit/s";
        Console.Out.WriteLine(asJson
            ? JsonSerializer.Serialize(results, JsonSerializerOptions.Web)
            : string.Join(Environment.NewLine, NewcomerResult.Lines(results).Prepend(title)));
        if (results[0].FindFailure() is not { } failure)
        {
            return ExitCode.Done;
        }

        Console.Error.WriteLine($"bench: {failure}");
        return ExitCode.Failed;
    }

    private static async Task<NewcomerResult> MeasureAsync(
        string name, Checkout checkout, string data, int blocks, CancellationToken cancel)
    {
        Console.Error.WriteLine($"bench: starting {name} on a ledger of {blocks} blocks");
        string folder = Path.Combine(data, Path.GetRandomFileName());
        using (GrowthLedger ledger = GrowthLedger.Create(folder, blocks, cancel))
        {
            await File.WriteAllTextAsync(ledger.BankFolder.Key, ledger.BankKeys.ExportPem(), cancel);
        }

        await using ClassNetwork network = new(checkout, folder);
        await network.StartBankAsync(cancel);
        await network.AddAsync(1, follow: false, cancel);
        using DelayLine line = new(TimeSpan.Zero);
        SharedLink link = new(LinkKilobits * 1_000 / 8.0);
        using DelayProxy proxy = new(line, network.Bank.Port, link);
        return await new NewcomerRun(network, $"http://127.0.0.1:{proxy.Port}", cancel).MeasureAsync(name, link);
    }

    private async Task<NewcomerResult> MeasureAsync(string name, SharedLink link)
    {
        await PayUntilAsync(Task.Delay(WarmUp, cancel));
        Stopwatch watch = Stopwatch.StartNew();
        Task<bool> joining = JoinAndPayAsync();
        PaymentTimes with = await PayUntilAsync(joining);
        (bool hasPaid, TimeSpan taken, double megabytes) = (await joining, watch.Elapsed, link.Bytes / 1e6);
        double? viewChangeMs = hasPaid ? await MeasureViewChangeAsync() : null;

        // The first payment waits until the bank has dropped the newcomer.
        await network.Client(Newcomer).KillAsync();
        await PayUntilAsync(Task.Delay(WarmUp, cancel));
        PaymentTimes without = await PayUntilAsync(Task.Delay(taken, cancel));
        return new NewcomerResult(name, hasPaid, taken.TotalSeconds, megabytes, with, without, viewChangeMs);
    }

    private async Task<bool> JoinAndPayAsync()
    {
        try
        {
            await network.AddAsync(1, slowBank, [], cancel);
            return await network.PayAsync(Newcomer, cancel, Payee);
        }
        catch (CliException failure)
        {
            Console.Error.WriteLine($"bench: {failure.Message}");
            return false;
        }
    }

    /// <summary>The median time that the newcomer, now current, needs to join again over the same link.</summary>
    private async Task<double> MeasureViewChangeAsync()
    {
        double[] times = new double[ViewChanges];
        for (int i = 0; i < times.Length; i++)
        {
            times[i] = (await network.RestartAsync(Newcomer, slowBank, cancel)).TotalMilliseconds;
        }

        return Stats.Median(times);
    }

    private async Task<PaymentTimes> PayUntilAsync(Task end)
    {
        PaymentTimes times = new(0, 0, 0);
        using PeriodicTimer pace = new(PaymentInterval);
        do
        {
            Stopwatch watch = Stopwatch.StartNew();
            bool isPaid = await network.PayAsync(Member, cancel, Payee);
            times = new PaymentTimes(
                times.Payments + 1, times.Failed + (isPaid ? 0 : 1),
                Math.Max(times.SlowestMs, watch.Elapsed.TotalMilliseconds));
        }
        while (!end.IsCompleted && await pace.WaitForNextTickAsync(cancel));

        return times;
    }
}
