using Blockchain.Core.Messages;
using Blockchain.Core.Protocol;
using Blockchain.Core.Protocol.Bank;
using Blockchain.Tests.Core.Network;

namespace Blockchain.Tests.Paper;

/// <summary>The silence and silent-bank rules on a slow system.</summary>
public sealed class FailureDetectionTests
{
    [Theory]
    [InlineData(3, 3, true)]
    [InlineData(2, 2, false)]
    [InlineData(3, 0, false)]
    public void The_lease_grows_only_while_several_members_are_late(int late, int stillLate, bool survives)
    {
        TestNetwork network = ViewRuleTests.Members(4);
        RunLate(late);
        RunLate(late);

        network.Paused.Add(1);
        RunLate(stillLate);
        RunLate(stillLate);
        network.Bank.Ledger.IsMember(1).Should().Be(survives);

        network.RunFor(10_000);
        network.Bank.Ledger.Members.Should().Equal(2, 3, 4);

        void RunLate(int members)
        {
            network.RunFor(1_300, hold: envelope => envelope.To == 0 && envelope.From <= members);
            network.RunFor(100);
            Enumerable.Range(1, members).Except(network.Paused).ToList().ForEach(network.ConnectBank);
            network.Run();
        }
    }

    [Theory]
    [InlineData(8_000, 1)]
    [InlineData(8_000, 3)]
    [InlineData(1_400, 3)]
    public void Frozen_members_cost_one_lease_after_others_have_slept(int sleepMs, int frozen)
    {
        TestNetwork network = ViewRuleTests.Members(7);
        network.Paused.UnionWith([5, 6, 7]);
        network.RunFor(sleepMs);
        network.Paused.Clear();
        network.RunFor(600);
        network.Bank.Ledger.Members.Should().HaveCount(7);

        network.Paused.UnionWith(Enumerable.Range(1, frozen));
        network.RunFor(2_100);

        network.Bank.Ledger.Members.Should().Equal(Enumerable.Range(frozen + 1, 7 - frozen));
    }

    [Theory]
    [InlineData(30, 6_800)]
    [InlineData(10, 1_000)]
    public void A_restarted_bank_suspects_nobody_while_a_large_group_keeps_reconnecting(int members, int expectedMs)
    {
        FailureDetector detector = new(leaseMs: 3_000);
        Enumerable.Range(1, members).ToList().ForEach(detector.Await);

        // One member returns every 200 ms, except the last. The one before it then keeps reconnecting.
        int now = 0;
        while (detector.Suspect(members, [.. Enumerable.Range(1, members)]) is null && now < 60_000)
        {
            now += 200;
            detector.Tick(now);
            detector.Connected(Math.Min(now / 200, members - 1));
        }

        now.Should().Be(expectedMs);
    }

    [Fact]
    public void A_burst_of_frames_from_a_later_view_causes_one_heartbeat_and_no_redial()
    {
        TestNetwork network = ViewRuleTests.Members(2);
        for (int i = 0; i < 50; i++)
        {
            network.Feed(1, new ClientInput.FromPeer(
                new Frame(network[1].View!.Epoch + 1, 2, 1, 0, 0, 1, PeerMessage.Ack.Instance)));
        }

        network.Wire.Should().ContainSingle(envelope => envelope.Message is ToBank.Heartbeat);
        network.RunFor(600, hold: envelope => envelope.From == 0);
        network.Clients[0].Redials.Should().Be(0);
    }

    [Theory]
    [InlineData(3_000, 1_000)]
    [InlineData(60_000, 1_000)]
    public void A_long_lease_does_not_delay_failover(int leaseMs, long expectedMs)
    {
        BankMonitor monitor = new();
        monitor.SetLease(leaseMs);
        TimeOut(monitor, 0).Should().Be(expectedMs);
    }

    [Fact]
    public void A_client_waits_longer_after_each_timeout()
    {
        BankMonitor monitor = new();
        long first = TimeOut(monitor, 0);
        long second = TimeOut(monitor, first);
        long third = TimeOut(monitor, first + second);

        (first, second, third).Should().Be((1_000, 1_500, 2_500));
    }

    [Theory]
    [InlineData(10, 0)]
    [InlineData(60, 600)]
    public void Only_large_groups_space_their_dials(int members, long intervalMs)
    {
        Pacing pacing = Pacing.ForDials();
        Enumerable.Range(0, 3).Select(_ => pacing.Reserve(members, 5_000)).ToArray()
            .Should().Equal(0, intervalMs, 2 * intervalMs);
    }

    [Theory]
    [InlineData(10, 0, 0)]
    [InlineData(60, 60_000, 60_600)]
    public void A_follower_dials_in_a_large_group_only_after_a_minute(int members, long firstMs, long secondMs)
    {
        Pacing pacing = Pacing.ForDials(follows: true);
        pacing.Reserve(members, 5_000).Should().Be(firstMs);
        pacing.Reserve(members, 5_000).Should().Be(secondMs);
    }

    [Fact]
    public void Heads_reach_every_member_of_a_large_group_a_few_at_a_time()
    {
        TestNetwork network = ViewRuleTests.Members(9);
        network.RunFor(5_000);
        HashSet<int> reached = [];
        for (int round = 1; round <= 2; round++)
        {
            network.RunFor(5_000, lose: envelope =>
                envelope is { From: 1, Message: Frame { Message: PeerMessage.Head } } && reached.Add(envelope.To));
            reached.Should().HaveCount(4 * round);
        }
    }

    private static long TimeOut(BankMonitor monitor, long startMs)
    {
        monitor.Connected();
        for (long nowMs = startMs; ; nowMs += 100)
        {
            monitor.Tick(nowMs);
            if (monitor.IsHeartbeatDue && monitor.IsSilent)
            {
                monitor.TimedOut();
                return nowMs - startMs;
            }

            monitor.Sent();
        }
    }
}
