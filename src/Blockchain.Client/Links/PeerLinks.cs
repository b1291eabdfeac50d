using System.Diagnostics.Metrics;
using System.Net.WebSockets;
using Blockchain.Client.Files;
using Blockchain.Core.Bytes;
using Blockchain.Core.Ledger;
using Blockchain.Core.Messages;
using Blockchain.Core.Protocol;
using Blockchain.Infrastructure.Keys;
using Blockchain.Infrastructure.Links;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;

namespace Blockchain.Client.Links;

/// <summary>
/// The direct links to the other members. Of two, the one with the higher number dials, so that there is one connection
/// and not two; a newer one takes the place of an older one, which may be a corpse that nobody has noticed yet.
/// </summary>
public sealed partial class PeerLinks
{
    /// <summary>Frames of one peer that the loop has not come to. A peer that sends more waits, and the others do not
    /// wait behind what it sent.</summary>
    public const int FramesAhead = 16;

    private readonly ClientFolder _folder;
    private readonly Inbox _inbox;
    private readonly DelayLine _delay;
    private readonly TimeProvider _time;
    private readonly ILogger _logger;
    private readonly CancellationToken _stop;
    private readonly PeerMetrics _metrics;

    // Only the loop touches these.
    private readonly Dictionary<int, LinkConnection> _connections = [];
    private readonly Dictionary<int, (string Endpoint, CancellationTokenSource Stop)> _dials = [];
    private readonly HashSet<LinkConnection> _unwritten = [];
    private readonly Pacing _pacing;
    private PeerMessage? _message;
    private byte[] _body = [];

    public PeerLinks(
        ClientFolder folder, Inbox inbox, DelayLine delay, Meter meter, IHostApplicationLifetime lifetime,
        TimeProvider time, Pacing pacing, ILogger<PeerLinks> logger)
    {
        _folder = folder;
        _inbox = inbox;
        _delay = delay;
        _time = time;
        _pacing = pacing;
        _logger = logger;
        _stop = lifetime.ApplicationStopping;
        _metrics = new PeerMetrics(meter);
    }

    /// <summary>Sends on the direct link with the next <see cref="Flush"/>; dropped when there is none, and sent again
    /// by the process. On the loop only.</summary>
    public void Send(Frame frame)
    {
        if (_connections.TryGetValue(frame.To, out LinkConnection? connection))
        {
            _metrics.Count(frame.Message);
            connection.Post(MessageCodec.EncodeHead(frame), BodyOf(frame.Message));
            _unwritten.Add(connection);
        }
    }

    /// <summary>Counts a frame that is sent through the bank.</summary>
    public void CountRelayed(Frame frame) => _metrics.Count(frame.Message);

    // What goes to all members goes to one after the other, and is encoded once.
    private ReadOnlyMemory<byte> BodyOf(PeerMessage message)
    {
        if (!ReferenceEquals(message, _message))
        {
            _message = message;
            _body = MessageCodec.EncodeBody(message);
        }

        return _body;
    }

    /// <summary>Writes what was sent since the last time: one write for each peer. On the loop only.</summary>
    /// <param name="first">The peer that others wait for: it is written to before the rest.</param>
    public void Flush(int first)
    {
        if (_unwritten.Count > 1 && _connections.GetValueOrDefault(first) is { } next && _unwritten.Remove(next))
        {
            next.Flush();
        }

        foreach (LinkConnection connection in _unwritten)
        {
            connection.Flush();
        }

        _unwritten.Clear();
    }

