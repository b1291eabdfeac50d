using System.Text.Json;
using System.Text.Json.Serialization.Metadata;

namespace Blockchain.Infrastructure.Files;

/// <summary>Reads a stored JSON object that states its format in the member <c>version</c>.</summary>
public static class VersionedJson
{
    /// <summary>Parses a document of the supported version.</summary>
    /// <param name="origin">Where it is stored, for messages.</param>
    /// <exception cref="StoreFaultException">It has another version.</exception>
    /// <exception cref="IntegrityException">It is malformed.</exception>
    public static T Parse<T>(string text, JsonTypeInfo<T> type, int version, string origin) =>
        Parse(text, type, version, version, origin);

    /// <summary>The same for a range of versions.</summary>
    public static T Parse<T>(string text, JsonTypeInfo<T> type, int oldest, int newest, string origin)
    {
        try
        {
            using JsonDocument document = JsonDocument.Parse(text);
            int found = document.RootElement.GetProperty("version").GetInt32();
            return found >= oldest && found <= newest ? document.Deserialize(type)! : throw new StoreFaultException(
                $"{origin} has format {found}, and this program reads format {newest}. Upgrade the program.");
        }
        catch (Exception fault)
            when (fault is JsonException or KeyNotFoundException or InvalidOperationException or FormatException)
        {
            throw new IntegrityException(-1, $"{origin} is damaged: it is not the expected JSON document");
        }
    }
}
