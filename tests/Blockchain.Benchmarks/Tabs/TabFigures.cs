using System.Text.Json.Nodes;
using Blockchain.Benchmarks.Classes;
using Blockchain.Infrastructure.Text;

namespace Blockchain.Benchmarks.Tabs;

/// <summary>Figures of the browser client's benchmarks, and the targets that were missed.</summary>
internal sealed class TabFigures
{
    private readonly TextTable _table = new("figure", ">value", "limit");
    private readonly JsonObject _json = [];
    private readonly JsonArray _missed = [];

    public TabFigures() => _json["missed"] = _missed;

    public bool AreMet => _missed.Count == 0;

    public void Add(string key, string title, double value, string target = "", bool isMet = true)
    {
        _json[key] = value;
        _table.Add(title, ClassCommand.Format(value), isMet ? target : $"{target}: MISSED");
        if (!isMet)
        {
            _missed.Add(key);
        }
    }

    public void Fail(string stage)
    {
        _table.Add(stage, "-", "FAILED");
        _missed.Add(stage);
    }

    public string Format(bool asJson) =>
        asJson ? _json.ToJsonString() : string.Join(Environment.NewLine, _table.Lines());
}
