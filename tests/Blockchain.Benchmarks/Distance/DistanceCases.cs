using System.Diagnostics;
using Blockchain.Infrastructure;

namespace Blockchain.Benchmarks.Distance;

/// <summary>One case. Latencies are in round trips, and traffic includes that of idle payers.</summary>
internal sealed record CaseResult(double Median, double Worst, int? Views, double KbPerPayment);

/// <summary>All cases of one system.</summary>
/// <param name="Alone">One payer pays while all others are idle.</param>
/// <param name="BesideOne">A second one pays right afterward.</param>
/// <param name="Again">The second one pays several more times in a row.</param>
/// <param name="AllAtOnce">Of the <paramref name="Bursts"/>, the one whose worst latency is the median.</param>
/// <param name="Trickle">Everyone pays once, at random moments, on average one a second.</param>
/// <param name="TrickleAndFreeze">The same, and each payer freezes a second after its payment.</param>
internal sealed record SystemResult(
    CaseResult Alone, CaseResult BesideOne, CaseResult Again, CaseResult AllAtOnce, CaseResult Trickle,
    CaseResult TrickleAndFreeze, CaseResult[] Bursts);

/// <summary>Runs the cases on one system, with the same schedule for every system, and checks its balances.</summary>
internal sealed class DistanceCases(string name, IDistantSystem system, DelayProxy proxy, DistanceOptions options)
{
    private const int Repeats = 5;
    private static readonly TimeSpan AwakeAfterPaying = TimeSpan.FromSeconds(1);

    private readonly long[] _cents = new long[options.Payers];

    public async Task<SystemResult> RunAsync(CancellationToken cancel)
    {
        Random random = new(1);
        TimeSpan[] moments = [.. _cents.Select(_ => TimeSpan.FromSeconds(random.NextDouble() * options.Payers))];
        await system.SettleAsync(cancel);
        CaseResult alone = await MeasureAsync("alone", () => RepeatAsync(0, 1, cancel), cancel);
        CaseResult besideOne = await MeasureAsync("beside one", () => RepeatAsync(1, 1, cancel), cancel);
        CaseResult again = await MeasureAsync("again", () => RepeatAsync(1, Repeats, cancel), cancel);
        CaseResult[] bursts = new CaseResult[options.Bursts];
        for (int i = 0; i < bursts.Length; i++)
        {
            bursts[i] = await AllPayAsync("all at once", new TimeSpan[options.Payers], freezes: false, cancel);
        }

        SystemResult result = new(
            alone, besideOne, again, bursts.OrderBy(burst => burst.Worst).ElementAt(bursts.Length / 2),
            await AllPayAsync("trickle", moments, freezes: false, cancel),
            await AllPayAsync("trickle and freeze", moments, freezes: true, cancel), bursts);
        return await system.HasBalancesAsync(_cents, cancel)
            ? result
            : throw new CliException(ExitCode.Failed, $"the balances of {name} do not match its payments.");
    }

    private async Task<CaseResult> AllPayAsync(string title, TimeSpan[] moments, bool freezes, CancellationToken cancel)
    {
        await system.SettleAsync(cancel);
        return await MeasureAsync(title, () => Task.WhenAll(moments.Select(PayAtAsync)), cancel);

        async Task<double> PayAtAsync(TimeSpan moment, int payer)
        {
            await Task.Delay(moment, cancel);
            double roundTrips = await PayAsync(payer, cancel);
            if (freezes)
            {
                await Task.Delay(AwakeAfterPaying, cancel);
                await system.FreezeAsync(payer);
            }

            return roundTrips;
        }
    }

    private async Task<double[]> RepeatAsync(int payer, int count, CancellationToken cancel)
    {
        double[] times = new double[count];
        for (int i = 0; i < count; i++)
        {
            times[i] = await PayAsync(payer, cancel);
        }

        return times;
    }

    private async Task<double> PayAsync(int payer, CancellationToken cancel)
    {
        // Equal amounts would cancel out around the ring, and hide lost payments.
        int cents = payer + 1;
        _cents[payer] += cents;
        Stopwatch watch = Stopwatch.StartNew();
        await system.PayAsync(payer, cents, cancel);
        return watch.Elapsed / options.RoundTrip;
    }

    private async Task<CaseResult> MeasureAsync(string title, Func<Task<double[]>> pay, CancellationToken cancel)
    {
        (int? views, long bytes) = (await system.CountViewsAsync(cancel), proxy.Bytes);
        double[] times = await pay();
        double kilobytes = (proxy.Bytes - bytes) / 1e3;
        CaseResult result = new(
            Math.Round(Stats.Median(times), 1), Math.Round(times.Max(), 1),
            await system.CountViewsAsync(cancel) - views, Math.Round(kilobytes / times.Length, 1));
        Console.Error.WriteLine($"bench: {name}, {title}: median {result.Median:F1}, worst {result.Worst:F1}");
        return result;
    }
}
