using System.Text.Json;
using Blockchain.Infrastructure.Http;
using Microsoft.Extensions.Primitives;

namespace Blockchain.Browser;

/// <summary>A request that the page has sent to its worker.</summary>
/// <param name="query">Names and values in turn, as in <paramref name="headers"/>.</param>
internal sealed class TabRequest(string[] query, string[] headers, byte[] body) : ApiRequest
{
    private const int DefaultMaxBytes = 64 << 10;

    public override IEnumerable<KeyValuePair<string, StringValues>> Query { get; } = Group(query);

    public override IEnumerable<KeyValuePair<string, StringValues>> Headers { get; } = Group(headers);

    public override bool IsJson => body.Length == 0 || Header("Content-Type") == "application/json";

    public override CancellationToken Aborted => CancellationToken.None;

    public override async ValueTask<JsonElement> ReadJsonAsync(int? maxBytes = null) =>
        JsonElement.Parse(await ReadBytesAsync(maxBytes ?? DefaultMaxBytes));

    public override Task<byte[]> ReadBytesAsync(int maxBytes) => body.Length <= maxBytes
        ? Task.FromResult(body)
        : throw new InvalidDataException($"this is too large. The limit is {maxBytes:N0} bytes.");

    private static Dictionary<string, StringValues> Group(string[] pairs) => pairs.Chunk(2)
        .GroupBy(pair => pair[0], pair => pair[1], StringComparer.OrdinalIgnoreCase)
        .ToDictionary(group => group.Key, group => new StringValues([.. group]));
}
