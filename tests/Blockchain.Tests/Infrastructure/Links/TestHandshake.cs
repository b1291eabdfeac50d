using System.Net.WebSockets;
using Blockchain.Core.Bytes;
using Blockchain.Infrastructure.Keys;
using Blockchain.Infrastructure.Links;

namespace Blockchain.Tests.Infrastructure.Links;

/// <summary>The handshake of a direct link.</summary>
internal static class TestHandshake
{
    public static async Task<int> AcceptAsync(
        WebSocket socket, Hash ledger, int self, KeyPair keys, Func<int, PublicKey?> findKey, CancellationToken cancel,
        bool isEncrypted = false) => (await Handshake.AcceptAsync(
            socket, ledger, self, keys, peer => ValueTask.FromResult(findKey(peer)),
            LinkBinding.Direct(isEncrypted ? Pin.Of(keys.PublicKey) : null), cancel)).Peer;

    public static Task ConnectAsync(
        WebSocket socket, Hash ledger, int self, KeyPair keys, int peer, PublicKey peerKey, CancellationToken cancel) =>
        Handshake.ConnectAsync(socket, new(ledger, self, keys, peer, peerKey), LinkBinding.Direct(null), cancel);
}
