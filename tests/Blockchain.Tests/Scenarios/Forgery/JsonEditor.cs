using System.Text.Json.Nodes;

namespace Blockchain.Tests.Scenarios.Forgery;

/// <summary>Changes one value anywhere in a JSON object.</summary>
internal static class JsonEditor
{
    private static readonly string[] Boundaries =
    [
        "null", "true", "-1", "0", "1", "65536", "2147483647", "9223372036854775807", "[]", "[null]", "{}", "\"\"",
        "\"0.00\"", "\"-1.00\"", "\"92233720368547758.07\"", "\"9223372036854775807\"", $"\"04{new string('0', 128)}\"",
    ];

    /// <summary>Removes a member or element, or gives it a boundary value or the donor's value.</summary>
    /// <returns>The change, in words.</returns>
    public static string Edit(JsonNode root, JsonNode donor, Random random)
    {
        (JsonNode parent, int place, JsonNode? other) = random.GetItems(Slots(root, donor).ToArray(), 1)[0];
        string name = $"{parent.GetPath()}.{(parent as JsonObject)?.GetAt(place).Key ?? $"{place}"}";
        int choice = random.Next(8);
        if (choice == 0)
        {
            (parent as JsonObject)?.RemoveAt(place);
            (parent as JsonArray)?.RemoveAt(place);
            return $"remove {name}";
        }

        parent[place] = choice < 5 ? other?.DeepClone() : JsonNode.Parse(random.GetItems(Boundaries, 1)[0]);
        return $"replace {name}";
    }

    private static IEnumerable<(JsonNode Parent, int Place, JsonNode? Donor)> Slots(JsonNode? node, JsonNode? donor)
    {
        IEnumerable<JsonNode?> others = node switch
        {
            JsonObject members => members.Select(member => (donor as JsonObject)?[member.Key]),
            JsonArray elements => elements.Select((_, i) => (donor as JsonArray)?.ElementAtOrDefault(i)),
            _ => [],
        };
        return others.SelectMany((other, i) => Slots(node![i], other).Prepend((node, i, other)));
    }
}
