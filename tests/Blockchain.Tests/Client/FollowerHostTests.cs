using System.Net;
using Blockchain.Bank.Admin;
using Blockchain.Client.Application;
using Blockchain.Client.Files;
using Blockchain.Client.Hosting;
using Blockchain.Client.Hosting.Web;
using Blockchain.Client.Links;
using Blockchain.Client.Prompt;
using Blockchain.Client.Service;
using Blockchain.Core.Bytes;
using Blockchain.Core.Ledger;
using Blockchain.Core.Messages;
using Blockchain.Core.Protocol;
using Blockchain.Core.Protocol.Client;
using Blockchain.Infrastructure.Http;
using Blockchain.Infrastructure.Keys;
using Microsoft.Extensions.DependencyInjection;

namespace Blockchain.Tests.Client;

public sealed class FollowerHostTests
{
    [Fact]
    public async Task A_follower_is_ready_pays_and_is_told_apart_from_a_member()
    {
        await using SmallNetwork network = await SmallNetwork.StartAsync();
        ClientHost alice = await network.MemberAsync("alice");
        ClientHost bob = await FollowerAsync(network, "bob");
        using HttpClient http = new(new SocketsHttpHandler { UseProxy = false });
        await SmallNetwork.PayAsync(alice, 2, 5_00);
        await SmallNetwork.UntilAsync(bob, process => process.Ledger.Find(2)!.Balance == new Money(15_00));

        (await http.GetAsync(new Uri(bob.Address, SharedRoutes.Ready))).StatusCode.Should().Be(HttpStatusCode.OK);
        (await PeersAsync(alice)).Should().Match("*role*2  bob*none  follower");
        (await PeersAsync(bob)).Should().Match("*1  alice*none  member");
        (await BankStatus.CollectAsync(network.Bank.Service, default)).Accounts
            .Select(account => (account.Member, account.Follower)).Should().Equal((true, false), (false, true));
        (await http.GetStringAsync(new Uri(network.Bank.Address, SharedRoutes.Metrics))).Should()
            .MatchRegex(@"blockchain_followers\S* 1\b").And.MatchRegex(@"blockchain_members\S* 1\b");

        BankWait wait = new(bob.Session, TimeProvider.System, null);
        (await wait.ReadyAsync(Needs.Chain, default)).Should().BeNull();
        (await bob.Service.ReadAsync(process => process.Phase)).Should().Be(ClientPhase.Following);
        (await wait.ReadyAsync(Needs.Membership, default)).Should().BeNull();
        (await SmallNetwork.PayAsync(bob, 1, 12_00)).Block.Outcome.Should().Be(Outcome.Success);
    }

    [Fact]
    public async Task A_follower_reads_without_the_bank()
    {
        await using SmallNetwork network = await SmallNetwork.StartAsync();
        ClientHost bob = await FollowerAsync(network, "bob");

        await network.StopBankAsync();
        await SmallNetwork.UntilAsync(bob, process => process.Phase == ClientPhase.Joining);

        (await new BankWait(bob.Session, new Tests.Terminal.HastyTime(), null).ReadyAsync(Needs.Bank, default))
            .Should().BeNull("it does not wait for a bank that it has lost");
        (await new MemberCheck(new ClientApplication(bob.Session, TimeProvider.System)).CheckHealthAsync(new()))
            .Description.Should().Be("the follower has lost its link to the bank");
    }

    [Theory]
    [InlineData(false, 0)]
    [InlineData(true, 60_000)]
    public void Only_a_follower_delays_its_links_in_a_large_group(bool follows, long delayMs)
    {
        using TemporaryFolder data = new();
        using ClientFolder folder = ClientFolder.Open(data.Path, "bob", "http://127.0.0.1:8000/");
        using ServiceProvider services = new ServiceCollection()
            .AddClient(new ClientOptions { Follow = follows, DataDirectory = data.Path }, folder, TimeProvider.System)
            .BuildServiceProvider();

        services.GetRequiredService<Pacing>().Reserve(Pacing.SmallGroup + 1, 0).Should().Be(delayMs);
    }

    [Slow]
    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task A_checkpoint_of_another_history_raises_the_alarm_at_the_client_that_is_shown_it(bool tls)
    {
        await using SmallNetwork network = await SmallNetwork.StartAsync(tls);
        ClientHost alice = await FollowerAsync(network, "alice");
        await FollowerAsync(network, "bob");
        await SmallNetwork.UntilAsync(alice, process => process.Checkpoint?.Index > 3);
        (Hash ledger, PublicKey key) =
            await alice.Service.ReadAsync(process => (process.Ledger.LedgerId, process.Ledger.Find(1)!.PublicKey));
        using KeyPair bank = Load("bank/bank.key");
        using KeyPair bob = Load("clients/bob/key.pem");
        Checkpoint forked = new(1, default, bank.Sign(Checkpoint.Digest(ledger, 1, default)));

        (await ShowAsync(forked with { Index = 2 })).Checkpoint!.Index.Should().BeGreaterThan(3);
        (await alice.Service.ReadAsync(process => process.Phase)).Should().NotBe(ClientPhase.Stopped, "it is forged");
        await ShowAsync(forked);

        (await alice.Service.ReadAsync(process => process.Phase)).Should().Be(ClientPhase.Stopped);

        KeyPair Load(string path) => KeyPair.Load(File.ReadAllText(Path.Combine(network.DataDirectory, path)));

        async Task<ClientInput.PeerCheckpoint> ShowAsync(Checkpoint checkpoint)
        {
            MemberInfo peer = new(1, alice.Address.GetLeftPart(UriPartial.Authority));
            return (ClientInput.PeerCheckpoint)await CheckpointExchange.CallAsync(
                new(peer, checkpoint), 2, key, bob, default);
        }
    }

    private static async Task<ClientHost> FollowerAsync(SmallNetwork network, string name)
    {
        ClientHost client = await network.ClientAsync(network.Options(name) with { Follow = true });
        await SmallNetwork.UntilAsync(client, process => process is { IsReady: true, Phase: ClientPhase.Following });
        return client;
    }

    private static async Task<string> PeersAsync(ClientHost client) => string.Join(
        '\n', (await new StateCommands(client.Session, new(client.Session), false).PeersAsync(default)).Lines);
}
