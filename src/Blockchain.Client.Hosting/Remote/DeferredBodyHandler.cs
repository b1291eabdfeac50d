using System.Net;
using Blockchain.Infrastructure.Http;

namespace Blockchain.Client.Hosting.Remote;

/// <summary>
/// Sends a request's body only when the server asks for it (<c>Expect: 100-continue</c>). A server that is stopping can
/// accept a connection and close it unread, and the caller can then tell that the request had no effect.
/// </summary>
internal sealed class DeferredBodyHandler : DelegatingHandler
{
    private readonly Action _sending;
    private bool _hasCalled;

    /// <param name="sending">Called once, before any part of a body leaves this process or a response is returned.
    /// </param>
    public DeferredBodyHandler(Uri address, Action sending)
    {
        _sending = sending;
        DirectHandler direct = new(address) { IsSchemeKnown = true };
        ((SocketsHttpHandler)direct.InnerHandler!).Expect100ContinueTimeout = Timeout.InfiniteTimeSpan;
        InnerHandler = direct;
    }

    protected override async Task<HttpResponseMessage> SendAsync(
        HttpRequestMessage request, CancellationToken cancellationToken)
    {
        request.Headers.ExpectContinue = true;
        request.Content = new Body(request.Content!, this) { Headers = { ContentType = new("application/json") } };
        HttpResponseMessage response = await base.SendAsync(request, cancellationToken);

        // The body can still follow an early response.
        OnSending();
        return response;
    }

    private void OnSending()
    {
        if (!Interlocked.Exchange(ref _hasCalled, true))
        {
            _sending();
        }
    }

    private sealed class Body(HttpContent content, DeferredBodyHandler owner) : HttpContent
    {
        protected override Task SerializeToStreamAsync(Stream stream, TransportContext? context) =>
            SerializeToStreamAsync(stream, context, CancellationToken.None);

        protected override Task SerializeToStreamAsync(
            Stream stream, TransportContext? context, CancellationToken cancellationToken)
        {
            owner.OnSending();
            return content.CopyToAsync(stream, context, cancellationToken);
        }

        protected override bool TryComputeLength(out long length)
        {
            length = content.Headers.ContentLength ?? 0;
            return content.Headers.ContentLength.HasValue;
        }
    }
}
