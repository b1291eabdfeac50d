using System.Net;
using System.Net.Sockets;
using Blockchain.Bank.Web;
using Blockchain.Core.Bytes;
using Blockchain.Core.Messages;
using Blockchain.Hosting.Http;
using Blockchain.Infrastructure.Http;

namespace Blockchain.Tests.Bank;

/// <summary>What somebody without a key of this ledger can do to the bank and its members.</summary>
public sealed class StrangerTests : IAsyncLifetime
{
    private readonly HostedBank _bank = new();

    public async ValueTask InitializeAsync() => await _bank.InitializeAsync();

    public async ValueTask DisposeAsync() => await _bank.DisposeAsync();

    [Fact]
    public async Task Nobody_changes_a_word_of_another_s_join()
    {
        using HostedClient carol = new(_bank, "carol");
        JoinBody signed = carol.JoinBody();
        string digits = new('0', Signature.Size * 2);
        JoinBody[] changed =
        [
            signed with { Name = "eve" }, signed with { Incarnation = 2 }, signed with { Attempt = 2 },
            signed with { Endpoint = "http://192.0.2.1" },
            signed with { Checkpoint = new CheckpointDto(1, Hash.Empty.ToString(), digits) },
        ];

        foreach (JoinBody body in changed)
        {
            (await RefusalAsync(body)).Should().Be(ProblemTypes.BadSignature);
        }

        (await RefusalAsync(signed with { Ledger = Hash.Empty.ToString() })).Should()
            .Be(ProblemTypes.Of(JoinRefusal.OtherLedger));
        (await _bank.Api.JoinAsync(signed, default)).Id.Should().Be(1, "as it was signed it is good");
    }

    [Fact]
    public async Task One_address_opens_only_so_many_accounts_and_keeps_out_nobody_who_has_one()
    {
        HostedClient alice = await _bank.JoinAsync("alice");
        string?[] refusals = await Task.WhenAll(Enumerable.Range(0, AccountLimit.AtOnce + 20).Select(async i =>
        {
            using HostedClient stranger = new(_bank, $"stranger-{i}");
            return await RefusalAsync(stranger.JoinBody());
        }));

        refusals.Count(refusal => refusal is null).Should()
            .BeInRange(AccountLimit.AtOnce - 1, AccountLimit.AtOnce + 5, "one account was alice's, and time goes by");
        refusals.OfType<string>().Distinct().Should().Equal(ProblemTypes.Prefix + "too-many-accounts");
        (await _bank.Api.JoinAsync(alice.JoinBody(), default)).Id.Should().Be(1);
    }

    [Fact]
    public async Task Idle_connections_keep_nobody_out_and_cut_no_member_off()
    {
        HostedClient alice = await _bank.JoinAsync("alice");
        List<TcpClient> idle = [];
        try
        {
            for (int i = 0; i < ServiceDefaults.Connections + 50; i++)
            {
                TcpClient one = new();
                idle.Add(one);
                await one.ConnectAsync(IPAddress.Loopback, _bank.Host.Address.Port);
            }

            using HttpClient newcomer = new() { Timeout = HostedBank.Patience };
            (await newcomer.GetStringAsync(new Uri(_bank.Host.Address, SharedRoutes.Live))).Should().Be("Healthy");
            alice.Send(new ToBank.Heartbeat(alice.Joined.View.Epoch, 0));
            await alice.ExpectAsync<FromBank.Durable>();
            alice.Linked.IsCompleted.Should().BeFalse();
        }
        finally
        {
            idle.ForEach(static one => one.Dispose());
        }
    }

    [Theory]
    [InlineData("http://192.0.2.1:8100", "http://198.51.100.7:8100")]
    [InlineData("https://inside.example:22", "https://198.51.100.7:22")]
    [InlineData("nonsense", "")]
    public void A_stranger_can_give_no_address_but_the_one_it_comes_from(string named, string called) =>
        MembershipEndpoints.OwnAddress(named, IPAddress.Parse("::ffff:198.51.100.7")).Should().Be(called);

    private async Task<string?> RefusalAsync(JoinBody body)
    {
        try
        {
            await _bank.Api.JoinAsync(body, default);
            return null;
        }
        catch (ApiException refused)
        {
            return refused.Type;
        }
    }
}
