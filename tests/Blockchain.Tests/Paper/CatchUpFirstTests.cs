using Blockchain.Core;
using Blockchain.Core.Ledger;
using Blockchain.Core.Messages;
using Blockchain.Core.Protocol;
using Blockchain.Core.Protocol.Bank;
using Blockchain.Core.Protocol.Client;
using Blockchain.Tests.Core.Network;

namespace Blockchain.Tests.Paper;

/// <summary>A client that cannot fetch stands for one in the middle of a long download.</summary>
public sealed class CatchUpFirstTests
{
    private const int Late = 3;
    private const int Far = Limits.PushedBlocks + 50;

    private readonly TestNetwork _network = new(clients: 2);

    private TestClient Latecomer => _network.Clients[Late - 1];

    [Fact]
    public void A_new_member_enters_no_view_before_it_has_the_ledger()
    {
        Grow(Far);
        _network.Clients.Add(new TestClient("late") { CanFetch = false });
        Latecomer.Start(ProtocolRules.All, Limits.RequestTransfers);

        OthersPayWithoutIt();
        Latecomer.Happened<ClientEvent.BankUnreachable>().Should().BeEmpty();
        ItGetsInAndPays();
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void A_returning_client_that_pays_at_once_enters_no_view_before_it_has_caught_up(bool follows)
    {
        _network.AddClient("late", follows);
        _network.RunFor(1_000);
        _network.Kill(Late);
        _network.RunFor(1_500);
        Grow(Far);

        Latecomer.CanFetch = false;
        _network.Restart(Late);
        _network.Pay(Late, 1, "0.01");

        OthersPayWithoutIt();
        ItGetsInAndPays();
    }

    [Fact]
    public void A_follower_that_has_fallen_behind_on_its_link_stays_in_line_and_is_passed_over()
    {
        _network.AddClient("late", follows: true);
        _network.AddClient("current", follows: true);
        _network.RunFor(1_000);
        Latecomer.CanFetch = false;
        Grow(Far);

        _network.Pay(Late, 1, "0.01");
        _network.RunFor(300);
        _network.Pay(4, 1, "0.01");

        OthersPayWithoutIt();
        _network[4].Pending.Should().BeEmpty();
        _network[Late].Line.Should().NotBeNull();
        ItGetsInAndPays();
    }

    [Fact]
    public void A_member_that_restarts_without_its_chain_is_removed_at_once()
    {
        _network.AddClient("late");
        Grow(Far);
        _network.Kill(Late);
        Latecomer.Stored.RemoveRange(10, Latecomer.Stored.Count - 10);
        Latecomer.CanFetch = false;

        _network.Restart(Late);
        _network.RunFor(100);

        OthersPayWithoutIt();
        ItGetsInAndPays();
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void A_client_that_has_a_link_but_no_chain_is_soon_told_its_number(bool follows)
    {
        _network.AddClient("late", follows);
        _network.RunFor(1_000);
        _network.Pay(Late, 1, "0.01");
        _network.Kill(Late);
        _network.RunFor(4_000);
        Grow(Far);
        Latecomer.Stored.Clear();
        Latecomer.Checkpoint = null;

        _network.Restart(Late);
        _network.ConnectBank(Late);
        _network.RunFor(1_500);

        _network[Late].Phase.Should().Be(ClientPhase.Member);
    }

    [Fact]
    public void A_member_reports_its_eviction_once_however_many_views_pass_while_it_catches_up()
    {
        _network.AddClient("late");
        _network.Paused.Add(Late);
        _network.RunFor(3_000);
        Grow(Far);
        Latecomer.CanFetch = false;
        _network.Paused.Clear();
        _network.RunFor(600);

        _network.AddClient("other");
        _network.RunFor(600);

        Latecomer.Happened<ClientEvent.Evicted>().Should().ContainSingle();
    }

    [Fact]
    public void A_current_client_is_admitted_before_its_hello_arrives()
    {
        _network.AddClient("late");
        Grow(Far);
        _network.RunFor(2_000);
        _network.Kill(Late);
        _network.RunFor(1_500);

        _network.Restart(Late);
        _network.RunFor(50, hold: envelope => envelope is { From: Late, Message: ToBank });

        _network.Bank.Ledger.Members.Should().Contain(Late);
    }

    [Fact]
    public void A_client_that_has_caught_up_is_admitted_without_waiting_for_a_heartbeat()
    {
        Grow(Far);

        _network.AddClient("late");

        _network[Late].Phase.Should().Be(ClientPhase.Member);
    }

    [Theory]
    [InlineData(2_000, 500)]
    [InlineData(2_000, 2_500)]
    [InlineData(100, 6_000)]
    public void A_client_that_keeps_pace_gets_in_although_it_is_always_one_lap_behind(int blocksPerLap, int lapMs)
    {
        Backlog backlog = new(Limits.PushedBlocks);
        long durable = 100_000;
        backlog.Report(settled: 0, durable, nowMs: 0);
        backlog.Report(durable, durable += blocksPerLap, 60_000);
        backlog.IsLong(durable).Should().BeTrue("one slow lap does not show how long the rest will take");

        backlog.Report(durable, durable += blocksPerLap, 60_000 + lapMs);

        backlog.IsLong(durable).Should().BeFalse();
        backlog.IsLong(durable + 10_000).Should().BeTrue("it has not shown that it can fetch so many");
    }

    [Fact]
    public void A_client_whose_laps_stay_long_and_slow_stays_out()
    {
        Backlog backlog = new(Limits.PushedBlocks);

        for (int lap = 0; lap < 10; lap++)
        {
            backlog.Report(settled: lap * 2_000, durable: (lap + 1) * 2_000, nowMs: lap * 10_000);
            backlog.IsLong((lap + 1) * 2_000).Should().BeTrue();
        }
    }

    private void Grow(int blocks)
    {
        for (int i = 0; i < blocks; i++)
        {
            _network.Pay(1, 2, "0.01");
        }

        _network.RunFor(100);
    }

    private void OthersPayWithoutIt()
    {
        int before = _network.BankStored.Count;
        for (int second = 0; second < 12; second++)
        {
            _network.Pay(2, 1, "0.01");
            _network.Run();
            _network[2].Pending.Should().BeEmpty();
            _network.RunFor(1_000);
        }

        _network.BankStored.Skip(before).OfType<Block.View>().Should().NotContain(view => view.Members.Contains(Late));
    }

    private void ItGetsInAndPays()
    {
        Latecomer.CanFetch = true;
        _network.RunFor(600);
        _network.Pay(Late, 1, "0.01");
        _network.RunFor(100);

        _network[Late].Pending.Should().BeEmpty();
        Latecomer.Happened<ClientEvent.Settled>().Should().NotBeEmpty();
    }
}
