using System.Net;

namespace Blockchain.Infrastructure.Http;

/// <summary>Has the limits on time and size hold for bodies, too, which Refit reads itself. A stream of events has no
/// end to wait for.</summary>
internal sealed class WholeAnswerHandler(long maxBytes) : DelegatingHandler
{
    /// <summary>Marks a request whose sender enforces both limits on a successful response.</summary>
    public static readonly HttpRequestOptionsKey<bool> IsStreamed = new(nameof(IsStreamed));

    /// <inheritdoc/>
    protected override async Task<HttpResponseMessage> SendAsync(
        HttpRequestMessage request, CancellationToken cancellationToken)
    {
        HttpResponseMessage answer = await base.SendAsync(request, cancellationToken).ConfigureAwait(false);
        bool isStreamed = answer.IsSuccessStatusCode && request.Options.TryGetValue(IsStreamed, out _);
        if (!isStreamed && answer.Content.Headers.ContentType?.MediaType != "text/event-stream")
        {
            try
            {
                await answer.Content.LoadIntoBufferAsync(maxBytes, cancellationToken).ConfigureAwait(false);
            }
            catch (HttpRequestException cut) when (cut.InnerException is IOException)
            {
                answer.Dispose();
                throw new HttpRequestException(
                    cut.HttpRequestError, "the connection was lost during the response", cut.InnerException);
            }

            answer.Content = answer.Content.Headers.ContentLength == 0 ? new EmptyContent() : answer.Content;
        }

        return answer;
    }

    /// <summary>Nothing, without saying so before it is read: from a length of 0 Refit makes a null, and no blocks are
    /// an answer, too.</summary>
    private sealed class EmptyContent : HttpContent
    {
        protected override Task SerializeToStreamAsync(Stream stream, TransportContext? context) => Task.CompletedTask;

        protected override bool TryComputeLength(out long length)
        {
            length = 0;
            return false;
        }
    }
}
