using System.Net.WebSockets;
using Blockchain.Client;
using Blockchain.Client.Files;
using Blockchain.Client.Hosting;
using Blockchain.Client.Links;
using Blockchain.Core;
using Blockchain.Core.Bytes;
using Blockchain.Core.Messages;
using Blockchain.Infrastructure.Keys;
using Blockchain.Infrastructure.Links;
using Blockchain.IntegrationTests.Support;
using Blockchain.Tests.Infrastructure.Links;
using Blockchain.Tests.Scenarios.Operations;

namespace Blockchain.Tests.Client;

public sealed class KeyReplacementTests
{
    [Fact]
    public async Task A_key_is_replaced_at_the_second_address_after_a_failover()
    {
        await using Site site = await Site.StartAsync();
        ClientHost alice = await site.MemberAsync("alice");
        await Site.CheckpointedAsync(alice);
        await Site.QuitAsync(alice);
        Uri stopped = new UriBuilder(site.Invitation!) { Port = Ports.Free() }.Uri;

        await KeyReplacement.RunAsync(
            site.Data, "alice", BankAddresses.Join(stopped, [site.Invitation!.Authority]), default);

        using KeyPair keys = ClientFolder.ReadKeysOf(ClientFolder.PathOf(site.Data, "alice"));
        site.Bank.Service.FindKey(1).Should().Be(keys.PublicKey).And.NotBe(alice.Running.PublicKey);
    }

    [Fact]
    public async Task A_link_whose_handshake_spans_a_rotation_is_closed_before_it_hears_anything()
    {
        await using Site site = await Site.StartAsync(options => options.Tls = false);
        await Site.QuitAsync(await site.MemberAsync("alice"));
        using KeyPair old = ClientFolder.ReadKeysOf(ClientFolder.PathOf(site.Data, "alice"));
        using WebSocket socket = await LinkDial.ConnectAsync(Dialing.LinkAddress(site.Bank.Address), default, old);
        using PausedSocket paused = new(socket, () => KeyReplacement.RunAsync(site.Data, "alice", null, default));

        await TestHandshake.ConnectAsync(
            paused, site.Bank.Service.LedgerId, 1, old, Limits.Bank, site.Bank.Service.BankKey, default);

        (await socket.ReceiveAsync(new byte[1], default).WaitAsync(SmallNetwork.Patience)).MessageType
            .Should().Be(WebSocketMessageType.Close);
    }

    [Fact]
    public void A_join_carries_the_latest_handovers_that_lead_to_its_key()
    {
        KeyPair[] keys = [.. Enumerable.Range(0, 21).Select(_ => KeyPair.Create())];
        KeyHandover[] path = [.. Enumerable.Range(0, 19).Select(i => Sign(i, i + 1))];

        KeyHistory history = path.Append(Sign(10, 20)).Aggregate(KeyHistory.Empty, (sum, each) => sum.With(each));

        history.LeadingTo(keys[19].PublicKey).Should().Equal(path.TakeLast(Limits.KeyHandovers));
        history.LeadingTo(keys[0].PublicKey).Should().BeEmpty();
        Array.ForEach(keys, each => each.Dispose());

        KeyHandover Sign(int from, int to) => KeyRotation.Sign(Hash.Empty, 1, keys[from], keys[to].PublicKey);
    }

    /// <summary>Runs an action before its second message, which is the handshake's proof.</summary>
    private sealed class PausedSocket(WebSocket inner, Func<Task> beforeProof) : WebSocket
    {
        private int _sent;

        public override WebSocketCloseStatus? CloseStatus => inner.CloseStatus;

        public override string? CloseStatusDescription => inner.CloseStatusDescription;

        public override WebSocketState State => inner.State;

        public override string? SubProtocol => inner.SubProtocol;

        public override void Abort() => inner.Abort();

        public override void Dispose() => inner.Dispose();

        public override Task CloseAsync(WebSocketCloseStatus status, string? reason, CancellationToken cancel) =>
            inner.CloseAsync(status, reason, cancel);

        public override Task CloseOutputAsync(WebSocketCloseStatus status, string? reason, CancellationToken cancel) =>
            inner.CloseOutputAsync(status, reason, cancel);

        public override Task<WebSocketReceiveResult> ReceiveAsync(ArraySegment<byte> into, CancellationToken cancel) =>
            inner.ReceiveAsync(into, cancel);

        public override async Task SendAsync(
            ArraySegment<byte> buffer, WebSocketMessageType type, bool isEnd, CancellationToken cancel)
        {
            await (++_sent == 2 ? beforeProof() : Task.CompletedTask);
            await inner.SendAsync(buffer, type, isEnd, cancel);
        }
    }
}