    /// <summary>Keeps links with these peers and no others. On the loop only.</summary>
    public void Keep(IReadOnlyList<MemberInfo> peers, LedgerState ledger)
    {
        int self = _folder.Identity.Id;
        Dictionary<int, string> wanted = peers.ToDictionary(peer => peer.Id, peer => peer.Endpoint);

        // Another address is another life: the process behind the old one may still run, and take what is sent.
        foreach ((int peer, (string endpoint, CancellationTokenSource stop)) in _dials.ToArray())
        {
            if (wanted.GetValueOrDefault(peer) != endpoint)
            {
                _dials.Remove(peer);
                stop.Cancel();
            }
        }

        foreach (int peer in wanted.Keys.Where(peer => peer < self && !_dials.ContainsKey(peer)))
        {
            long waitMs = _pacing.Reserve(peers.Count + 1, (long)_time.GetElapsedTime(0).TotalMilliseconds);
            Dial(peer, wanted[peer], ledger.Find(peer)!.PublicKey, TimeSpan.FromMilliseconds(waitMs));
        }

        foreach (int peer in _connections.Keys.Where(peer => !wanted.ContainsKey(peer)))
        {
            _ = CloseAsync(_connections[peer], "not in the same view");
        }
    }

    /// <summary>Takes a connection that another process has begun, until it ends.</summary>
    /// <param name="isEncrypted">Whether the connection has TLS.</param>
    /// <param name="proven">Called when the other side has proven that it is a member.</param>
    /// <param name="setInline">See <see cref="LinkConnection.SetInline"/>.</param>
    public async Task AcceptAsync(
        WebSocket socket, bool isEncrypted, Action proven, CancellationToken cancellationToken,
        Action<bool>? setInline = null)
    {
        using CancellationTokenSource both = CancellationTokenSource.CreateLinkedTokenSource(_stop, cancellationToken);
        try
        {
            if (_folder.Identity is not { Id: > 0 and var self, Ledger: { } ledger })
            {
                throw new LinkFaultException("this client has not joined yet");
            }

            LinkBinding binding = LinkBinding.Direct(isEncrypted ? Pin.Of(_folder.Keys.PublicKey) : null);
            LinkTerms terms = await Handshake.AcceptAsync(
                socket, ledger, self, _folder.Keys, peer => KeyOfAsync(peer, self), binding, both.Token)
                .ConfigureAwait(false);
            proven();
            await RunAsync(socket, terms, setInline, both.Token).ConfigureAwait(false);
        }
        catch (OperationCanceledException) when (both.IsCancellationRequested)
        {
            // The client stops, or the other side has gone.
        }
        catch (LinkFaultException fault) when (fault.IsLost)
        {
            // A new view ends the dials of the old one, wherever they are.
        }
        catch (Exception fault) when (Dialing.IsExpected(fault))
        {
            LogRefused(fault.Message);
        }
    }

    private async ValueTask<PublicKey?> KeyOfAsync(int peer, int self) => peer > self
        ? await _inbox.AskAsync(process => process.Ledger.Find(peer)?.PublicKey).ConfigureAwait(false)
        : null;

    private void Dial(int peer, string endpoint, PublicKey key, TimeSpan wait)
    {
        CancellationTokenSource stop = CancellationTokenSource.CreateLinkedTokenSource(_stop);
        _dials.Add(peer, (endpoint, stop));
        if (Transport.Current.ReachesPeers && Pin.Member(endpoint, key) is { } address)
        {
            _ = Task.Run(
                () => DialAsync(peer, Dialing.LinkAddress(address), key, wait, stop.Token), CancellationToken.None);
        }
    }

    private async Task DialAsync(
        int peer, Uri address, PublicKey key, TimeSpan wait, CancellationToken cancellationToken)
    {
        Backoff backoff = new(_time);
        string? lastTrouble = null;
        try
        {
            await Task.Delay(wait, _time, cancellationToken).ConfigureAwait(false);
            while (!cancellationToken.IsCancellationRequested)
            {
                string? trouble = await DialOnceAsync(peer, address, key, backoff, cancellationToken)
                    .ConfigureAwait(false);
                if (trouble is not null && trouble != lastTrouble)
                {
                    LogWrong(peer, trouble);
                }

                lastTrouble = trouble;
                await backoff.WaitAsync(cancellationToken).ConfigureAwait(false);
            }
        }
        catch (OperationCanceledException) when (cancellationToken.IsCancellationRequested)
        {
            // The peer is no longer in the view, or the client stops.
        }
    }

