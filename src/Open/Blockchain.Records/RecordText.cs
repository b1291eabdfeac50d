using System.Text.Encodings.Web;
using System.Text.Json;
using System.Text.Json.Nodes;

namespace Blockchain.Records;

/// <summary>A record's data as the text that stands on the chain: JSON in its short form, and a text as it
/// is.</summary>
public static class RecordText
{
    // A reader of the whole answer has its own levels above these; names that repeat mean something else to each
    // reader.
    private static readonly JsonDocumentOptions Strict = new() { MaxDepth = 32, AllowDuplicateProperties = false };

    // It never goes into HTML as it is.
    private static readonly JsonSerializerOptions Short =
        new() { Encoder = JavaScriptEncoder.UnsafeRelaxedJsonEscaping };

    /// <summary>What a text says: an object or a list when it is one in JSON, else the text itself.</summary>
    public static JsonNode Read(string text)
    {
        try
        {
            return text.AsSpan().TrimStart() is ['{' or '[', ..] && JsonNode.Parse(text, null, Strict) is { } data
                && Write(data) is not null
                ? data
                : JsonValue.Create(text);
        }
        catch (Exception fault) when (fault is JsonException or InvalidOperationException)
        {
            return JsonValue.Create(text);
        }
    }

    /// <summary>The text for data; null when it is neither a text nor an object nor a list.</summary>
    public static string? Write(JsonNode data)
    {
        try
        {
            return data.GetValueKind() switch
            {
                JsonValueKind.String => data.GetValue<string>(),
                JsonValueKind.Object or JsonValueKind.Array => data.ToJsonString(Short),
                _ => null,
            };
        }
        catch (InvalidOperationException)
        {
            // An escaped lone surrogate parses as JSON, but is not Unicode text.
            return null;
        }
    }
}
