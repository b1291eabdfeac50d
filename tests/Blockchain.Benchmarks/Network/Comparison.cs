using System.Globalization;
using System.Text.Json;
using Blockchain.Core;
using Blockchain.Infrastructure;
using Blockchain.Infrastructure.Text;
using Microsoft.Extensions.Logging;

namespace Blockchain.Benchmarks.Network;

/// <summary>What two networks did under the same load, in transfers per second.</summary>
/// <param name="Unbatched">One transfer per critical section.</param>
/// <param name="Batched">The whole queue per critical section.</param>
internal sealed record ComparisonResult(int Clients, Compared Unbatched, Compared Batched)
{
    /// <summary>For people.</summary>
    /// <param name="here">What to call the first side.</param>
    /// <param name="there">What to call the other.</param>
    public IEnumerable<string> Lines(string here, string there)
    {
        TextTable table = new($"{Clients} clients, transfers per second", $">{here}", $">{there}", ">ratio");
        Add("one per critical section", Unbatched);
        Add("whole queue per critical section", Batched);
        return table.Lines();

        void Add(string title, Compared compared) => table.Add(
            title, Text($"{compared.Rate:N0}"), Text($"{compared.Peer:N0}"), Text($"{compared.Ratio:0.00}"));
    }

    /// <summary>One object on one line, for programs.</summary>
    public string ToJson() => JsonSerializer.Serialize(this, JsonSerializerOptions.Web);

    private static string Text(FormattableString text) => text.ToString(CultureInfo.InvariantCulture);
}

/// <summary>Measures this checkout beside another one, or with TLS beside itself without. Both networks stand all the
/// time and pay in turns, so that whatever else the machine does falls on both.</summary>
/// <param name="tell">Takes what is being done, for people.</param>
internal sealed class Comparison(BenchOptions options, int clients, Checkout other, Action<string> tell)
{
    private const string Here = "here";

    /// <summary>Measures with one transfer per critical section, then with whole queues.</summary>
    /// <exception cref="CliException">The ledgers of one side are not good and equal.</exception>
    public async Task<ComparisonResult> RunAsync(CancellationToken cancellation) => new(
        clients,
        await RunAsync(1, BenchOptions.Unbatched(clients), cancellation),
        await RunAsync(Limits.RequestTransfers, BenchOptions.Batched(clients), cancellation));

    private async Task<Compared> RunAsync(int batch, Load load, CancellationToken cancellation)
    {
        await using BenchNetwork here = await StartAsync(Checkout.Own, Here, batch, cancellation);
        await using BenchNetwork there = await StartAsync(other, "there", batch, cancellation);
        tell($"{clients} clients, up to {batch} transfers per critical section, warming up");
        await here.WarmUpAsync(load, options.Seconds / 2, options.MostWindows, cancellation);
        await there.WarmUpAsync(load, options.Seconds / 2, options.MostWindows, cancellation);
        List<(double, double)> rounds = [];
        for (int round = 1; round <= options.Rounds; round++)
        {
            tell($"{clients} clients, up to {batch} transfers per critical section, round {round} of {options.Rounds}");
            rounds.Add((await MeasureAsync(here), await MeasureAsync(there)));
        }

        bool areGood = (await here.EndAsync(cancellation)).AreEqual & (await there.EndAsync(cancellation)).AreEqual;
        return areGood
            ? Compared.Of(rounds)
            : throw new CliException(ExitCode.Integrity, "one side has an invalid or differing ledger.");

        async Task<double> MeasureAsync(BenchNetwork network)
        {
            await network.RampAsync(load, batch == 1 ? 1 : load.Depth, cancellation);
            double rate = (await network.MeasureAsync(options.Seconds, cancellation)).Rate;
            await network.StopAsync(cancellation);
            return rate;
        }
    }

    private Task<BenchNetwork> StartAsync(
        Checkout checkout, string side, int batch, CancellationToken cancellation)
    {
        BenchOptions own = options with
        {
            Data = Path.Combine(options.Data, $"{side}-{clients}-{batch}"), Tls = options.Tls && side == Here,
            LogLevel = options.Logging && side != Here ? LogLevel.Warning : options.LogLevel,
        };
        return BenchNetwork.StartAsync(checkout, own, clients, batch, cancellation);
    }
}
