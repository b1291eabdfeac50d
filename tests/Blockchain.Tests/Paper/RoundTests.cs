using Blockchain.Core;
using Blockchain.Core.Ledger;
using Blockchain.Core.Messages;
using Blockchain.Core.Protocol;
using Blockchain.Core.Protocol.Client;
using Blockchain.Tests.Core.Network;

namespace Blockchain.Tests.Paper;

/// <summary>The rounds rule. Unless a test lets time pass, no timeout is involved.</summary>
public sealed class RoundTests
{
    private TestNetwork _network = null!;

    [Fact]
    public void A_crowd_pays_in_bounded_rounds_in_the_order_in_which_it_asked()
    {
        const int Crowd = (2 * Limits.RoundFollowers) + 1;
        _network = Followers(Crowd);
        int before = _network.BankStored.Count;

        Enumerable.Range(1, Crowd).Reverse().ToList().ForEach(id => _network.Pay(id, (id % Crowd) + 1, "1.00"));
        _network.Run();

        _network.BankStored.Skip(before).OfType<Block.View>().Select(view => view.Members.ToArray()).Should()
            .BeEquivalentTo(
                new[]
                {
                    [Crowd],
                    Enumerable.Range(Limits.RoundFollowers + 1, Limits.RoundFollowers).ToArray(),
                    Enumerable.Range(1, Limits.RoundFollowers).ToArray(),
                },
                options => options.WithStrictOrdering());
        _network.Clients.Should().OnlyContain(
            client => client.Happened<ClientEvent.Settled>().Count() == 1
                && client.Happened<ClientEvent.Requested>().Count() == 1
                && !client.Happened<ClientEvent.Evicted>().Any());
    }

    [Fact]
    public void A_join_takes_one_round_trip_and_a_payment_another()
    {
        _network = Followers(2);
        _network.Pay(1, 2, "1.00");
        _network.Run();

        _network.Pay(2, 1, "1.00");
        RoundTrip();
        _network[2].InCriticalSection.Should().BeTrue();
        RoundTrip();

        _network[2].Pending.Should().BeEmpty();
        _network.Clients[1].Fetches.Should().Be(0);

        void RoundTrip()
        {
            _network.Run(envelope => envelope.To == Limits.Bank);
            _network.Run(envelope => envelope.From == Limits.Bank);
        }
    }

    [Fact]
    public void Nobody_waits_for_a_follower_that_froze_after_it_paid()
    {
        _network = Followers(2);
        _network.Pay(1, 2, "1.00");
        _network.Run();
        _network.Paused.Add(1);

        _network.Pay(2, 1, "1.00");
        _network.Run();

        _network[2].Pending.Should().BeEmpty();
        _network.Bank.Ledger.Members.Should().Equal(2);
    }

    [Fact]
    public void A_last_round_leaves_the_lock_group_unless_it_is_one_follower()
    {
        _network = Followers(3);
        Enumerable.Range(1, 3).ToList().ForEach(id => _network.Pay(id, (id % 3) + 1, "1.00"));
        _network.RunFor(1_200);
        _network.Bank.Ledger.Members.Should().BeEmpty();

        _network.Pay(1, 2, "1.00");
        _network.RunFor(5_000);
        _network.Bank.Ledger.Members.Should().Equal(1);
    }

    [Fact]
    public void A_dropped_follower_catches_up_instead_of_joining_again()
    {
        _network = Followers(2);
        _network.Pay(1, 2, "1.00");
        _network.Pay(2, 1, "1.00");
        _network.Run(envelope => envelope.Message is not ToBank.Apply);
        _network.Clients[0].CanFetch = false;
        _network.RunFor(700, lose: envelope => envelope is { To: 1, Message: FromBank.Durable or FromBank.Signed });
        _network.Clients[0].CanFetch = true;
        _network.RunFor(700);

        _network.Clients[0].Happened<ClientEvent.Installed>().Should().ContainSingle();
        (_network[1].Phase, _network[1].Pending.Count).Should().Be((ClientPhase.Following, 0));
    }

