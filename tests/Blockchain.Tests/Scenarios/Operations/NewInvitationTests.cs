using System.Net;
using Blockchain.Bank.Store;
using Blockchain.Cli;
using Blockchain.Cli.Verbs;
using Blockchain.Client.Hosting;
using Blockchain.Client.Service;
using Blockchain.Core.Protocol.Client;
using Blockchain.Hosting.Commands.Settings;
using Blockchain.Infrastructure;
using Blockchain.Tests.Client;
using Blockchain.WebUi;

namespace Blockchain.Tests.Scenarios.Operations;

/// <summary>Members can still read a TLS bank after <c>invite --new</c>; others cannot.</summary>
[Slow]
public sealed class NewInvitationTests
{
    [Fact]
    public async Task A_member_reads_the_bank_and_other_members_with_its_key()
    {
        await using Site site = await Site.StartAsync();
        string home = site.PathOf("home");
        await Site.QuitAsync(await JoinAsync(site, "alice", home));
        new Invitation(site.Folder).Replace(site.Invitation!);
        Uri revoked = site.Invitation!;
        await site.StopBankAsync();
        await site.StartBankAsync();
        await using ClientHost bob = await JoinAsync(site, "bob", site.Data);
        string bank = revoked.GetLeftPart(UriPartial.Authority);

        foreach (string source in new[] { bank, revoked.ToString(), bob.Address.GetLeftPart(UriPartial.Authority) })
        {
            (await CommandLine.RunAsync(["verify", source, "--data", home])).Should().Be(0, source);
            (await CommandLine.RunAsync(["export", source, "--data", home, "--output", site.PathOf("out")]))
                .Should().Be(0, source);
        }

        (await CommandLine.RunAsync(["verify", revoked.ToString(), "--data", site.PathOf("empty")])).Should().Be(1);
    }

    [Fact]
    public async Task A_client_whose_key_the_bank_does_not_know_does_not_hide_a_member()
    {
        await using Site site = await Site.StartAsync();
        string home = site.PathOf("home");
        await Site.QuitAsync(await JoinAsync(site, "alice", home));
        await Site.QuitAsync(await JoinAsync(site, "bob", home));
        new Invitation(site.Folder).Replace(site.Invitation!);
        using Blockchain.Infrastructure.Keys.KeyPair unknown = Blockchain.Infrastructure.Keys.KeyPair.Create();
        File.WriteAllText(Path.Combine(home, "clients", "alice", "key.pem"), unknown.ExportPem());

        (await CommandLine.RunAsync(["verify", site.Invitation!.GetLeftPart(UriPartial.Authority), "--data", home]))
            .Should().Be(0);
    }

    [Theory]
    [InlineData("home")]
    [InlineData("")]
    public async Task The_web_UI_of_a_member_or_the_operator_outlasts_the_invitation(string data)
    {
        await using Site site = await Site.StartAsync();
        await using ClientHost alice = await JoinAsync(site, "alice", site.PathOf("home"));
        UiOptions asked = new()
        {
            Bank = new Uri(site.Invitation!.GetLeftPart(UriPartial.Authority)),
            Listen = new IPEndPoint(IPAddress.Loopback, 0),
            Node = new Uri($"http://127.0.0.1:{IntegrationTests.Support.Ports.Free()}"),
        };
        UiOptions? found = await WatchedBank.FindAsync(asked, true, new DataFolders(site.PathOf(data)), default);

        new Invitation(site.Folder).Replace(site.Invitation);

        await using UiHost ui = await UiHost.StartAsync(found!, null, default);
        await ui.WaitUntilSubscribedAsync([0, 1], default).WaitAsync(SmallNetwork.Patience);
        using HttpClient http = new();
        (await http.GetStringAsync(new Uri(ui.Address, $"/api/ledger?{ui.Address.Fragment[1..]}")))
            .Should().Contain("alice");
        (await Assert.ThrowsAsync<CliException>(() => WatchedBank.FindAsync(
            asked with { Bank = site.Invitation }, true, new DataFolders(site.PathOf("empty")), default)))
            .Message.Should().Contain("requires an account or an invitation");
    }

    [Fact]
    public async Task The_web_UI_finds_the_local_TLS_bank_on_its_default_port()
    {
        await using Site site = await Site.StartAsync();
        UiOptions usual = new() { Bank = new Uri($"http://{site.Invitation!.Authority}") };

        (await WatchedBank.FindAsync(usual, false, new DataFolders(site.Data), default))!.Bank.Scheme
            .Should().Be("https");
    }

    private static async Task<ClientHost> JoinAsync(Site site, string name, string data)
    {
        ClientOptions options = new() { Bank = site.Invitation, Name = name, DataDirectory = data, Tls = true };
        ClientHost client = await ClientHost.StartAsync(options, null, default);
        await SmallNetwork.UntilAsync(client, process => process.Phase == ClientPhase.Member);
        return client;
    }
}
