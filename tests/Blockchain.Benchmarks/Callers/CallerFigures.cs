namespace Blockchain.Benchmarks.Callers;

/// <summary>The results of one system, or their ratios to those of another.</summary>
/// <param name="CpuMs">The servers' CPU time per payment.</param>
/// <param name="Switches">The servers' context switches per payment.</param>
/// <param name="GeneratorCpuMs">The benchmark's own CPU time per payment, which the other two exclude.</param>
internal sealed record CallerFigures(
    double Tps, double P50Ms, double P99Ms, double CpuMs, double Switches, double GeneratorCpuMs)
{
    public static CallerFigures Median(IReadOnlyList<CallerFigures> rounds) =>
        Combine(figure => Stats.Median(rounds.Select(figure)));

    /// <summary>The medians of the ratios within each round.</summary>
    public static CallerFigures Ratio(IReadOnlyList<CallerFigures> rounds, IReadOnlyList<CallerFigures> baseline) =>
        Combine(figure => Stats.Median(rounds.Zip(baseline, (own, other) => figure(own) / figure(other))));

    private static CallerFigures Combine(Func<Func<CallerFigures, double>, double> of) => new(
        of(round => round.Tps), of(round => round.P50Ms), of(round => round.P99Ms), of(round => round.CpuMs),
        of(round => round.Switches), of(round => round.GeneratorCpuMs));
}
