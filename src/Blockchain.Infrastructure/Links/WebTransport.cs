using System.Net.WebSockets;
using Blockchain.Core.Bytes;
using Blockchain.Infrastructure.Http;
using Blockchain.Infrastructure.Keys;

namespace Blockchain.Infrastructure.Links;

/// <summary>A tab's transport: everything goes to the bank's web listener. It may use only what a browser offers, so
/// no handler options, WebSocket headers or DNS.</summary>
/// <param name="listener">The listener's http or https origin.</param>
/// <param name="beforeRequest">Awaited before each HTTP request and dial. If it throws, nothing is sent.</param>
public sealed class WebTransport(Uri listener, Hash bankPin, Func<Task> beforeRequest) : ITransport
{
    private readonly WebSession _session = new(listener, bankPin, beforeRequest);
    private readonly WebDialer _dialer = new(listener);

    public bool ReachesPeers => false;

    public HttpMessageHandler CreateHandler(Uri address, KeyPair? self) => _session.CreateHandler(address, self);

    public async Task<DialedLink> DialAsync(Uri address, LinkParties parties, CancellationToken cancel)
    {
        if (_session.IsPinnedElsewhere(address) || Pin.Of(parties.PeerKey) != bankPin)
        {
            throw new LinkFaultException(_session.OtherBank);
        }

        await beforeRequest();
        string scheme = listener.Scheme == Uri.UriSchemeHttps ? Uri.UriSchemeWss : Uri.UriSchemeWs;
        WebSocket socket =
            await _dialer.ConnectAsync(new Uri($"{scheme}://{listener.Authority}{address.PathAndQuery}"), cancel);
        try
        {
            await Handshake.ExchangeVersionsAsync(socket, cancel);
            LinkTerms terms = await Handshake.ConnectAsync(socket, parties, LinkBinding.Web(bankPin), cancel);
            return new DialedLink(socket, terms);
        }
        catch
        {
            socket.Dispose();
            throw;
        }
    }
}
