using System.Net.WebSockets;
using Blockchain.Core.Bytes;
using Blockchain.Infrastructure.Keys;

namespace Blockchain.Infrastructure.Links;

/// <summary>How a client reaches the bank and, if it can, its peers.</summary>
public interface ITransport
{
    /// <summary>False if everything goes to one listener of the bank, whatever the address. There are then no peers to
    /// call, no names to look up and no other addresses to try.</summary>
    bool ReachesPeers { get; }

    /// <param name="address">With the pin and the invitation's secret, if it has them.</param>
    /// <param name="self">The key to authenticate with; null for none.</param>
    HttpMessageHandler CreateHandler(Uri address, KeyPair? self);

    /// <summary>Opens a link and completes its handshake.</summary>
    /// <param name="address">A ws or wss address.</param>
    /// <exception cref="WebSocketException">There is no connection.</exception>
    /// <exception cref="LinkFaultException">The handshake failed.</exception>
    Task<DialedLink> DialAsync(Uri address, LinkParties parties, CancellationToken cancel);
}

/// <summary>Who calls whom, by account number and key.</summary>
public sealed record LinkParties(Hash Ledger, int Self, KeyPair Keys, int Peer, PublicKey PeerKey);

/// <summary>An authenticated connection.</summary>
public sealed record DialedLink(WebSocket Socket, LinkTerms Terms) : IDisposable
{
    /// <inheritdoc cref="LinkConnection.SetInline"/>
    public Action<bool>? SetInline { get; init; }

    public void Dispose() => Socket.Dispose();
}
