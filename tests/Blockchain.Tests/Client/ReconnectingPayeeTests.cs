using System.Net.WebSockets;
using Blockchain.Client.Hosting;
using Blockchain.Infrastructure.Keys;
using Blockchain.Infrastructure.Links;
using Blockchain.Payments;
using Blockchain.Tests.Listener;
using Blockchain.Tests.Scenarios.Operations;

namespace Blockchain.Tests.Client;

/// <summary>A payee is asked about a payment while it has no link to the bank.</summary>
public sealed class ReconnectingPayeeTests
{
    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task It_finds_the_payment_if_the_bank_is_reachable(bool byId)
    {
        await using SmallNetwork network = await SmallNetwork.StartAsync();
        LateLink transport = new();
        ClientHost bob = await ScopedTransport.RunAsync(
            transport, () => network.ClientAsync(network.Options("bob") with { Follow = true }));
        await SmallNetwork.UntilAsync(bob, process => process.IsReady);
        ClientHost alice = await network.MemberAsync("alice");
        using IAccountApi api = ApiOf(network, bob);

        transport.Cut();
        await SmallNetwork.UntilAsync(bob, _ => !bob.Session.BankReachable);
        string id = $"{(await SmallNetwork.PayAsync(alice, 1, 1_00)).Block.Transfer.Id}";

        Payment? found = byId ? await api.GetAsync(id) : (await api.GetHistoryAsync()).Transfers.SingleOrDefault();
        found.Should().BeEquivalentTo(new { Id = id, Status = "SUCCESS" });
    }

    [Fact]
    public async Task It_says_that_its_copy_may_be_behind_only_if_the_bank_is_down()
    {
        await using SmallNetwork network = await SmallNetwork.StartAsync();
        await network.MemberAsync("alice");
        ClientHost bob = await network.MemberAsync("bob");
        await SmallNetwork.PayAsync(bob, 1, 1_00);
        using IAccountApi api = ApiOf(network, bob);
        (await MissAsync()).Should().NotContainAny("may be behind", "localCopy");
        (await api.GetHistoryAsync()).Should().BeEquivalentTo(new { LocalCopy = false });
        (await bob.ScriptAsync("history")).Should().NotContain("may be behind");

        await network.StopBankAsync();

        (await MissAsync()).Should().Match("""*"status":404*may be behind*"localCopy":true*""");
        PaymentPage history = await api.GetHistoryAsync();
        history.Should().BeEquivalentTo(new { LocalCopy = true });
        history.Transfers.Should().ContainSingle();
        (await bob.ScriptAsync("history")).Should().Match("*may be behind*SUCCESS*");

        async Task<string?> MissAsync() => (await api.Awaiting(each => each.GetAsync(new string('1', 32))).Should()
            .ThrowAsync<Refit.ApiException>()).Which.Content;
    }

    private static IAccountApi ApiOf(SmallNetwork network, ClientHost client) =>
        PaymentApi.ConnectAccount($"{client.Address}", Path.Combine(network.DataDirectory, "clients", client.Name));

    /// <summary>Once it is cut, nothing gets through until the client asks for the length of the ledger.</summary>
    private sealed class LateLink : ITransport
    {
        private volatile bool _isCut;
        private WebSocket? _link;

        public bool ReachesPeers => false;

        public void Cut()
        {
            _isCut = true;
            _link!.Abort();
        }

        public HttpMessageHandler CreateHandler(Uri address, KeyPair? self) =>
            new Gate(this) { InnerHandler = DirectTransport.Instance.CreateHandler(address, self) };

        public async Task<DialedLink> DialAsync(Uri address, LinkParties parties, CancellationToken cancel)
        {
            DialedLink link = _isCut
                ? throw new WebSocketException("cut")
                : await DirectTransport.Instance.DialAsync(address, parties, cancel);
            _link = link.Socket;
            return link;
        }

        private sealed class Gate(LateLink owner) : DelegatingHandler
        {
            protected override Task<HttpResponseMessage> SendAsync(
                HttpRequestMessage request, CancellationToken cancellationToken)
            {
                owner._isCut &= request.RequestUri!.PathAndQuery != "/ledger?from=0&limit=1";
                return owner._isCut
                    ? throw new HttpRequestException("cut")
                    : base.SendAsync(request, cancellationToken);
            }
        }
    }
}
