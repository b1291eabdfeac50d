using System.Net;
using System.Net.WebSockets;
using Blockchain.Bank.Contracts;
using Blockchain.Bank.Store;
using Blockchain.Bank.Web;
using Blockchain.Client.Hosting;
using Blockchain.Client.Links;
using Blockchain.Core.Bytes;
using Blockchain.Hosting.Http;
using Blockchain.Infrastructure.Http;
using Blockchain.Infrastructure.Keys;
using Blockchain.Infrastructure.Links;
using Blockchain.Tests.Client;
using Blockchain.Tests.Listener;

namespace Blockchain.Tests.Bank.Listener;

[Slow]
public sealed class WebGuardTests : IAsyncLifetime
{
    private readonly WebBank _bank = new();

    public ValueTask InitializeAsync() => ValueTask.CompletedTask;

    public ValueTask DisposeAsync() => _bank.DisposeAsync();

    [Fact]
    public async Task No_credential_opens_a_route_that_a_client_does_not_need()
    {
        await _bank.StartAsync();
        await _bank.JoinAsync();
        string admin = $"Authorization: Bearer {Pin.RightOf(AdminCredential.Find(_bank.Site.Folder)!)}";
        string invited = $"Authorization: Bearer {Pin.RightOf(_bank.Invited)}";
        using HttpResponseMessage issued = await _bank.SendAsync("GET /challenge");
        string proof =
            $"{KeyProof.Header}: {(await issued.Content.ReadFromJsonAsync(WebJson.Default.ChallengeDto))!.Challenge}";
        string[] closed =
        [
            AdminRoutes.Status, ITreasurerApi.Link, ITreasurerApi.Money, ITreasurerApi.Members, ITreasurerApi.Import,
            "/metrics", "/events", "/steps", "/openapi/v1.json", "/accounts/1/history",
        ];

        foreach (string path in closed)
        {
            (await _bank.StatusAsync($"GET {path}", admin, proof)).Should().Be(404, path);
            (await _bank.StatusAsync($"GET {path}", invited, proof)).Should().Be(404, path);
        }

        foreach (string path in new[] { "/ledger", "/LEDGER/", "/accounts", "/accounts/1", "/members", "/checkpoint" })
        {
            (await _bank.StatusAsync($"GET {path}", admin, proof)).Should().Be(403, path);
            (await _bank.StatusAsync($"GET {path}", invited, proof)).Should().Be(200, path);
        }
    }

    [Fact]
    public async Task A_proof_needs_the_account_s_key_this_bank_and_a_recent_challenge()
    {
        Clock clock = new();
        _bank.Site.BankClock = clock;
        await _bank.StartAsync();
        await _bank.JoinAsync();
        using HttpResponseMessage answer = await _bank.SendAsync("GET /challenge");
        ChallengeDto issued = (await answer.Content.ReadFromJsonAsync(WebJson.Default.ChallengeDto))!;
        Hash challenge = new(Convert.FromHexString(issued.Challenge));
        using KeyPair other = KeyPair.Create();

        // Built from FORMAT.md rather than with KeyProof.
        Hash digest = Hash.Of(
        [
            .. "blockchain/web/request/1"u8,
            .. Convert.FromHexString($"{issued.Pin}{challenge}{_bank.Keys.PublicKey}"),
        ]);
        string valid = $"{challenge}.{_bank.Keys.PublicKey}.{_bank.Keys.Sign(digest)}";

        (await ReadAsync($"{challenge}.{_bank.Keys.PublicKey}.{other.Sign(digest)}")).Should().Be(403);
        (await ReadAsync($"{KeyProof.Sign(Hash.Empty, challenge, _bank.Keys)}")).Should().Be(403);
        (await ReadAsync($"{KeyProof.Sign(_bank.BankPin, Hash.Empty, _bank.Keys)}")).Should().Be(401);
        (await ReadAsync($"{challenge}.{_bank.Keys.PublicKey}")).Should().Be(400);
        clock.Now += ProofGuard.Period;
        (await ReadAsync(valid)).Should().Be(200);
        (await ReadAsync(valid)).Should().Be(200, "the bank remembers it");
        string forged = $"{challenge}.{_bank.Keys.PublicKey}.{other.Sign(digest)}";
        (await ReadAsync(forged)).Should().Be(403, "it remembers the proof, not the key");
        (await ReadAsync(forged)).Should().Be(403, "it remembers only valid proofs");
        clock.Now += ProofGuard.Period;
        (await ReadAsync(valid)).Should().Be(401);
        (await _bank.ReadAsync(_bank.Uninvited, _bank.Keys)).Should().ContainSingle("the transport signs again");

        Task<int> ReadAsync(string proof) => _bank.StatusAsync("GET /ledger", $"Blockchain-Proof: {proof}");
    }

