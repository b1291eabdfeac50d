using Blockchain.Client.Application;
using Blockchain.Core.Ledger;
using Blockchain.Core.Messages;
using Blockchain.Core.Protocol;
using Blockchain.Tests.Client.Terminal;
using Blockchain.Tests.Core.Network;
using Blockchain.Tests.Terminal;

namespace Blockchain.Tests.Client;

public sealed class BankWaitTests
{
    [Theory]
    [InlineData(false, "*This attempt changed nothing*")]
    [InlineData(true, "*Earlier transfers are still pending (1)*")]
    public async Task A_command_that_cannot_reach_the_bank_mentions_what_is_still_pending(bool isPending, string text)
    {
        TestNetwork network = new();
        if (isPending)
        {
            network.Pay(1, 2, "1");
        }

        network.Kill(1);
        network.Restart(1);
        FakeSession session = new(network, 1) { BankReachable = false };

        Rejection? result = await new BankWait(session, new FastClock(), null).ReadyAsync(Needs.Membership, default);

        result!.Message.Should().Match(text);
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task A_follower_restarted_with_a_stored_transfer_pays_from_the_line_if_its_chain_has_the_anchor(
        bool hasAnchor)
    {
        TestNetwork network = new(clients: 0);
        network.AddClient("slow", follows: true);
        TestClient restarted = network.AddClient("restarted", follows: true);
        network.RunFor(5_000);
        network.Pay(1, 2, "1");
        network.RunFor(100, hold: IsApply);
        TransferId stored = network.Pay(2, 1, "1");
        network.Kill(2);
        restarted.Anchors = new() { [stored] = hasAnchor ? network[2].Ledger.Anchor : default };
        network.Restart(2);
        network.RunFor(3_000, hold: IsApply);
        network[2].Why().State.Should().StartWith("waiting for a turn");

        BankWait wait = new(new FakeSession(network, 2), new HastyTime(), null);
        Rejection? result = await wait.ReadyAsync(Needs.Membership, default);

        (result?.Message ?? "ready").Should().Match(hasAnchor ? "ready" : "*in line*stored transfers*changed nothing*")
            .And.NotContain("bank is back");

        static bool IsApply(TestNetwork.Envelope envelope) => envelope.Message is ToBank.Apply;
    }

    [Fact]
    public async Task A_payment_waits_for_as_long_as_blocks_arrive_and_says_that_the_client_is_catching_up()
    {
        TestNetwork network = Behind();
        List<string> notices = [];
        EverySoOften time = new(TimeSpan.FromSeconds(20), () =>
        {
            int next = (int)network[1].Chain.ContiguousCount;
            network.Feed(1, new ClientInput.Fetched(next, [.. network.BankStored.Skip(next).Take(1)]));
            network.RunFor(next + 1 < network.BankStored.Count ? 0 : 1_000);
        });

        Rejection? result =
            await new BankWait(new FakeSession(network, 1), time, notices.Add).ReadyAsync(Needs.Membership, default);

        result.Should().BeNull();
        time.GetElapsedTime(0).Should().BeGreaterThan(2 * BankWait.Patience);
        notices.Should().HaveCountGreaterThan(1).And.AllSatisfy(line => line.Should().StartWith("catching up"));
    }

    [Fact]
    public async Task A_download_that_stands_still_ends_the_wait()
    {
        BankWait wait = new(new FakeSession(Behind(), 1), new HastyTime(), null);

        (await wait.ReadyAsync(Needs.Membership, default))!.Message.Should()
            .Match("*catching up*no blocks for 30 s*changed nothing*");
    }

    [Fact]
    public async Task A_pending_transfer_waits_for_missing_blocks_and_not_for_the_bank()
    {
        ClientQueries queries = new(new FakeSession(Behind(), 1));

        (await queries.WaitingForAsync()).Should().Equal("missing blocks");
        (await queries.ExplainWaitAsync(default)).Should().StartWith("catching up");
    }

    [Fact]
    public async Task A_follower_that_is_far_behind_reports_its_download_instead_of_its_place_in_line()
    {
        TestNetwork network = new(clients: 2);
        network.AddClient("late", follows: true);
        network.RunFor(1_000);
        network.Clients[2].CanFetch = false;
        Enumerable.Range(0, 300).ToList().ForEach(_ => network.Pay(1, 2, "0.01"));
        network.RunFor(1_000);
        ClientQueries queries = new(new FakeSession(network, 3));
        (await queries.StatusAsync()).IsCatchingUp.Should().BeTrue();

        network.Pay(3, 1, "1");
        network.RunFor(100);

        network[3].Line.Should().NotBeNull();
        (await queries.WaitingForAsync()).Should().Equal("missing blocks");
        (await queries.ExplainWaitAsync(default)).Should()
            .Be($"catching up with the ledger: {network[3].Ledger.Count} of {network.BankStored.Count} blocks");
    }

    /// <summary>Client 1 has returned, and gets the blocks that it has missed only from the test.</summary>
    private static TestNetwork Behind()
    {
        TestNetwork network = new();
        network.Kill(1);
        network.RunFor(2_000);
        for (int i = 0; i < 5; i++)
        {
            network.Pay(2, 3, "1");
            network.Run();
        }

        network.Clients[0].CanFetch = false;
        network.Restart(1);
        network.RunFor(200);
        network[1].IsBehind.Should().BeTrue();
        return network;
    }

    /// <summary>Like <see cref="HastyTime"/>, and runs an action whenever an interval has passed.</summary>
    private sealed class EverySoOften(TimeSpan interval, Action action) : TimeProvider
    {
        private long _now;

        public override long TimestampFrequency => TimeSpan.TicksPerSecond;

        public override long GetTimestamp() => _now;

        public override ITimer CreateTimer(TimerCallback callback, object? state, TimeSpan dueTime, TimeSpan period)
        {
            long before = _now / interval.Ticks;
            _now += dueTime.Ticks;
            if (_now / interval.Ticks > before)
            {
                action();
            }

            return base.CreateTimer(callback, state, TimeSpan.Zero, period);
        }
    }
}
