using Refit;

// Each package stands alone, so it compiles this file into its own namespace.
#if PAYMENTS_PACKAGE
namespace Blockchain.Payments;
#else
namespace Blockchain.Records;
#endif

/// <summary>Gives each call an idempotency key, unless its caller chose one. Refit serializes a body once per call,
/// before any handler runs, so every repeat or copy of the request has the same key.</summary>
/// <param name="needsKey">Whether a body is an order that takes a key and has none.</param>
internal sealed class CallKeys(SystemTextJsonContentSerializer json, Func<object?, bool> needsKey)
    : IHttpContentSerializer, IStreamingContentSerializer, ISynchronousContentDeserializer
{
    /// <summary>The header's second name, because Refit removes the first from a call whose key is null.</summary>
    public const string Header = "X-Idempotency-Key";

    /// <summary>A ledger knows by the prefix that the key names no bill, and keeps no debt under it.</summary>
    public static string Create() => $"call:{Guid.NewGuid():N}";

    public static void AddTo(RefitSettings settings, Func<object?, bool> needsKey)
    {
        settings.ContentSerializer =
            new CallKeys((SystemTextJsonContentSerializer)settings.ContentSerializer, needsKey);

        // Refit copies an unbuffered body into a stream, and drops its headers.
        settings.Buffered = true;
    }

    public HttpContent ToHttpContent<T>(T item)
    {
        HttpContent content = json.ToHttpContent(item);
        if (needsKey(item))
        {
            content.Headers.Add(Header, Create());
        }

        return content;
    }

    public Task<T?> FromHttpContentAsync<T>(HttpContent content, CancellationToken cancellationToken = default) =>
        json.FromHttpContentAsync<T>(content, cancellationToken);

    public IAsyncEnumerable<T?> DeserializeStreamAsync<T>(
        Stream stream, StreamingContentFormat format, CancellationToken cancellationToken = default) =>
        json.DeserializeStreamAsync<T>(stream, format, cancellationToken);

    public T? DeserializeFromString<T>(string content) => json.DeserializeFromString<T>(content);
}
