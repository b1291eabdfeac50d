using System.Net;
using System.Net.Sockets;
using System.Security.Cryptography;
using Blockchain.Bank.Store;
using Blockchain.Cli;
using Blockchain.Client;
using Blockchain.Client.Files;
using Blockchain.Client.Hosting;
using Blockchain.Client.Hosting.Web;
using Blockchain.Client.Links;
using Blockchain.Client.Service;
using Blockchain.Core.Bytes;
using Blockchain.Core.Ledger;
using Blockchain.Core.Messages;
using Blockchain.Core.Protocol;
using Blockchain.Infrastructure.Http;
using Blockchain.Infrastructure.Keys;
using Blockchain.Tests.Client;

namespace Blockchain.Tests.Scenarios.Operations;

[Slow]
public sealed class RevokeTests
{
    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task A_running_client_is_cut_off_and_told_why_and_keeps_its_own_history(bool follows)
    {
        await using Site site = await Site.StartAsync(options => options.Deposit = Money.Zero);
        string home = site.PathOf("home");
        ClientOptions options = new() { Bank = site.Invitation, Name = "ann", DataDirectory = home, Follow = follows };
        await using ClientHost ann = await ClientHost.StartAsync(options, null, default);
        await SmallNetwork.UntilAsync(ann, process => process.IsReady);
        await site.MemberAsync("bob");
        await site.Awaiting(each => each.AdminAsync("revoke", "ann"))
            .Should().ThrowAsync<ApiException>().WithMessage("*is open. Close it first*");

        RevocationDto first = ((BookingDto)(await site.AdminAsync("close", "ANN")).Json).Revocation!;
        await site.AdminAsync("deposit", "bob", "40", "hardship fund");

        first.Should().BeEquivalentTo(new RevocationDto(1, "ann", true, true, []));
        (await Site.EndOfAsync(ann)).Should().Be(new ClientEvent.JoinRefused(JoinRefusal.Revoked));
        (await CommandLine.RunAsync(["export", "ann", "--data", home, "--output", site.PathOf("own")])).Should().Be(0);
        File.ReadAllText(site.PathOf("own")).Should().Contain("ann").And.NotContain("hardship");
        (await site.AdminAsync("revoke", "ann")).Json
            .Should().BeEquivalentTo(first with { Changed = false, InvitationReplaced = false });
        await site.Awaiting(each => each.AdminAsync("resume", "ann")).Should().ThrowAsync<ApiException>();
        await FluentActions.Awaiting(() => KeyReplacement.RunAsync(home, "ann", null, default))
            .Should().ThrowAsync<ApiException>().WithMessage("*revoked*");
    }

    [Fact]
    public async Task A_client_too_busy_to_ask_the_bank_does_not_accept_its_stored_invitation()
    {
        using TemporaryFolder data = new();
        using TcpListener silent = new(IPAddress.Loopback, 0);
        silent.Start();
        Uri bank = new Uri($"https://{silent.LocalEndpoint}").To(Hash.Empty, new byte[Pin.RightBytes]);
        using ClientFolder folder = ClientFolder.Open(data.Path, "bob", $"{bank}");
        ReaderCheck check = new(folder, new BankAddresses(bank), TimeProvider.System);
        string other = Pin.RightOf(bank.To(Hash.Empty, RandomNumberGenerator.GetBytes(Pin.RightBytes)))!;

        bool[] admitted = await Task.WhenAll(
            Enumerable.Repeat(other, 5).Append(Pin.RightOf(bank)).Select(check.AdmitsAsync));

        admitted.Should().OnlyContain(each => !each);
    }

