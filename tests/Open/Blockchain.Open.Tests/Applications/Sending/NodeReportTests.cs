using Blockchain.Infrastructure;
using Blockchain.Open.Applications.Checks;
using Blockchain.Open.Applications.Voting;
using Blockchain.Open.Node.Http;
using Blockchain.Open.Tests.Applications.Checks;

namespace Blockchain.Open.Tests.Applications.Sending;

/// <summary>What commands say about forks, timeouts and busy nodes.</summary>
public sealed class NodeReportTests : IAsyncLifetime
{
    private WalletWorld _world = null!;

    private IsolatedNode A => _world.A;

    private IsolatedNode B => _world.B;

    public async ValueTask InitializeAsync() => _world = await WalletWorld.StartAsync(outputs: 2);

    public async ValueTask DisposeAsync() => await _world.DisposeAsync();

    [Fact]
    public async Task A_payment_from_a_stale_reward_is_not_called_pending()
    {
        await A.MineAsync(payee: WalletWorld.WalletSeed);
        await A.MineAsync();
        await _world.SendAsync(A, coins: null);
        for (int i = 0; i < 3; i++)
        {
            await B.MineAsync();
        }

        (await _world.BalanceAsync(false, A, B)).Warnings.Should().Contain("is missing at this node: its coins came");
    }

