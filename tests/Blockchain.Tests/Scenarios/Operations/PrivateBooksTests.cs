using System.Net;
using Blockchain.Bank.Store;
using Blockchain.Bank.Web;
using Blockchain.Cli;
using Blockchain.Cli.Verbs;
using Blockchain.Client.Files;
using Blockchain.Client.Hosting;
using Blockchain.Client.Service;
using Blockchain.Core.Messages;
using Blockchain.Core.Protocol;
using Blockchain.Hosting.Commands.Settings;
using Blockchain.Infrastructure;
using Blockchain.Infrastructure.Http;
using Blockchain.Infrastructure.Keys;
using Blockchain.IntegrationTests.Support;
using Blockchain.Tests.Client;
using Blockchain.WebUi;

namespace Blockchain.Tests.Scenarios.Operations;

/// <summary>A bank on loopback without TLS, before and after its first deposit.</summary>
[Slow]
public sealed class PrivateBooksTests : IAsyncLifetime
{
    private readonly HttpClient _stranger = new();
    private Site _site = null!;
    private ClientHost _alice = null!;

    public async ValueTask InitializeAsync()
    {
        _site = await Site.StartAsync(options => options.Tls = false);
        _alice = await _site.MemberAsync("alice");
    }

    public async ValueTask DisposeAsync()
    {
        _stranger.Dispose();
        await _site.DisposeAsync();
    }

    [Fact]
    public async Task The_first_deposit_shuts_out_readers_without_a_secret_at_the_bank_and_its_clients()
    {
        Uri[] routes =
        [
            .. "/accounts /ledger /members /checkpoint".Split().Select(route => new Uri(_site.Bank.Address, route)),
            new(_alice.Address, "/chain"),
        ];
        (await StatusesAsync(routes)).Should().AllBeEquivalentTo(HttpStatusCode.OK);
        Stream events = await _stranger.GetStreamAsync(new Uri(_site.Bank.Address, "/events"));

        await DepositAsync();

        (await StatusesAsync(routes)).Should().AllBeEquivalentTo(HttpStatusCode.Forbidden);
        await events.Awaiting(each => each.CopyToAsync(Stream.Null).WaitAsync(SmallNetwork.Patience))
            .Should().ThrowAsync<IOException>();
        (await StatusesAsync(new Uri(_site.Bank.Address, "/health/ready"))).Should().Equal(HttpStatusCode.OK);
        _stranger.DefaultRequestHeaders.Authorization = new("Bearer", new string('A', 22));
        (await StatusesAsync(routes)).Should().AllBeEquivalentTo(HttpStatusCode.Forbidden);
        Uri invitation = new Invitation(_site.Folder).Find()!;
        _stranger.DefaultRequestHeaders.Authorization = new("Bearer", Pin.RightOf(invitation));
        (await StatusesAsync(routes)).Should().AllBeEquivalentTo(HttpStatusCode.OK);
    }

    [Fact]
    public async Task Only_a_current_proof_of_an_open_account_reads()
    {
        await DepositAsync();
        await Site.QuitAsync(await _site.MemberAsync("bob"));
        await _site.AdminAsync("close", "bob");
        using KeyPair alice = ClientFolder.ReadKeysOf(_site.PathOf("clients/alice")), unknown = KeyPair.Create();
        using KeyPair bob = ClientFolder.ReadKeysOf(_site.PathOf("clients/bob"));
        (int port, long now) = (_site.Bank.Address.Port, LocalProof.Period);
        string[] proofs =
        [
            LocalProof.Sign(alice, port, now - 2), LocalProof.Sign(alice, _alice.Address.Port, now),
            LocalProof.Sign(unknown, port, now), LocalProof.Sign(bob, port, now), "x.y.z",
            LocalProof.Sign(unknown, port, now).Replace($"{unknown.PublicKey}", $"{alice.PublicKey}"),
            LocalProof.Sign(alice, port, now),
        ];

        foreach (string proof in proofs)
        {
            _stranger.DefaultRequestHeaders.Clear();
            _stranger.DefaultRequestHeaders.Add(LocalProof.Header, proof);
            (await StatusesAsync(new Uri(_site.Bank.Address, "/accounts"))).Should()
                .Equal(proof == proofs[^1] ? HttpStatusCode.OK : HttpStatusCode.Forbidden);
        }
    }

    [Fact]
    public async Task Only_the_proof_for_the_own_bank_is_good_on_another_port()
    {
        await DepositAsync();
        using KeyPair alice = ClientFolder.ReadKeysOf(_site.PathOf("clients/alice"));
        await using CutProxy tunnel =
            new(new(IPAddress.Loopback, 0), new(IPAddress.Loopback, _site.Bank.Address.Port), seed: 1);
        Uri address = new($"http://127.0.0.1:{tunnel.EndPoint.Port}");
        using IBankApi own = Rest.Bank(address, alice), supplied = new ReadAccess(address, alice).Bank();

        (await own.GetAccountsAsync(default)).Should().ContainSingle();
        (await supplied.Awaiting(bank => bank.GetAccountsAsync(default)).Should().ThrowAsync<ApiException>())
            .Which.Status.Should().Be(403);
        _stranger.DefaultRequestHeaders.Add(
            LocalProof.Header, LocalProof.Sign(alice, LocalProof.AnyPort, LocalProof.Period));
        (await StatusesAsync(new Uri(_alice.Address, ClientRoutes.Chain))).Should().Equal(HttpStatusCode.Forbidden);
    }