    [Fact]
    public async Task What_a_tab_signs_is_worthless_on_the_pinned_listener()
    {
        _bank.Tls = true;
        await _bank.StartAsync();
        await _bank.JoinAsync();
        LinkBinding relayed = LinkBinding.Web(_bank.BankPin) with { AcceptDomain = Handshake.AcceptDomain };
        using WebSocket socket = await LinkDial.ConnectAsync(Dialing.LinkAddress(_bank.Uninvited), default);

        await FluentActions.Awaiting(() => Handshake.ConnectAsync(socket, _bank.Parties, relayed, default))
            .Should().ThrowAsync<LinkFaultException>().WithMessage("*refused*does not hold the key of 1");
    }

    [Fact]
    public async Task A_pinned_http_address_links_through_a_wrapper_that_adds_tls()
    {
        _bank.Tls = true;
        await _bank.StartAsync();
        await _bank.JoinAsync();
        Uri secure = Dialing.LinkAddress(_bank.Uninvited);
        Uri plain = new UriBuilder(secure) { Scheme = Uri.UriSchemeWs }.Uri;
        using WebSocket wrapped = await LinkDial.ConnectAsync(secure, default);

        await Handshake.ConnectAsync(wrapped, _bank.Parties, LinkBinding.ForDial(plain), default);

        wrapped.State.Should().Be(WebSocketState.Open);
    }

    [Fact]
    public async Task A_pinned_https_address_rejects_a_handshake_that_omits_the_pin()
    {
        await _bank.StartAsync();
        await _bank.JoinAsync();
        Uri plain = Dialing.LinkAddress(_bank.Uninvited);
        LinkBinding secure = LinkBinding.ForDial(new UriBuilder(plain) { Scheme = Uri.UriSchemeWss }.Uri);
        using WebSocket socket = await LinkDial.ConnectAsync(plain, default);

        await FluentActions.Awaiting(() => Handshake.ConnectAsync(socket, _bank.Parties, secure, default))
            .Should().ThrowAsync<LinkFaultException>().WithMessage("*does not hold the key of 0");
    }

    [Fact]
    public async Task A_caller_cannot_register_an_endpoint_by_joining_or_by_reconnecting()
    {
        await _bank.StartAsync();
        await _bank.Site.MemberAsync("bob");
        await using ClientHost ann = await _bank.MemberAsync("ann");
        (await EndpointAsync()).Should().BeEmpty();

        await _bank.Site.StopBankAsync();
        await _bank.StartAsync();
        await SmallNetwork.PayAsync(ann, 1, 1_00);

        (await EndpointAsync()).Should().BeEmpty();

        async Task<string> EndpointAsync() =>
            (await _bank.CallAsync(_bank.Invited, null, api => api.GetMembersAsync(default)))
                .Members.Single(member => member.Id == 2).Endpoint;
    }

