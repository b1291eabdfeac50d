using System.Text.Json.Nodes;
using Blockchain.Infrastructure;
using Blockchain.Open.Applications.Oracle;
using Blockchain.Open.Applications.Voting;
using Blockchain.Open.Applications.Wallet;
using Blockchain.Open.Tests.Node;
using Blockchain.Tests.Terminal;

namespace Blockchain.Open.Tests.Applications.Sending;

/// <summary>The outcome that a failed command reports, and what a retry then does.</summary>
public sealed class OutcomeTests : IAsyncLifetime
{
    private WalletWorld _world = null!;

    private IsolatedNode A => _world.A;

    public async ValueTask InitializeAsync() => _world = await WalletWorld.StartAsync(outputs: 2);

    public async ValueTask DisposeAsync() => await _world.DisposeAsync();

    [Fact]
    public async Task A_forwarded_429_does_not_fail_an_unkeyed_payment()
    {
        (await _world.SendAsync(Connection.Proxied(A, 429, count: 1, thenBusy: false), 7)).Code.Should().Be(0);

        (await A.MempoolAsync()).Should().ContainSingle();
    }

    [Fact]
    public async Task A_refusal_after_a_forwarded_429_does_not_free_a_key()
    {
        CommandRun first = await _world.SendAsync(Connection.Proxied(A, 429, count: 1, thenBusy: true), 7, "rent");

        (first.Code, first.Outcome).Should().Be((1, WriteOutcome.Unknown));
        (await _world.SendAsync(A, 7, "rent")).Sent.Should().Be(first.Txid);
        (await A.MempoolAsync()).Should().ContainSingle();
    }

    [Fact]
    public async Task A_busy_node_is_waited_for_21_seconds()
    {
        _world.Time = new HastyTime();

        CommandRun run = await _world.SendAsync(new Connection(A) { IsThrottled = hop => hop.IsPost }, 7);

        (run.Code, run.Outcome).Should().Be((1, WriteOutcome.NotApplied));
        _world.Time.GetElapsedTime(0).Should().Be(TimeSpan.FromSeconds(21));
    }

    [Fact]
    public async Task The_load_generator_waits_for_a_busy_node()
    {
        int refusals = 10;
        Connection busy = new(A)
        {
            IsThrottled = hop => hop.IsPost && refusals-- > 0,
            OnHop = hop => hop.IsPost && refusals < 0 ? A.MineAsync() : Task.CompletedTask,
        };
        using StringWriter output = new();
        OwnerKey[] wallets = [WalletWorld.Owner, OwnerKeys.Of(Sample.Seed(6))];

        await new OracleSession(busy.Open(), wallets, new OracleText(output, asJson: true), new HastyTime())
            .RunAsync(new OracleOptions(TimeSpan.Zero, TimeSpan.Zero, 1, 1, 1, TimeSpan.FromMinutes(1)), default);

        $"{output}".Should().Contain("confirmed").And.NotContain("failed");
    }

    [Fact]
    public async Task A_payment_that_never_connected_cannot_be_resent()
    {
        CommandRun first = await _world.SendAsync(Connection.Unreachable(A), 7, "rent");

        (first.Code, first.Outcome).Should().Be((3, WriteOutcome.NotApplied));
        (await _world.ResendAsync(A, first.Txid)).Code.Should().Be(1);
        (await _world.SendAsync(A, 8, "rent")).Code.Should().Be(0);
        (await A.MempoolAsync()).Should().ContainSingle();
    }

    [Theory]
    [InlineData(true, WriteOutcome.Applied)]
    [InlineData(false, WriteOutcome.NotApplied)]
    public async Task A_repeat_that_cannot_connect_keeps_its_key(bool isAtNode, WriteOutcome expected)
    {
        string? id = (await _world.SendAsync(A, 7, "rent")).Sent;

        CommandRun repeat = await _world.SendAsync(Connection.Unreachable(isAtNode ? A : _world.B), 7, "rent");

        (repeat.Code, repeat.Outcome, repeat.Txid).Should().Be((3, expected, id));
        (await _world.SendAsync(A, 7, "rent")).Sent.Should().Be(id);
    }

    [Theory]
    [InlineData(null, WriteOutcome.Applied)]
    [InlineData(502, WriteOutcome.Applied)]
    [InlineData(404, WriteOutcome.Unknown)]
    public async Task A_failed_wait_is_applied_unless_the_payment_is_missing(int? status, WriteOutcome expected)
    {
        Connection node = new(A) { ProxyStatus = hop => hop.Path.Contains("/transactions/") ? status : null };

        CommandRun run = await _world.SendAsync(node, WalletWorld.Order(7, depth: 1));

        (run.Code, run.Outcome, run.Txid).Should().Be((3, expected, $"{node.Accepted.Single().Id}"));
        run.Error.Should().Contain(expected.Sentence());
    }

    [Fact]
    public async Task A_refused_resubmission_does_not_advise_a_new_payment()
    {
        string? id = (await _world.SendAsync(_world.B, 7)).Sent;
        await _world.SendAsync(A, coins: null);
        await A.MineAsync();

        CommandRun run = await _world.ResendAsync(A, id);

        (run.Outcome, run.Txid).Should().Be((WriteOutcome.NotApplied, id));
        run.Error.Should().StartWith($"the node refused the resubmission: already-spent. Transaction {id} was dropped");
    }

    [Theory]
    [InlineData("a ann red", 3)]
    [InlineData("a ann red; a Ann red; a bob Red", 1)]
    public async Task A_ballot_without_a_block_is_no_success_and_has_look_alikes(string commands, int code)
    {
        (await VoteAsync(A, commands)).Should().Be(code);

        (await A.MempoolAsync()).Should().ContainSingle();
    }

    [Fact]
    public async Task A_ballot_that_could_not_be_compared_is_not_cast()
    {
        await VoteAsync(A, "a ann red");
        Connection failing = new(A) { ProxyStatus = hop => hop is ("/transactions", false, _) ? 502 : null };

        (await VoteAsync(failing, "a bob Red")).Should().Be(3);

        (await A.MempoolAsync()).Should().ContainSingle();
    }

    [Fact]
    public async Task Each_ballot_has_its_own_outcome()
    {
        VoteSession session = _world.Vote(Connection.Losing(A, replies: true, count: 5));
        using StringWriter output = new();
        using StringReader input = new("a ann red; a ann red; a ann red; a ann blue; a bob");

        await new VoteDialogue(session, new LineConsole(input, output, TextWriter.Null, false), true).RunAsync(default);

        $"{output}".Trim().Split('\n').Select(line => (string?)JsonNode.Parse(line)!["outcome"]).OfType<string>()
            .Should().Equal("unknown", "applied", "not-applied", "not-applied", "not-applied");
        (await A.MempoolAsync()).Should().ContainSingle();
    }

    private async Task<int> VoteAsync(Connection node, string commands)
    {
        using StringReader input = new(commands);
        LineConsole console = new(input, TextWriter.Null, TextWriter.Null, showsPrompts: false);
        return await new VoteDialogue(_world.Vote(node), console, asJson: false).RunAsync(default);
    }
}