    [Fact]
    public async Task A_fork_of_one_block_is_named_whatever_the_order_of_the_nodes()
    {
        string? id = (await _world.SendAsync(A, 20)).Sent;
        (await _world.BalanceAsync(false, B, A)).Warnings.Should().Contain("pending in the mempool of http");
        await A.MineAsync();
        (await _world.BalanceAsync(false, A, B)).Output.Should().Contain("up to block 4; 2 nodes agree up to block 3");
        await B.MineAsync();

        CommandRun run = await _world.BalanceAsync(false, A, B);

        run.Output.Should().Contain("different branches from block 4").And.NotContain("agree")
            .And.Be((await _world.BalanceAsync(false, B, A)).Output);
        run.Warnings.Should().Contain($"in doubt: {id}.");
        run.Code.Should().Be(0);
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task A_history_is_read_while_blocks_arrive_between_its_pages(bool reorganizes)
    {
        await A.MineAsync(payee: WalletWorld.WalletSeed);
        await A.MineAsync(payee: WalletWorld.WalletSeed);
        int pages = 0;
        Connection busy = new(A) { OnHop = hop => hop.Path.Contains("address") ? MineAsync(hop) : Task.CompletedTask };
        (INodeApi paged, Liar liar) = Liar.Of(busy.Open());
        liar.Say<AddressDto>(
            page => page.Entries.Length > 3 ? page with { Entries = page.Entries[..3], Next = 3 } : page);

        CheckedAccount found = await new WalletCheck(_world.Data, _ => paged, TimeProvider.System)
            .AskAsync(WalletWorld.Owner.Address, [A.Address], default);

        (found.Account.Balance, pages).Should().Be(reorganizes ? (100, 3) : (200, 2));

        Task MineAsync(Hop hop) => !hop.IsReply && ++pages == 2 && reorganizes ? B.OvertakeAsync(A) : A.MineAsync();
    }

    [Fact]
    public async Task A_node_that_falls_silent_is_unreachable_and_not_dishonest()
    {
        Connection failing = new(A)
        {
            OnHop = hop => hop.Path.Contains("address") ? throw new HttpRequestException() : Task.CompletedTask,
        };

        (await _world.BalanceAsync(false, failing)).Code.Should().Be(3);
    }

    [Theory]
    [InlineData(408)]
    [InlineData(502)]
    [InlineData(504)]
    public async Task A_gateway_error_is_not_a_false_response(int status)
    {
        Connection failing = new(A) { ProxyStatus = hop => hop.Path.Contains("address") ? status : null };

        (await _world.BalanceAsync(false, failing)).Code.Should().Be(3);
    }

    [Fact]
    public async Task A_rate_limit_only_delays_a_ballot_and_a_balance()
    {
        HashSet<string> limited = ["transactions", "headers"];
        Connection busy = new(A) { IsThrottled = hop => limited.Remove(hop.Path[1..]) };

        (await _world.Vote(busy).AddAsync("ann", "red", default)).Result.Should().Be(VoteResult.Accepted);
        (await _world.BalanceAsync(false, busy)).Code.Should().Be(0);

        limited.Should().BeEmpty();
    }

    [Fact]
    public async Task A_timeout_gives_the_confirmations_of_a_mined_transaction()
    {
        Connection mining = new(A) { OnHop = hop => hop is (_, true, true) ? A.MineAsync() : Task.CompletedTask };

        CommandRun payment = await _world.SendAsync(mining, WalletWorld.Order(7, depth: 9));
        VoteOutcome vote = await _world.Vote(mining, depth: 9).AddAsync("ann", "red", default);

        payment.Error.Should().Contain("is in block 4, with 1 of 9 confirmations.");
        VoteText.Describe(vote).Should().Match("Vote accepted: * is in block 5, with 1 of 9 confirmations");
        (payment.Code, vote.Code).Should().Be((3, 0));
    }

    [Fact]
    public async Task A_ballot_whose_reply_was_lost_is_no_second_vote()
    {
        VoteOutcome lost = await _world.Vote(Connection.Losing(A, replies: true)).AddAsync("ann", "red", default);
        VoteText.Describe(lost).Should().Match($"Retry: outcome unknown*{lost.Txid}*safe to repeat this ballot*");
        await _world.Vote(A).ReportReversalsAsync(default);

        (await _world.Vote(A).AddAsync("ann", "red", default)).Result.Should().Be(VoteResult.Accepted);
        (await _world.Vote(A).AddAsync("ann", "red", default)).Reason.Should().Be("this voter has voted already");
    }

    [Fact]
    public async Task Repeating_an_opening_that_timed_out_gives_its_ID()
    {
        Func<Task<(string Id, int Height)>> open = () => _world.Vote(A).OpenAsync(["red"], [], default);
        await open.Should().ThrowAsync<TimeoutException>();
        await A.MineAsync();
        string id = $"{(await A.ConfirmedAsync()).Single().Id}";

        (await open()).Should().Be((id, 4));
        await open.Should().ThrowAsync<CliException>().WithMessage($"*already open*--election-id {id}");
    }

    [Fact]
    public async Task A_ballot_that_a_second_reorganization_restores_counts_again()
    {
        await using WalletWorld elsewhere = await WalletWorld.StartAsync(outputs: 2);
        VoteSession session = _world.Vote(A);
        await session.AddAsync("ann", "red", default);
        await A.OvertakeAsync(B);
        await elsewhere.Vote(elsewhere.A).AddAsync("ann", "blue", default);
        await elsewhere.A.MineAsync();
        List<string> news = [];

        foreach (IsolatedNode winner in (IsolatedNode[])[elsewhere.A, B])
        {
            await winner.OvertakeAsync(A);
            await _world.Vote(A, news.Add).ReportReversalsAsync(default);
            await session.LookAsync(ballot => news.Add(VoteText.Describe(ballot)), default);
        }

        string.Join('|', news).Should()
            .Match("*was dropped*|*does not count*|*is confirmed in block 4*|*is in block 4 now, and counts");
    }

    [Fact]
    public async Task An_idle_session_asks_only_for_the_tip()
    {
        Connection connection = new(A);
        VoteSession session = _world.Vote(connection);
        for (int voter = 0; voter < 10; voter++)
        {
            await session.AddAsync($"{voter}", "red", default);
        }

        (await CountRequestsAsync()).Should().BeLessThan(10);
        (await CountRequestsAsync()).Should().Be(1);
        await A.MineAsync();
        (await CountRequestsAsync()).Should().BeLessThan(10);
        (await CountRequestsAsync()).Should().Be(1);
        session.Cast.Should().OnlyContain(ballot => ballot.Confirmations == 1);

        async Task<int> CountRequestsAsync()
        {
            connection.Requests.Clear();
            await session.LookAsync(_ => { }, default);
            return connection.Requests.Count;
        }
    }
}
