using System.Text.Json;
using Blockchain.Infrastructure;

namespace Blockchain.Benchmarks.Runs;

/// <summary>The median and range of every number that several runs of a benchmark have reported.</summary>
internal sealed class RunSummary
{
    private readonly OrderedDictionary<(string Case, string Figure), List<double>> _values = [];
    private readonly List<int> _exitCodes = [];

    public IReadOnlyList<int> ExitCodes => _exitCodes;

    public IEnumerable<Row> Complete => Rows.Where(row => row.Values.Count == _exitCodes.Count);

    /// <summary>The figures that a run lacks, such as after a timeout. Their median could omit the worst run.</summary>
    public IEnumerable<Row> Incomplete => Rows.Where(row => row.Values.Count != _exitCodes.Count);

    private IEnumerable<Row> Rows => _values.Select(each => new Row(
        each.Key.Case, each.Key.Figure, Stats.Median(each.Value), each.Value.Min(), each.Value.Max(), each.Value));

    /// <summary>Adds a run's JSON lines, each an object or an array of them. An object is a case, which its position
    /// and its text fields identify. A run that exceeded a limit counts like any other.</summary>
    /// <returns>False if the run has no results, or failed an integrity check.</returns>
    public bool TryAdd(int exitCode, string[] lines)
    {
        if (lines.Length == 0 || exitCode == ExitCode.Integrity)
        {
            return false;
        }

        foreach ((int index, JsonElement json) in lines.SelectMany(Cases).Index())
        {
            string title = string.Join(", ", json.EnumerateObject()
                .Where(field => field.Value.ValueKind == JsonValueKind.String)
                .Select(field => $"{field.Name} {field.Value}").Prepend($"{index + 1}"));
            foreach ((string path, double value) in Numbers(json, string.Empty))
            {
                (string, string) key = (title, path.TrimStart('.'));
                _values.TryAdd(key, []);
                _values[key].Add(value);
            }
        }

        _exitCodes.Add(exitCode);
        return true;
    }

    private static JsonElement[] Cases(string line)
    {
        JsonElement json = JsonElement.Parse(line);
        return json.ValueKind == JsonValueKind.Array ? [.. json.EnumerateArray()] : [json];
    }

    private static IEnumerable<(string Path, double Value)> Numbers(JsonElement json, string path) =>
        json.ValueKind switch
        {
            JsonValueKind.Number => [(path, json.GetDouble())],
            JsonValueKind.Array => json.EnumerateArray().SelectMany((item, i) => Numbers(item, $"{path}[{i}]")),
            JsonValueKind.Object =>
                json.EnumerateObject().SelectMany(field => Numbers(field.Value, $"{path}.{field.Name}")),
            _ => [],
        };

    public sealed record Row(string Case, string Figure, double Median, double Min, double Max, List<double> Values);
}
