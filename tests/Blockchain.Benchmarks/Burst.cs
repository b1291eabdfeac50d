using System.Diagnostics;

namespace Blockchain.Benchmarks;

/// <summary>One transfer by every client, all started at the same moment.</summary>
/// <param name="Tps">Successful transfers per second, until the last one ended.</param>
internal sealed record Burst(int Paid, double Tps, double P50Ms, double P99Ms)
{
    /// <summary>Runs bursts one after another, and reports the medians and the lowest number that paid.</summary>
    /// <param name="pay">Pays for a client, numbered from 0, and returns whether that succeeded.</param>
    public static async Task<Burst> MeasureAsync(int clients, int rounds, Func<int, Task<bool>> pay)
    {
        List<Burst> all = [];
        while (all.Count < rounds)
        {
            Stopwatch watch = Stopwatch.StartNew();
            (bool IsPaid, long Ticks)[] transfers = await Task.WhenAll(
                Enumerable.Range(0, clients).Select(async client => (await pay(client), watch.ElapsedTicks)));
            int paid = transfers.Count(transfer => transfer.IsPaid);
            long[] ticks = [.. transfers.Select(transfer => transfer.Ticks)];
            all.Add(new Burst(
                paid, paid * 1e6 / Stats.Microseconds(ticks.Max()), Stats.Percentile(ticks, 0.5) / 1e3,
                Stats.Percentile(ticks, 0.99) / 1e3));
        }

        return new Burst(
            all.Min(each => each.Paid), Stats.Median(all.Select(each => each.Tps)),
            Stats.Median(all.Select(each => each.P50Ms)), Stats.Median(all.Select(each => each.P99Ms)));
    }
}
