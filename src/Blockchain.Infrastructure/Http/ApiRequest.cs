using System.Globalization;
using System.Text.Json;
using System.Text.Json.Serialization.Metadata;
using Microsoft.Extensions.Primitives;

namespace Blockchain.Infrastructure.Http;

/// <summary>A request to a handler that runs both in a web server and in a browser tab.</summary>
public abstract class ApiRequest
{
    public abstract IEnumerable<KeyValuePair<string, StringValues>> Query { get; }

    public abstract IEnumerable<KeyValuePair<string, StringValues>> Headers { get; }

    /// <summary>Whether the body is declared as JSON, or is empty.</summary>
    public abstract bool IsJson { get; }

    public abstract CancellationToken Aborted { get; }

    /// <param name="maxBytes">Null for the host's default limit.</param>
    public abstract ValueTask<JsonElement> ReadJsonAsync(int? maxBytes = null);

    public abstract Task<byte[]> ReadBytesAsync(int maxBytes);

    /// <exception cref="FormatException">The body is not such a value.</exception>
    public async Task<T> ReadAsync<T>(JsonTypeInfo<T> type, int? maxBytes = null)
    {
        try
        {
            return (await ReadJsonAsync(maxBytes)).Deserialize(type) ?? throw new JsonException();
        }
        catch (Exception error) when (error is JsonException or InvalidOperationException)
        {
            throw new FormatException("the body is not the expected JSON.", error);
        }
    }

    /// <returns>Empty if it is absent.</returns>
    public string Header(string name) => Find(Headers, name).ToString();

    public StringValues Parameter(string name) => Find(Query, name);

    /// <returns>Null if it is absent.</returns>
    /// <exception cref="FormatException">It is not a value of that type.</exception>
    public T? Parameter<T>(string name)
        where T : struct, IParsable<T>
    {
        if ((string?)Parameter(name) is not { } text)
        {
            return null;
        }

        return T.TryParse(text, CultureInfo.InvariantCulture, out T value)
            ? value
            : throw new FormatException($"the parameter '{name}' is invalid.");
    }

    private static StringValues Find(IEnumerable<KeyValuePair<string, StringValues>> pairs, string name) =>
        pairs.FirstOrDefault(pair => pair.Key.Equals(name, StringComparison.OrdinalIgnoreCase)).Value;
}
