using System.Net.WebSockets;
using Blockchain.Core.Bytes;
using Blockchain.Host.Http;
using Blockchain.Host.Keys;

namespace Blockchain.Host.Links;

/// <summary>The installed program's transport: its own connections, with pinned TLS.</summary>
internal sealed class DirectTransport : ITransport
{
    public static readonly DirectTransport Instance = new();

    public bool ReachesPeers => true;

    public HttpMessageHandler CreateHandler(Uri address, KeyPair? self) => new DirectHandler(address, self);

    public async Task<DialedLink> DialAsync(Uri address, LinkParties parties, CancellationToken cancel)
    {
        // The address in a tab's backup has a pin even if its bank has no TLS.
        Hash? tlsKey = address.Scheme == Uri.UriSchemeWss ? Pin.Of(address) : null;
        WebSocket socket = await LinkDial.ConnectAsync(address, cancel, parties.Keys).ConfigureAwait(false);
        try
        {
            await Handshake.ConnectAsync(socket, parties, LinkBinding.Direct(tlsKey), cancel).ConfigureAwait(false);
            return new DialedLink(socket, VersionHeader.OfServer(socket));
        }
        catch
        {
            socket.Dispose();
            throw;
        }
    }
}