    [Fact]
    public async Task A_closed_account_does_not_get_the_new_invitation_from_the_data_folder()
    {
        await DepositAsync();
        await Site.QuitAsync(await _site.MemberAsync("bob"));
        await _site.AdminAsync("close", "bob");

        (await _site.RefusalOfAsync("bob")).Should().Be(JoinRefusal.Revoked);

        File.ReadAllText(_site.PathOf("clients/bob/identity.json")).Should()
            .NotContain(_site.CurrentInvitation!.Fragment);
    }

    [Fact]
    public async Task The_banks_key_reads_only_without_TLS()
    {
        await DepositAsync();
        using KeyPair key = KeyPair.Load(File.ReadAllText(_site.Folder.Key));
        (await Rest.Bank(_site.Bank.Address, key).GetAccountsAsync(default)).Should().ContainSingle();
        await _site.StopBankAsync();

        await _site.StartBankAsync();

        await Rest.Bank(_site.Bank.Address.To(key.PublicKey), key).Awaiting(bank => bank.GetAccountsAsync(default))
            .Should().ThrowAsync<ApiException>().WithMessage("*requires an account*");
    }

    [Fact]
    public async Task Commands_and_new_clients_find_their_secrets_in_the_data_folder()
    {
        await DepositAsync();
        ClientOptions outside = new() { Bank = _site.Bank.Address, Name = "eve", DataDirectory = _site.PathOf("eve") };

        await _site.MemberAsync("bob");
        await SmallNetwork.PayAsync(_alice, 2, 1_00);

        (await Site.EndOfAsync(await ClientHost.StartAsync(outside, null, default))).Should()
            .Be(new ClientEvent.JoinRefused(JoinRefusal.Uninvited));
        foreach (Uri source in (Uri[])[_site.Bank.Address, _alice.Address])
        {
            (await CommandLine.RunAsync(["verify", $"{source}", "--data", _site.Data])).Should().Be(0);
            (await CommandLine.RunAsync(["verify", $"{source}", "--data", outside.DataDirectory])).Should().Be(1);
        }
    }

    [Fact]
    public async Task The_web_UI_shows_real_books_only_to_a_page_with_its_key()
    {
        await DepositAsync();
        UiOptions asked = new()
        {
            Bank = _site.Bank.Address,
            Listen = new IPEndPoint(IPAddress.Loopback, 0),
            Node = new Uri($"http://127.0.0.1:{IntegrationTests.Support.Ports.Free()}"),
        };

        UiOptions? found = await WatchedBank.FindAsync(asked, isChosen: false, new DataFolders(_site.Data), default);
        await using UiHost ui = await UiHost.StartAsync(found!, null, default);

        string[] routes = ["ledger", "chains", "steps", "feed"];
        (await StatusesAsync([.. routes.Select(route => new Uri(ui.Address, $"/api/{route}"))]))
            .Should().AllBeEquivalentTo(HttpStatusCode.Forbidden);
        (await _stranger.GetStringAsync(new Uri(ui.Address, $"/api/ledger?{ui.Address.Fragment[1..]}")))
            .Should().Contain("alice");
    }

    [Theory]
    [InlineData("127.0.0.1:0", null, null, false)]
    [InlineData("127.0.0.1:0", "http://localhost:9000", null, false)]
    [InlineData("192.0.2.1:0", "https://bank.example.org", null, false)]
    [InlineData("192.0.2.1:0", null, null, true)]
    [InlineData("192.0.2.1:0", null, "https://site.example.org", true)]
    [InlineData("127.0.0.1:0", "http://bank.example.org", null, true)]
    [InlineData("127.0.0.1:0", "https://bank.example.org", "http://site.example.org", true)]
    public void Plain_HTTP_counts_only_between_machines(string listen, string? url, string? origin, bool expected) =>
        new WebListenerOptions(listen)
        {
            Url = url is null ? null : new(url),
            Origin = origin is null ? null : new(origin),
        }.IsUnencrypted.Should().Be(expected);

    [Fact]
    public async Task Real_books_neither_begin_nor_continue_behind_plain_HTTP()
    {
        File.WriteAllText(Path.Combine(Directory.CreateDirectory(_site.PathOf("site")).FullName, "index.html"), "");
        File.WriteAllText(_site.PathOf("members.csv"), "name,balance\nmaria,5.00\n");
        File.WriteAllText(_site.PathOf("deposits.csv"), "to,amount,key\nalice,5.00,k\n");
        await RestartAsync("http://bank.example.org");

        foreach (string[] order in (string[][])
            [
                ["deposit", "alice", "5"], ["import", _site.PathOf("members.csv")],
                ["deposit", _site.PathOf("deposits.csv"), "--dry-run"],
            ])
        {
            await _site.Awaiting(site => site.AdminAsync(order)).Should().ThrowAsync<ApiException>()
                .WithMessage("nothing was booked*--web-url*");
        }

        await RestartAsync("https://bank.example.org");
        await DepositAsync();
        await FluentActions.Awaiting(() => RestartAsync("http://bank.example.org")).Should().ThrowAsync<CliException>()
            .WithMessage("these are real books*--web-url*");

        async Task RestartAsync(string url)
        {
            await _site.StopBankAsync();
            await _site.StartBankAsync(options => (options.Tls, options.Web) =
                (false, new WebListenerOptions("127.0.0.1:0") { Url = new(url), Files = _site.PathOf("site") }));
        }
    }

    private async Task DepositAsync()
    {
        await _site.AdminAsync("deposit", "alice", "512.34");
        await SmallNetwork.UntilAsync(_alice, process => process.Ledger.KeepsRealBooks);
    }

    private Task<HttpStatusCode[]> StatusesAsync(params Uri[] routes) => Task.WhenAll(routes.Select(async route =>
    {
        using HttpResponseMessage response = await _stranger.GetAsync(route, HttpCompletionOption.ResponseHeadersRead);
        return response.StatusCode;
    }));
}