    [Fact]
    public async Task Neither_its_key_nor_its_invitation_reads_at_the_bank_or_at_another_member()
    {
        await using Site site = await Site.StartAsync(options => options.Deposit = Money.Zero);
        await Site.QuitAsync(await site.MemberAsync("ann"));
        ClientOptions options = new() { Bank = site.Invitation, Name = "bob", DataDirectory = site.Data, Tls = true };
        await using ClientHost bob = await ClientHost.StartAsync(options, null, default);
        await SmallNetwork.UntilAsync(bob, process => process.IsReady);
        using KeyPair key = ClientFolder.ReadKeysOf(site.PathOf("clients/ann"));
        Uri peer = Pin.Member($"{bob.Address}", site.Bank.Service.FindKey(2)!.Value, Pin.RightOf(site.Invitation!))!;
        Uri[] servers = [site.Invitation!, peer];
        HttpClient[] readers =
        [
            .. servers.Select(server => Connect(server, null)),
            .. servers.Select(server => Connect(server.To(Pin.Of(server)!.Value, []), key)),
        ];
        Stream[] streams = await Task.WhenAll(readers.Select(reader => reader.GetStreamAsync(SharedRoutes.Steps)));

        await site.AdminAsync("close", "ann");

        foreach ((HttpClient reader, Stream stream) in readers.Zip(streams))
        {
            await FluentActions.Awaiting(() => stream.CopyToAsync(Stream.Null).WaitAsync(SmallNetwork.Patience))
                .Should().ThrowAsync<IOException>();
            foreach (string route in new[] { "/ledger", "/accounts", "/chain", "/checkpoint", "/events" })
            {
                using HttpResponseMessage response = await reader.GetAsync(route);
                response.StatusCode.Should().Be(System.Net.HttpStatusCode.Forbidden, route);
            }

            reader.Dispose();
        }

        using HttpClient invited = Connect(
            Pin.Member($"{bob.Address}", site.Bank.Service.FindKey(2)!.Value, Pin.RightOf(Current(site)))!, null);
        (await invited.GetStringAsync("/chain")).Should().Contain("ann");
    }

    [Fact]
    public Task A_revocation_survives_a_restart_and_a_restore() => SurvivesAsync(() => null);

    /// <param name="newLedger">Makes an empty PostgreSQL ledger; returns null for SQLite.</param>
    internal static async Task SurvivesAsync(Func<string?> newLedger)
    {
        await using Site site = await Site.StartAsync(options => options.Deposit = Money.Zero, newLedger());
        await Site.QuitAsync(await site.MemberAsync("ann"));
        Uri stored = site.Invitation!;
        string standby = File.ReadAllText(site.Folder.Invitation);
        await site.AdminAsync("close", "ann");
        string? right = Pin.RightOf(Current(site));
        await site.BackupAsync();

        // A standby bank has only the key and the invitation that were copied when it was set up.
        await site.StopBankAsync();
        File.WriteAllText(site.Folder.Invitation, standby);
        await site.StartBankAsync();
        await ShouldBeRevokedAsync();

        await site.LoseBankAsync();
        site.Store = newLedger() is { } empty ? Blockchain.Bank.Postgres.PostgresAddress.Parse(empty) : null;
        await site.RestoreAsync();
        await site.StartBankAsync();
        Pin.RightOf(site.Invitation!).Should().NotBe(right);
        right = Pin.RightOf(site.Invitation!);
        await ShouldBeRevokedAsync();

        async Task ShouldBeRevokedAsync()
        {
            using KeyPair key = ClientFolder.ReadKeysOf(site.PathOf("clients/ann"));
            using IBankApi api = Rest.Bank(stored, key);
            (await Assert.ThrowsAsync<ApiException>(() => api.GetLedgerAsync(0, 1, default)))
                .Type.Should().Be(ProblemTypes.Of(JoinRefusal.Revoked));
            Pin.RightOf(site.Invitation!).Should().Be(right);
            (await site.RefusalOfAsync("ann")).Should().Be(JoinRefusal.Revoked);
            (await site.StatusAsync()).Accounts[0].Revoked.Should().BeTrue();
        }
    }

    private static Uri Current(Site site) => new Invitation(site.Folder).Find()!;

    private static HttpClient Connect(Uri server, KeyPair? key) =>
        new(new DirectHandler(server, key)) { BaseAddress = new Uri(server.GetLeftPart(UriPartial.Authority)) };
}
