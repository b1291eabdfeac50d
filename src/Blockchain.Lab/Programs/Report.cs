using System.Globalization;
using System.Text.Json.Nodes;

namespace Blockchain.Lab.Programs;

/// <summary>A client's part of a snapshot, as its node reports it.</summary>
/// <param name="Channels">The amounts in flight, by sender. An empty channel may be missing.</param>
internal sealed record Report(long Id, long Balance, IReadOnlyDictionary<int, long[]> Channels)
{
    /// <summary>What a report looks like.</summary>
    public const string Example = """{"id":1,"balance":6,"channels":{"1":[2,2]}}""";

    /// <summary>Reads one; null if the value has another form.</summary>
    /// <param name="clients">How many clients there are.</param>
    public static Report? Read(JsonNode value, int clients)
    {
        if (value is not JsonObject report || report.Any(field => field.Key is not ("id" or "balance" or "channels"))
            || Numbers.Integer(report["id"]) is not { } id || Numbers.Integer(report["balance"]) is not { } balance
            || report["channels"] is not (null or JsonObject))
        {
            return null;
        }

        SortedDictionary<int, long[]> channels = [];
        foreach ((string key, JsonNode? list) in report["channels"] as JsonObject ?? [])
        {
            long?[] amounts = [.. (list as JsonArray ?? []).Select(Numbers.Integer)];
            if (!int.TryParse(key, NumberStyles.None, CultureInfo.InvariantCulture, out int from) || from < 1
                || from > clients || list is not (null or JsonArray) || amounts.Contains(null)
                || !channels.TryAdd(from, [.. amounts.OfType<long>()]))
            {
                return null;
            }
        }

        return new Report(id, balance, channels);
    }

    /// <summary>The amounts in flight from one client.</summary>
    public long[] From(int client) => Channels.GetValueOrDefault(client, []);

    /// <summary>For example, "balance 6, from 1: [2,2]".</summary>
    public override string ToString() => $"balance {Balance}" + string.Concat(Channels
        .Where(one => one.Value.Length > 0).Select(one => $", from {one.Key}: [{string.Join(',', one.Value)}]"));
}
