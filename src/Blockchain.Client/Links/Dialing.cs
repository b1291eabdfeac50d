using System.Net.WebSockets;
using Blockchain.Client.Files;
using Blockchain.Core.Bytes;
using Blockchain.Infrastructure.Http;
using Blockchain.Infrastructure.Links;

namespace Blockchain.Client.Links;

/// <summary>How links are begun, to the bank and to peers alike.</summary>
internal static class Dialing
{
    /// <summary>How long a connection may take to stand and to be proven.</summary>
    public static readonly TimeSpan Patience = TimeSpan.FromSeconds(5);

    /// <summary>The address of a process's links, from the address of the process.</summary>
    public static Uri LinkAddress(Uri address) => new UriBuilder(address)
    {
        Scheme = address.Scheme == "https" ? "wss" : "ws",
        Path = SharedRoutes.Link,
        Query = string.Empty,
    }.Uri;

    /// <summary>Connects, and proves who is on both ends.</summary>
    /// <returns>The connection, for the caller to dispose of.</returns>
    public static async Task<DialedLink> DialLinkAsync(
        Uri address, ClientFolder self, int peer, PublicKey peerKey, TimeProvider time,
        CancellationToken cancellationToken)
    {
        using CancellationTokenSource patience = new(Patience, time);
        using CancellationTokenSource both =
            CancellationTokenSource.CreateLinkedTokenSource(patience.Token, cancellationToken);
        LinkParties parties = new(self.Identity.Ledger!.Value, self.Identity.Id, self.Keys, peer, peerKey);
        return await Transport.Current.DialAsync(address, parties, both.Token).ConfigureAwait(false);
    }

    /// <summary>Whether this is how connections fail, and not a fault of this program.</summary>
    public static bool IsExpected(Exception fault) => fault
        is WebSocketException or LinkFaultException or FormatFaultException or IOException or HttpRequestException
        or OperationCanceledException;
}
