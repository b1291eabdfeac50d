using System.Text.Json;
using Blockchain.Core.Bytes;

namespace Blockchain.Hosting.Commands.Json;

/// <summary>Inspects JSON objects by value: white space, member order and escapes do not matter.</summary>
public static class JsonValues
{
    private const int MaxNameShown = 40;

    // Readers disagree on which of two equally named members counts, so a duplicate could show a forged value.
    private static readonly JsonDocumentOptions Strict = new() { AllowDuplicateProperties = false };

    /// <summary>Whether an object has a top-level member, optionally with a given string value.</summary>
    public static bool Has(ReadOnlySpan<byte> json, string name, string? value = null)
    {
        try
        {
            Utf8JsonReader reader = new(json);
            while (reader.Read())
            {
                if (reader is { TokenType: JsonTokenType.PropertyName, CurrentDepth: 1 }
                    && reader.ValueTextEquals(name))
                {
                    return value is null || (reader.Read() && reader.ValueTextEquals(value));
                }
            }

            return false;
        }
        catch (Exception fault) when (fault is JsonException or InvalidOperationException)
        {
            return false;
        }
    }

    /// <summary>Describes the first difference between two objects; null if they hold the same values.</summary>
    public static string? FindDifference(byte[] actual, byte[] expected)
    {
        if (actual.AsSpan().SequenceEqual(expected))
        {
            return null;
        }

        try
        {
            using JsonDocument found = JsonDocument.Parse(actual, Strict);
            using JsonDocument wanted = JsonDocument.Parse(expected);
            return FindDifference(found.RootElement, wanted.RootElement, string.Empty);
        }
        catch (Exception fault) when (fault is JsonException or InvalidOperationException or ArgumentException)
        {
            return "a member is duplicated or is not valid JSON";
        }
    }

    private static string? FindDifference(JsonElement actual, JsonElement expected, string path)
    {
        if (actual.ValueKind != JsonValueKind.Object || expected.ValueKind != JsonValueKind.Object)
        {
            return JsonElement.DeepEquals(actual, expected) ? null : $"{path} does not match the other values";
        }

        foreach (JsonProperty member in expected.EnumerateObject())
        {
            string? difference = actual.TryGetProperty(member.Name, out JsonElement value)
                ? FindDifference(value, member.Value, $"{path}.{member.Name}")
                : $"{path}.{member.Name} is missing";
            if (difference is not null)
            {
                return difference;
            }
        }

        return actual.EnumerateObject().Select(member => member.Name)
            .Where(name => !expected.TryGetProperty(name, out _))
            .Select(name => $"{path}.{Characters.Plain(string.Concat(name.EnumerateRunes().Take(MaxNameShown)))}")
            .Select(added => $"{added} was added")
            .FirstOrDefault();
    }
}
