using System.Collections.Concurrent;
using System.Net.WebSockets;
using Blockchain.Client.Hosting;
using Blockchain.Client.Links;
using Blockchain.Core.Protocol.Client;
using Blockchain.Infrastructure.Keys;
using Blockchain.Infrastructure.Links;
using Blockchain.Tests.Listener;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;

namespace Blockchain.Tests.Client;

public sealed class PeerHandshakeLogTests
{
    // The second is a masked binary frame whose one byte is an unknown version of the handshake.
    [Theory]
    [InlineData("", false)]
    [InlineData("82810000000063", true)]
    public async Task A_peer_that_hangs_up_is_no_warning_but_a_wrong_handshake_is(string sent, bool isWarning)
    {
        await using SmallNetwork network = await SmallNetwork.StartAsync();
        using Warnings warnings = new();
        await using ClientHost alice = await ClientHost.StartAsync(
            network.Options("alice"), (logging, _) => logging.AddProvider(warnings), default);
        await SmallNetwork.UntilAsync(alice, process => process.Phase == ClientPhase.Member);
        using MemoryStream wire = new();
        wire.Write(Convert.FromHexString(sent));
        wire.Position = 0;
        using WebSocket socket = WebSocket.CreateFromStream(wire, new WebSocketCreationOptions { IsServer = true });

        await alice.Running.Services.GetRequiredService<PeerLinks>().AcceptAsync(socket, false, () => { }, default);

        warnings.Names.Contains("PeerRefused").Should().Be(isWarning);
    }

    [Fact]
    public async Task A_dialed_peer_that_hangs_up_is_no_warning()
    {
        await using SmallNetwork network = await SmallNetwork.StartAsync();
        await network.MemberAsync("alice");
        using Warnings warnings = new();
        PeersHangUp transport = new();

        await using ClientHost bob = await ScopedTransport.RunAsync(transport, () => ClientHost.StartAsync(
            network.Options("bob"), (logging, _) => logging.AddProvider(warnings), default));
        await SmallNetwork.UntilAsync(bob, _ => transport.Dials.Count > 1);

        warnings.Names.Should().NotContain("PeerLinkFailed");
    }

    private sealed class PeersHangUp : ITransport
    {
        public ConcurrentQueue<Uri> Dials { get; } = [];

        public bool ReachesPeers => true;

        public HttpMessageHandler CreateHandler(Uri address, KeyPair? self) =>
            DirectTransport.Instance.CreateHandler(address, self);

        public async Task<DialedLink> DialAsync(Uri address, LinkParties parties, CancellationToken cancel)
        {
            if (parties.Peer != Blockchain.Core.Limits.Bank)
            {
                Dials.Enqueue(address);
                using WebSocket ended = WebSocket.CreateFromStream(new MemoryStream(), new WebSocketCreationOptions());
                await Handshake.ConnectAsync(ended, parties, LinkBinding.ForDial(address), cancel);
            }

            return await DirectTransport.Instance.DialAsync(address, parties, cancel);
        }
    }

    internal sealed class Warnings : ILoggerProvider, ILogger
    {
        public ConcurrentQueue<string?> Names { get; } = [];

        public ILogger CreateLogger(string categoryName) => this;

        public bool IsEnabled(LogLevel logLevel) => logLevel >= LogLevel.Warning;

        public IDisposable? BeginScope<TState>(TState state)
            where TState : notnull => null;

        public void Log<TState>(
            LogLevel logLevel, EventId eventId, TState state, Exception? exception,
            Func<TState, Exception?, string> formatter) => Names.Enqueue(IsEnabled(logLevel) ? eventId.Name : null);

        public void Dispose() => Names.Clear();
    }
}
