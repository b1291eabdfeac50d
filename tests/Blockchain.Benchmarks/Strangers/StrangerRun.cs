using System.Diagnostics;
using System.Globalization;
using System.Net;
using System.Text.Json;
using Blockchain.Benchmarks.Network;
using Blockchain.Core.Bytes;
using Blockchain.Infrastructure.Http;

namespace Blockchain.Benchmarks.Strangers;

/// <summary>What a stranger did to a ledger that other machines can reach.</summary>
/// <param name="Connections">What it had open, as far as the bank allowed.</param>
/// <param name="Asked">Requests and new connections in a second.</param>
/// <param name="Transfer">Microseconds of a member's transfer: meanwhile, without it, and the ratio.</param>
/// <param name="Processor">Share of one processor that the bank used for it.</param>
/// <param name="MemoryBytes">By how much the bank's memory grew.</param>
/// <param name="JoinSeconds">How long the slowest newcomer from another address took to become a member, the start of
/// its process included.</param>
internal sealed record StrangerResult(
    int Connections, double Asked, Compared Transfer, double Processor, long MemoryBytes, double JoinSeconds)
{
    /// <summary>How much longer a transfer may take.</summary>
    public const double MostRatio = 2;

    private const double MiB = 1 << 20;

    /// <summary>For people.</summary>
    public IEnumerable<string> Lines() =>
    [
        Text($"one stranger, {Connections:N0} connections, {Asked:N0} requests and new connections a second"),
        Text($"  a transfer takes {Transfer.Rate:N0} us, without the stranger {Transfer.Peer:N0} us, ")
            + Text($"ratio {Transfer.Ratio:0.00}, at most {MostRatio:0.00} is allowed"),
        Text($"  the bank uses {Processor * 100:0} % of a processor and {MemoryBytes / MiB:0} MiB more"),
        Text($"  newcomers from another address are members after {JoinSeconds:0.0} s at most"),
    ];

    /// <summary>One object on one line, for programs.</summary>
    public string ToJson() => JsonSerializer.Serialize(this, JsonSerializerOptions.Web);

    private static string Text(FormattableString text) => text.ToString(CultureInfo.InvariantCulture);
}

/// <summary>Has two members pay one another, in turns with and without a stranger who bothers their bank.</summary>
/// <param name="tell">Takes what is being done, for people.</param>
internal sealed class StrangerRun(BenchOptions options, int connections, int rate, Action<string> tell)
{
    private const int Members = 2;

    /// <summary>Measures. Transfers that fail, and newcomers who are kept out, end it with a fault.</summary>
    public async Task<StrangerResult> RunAsync(CancellationToken cancellation)
    {
        await using BenchNetwork network = await BenchNetwork.StartAsync(
            Checkout.Own, options with { Tls = true }, Members, batch: 1, cancellation);
        using IBankApi api = Rest.Bank(network.Bank);
        _ = Hash.TryParse((await api.GetLedgerAsync(0, 1, cancellation)).Blocks[0].Hash, out Hash ledger);
        IPEndPoint bank = new(IPAddress.Loopback, network.Bank.Port);
        tell("warming up");
        await TransferAsync(network, cancellation);
        long memory = network.Processes.First().Usage().MemoryBytes;
        List<(double, double)> transfers = [];
        List<double> asked = [];
        List<double> processor = [];
        double slowest = 0;
        for (int round = 1; round <= options.Rounds; round++)
        {
            tell($"round {round} of {options.Rounds}");
            (double usual, double quiet) = await TransferAsync(network, cancellation);
            await using Stranger stranger = new(bank, ledger, connections, rate);
            stranger.Start();
            await StandBackAsync(cancellation);
            Stopwatch watch = Stopwatch.StartNew();
            slowest = Math.Max(slowest, await JoinAsync(network, round, cancellation));
            (double bothered, double busy) = await TransferAsync(network, cancellation);
            asked.Add(stranger.Asked / watch.Elapsed.TotalSeconds);
            transfers.Add((bothered, usual));
            processor.Add(busy - quiet);
        }

        return new StrangerResult(
            connections, Stats.Median(asked), Compared.Of(transfers), Stats.Median(processor),
            network.Processes.First().Usage().MemoryBytes - memory, slowest);
    }

    // The stranger is on another machine: here it must not take the processors from bank and members. On Linux each
    // thread has a priority of its own.
    private static async Task StandBackAsync(CancellationToken cancellation)
    {
        string[] threads = [.. Directory.EnumerateDirectories("/proc/self/task").Select(Path.GetFileName)!];
        using Process renice = Process.Start(
            new ProcessStartInfo("renice", ["-n", "19", "-p", .. threads]) { RedirectStandardOutput = true })!;
        await renice.StandardOutput.ReadToEndAsync(cancellation);
        await renice.WaitForExitAsync(cancellation);
    }

    /// <returns>The median time of a transfer, and the share of a processor that the bank used meanwhile.</returns>
    private async Task<(double Us, double Processor)> TransferAsync(
        BenchNetwork network, CancellationToken cancellation)
    {
        Stopwatch watch = Stopwatch.StartNew();
        TimeSpan before = network.Processes.First().Usage().Processor;
        double us = (await network.Loads[0].LatencyAsync(options.LatencySamples, cancellation)).P50;
        return (us, (network.Processes.First().Usage().Processor - before) / watch.Elapsed);
    }

    private static async Task<double> JoinAsync(BenchNetwork network, int round, CancellationToken cancellation)
    {
        Stopwatch watch = Stopwatch.StartNew();
        await using LoadProcess newcomer = network.StartLoad([$"newcomer-{round}"], batch: 1);
        await newcomer.JoinAsync(cancellation);
        return watch.Elapsed.TotalSeconds;
    }
}
