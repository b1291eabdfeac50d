using System.Text.Json.Nodes;

namespace Blockchain.Lab.Programs;

/// <summary>Reads JSON numbers by value, because many languages write 3 as 3.0.</summary>
internal static class Numbers
{
    /// <summary>The integer that a value equals; null if there is none.</summary>
    public static long? Integer(JsonNode? value) =>
        value is JsonValue number && number.TryGetValue(out decimal exact) && decimal.IsInteger(exact)
        && exact is >= long.MinValue and <= long.MaxValue
            ? (long)exact
            : null;
}
