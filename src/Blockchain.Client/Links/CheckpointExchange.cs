using Blockchain.Core.Bytes;
using Blockchain.Core.Ledger;
using Blockchain.Core.Messages;
using Blockchain.Core.Protocol;
using Blockchain.Infrastructure.Http;
using Blockchain.Infrastructure.Keys;
using Blockchain.Infrastructure.Links;

namespace Blockchain.Client.Links;

/// <summary>Both sides of the call in which a follower, which has no peer links, swaps checkpoints with another client.
/// Request and response are one HEAD frame each. The bank's signature is what makes a checkpoint count.</summary>
public static class CheckpointExchange
{
    private const int MaxFrameBytes = 512;

    // Shorter than the interval between calls, so that one is in flight at a time.
    private static readonly TimeSpan Timeout = TimeSpan.FromSeconds(4);

    public static async Task<ClientInput> CallAsync(
        ClientOutput.CompareCheckpoints compare, int self, PublicKey peerKey, KeyPair keys, CancellationToken stop)
    {
        int peer = compare.Peer.Id;
        if (!Transport.Current.ReachesPeers)
        {
            return new ClientInput.PeerCheckpoint(peer, null);
        }

        using CancellationTokenSource timeout = CancellationTokenSource.CreateLinkedTokenSource(stop);
        timeout.CancelAfter(Timeout);
        try
        {
            return new ClientInput.PeerCheckpoint(peer, Pin.Member(compare.Peer.Endpoint, peerKey) is { } address
                ? await PostAsync(address, Encode(self, peer, compare.Own), keys, timeout.Token)
                : null);
        }
        catch (Exception fault) when (BankCalls.IsExpected(fault))
        {
            return new ClientInput.PeerCheckpoint(peer, null);
        }
    }

    /// <returns>The response; null if this client has no checkpoint yet.</returns>
    /// <exception cref="FormatFaultException">The request is not a HEAD frame.</exception>
    public static async Task<byte[]?> AnswerAsync(Stream request, Inbox inbox, CancellationToken cancel)
    {
        byte[] body = new byte[MaxFrameBytes];
        int length = await request.ReadAtLeastAsync(body, body.Length, throwOnEndOfStream: false, cancel);
        ClientInput.PeerCheckpoint shown = Decode(body.AsSpan(0, length));

        // Read first: the checkpoint that is shown may stop this client.
        (int self, Checkpoint? own) = await inbox.AskAsync(process => (process.Id, process.Checkpoint));
        await inbox.PostAsync(shown, cancel);
        return own is null ? null : Encode(self, shown.Peer, own);
    }

    private static async Task<Checkpoint?> PostAsync(Uri address, byte[] frame, KeyPair keys, CancellationToken cancel)
    {
        using HttpClient http = new(new DirectHandler(address, keys)) { MaxResponseContentBufferSize = 8 << 10 };
        using ByteArrayContent content = new(frame);
        using HttpResponseMessage response = await http.PostAsync(new Uri(address, ClientRoutes.Head), content, cancel);
        return response.IsSuccessStatusCode
            ? Decode(await response.Content.ReadAsByteArrayAsync(cancel)).Checkpoint
            : null;
    }

    private static byte[] Encode(int from, int to, Checkpoint checkpoint) =>
        MessageCodec.Encode(new Frame(Epoch: 0, from, to, Seq: 0, Ack: 0, Clock: 0, new PeerMessage.Head(checkpoint)));

    private static ClientInput.PeerCheckpoint Decode(ReadOnlySpan<byte> bytes) =>
        MessageCodec.DecodeFrame(bytes) is { From: var from, Message: PeerMessage.Head head }
            ? new ClientInput.PeerCheckpoint(from, head.Checkpoint)
            : throw new FormatFaultException("the body must be a HEAD frame");
}