    [Fact]
    public void A_follower_in_line_says_what_it_waits_for_and_one_that_sleeps_there_is_skipped()
    {
        _network = Followers(3);
        Enumerable.Range(1, 3).ToList().ForEach(id => _network.Pay(id, (id % 3) + 1, "1.00"));
        _network.RunFor(100, hold: IsApply);
        _network.Paused.Add(2);
        _network.RunFor(20_000, hold: IsApply);

        _network[3].Why().State.Should()
            .Be("waiting for a turn, behind 1 other in line; the current round is waiting for follower-1");
        _network[3].IsReadyToPay.Should().BeTrue();
        _network.Run();
        (_network[2].Pending.Count, _network[3].Pending.Count).Should().Be((1, 0));

        _network.Paused.Clear();
        _network.RunFor(600);
        _network[2].Pending.Should().BeEmpty();
        _network.Clients.Should().OnlyContain(client => !client.Happened<ClientEvent.BankUnreachable>().Any());
    }

    [Fact]
    public void A_follower_that_freezes_inside_a_round_costs_one_lease()
    {
        _network = Followers(3);
        Enumerable.Range(1, 3).ToList().ForEach(id => _network.Pay(id, (id % 3) + 1, "1.00"));
        _network.Paused.Add(2);

        _network.RunFor(2_100);

        _network[3].Pending.Should().BeEmpty();
    }

    [Fact]
    public void The_line_is_told_of_the_slow_member_and_not_of_those_that_wait_for_it()
    {
        _network = new TestNetwork(clients: 3);
        _network.AddClient("next", follows: true);
        _network.RunFor(1_000);
        _network.Pay(2, 1, "1.00");
        _network.Pay(3, 1, "1.00");
        _network.RunFor(600, hold: IsForSlowMember);
        _network.Pay(4, 1, "1.00");

        _network.RunFor(2_000, hold: IsForSlowMember);

        _network[4].Blockers.Should().Equal(1);
        _network.Bank.FindSlow(4).Should().Equal(1);

        static bool IsForSlowMember(TestNetwork.Envelope sent) => sent is { To: 1, Message: Frame or FromBank.Relayed };
    }

    [Theory]
    [InlineData(3_000, 10_000)]
    [InlineData(12_000, 200_000)]
    public void Newcomers_wait_briefly_for_a_slow_member_and_a_stream_of_them_does_not_starve_it(int slowMs, int byMs)
    {
        _network = new TestNetwork(clients: 2);
        _network.Pay(1, 2, "1.00");
        _network.RunFor(1_000, hold: IsApply);

        List<long> waits = [];
        (int epoch, long sinceMs, long endMs) = (0, 0, _network.NowMs + byMs);
        while (_network[1].Pending.Count > 0 && _network.NowMs < endMs)
        {
            TestClient newcomer = new($"newcomer-{waits.Count}") { Follows = true };
            _network.Clients.Add(newcomer);
            newcomer.Start(ProtocolRules.All, Limits.RequestTransfers);
            long startMs = _network.NowMs;
            while (newcomer.Process.Id == 0 && _network.NowMs < endMs)
            {
                _network.RunFor(50, hold: envelope => !IsSlowMemberReady() && IsApply(envelope));
            }

            waits.Add(_network.NowMs - startMs);
        }

        _network[1].Pending.Should().BeEmpty();
        waits[0].Should().BeLessThan(200);
        waits.Take(30).Should().OnlyContain(wait => wait <= 4_100);

        bool IsSlowMemberReady()
        {
            (epoch, sinceMs) = _network.Bank.Ledger.Epoch == epoch
                ? (epoch, sinceMs)
                : (_network.Bank.Ledger.Epoch, _network.NowMs);
            return _network.NowMs - sinceMs >= slowMs;
        }
    }

