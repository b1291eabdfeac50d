using System.Text.Json;
using System.Text.Json.Serialization;
using Blockchain.Core.Ledger;
using Refit;

namespace Blockchain.Infrastructure.Http;

/// <summary>JSON, and blocks as their canonical bytes.</summary>
internal sealed class WireContent(JsonSerializerContext types) : IHttpContentSerializer, IStreamingContentSerializer
{
    private readonly SystemTextJsonContentSerializer _json = SystemTextJsonContentSerializer.ForContext(types);

    /// <inheritdoc/>
    public HttpContent ToHttpContent<T>(T item) => _json.ToHttpContent(item);

    /// <inheritdoc/>
    public async Task<T?> FromHttpContentAsync<T>(HttpContent content, CancellationToken cancellationToken) =>
        typeof(T) == typeof(IReadOnlyList<Block>)
            ? (T)BlockStream.Read(await content.ReadAsByteArrayAsync(cancellationToken))
            : Whole(await _json.FromHttpContentAsync<T>(content, cancellationToken));

    /// <inheritdoc/>
    public IAsyncEnumerable<T?> DeserializeStreamAsync<T>(
        Stream stream, StreamingContentFormat format, CancellationToken cancellationToken) =>
        _json.DeserializeStreamAsync<T>(stream, format, cancellationToken);

    // The serializer checks what must be there in an object, and not the elements of an array.
    private static T Whole<T>(T? answer) =>
        answer is null || (answer is object?[] elements && elements.Contains(null))
            ? throw new JsonException("it is null, or one of its elements is")
            : answer;
}
