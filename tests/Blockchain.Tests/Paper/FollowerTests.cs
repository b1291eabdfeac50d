using Blockchain.Core;
using Blockchain.Core.Messages;
using Blockchain.Core.Protocol;
using Blockchain.Core.Protocol.Bank;
using Blockchain.Core.Protocol.Client;
using Blockchain.Tests.Core.Network;

namespace Blockchain.Tests.Paper;

/// <summary>The followers rule, with the members 1 and 2 and the followers 3, 4 and 5.</summary>
public sealed class FollowerTests
{
    private readonly TestNetwork _network = new(clients: 2);

    public FollowerTests()
    {
        foreach (int id in (int[])[3, 4, 5])
        {
            _network.AddClient($"follower-{id}", follows: true);
            _network.RunFor(500);
        }

        _network.Bank.Followers.Select(follower => follower.Id).Should().BeEquivalentTo([3, 4, 5]);
    }

    private int Epoch => _network.Bank.Ledger.Epoch;

    [Fact]
    public void An_idle_follower_gets_every_block_and_no_message_of_the_lock()
    {
        List<Frame> frames = [];
        int epoch = Epoch;

        for (int i = 0; i < 10; i++)
        {
            _network.Pay(1 + (i % 2), 3, "0.10");
            _network.RunFor(100, hold: Record);
        }

        _network.RunFor(1_000, hold: Record);

        _network.Sent.Should().Contain("REQUEST", 10).And.Contain("REPLY", 10).And.Contain("RELEASE", 10);
        frames.Should().NotBeEmpty().And.OnlyContain(frame => frame.From <= 2 && frame.To <= 2);
        _network.Clients[2].Happened<ClientEvent.Received>().Sum(each => each.Transfers.Count).Should().Be(10);
        _network.Clients[3].Stored.Should().HaveCount(_network.BankStored.Count);
        _network.Clients[3].Checkpoint.Should().Be(_network.Bank.Checkpoint);
        (_network[4].IsReady, _network[4].IsIdle, Epoch).Should().Be((true, true, epoch));

        bool Record(TestNetwork.Envelope envelope)
        {
            frames.AddRange(new[] { envelope.Message }.OfType<Frame>());
            return false;
        }
    }

    [Fact]
    public void A_frozen_or_killed_follower_delays_nobody_and_is_sent_a_bounded_amount()
    {
        int epoch = Epoch;
        _network.Paused.Add(3);
        _network.Kill(4);

        _network.Pay(1, 2, "0.01");
        _network.Run();

        _network[1].Pending.Should().BeEmpty("no time has passed, so no timeout was involved");
        for (int i = 0; i < 800; i++)
        {
            _network.Pay(1 + (i % 2), 2 - (i % 2), "0.01");
            _network.RunFor(50);
        }

        _network.Wire.Count(envelope => envelope.To == 3).Should().BeLessThan(200);
        (_network.Bank.IsConnected(3), Epoch).Should().Be((false, epoch));
        _network.Paused.Clear();
        _network.RunFor(1_000);
        (_network[3].Phase, _network[3].Ledger.Head).Should().Be((ClientPhase.Following, _network.Bank.Ledger.Head));
    }

    [Fact]
    public void A_follower_pays_through_the_lock_and_leaves_it_when_it_has_been_idle()
    {
        int epoch = Epoch;

        _network.Pay(3, 1, "1.00");
        _network.RunFor(9_000);
        _network.Pay(3, 1, "1.00");
        _network.RunFor(9_000);

        _network.Sent.Should().Contain("REQUEST", 4).And.Contain("REPLY", 4).And.Contain("RELEASE", 4);
        (_network[3].Phase, _network[3].Pending.Count, Epoch).Should().Be((ClientPhase.Member, 0, epoch + 1));
        _network.RunFor(2_000);
        (_network[3].Phase, Epoch).Should().Be((ClientPhase.Following, epoch + 2));
        _network.Clients[2].Happened<ClientEvent.Evicted>().Should().BeEmpty();
    }

    [Fact]
    public void Arriving_followers_wait_until_a_slow_member_has_had_its_turn()
    {
        int epoch = Epoch;
        _network.Pay(2, 1, "1.00");
        _network.RunFor(600, hold: envelope => envelope.Message is Frame);

        _network.Pay(3, 1, "1.00");
        _network.RunFor(5_000, hold: envelope => envelope.Message is Frame);

        Epoch.Should().Be(epoch, "a view would void the member's request");
        _network.RunFor(1_000);
        _network.Clients[1].Happened<ClientEvent.Requested>().Should().ContainSingle();
        (_network[2].Pending.Count, _network[3].Pending.Count).Should().Be((0, 0));
    }

    [Fact]
    public void Slow_heartbeats_of_followers_do_not_extend_the_lease_of_a_member()
    {
        _network.RunFor(12_000);
        _network.Paused.Add(2);

        _network.RunFor(2_200);

        _network.Bank.Ledger.Members.Should().Equal(1);
    }

    [Fact]
    public void A_follower_that_restarts_inside_the_view_does_not_block_it()
    {
        _network.Pay(3, 1, "1.00");
        _network.RunFor(1_000);
        _network.Kill(3);
        _network.Restart(3);

        _network.Pay(1, 2, "1.00");
        _network.RunFor(300);

        _network[1].Pending.Should().BeEmpty();
        _network.RunFor(2_000);
        (_network[3].Phase, _network.Bank.IsFollowing(3)).Should().Be((ClientPhase.Following, true));
    }

    [Fact]
    public void A_retiring_follower_that_cannot_install_the_view_is_removed()
    {
        _network.Pay(3, 1, "1.00");
        _network.RunFor(8_000);
        _network.Clients[2].CanFetch = false;
        _network.Feed(Limits.Bank, new BankInput.RecordTime());

        _network.Pay(1, 2, "1.00");
        _network.RunFor(8_000);

        _network[1].Pending.Should().BeEmpty();
    }

    [Fact]
    public void A_follower_redials_a_silent_bank_soon_after_its_first_unanswered_heartbeat()
    {
        _network.RunFor(6_500, hold: envelope => envelope.To == 3);

        _network.Clients[2].Redials.Should().Be(1);
    }

    [Fact]
    public void A_suspended_follower_stops_with_the_reason()
    {
        _network.Feed(Limits.Bank, new BankInput.SetPolicy(_network.Bank.Policy with { Suspended = ["follower-3"] }));

        _network.RunFor(100);

        _network.Clients[2].Events[^1].Should().Be(new ClientEvent.JoinRefused(JoinRefusal.Suspended));
    }

    [Fact]
    public void A_restored_copy_gets_its_blocks_from_a_follower_when_the_members_are_gone()
    {
        int backup = _network.BankStored.Count;
        _network.Pay(1, 2, "1.00");
        _network.RunFor(2_000);
        _network.Paused.UnionWith([1, 2]);
        _network.Kill(1);
        _network.Kill(2);
        Blockchain.Core.Bytes.Hash lost = _network.Bank.Ledger.Head;

        _network.RestartBank(keep: backup);
        _network.RunFor(6_000);

        _network.Bank.Ledger.HashAt(backup).Should().Be(lost);
        _network.Bank.Gate.Should().Be(GateState.Serving);
    }
}