    [Fact]
    public void Watched_followers_stay_in_the_view_and_give_way_only_to_a_payer()
    {
        const int Last = Limits.RoundFollowers + 1;
        _network = Followers(Last);
        for (int id = 1; id <= Last; id++)
        {
            _network.Feed(id, new ClientInput.StrictTurns(IsOn: true));
            _network.Feed(id, new ClientInput.Enroll());
        }

        _network.RunFor(2_000);
        int epoch = _network.Bank.Ledger.Epoch;
        _network.RunFor(2_000);
        _network.Bank.Ledger.Members.Should().Equal(Enumerable.Range(1, Limits.RoundFollowers));
        _network.Bank.Ledger.Epoch.Should().Be(epoch);

        _network.Pay(Last, 1, "1.00");
        _network.RunFor(600);
        _network[Last].Pending.Should().BeEmpty();
    }

    [Fact]
    public void A_view_that_removes_a_sleeper_adds_nobody_to_its_unfinished_round()
    {
        _network = Followers(4);
        Enumerable.Range(1, 3).ToList().ForEach(id => _network.Pay(id, 4, "1.00"));
        _network.Paused.Add(2);
        _network.RunFor(500);
        _network.Pay(4, 1, "1.00");

        _network.RunFor(2_000);

        _network.BankStored.OfType<Block.View>().TakeLast(3).Select(view => string.Join(' ', view.Members)).Should()
            .Equal("2 3", "3", "4");
    }

    [Fact]
    public void Followers_that_freeze_together_cost_one_lease_however_others_have_slept()
    {
        _network = Followers(8);
        foreach (int sleepMs in (int[])[1_900, 6_000, 6_000])
        {
            Enumerable.Range(1, 3).ToList().ForEach(PayAndFreeze);
            _network.Pay(8, 1, "0.01");
            _network.RunFor(sleepMs);
            _network.Paused.Clear();
            _network.RunFor(600);
        }

        Enumerable.Range(4, 5).ToList().ForEach(id => _network.Pay(id, 1, "0.01"));
        _network.Paused.UnionWith([5, 6, 7]);
        _network.RunFor(2_100);

        _network[8].Pending.Should().BeEmpty();
    }

    [Fact]
    public void A_follower_that_froze_after_it_paid_is_sent_no_more_than_an_idle_one()
    {
        _network = Followers(4);
        _network.Paused.Add(4);
        PayAndFreeze(1);
        for (int i = 0; i < 100; i++)
        {
            _network.Pay(2 + (i % 2), 1, "0.01");
            _network.RunFor(50);
        }

        _network.Wire.Count(envelope => envelope.To == 1).Should()
            .BeLessThan(_network.Wire.Count(envelope => envelope.To == 4) + 10);
    }

    [Fact]
    public void A_follower_that_cancels_leaves_the_line()
    {
        _network = Followers(2);
        _network.Pay(1, 2, "1.00");
        _network.Feed(2, new ClientInput.Cancel(_network.Pay(2, 1, "1.00")));

        _network.RunFor(11_000, hold: IsApply);

        _network[2].Phase.Should().Be(ClientPhase.Following);
    }

    [Fact]
    public void A_lost_join_or_answer_is_repeated()
    {
        _network = Followers(2);
        int epoch = _network.Bank.Ledger.Epoch;
        _network.Pay(1, 2, "1.00");
        _network.Lose(_network.Find<ToBank.Join>(1, Limits.Bank));
        _network.RunUntil<FromBank.Admitted>(Limits.Bank, 1);
        _network.Lose(_network.Find<FromBank.Admitted>(Limits.Bank, 1));

        _network.RunFor(600);

        (_network[1].Pending.Count, _network.Bank.Ledger.Epoch).Should().Be((0, epoch + 1));
    }

    internal static TestNetwork Followers(int count, int alwaysReplying = 0)
    {
        TestNetwork network = new(clients: 0);
        for (int id = 1; id <= count; id++)
        {
            network.AddClient($"follower-{id}", follows: true, alwaysReplies: id == alwaysReplying);
        }

        network.RunFor(3_000);
        network.Clients.ForEach(client => client.Fetches = 0);
        return network;
    }

    private static bool IsApply(TestNetwork.Envelope envelope) => envelope.Message is ToBank.Apply;

    private void PayAndFreeze(int follower)
    {
        _network.Pay(follower, follower + 1, "0.01");
        _network.Run();
        _network.Paused.Add(follower);
    }
}