    [Fact]
    public async Task Only_the_named_origins_and_hosts_are_served()
    {
        _bank.Options = _bank.Options with { Url = new("https://bank.test"), Origin = new("https://files.test") };
        await _bank.StartAsync();

        using HttpResponseMessage preflight = await _bank.SendAsync(
            "OPTIONS /join", "Origin: https://files.test", "Access-Control-Request-Method: POST");
        using HttpResponseMessage error = await _bank.SendAsync("POST /join", "Origin: https://files.test");

        preflight.StatusCode.Should().Be(HttpStatusCode.NoContent);
        preflight.Headers.GetValues("Access-Control-Allow-Headers").Should().ContainMatch($"*{KeyProof.Header}*");
        error.Headers.GetValues("Access-Control-Allow-Origin").Should().Equal("https://files.test");
        error.Headers.GetValues("Access-Control-Expose-Headers").Should().ContainMatch($"*{BankStates.Header}*");
        (await _bank.StatusAsync("GET /challenge", "Host: bank.test", "Origin: https://bank.test")).Should().Be(200);
        (await _bank.StatusAsync("GET /challenge", "Origin: http://files.test")).Should().Be(403);
        (await _bank.StatusAsync("GET /link", "Origin: https://other.test")).Should().Be(403);
        (await _bank.StatusAsync("GET /", "Host: other.test", "X-Forwarded-Host: bank.test")).Should().Be(421);
        $"{_bank.Site.Bank.WebLink}".Should().Be($"https://files.test/{_bank.Invited.Fragment}");
    }

    [Theory]
    [InlineData(null, false)]
    [InlineData("127.0.0.2", false)]
    [InlineData("127.0.0.1", true)]
    public async Task Only_a_named_proxy_chooses_the_address_that_is_rate_limited(string? proxy, bool isBelieved)
    {
        _bank.Options = _bank.Options with { Proxies = proxy is null ? [] : [IPAddress.Parse(proxy)] };
        await _bank.StartAsync();
        await _bank.JoinAsync();

        (await IsLimitedAsync(i => $"127.1.{i / 256}.{i % 256}")).Should().Be(!isBelieved);
        (await IsLimitedAsync(i => $"127.1.{i / 256}.{i % 256}, 127.0.0.1")).Should().BeTrue();
        (await _bank.ReadAsync(_bank.Uninvited, _bank.Keys)).Should().ContainSingle();

        async Task<bool> IsLimitedAsync(Func<int, string> forwarded)
        {
            for (int i = 0; i < 5 * StrangerLimits.Requests; i++)
            {
                if (await _bank.StatusAsync("GET /challenge", $"X-Forwarded-For: {forwarded(i)}") == 429)
                {
                    return true;
                }
            }

            return false;
        }
    }

    [Fact]
    public async Task A_class_of_100_joins_at_once_from_one_address()
    {
        _bank.Options = _bank.Options with { ClassSize = 100 };
        await _bank.StartAsync();

        await Task.WhenAll(Enumerable.Range(0, 100).Select(async i =>
        {
            using KeyPair keys = KeyPair.Create();
            WebTransport tab = new(_bank.Listener, _bank.BankPin, () => Task.CompletedTask);
            using IBankApi api =
                await ScopedTransport.RunAsync(tab, () => Task.FromResult(Rest.Bank(_bank.Invited, keys)));
            (await _bank.StatusAsync("GET /client.json")).Should().Be(200);
            int id = (await api.JoinAsync(_bank.JoinBodyOf($"student-{i}", keys), default)).Id;
            using DialedLink link = await tab.DialAsync(
                Dialing.LinkAddress(_bank.Invited), _bank.Parties with { Self = id, Keys = keys }, default);
        }));

        (await _bank.ReadAsync(_bank.Invited)).Should().HaveCount(100);
    }

    [Fact]
    public async Task Without_a_class_one_address_cannot_open_100_accounts()
    {
        await _bank.StartAsync();
        await _bank.ReadAsync(_bank.Invited);

        Task joins = Task.WhenAll(Enumerable.Range(0, 100).Select(async i =>
        {
            using KeyPair keys = KeyPair.Create();
            await _bank.CallAsync(_bank.Invited, keys, api => api.JoinAsync(_bank.JoinBodyOf($"s{i}", keys), default));
        }));

        (await WebBank.RefusalOfAsync(joins)).Should().Be("too-many-accounts");
    }

    private sealed class Clock : TimeProvider
    {
        public DateTimeOffset Now { get; set; } = DateTimeOffset.UtcNow;

        public override DateTimeOffset GetUtcNow() => Now;
    }
}