    /// <returns>What is wrong with whoever answers; null when that is the peer, or nobody.</returns>
    private async Task<string?> DialOnceAsync(
        int peer, Uri address, PublicKey key, Backoff backoff, CancellationToken cancellationToken)
    {
        try
        {
            using DialedLink link = await Dialing.DialLinkAsync(
                address, _folder, peer, key, _time, cancellationToken).ConfigureAwait(false);
            backoff.Reset();
            await RunAsync(link.Socket, link.Terms, link.SetInline, cancellationToken).ConfigureAwait(false);
        }
        catch (LinkFaultException fault) when (!fault.IsLost)
        {
            return fault.Message;
        }
        catch (Exception fault) when (Dialing.IsExpected(fault))
        {
            // The next attempt follows, unless this one was told to stop; what ended a link that stood has been logged
            // with it.
        }

        return null;
    }

    private async Task RunAsync(
        WebSocket socket, LinkTerms terms, Action<bool>? setInline, CancellationToken cancellationToken)
    {
        int peer = terms.Peer;
        LinkConnection connection = new(socket, _metrics.Written, hasChecksums: true) { SetInline = setInline };
        await _inbox.PostAsync(_ => Open(peer, connection), cancellationToken).ConfigureAwait(false);
        LogUp(peer);
        string reason = "the peer closed it";
        int frames = 0;
        try
        {
            await connection.RunAsync(
                bytes => OnFrameAsync(peer, bytes, ++frames % FramesAhead == 0), cancellationToken)
                .ConfigureAwait(false);
        }
        catch (Exception fault) when (Dialing.IsExpected(fault))
        {
            reason = fault.Message;
        }

        LogDown(peer, reason);
        await _inbox.PostAsync(_ => Close(peer, connection), CancellationToken.None).ConfigureAwait(false);
    }

    private ClientInput Open(int peer, LinkConnection connection)
    {
        if (_connections.Remove(peer, out LinkConnection? replaced))
        {
            _ = CloseAsync(replaced, "replaced by a newer connection");
        }

        _connections.Add(peer, connection);
        return new ClientInput.PeerConnected(peer);
    }

    private ClientInput? Close(int peer, LinkConnection connection)
    {
        if (_connections.GetValueOrDefault(peer) != connection)
        {
            return null;
        }

        _connections.Remove(peer);
        return new ClientInput.PeerDisconnected(peer);
    }

    private async ValueTask OnFrameAsync(int peer, ReadOnlyMemory<byte> bytes, bool waits)
    {
        Frame frame = MessageCodec.DecodeFrame(bytes.Span);
        if (frame.From != peer)
        {
            throw new LinkFaultException($"client {peer} sent a frame that says it is from {frame.From}");
        }

        await _delay.LendAsync(peer, new ClientInput.FromPeer(frame), _stop).ConfigureAwait(false);
        if (waits && _inbox.Items.Count > 0)
        {
            await _inbox.AskAsync(static _ => true).ConfigureAwait(false);
        }
    }

    private static async Task CloseAsync(LinkConnection connection, string reason)
    {
        try
        {
            await connection.CloseAsync(reason).ConfigureAwait(false);
        }
        catch (Exception fault) when (Dialing.IsExpected(fault) || fault is ObjectDisposedException)
        {
            // It is down, which is what was wanted.
        }
    }

    [LoggerMessage(Level = LogLevel.Information, EventId = 2022, EventName = "PeerConnected",
        Message = "link to client {Peer} is up")]
    private partial void LogUp(int peer);

    [LoggerMessage(Level = LogLevel.Information, EventId = 2023, EventName = "PeerDisconnected",
        Message = "link to client {Peer} is down: {Reason}")]
    private partial void LogDown(int peer, string reason);

    [LoggerMessage(Level = LogLevel.Warning, EventId = 2024, EventName = "PeerLinkFailed",
        Message = "there is no link to client {Peer}: {Trouble}")]
    private partial void LogWrong(int peer, string trouble);

    [LoggerMessage(Level = LogLevel.Warning, EventId = 2025, EventName = "PeerRefused",
        Message = "a connection was refused: {Reason}")]
    private partial void LogRefused(string reason);
}
