using System.Text.Json;
using Blockchain.Benchmarks.Classes;
using Blockchain.Infrastructure.Text;

namespace Blockchain.Benchmarks.Callers;

/// <summary>A system in the report.</summary>
/// <param name="Key">Its JSON field, in Pascal case.</param>
internal sealed record CallerSide(string Key, string Title, CallerLoad Load);

/// <summary>The report for one number of callers.</summary>
/// <param name="Sides">This program, followed by its baselines.</param>
/// <param name="Rounds">The figures of each side.</param>
internal sealed record CallerResult(
    int Callers, string? EtcdVersion, IReadOnlyList<(string Key, string Title)> Sides, List<CallerFigures>[] Rounds)
{
    private IEnumerable<(string Key, string Title, CallerFigures Figures)> Rows =>
    [
        .. Sides.Zip(Rounds, (side, rounds) =>
            (JsonNamingPolicy.CamelCase.ConvertName(side.Key), side.Title, CallerFigures.Median(rounds))),
        .. Sides.Zip(Rounds, (side, rounds) =>
            ($"over{side.Key}", $"here/{side.Title}", CallerFigures.Ratio(Rounds[0], rounds))).Skip(1),
    ];

    public string ToJson()
    {
        OrderedDictionary<string, object?> json = new() { ["callers"] = Callers, ["etcdVersion"] = EtcdVersion };
        foreach ((string key, _, CallerFigures figures) in Rows)
        {
            json.Add(key, figures);
        }

        // These fields exist without --against too.
        json.TryAdd("there", null);
        json.TryAdd("overThere", null);
        return JsonSerializer.Serialize(json, JsonSerializerOptions.Web);
    }

    public string ToTable()
    {
        TextTable table = new(
            $"callers: {Callers}", ">payments/s", ">p50 ms", ">p99 ms", ">CPU ms", ">switches", ">generator CPU ms");
        foreach ((_, string title, CallerFigures row) in Rows)
        {
            double[] values = [row.Tps, row.P50Ms, row.P99Ms, row.CpuMs, row.Switches, row.GeneratorCpuMs];
            table.Add([title, .. values.Select(ClassCommand.Format)]);
        }

        return string.Join(Environment.NewLine, table.Lines());
    }
}
