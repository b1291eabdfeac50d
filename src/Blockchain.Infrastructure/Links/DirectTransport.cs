using System.Net.Sockets;
using System.Net.WebSockets;
using Blockchain.Infrastructure.Http;
using Blockchain.Infrastructure.Keys;

namespace Blockchain.Infrastructure.Links;

/// <summary>The installed program's transport: its own connections, with pinned TLS.</summary>
internal sealed class DirectTransport : ITransport
{
    public static readonly DirectTransport Instance = new();

    public bool ReachesPeers => true;

    public HttpMessageHandler CreateHandler(Uri address, KeyPair? self) => new DirectHandler(address, self);

    public async Task<DialedLink> DialAsync(Uri address, LinkParties parties, CancellationToken cancel)
    {
        Socket? tcp = null;
        WebSocket socket = await LinkDial.ConnectAsync(address, cancel, parties.Keys, opened => tcp = opened)
            .ConfigureAwait(false);
        try
        {
            LinkTerms terms = await Handshake.ConnectAsync(socket, parties, LinkBinding.ForDial(address), cancel)
                .ConfigureAwait(false);
            return new DialedLink(socket, terms) { SetInline = InlineSockets.SwitchOf(tcp) };
        }
        catch
        {
            socket.Dispose();
            throw;
        }
    }
}
