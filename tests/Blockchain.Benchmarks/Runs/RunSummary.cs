using System.Text.Json;
using Blockchain.Benchmarks.Classes;
using Blockchain.Host.Terminal;

namespace Blockchain.Benchmarks.Runs;

/// <summary>The median and range of every number that several runs of a benchmark have reported.</summary>
internal sealed class RunSummary
{
    private readonly OrderedDictionary<(string Case, string Figure), List<double>> _values = [];

    /// <summary>Adds a run's JSON lines, each an object or an array of them. An object is a case, which its position
    /// and its text fields identify.</summary>
    public void Add(IEnumerable<string> lines)
    {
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
    }

    public IEnumerable<string> Lines(bool asJson)
    {
        IEnumerable<Row> rows = _values.Select(each => new Row(
            each.Key.Case, each.Key.Figure, Stats.Median(each.Value), each.Value.Min(), each.Value.Max(), each.Value));
        if (asJson)
        {
            return rows.Select(row => JsonSerializer.Serialize(row, JsonSerializerOptions.Web));
        }

        TextTable table = new("case", "figure", ">median", ">min", ">max", ">runs");
        foreach (Row row in rows)
        {
            double[] values = [row.Median, row.Min, row.Max, row.Values.Count];
            table.Add([row.Case, row.Figure, .. values.Select(ClassCommand.Format)]);
        }

        return table.Lines();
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

    private sealed record Row(string Case, string Figure, double Median, double Min, double Max, List<double> Values);
}
