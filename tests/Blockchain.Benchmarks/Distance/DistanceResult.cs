using System.Globalization;
using Blockchain.Infrastructure.Text;

namespace Blockchain.Benchmarks.Distance;

/// <summary>The round trip through the proxy, sampled throughout the run.</summary>
internal sealed record ProbeResult(double P50Ms, double P99Ms, double WorstMs)
{
    public static ProbeResult Of(List<double> times) => new(
        Math.Round(Stats.Median(times), 1), Math.Round(times.Order().ElementAt(times.Count * 99 / 100), 1),
        Math.Round(times.Max(), 1));
}

/// <summary>The report of <c>scripts/bench --distance</c>. A baseline that was skipped is null.</summary>
/// <param name="There">The last release, or the program of <c>--against</c>.</param>
internal sealed record DistanceResult(
    int Followers, double DistanceMs, ProbeResult Proxy, SystemResult Here, SystemResult? There,
    SystemResult? PostgresLock, SystemResult? PostgresProcedure)
{
    public const int DefaultFollowers = 60;

    private const double TargetDistanceMs = 100;
    private const double ProxyTolerance = 0.05;
    private const double ProxyToleranceMs = 5;

    private static readonly (string Title, Func<SystemResult, CaseResult> Read)[] Cases =
    [
        ("alone", system => system.Alone),
        ("beside one", system => system.BesideOne),
        ("again", system => system.Again),
        ("all at once", system => system.AllAtOnce),
        ("trickle", system => system.Trickle),
        ("trickle and freeze", system => system.TrickleAndFreeze),
    ];

    // These lie outside the noise. docs/speed.md compares the medians with the stricter targets.
    private static readonly (string Title, Func<SystemResult, double> Read, double Limit)[] Limits =
    [
        ("alone", system => system.Alone.Worst, 3.5),
        ("all at once, worst", system => system.AllAtOnce.Worst, 50),
        ("trickle and freeze, median", system => system.TrickleAndFreeze.Median, 3),
        ("trickle and freeze, worst", system => system.TrickleAndFreeze.Worst, 12),
    ];

    /// <summary>Whether the run has the size and distance for which the targets are set.</summary>
    public bool HasTargets => Followers == DefaultFollowers && DistanceMs == TargetDistanceMs;

    /// <summary>Why the run fails: exceeded limits, or a proxy whose delay was wrong.</summary>
    public IEnumerable<string> Failures
    {
        get
        {
            if (Math.Abs(Proxy.P50Ms - DistanceMs) > Math.Max(ProxyToleranceMs, ProxyTolerance * DistanceMs))
            {
                yield return $"the proxy's round trip was {Format(Proxy.P50Ms)} ms. The machine may be overloaded.";
            }

            foreach ((string title, Func<SystemResult, double> read, double limit) in HasTargets ? Limits : [])
            {
                if (read(Here) > limit)
                {
                    yield return $"{title}: {Format(read(Here))} round trips, above the limit of {Format(limit)}.";
                }
            }
        }
    }

    /// <param name="thereName">What to call <see cref="There"/>.</param>
    public IEnumerable<string> Lines(string thereName)
    {
        (string Name, SystemResult? Result)[] systems =
        [
            ("this program", Here), (thereName, There), (DistanceRun.LockName, PostgresLock),
            (DistanceRun.ProcedureName, PostgresProcedure),
        ];
        TextTable table = new("case", "system", ">median", ">worst", ">views", ">kB/payment");
        foreach ((string title, Func<SystemResult, CaseResult> read) in Cases.Concat(BurstCases()))
        {
            foreach ((string name, SystemResult? result) in systems.Where(system => system.Result is not null))
            {
                CaseResult row = read(result!);
                table.Add(
                    ReferenceEquals(result, Here) ? title : string.Empty, name, Format(row.Median), Format(row.Worst),
                    row.Views?.ToString(CultureInfo.InvariantCulture) ?? "-", Format(row.KbPerPayment));
            }
        }

        return
        [
            $"{Followers} followers at {DistanceMs} ms; latency in round trips",
            .. table.Lines(),
            $"the proxy's round trip: p50 {Format(Proxy.P50Ms)} ms, p99 {Format(Proxy.P99Ms)} ms, "
                + $"worst {Format(Proxy.WorstMs)} ms",
        ];
    }

    private IEnumerable<(string Title, Func<SystemResult, CaseResult> Read)> BurstCases()
    {
        for (int i = 0; i < Here.Bursts.Length && Here.Bursts.Length > 1; i++)
        {
            int burst = i;
            yield return ($"burst {burst + 1}", system => system.Bursts[burst]);
        }
    }

    private static string Format(double value) => value.ToString("F1", CultureInfo.InvariantCulture);
}
