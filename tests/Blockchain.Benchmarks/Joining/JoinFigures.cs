using System.Text.Json;
using Blockchain.Benchmarks.Classes;
using Blockchain.Benchmarks.Tabs;
using Blockchain.Infrastructure.Text;

namespace Blockchain.Benchmarks.Joining;

/// <summary>The figures of <c>--join</c>, by name and length of the ledger.</summary>
internal sealed class JoinFigures
{
    private readonly OrderedDictionary<string, Dictionary<int, double>> _values = [];

    public TabFigures Targets { get; } = new();

    public void Add(string part, string figure, int blocks, double value)
    {
        _values.TryAdd($"{part}: {figure}", []);
        _values[$"{part}: {figure}"][blocks] = value;
    }

    /// <returns>NaN if it was not measured.</returns>
    public double Find(string part, string figure, int blocks) =>
        _values.GetValueOrDefault($"{part}: {figure}", []).GetValueOrDefault(blocks, double.NaN);

    /// <summary>The figures and then the targets, as two tables or two lines of JSON.</summary>
    public string Format(bool asJson)
    {
        IEnumerable<string> lines = asJson ? [JsonSerializer.Serialize(_values)] : Tabulate().Append(string.Empty);
        return string.Join(Environment.NewLine, lines.Append(Targets.Format(asJson)));
    }

    private IEnumerable<string> Tabulate()
    {
        int[] lengths = [.. _values.Values.SelectMany(row => row.Keys).Distinct().Order()];
        TextTable table = new(["blocks", .. lengths.Select(blocks => $">{ClassCommand.Format(blocks)}")]);
        foreach ((string name, Dictionary<int, double> row) in _values)
        {
            table.Add([name, .. lengths.Select(each => ClassCommand.Format(row.GetValueOrDefault(each, double.NaN)))]);
        }

        return table.Lines();
    }
}
