using Blockchain.Core;
using Blockchain.Core.Ledger;
using Blockchain.Core.Messages;
using Blockchain.Core.Protocol;
using Blockchain.Core.Protocol.Bank;
using Blockchain.Core.Protocol.Client;
using Blockchain.Tests.Core.Network;

namespace Blockchain.Tests.Paper;

/// <summary>One client needs a view to last for a while, and another comes and goes without pause.</summary>
public sealed class BoundedWaitingTests
{
    private const int Slow = 2;
    private const int Script = 3;

    private readonly TestNetwork _network = new(clients: 1);
    private int _slowMs = 3_000;
    private (int Epoch, long SinceMs) _view;

    private bool HasViewLasted
    {
        get
        {
            int epoch = _network.Bank.Ledger.Epoch;
            _view = _view.Epoch == epoch ? _view : (epoch, _network.NowMs);
            return _network.NowMs - _view.SinceMs >= _slowMs;
        }
    }

    [Theory]
    [InlineData(false, true)]
    [InlineData(true, true)]
    [InlineData(false, false)]
    [InlineData(true, false)]
    public void A_client_that_comes_and_goes_enters_at_most_twice_while_another_waits(bool follows, bool leaves)
    {
        Start(follows);
        _network.Pay(Slow, 1, "1.00");
        _network.RunFor(600, hold: IsSlowApply);

        int entries = Churn(leaves, IsSlowApply, until: () => _network[Slow].Pending.Count == 0);

        entries.Should().BeInRange(1, 2);
        _network.RunFor(600);
        _network[Script].Phase.Should().BeOneOf(ClientPhase.Member, ClientPhase.Leaving);
    }

    [Fact]
    public void A_member_that_cannot_fetch_as_fast_as_views_change_gets_to_install_one()
    {
        Start(follows: false);
        _slowMs = 1_500;
        TestClient slow = _network.Clients[Slow - 1];
        int installed = slow.Happened<ClientEvent.Installed>().Count();

        Churn(leaves: true, hold: _ => false, until: () =>
        {
            slow.CanFetch = HasViewLasted;
            return slow.Happened<ClientEvent.Installed>().Count() > installed;
        });

        _network.Bank.Ledger.Members.Should().Contain(Slow);
    }

    [Fact]
    public void A_member_that_has_had_a_turn_in_its_last_installed_view_can_wait_for_another()
    {
        Standing standing = new(isInView: true);
        standing.Serve(epoch: 5, firstIndex: 40);

        standing.OnHeartbeat(new ToBank.Heartbeat(5, Settled: 40) { AwaitsTurn = true });
        standing.AwaitsTurn.Should().BeFalse("that heartbeat crossed the receipt");

        standing.OnHeartbeat(new ToBank.Heartbeat(5, Settled: 41) { AwaitsTurn = true });
        standing.AwaitsTurn.Should().BeTrue();
    }

    [Fact]
    public void A_member_that_keeps_the_lock_does_not_keep_newcomers_out()
    {
        Start(follows: false);
        _network.Pay(Slow, 1, "1.00");
        _network.RunFor(600, hold: IsApply);

        for (int id = Script + 1; id <= Script + 3; id++)
        {
            _network.Clients.Add(new TestClient($"newcomer-{id}"));
            _network.Clients[^1].Start(ProtocolRules.All, Limits.RequestTransfers);
            _network.RunFor(8_500, hold: IsApply);

            _network[id].Phase.Should().Be(ClientPhase.Member);
        }
    }

    [Fact]
    public void Beside_a_member_that_never_takes_its_turn_only_a_rare_join_waits_over_four_seconds()
    {
        Start(follows: false);
        _network.Pay(Slow, 1, "1.00");
        _network.RunFor(600, hold: IsApply);

        long[] waits = [.. Enumerable.Range(0, 70).Select(_ => Rejoin(() => _network.RunFor(250, hold: IsApply)))];

        waits.Where(wait => wait > 4_250).Select(wait => wait / 1_000).Should().Equal(16, 32);
    }

    [Fact]
    public void Members_that_restart_while_joins_are_held_return_together()
    {
        TestNetwork network = new(clients: 9);
        network.Pay(1, 2, "1.00");
        network.RunFor(600, hold: IsApply);

        for (int id = 2; id <= 9; id++)
        {
            network.Kill(id);
            network.Restart(id);
            network.RunFor(50, hold: IsApply);
        }

        network.Bank.Ledger.Members.Should().Equal(1, 2);
        network.RunFor(2_100, hold: IsApply);
        network.Bank.Ledger.Members.Should().HaveCount(9);
    }

    [Theory]
    [InlineData(500)]
    [InlineData(600)]
    public void Rounds_beside_a_distant_member_do_not_keep_a_script_out(int delayMs)
    {
        Start(follows: true);
        int[] followers = [Slow, 4, 5];
        Array.ForEach(followers[1..], id => _network.AddClient($"follower-{id}", follows: true));
        Dictionary<long, long> sentMs = [];

        for (int run = 0; run < 6; run++)
        {
            Enumerable.Range(0, 40 + (3 * run)).ToList().ForEach(_ => Step());
            Rejoin(Step).Should().BeLessThan(5_000);
        }

        void Step()
        {
            followers.Where(id => _network[id] is { Pending.Count: 0, Phase: ClientPhase.Following }).Take(1).ToList()
                .ForEach(id => _network.Pay(id, 1, "0.01"));
            _network.RunFor(50, hold: sent => sent is { From: 1 } or { To: 1 }
                && (sentMs.TryAdd(sent.Number, _network.NowMs) || _network.NowMs - sentMs[sent.Number] < delayMs));
        }
    }

    private static bool IsApply(TestNetwork.Envelope sent) => sent.Message is ToBank.Apply;

    private bool IsSlowApply(TestNetwork.Envelope sent) => !HasViewLasted && IsApply(sent);

    private void Start(bool follows)
    {
        _network.AddClient("slow", follows);
        _network.AddClient("script");
        _network.RunFor(1_000);
    }

    /// <returns>How long the script waited to be admitted again.</returns>
    private long Rejoin(Action step)
    {
        _network.Feed(Limits.Bank, new BankInput.Received(Script, new ToBank.Leave()));
        _network.Kill(Script);
        _network.Restart(Script);
        long startMs = _network.NowMs;
        while (!_network.Bank.Ledger.IsMember(Script) && _network.NowMs - startMs < 60_000)
        {
            step();
        }

        return _network.NowMs - startMs;
    }

    /// <param name="leaves">False to restart without leaving, as after a crash.</param>
    /// <returns>How often the script was admitted before the payment or the end.</returns>
    private int Churn(bool leaves, Func<TestNetwork.Envelope, bool> hold, Func<bool> until)
    {
        int before = _network.BankStored.Count;
        long endMs = _network.NowMs + 20_000;
        while (!until())
        {
            _network.NowMs.Should().BeLessThan(endMs, "the slow client must not starve");
            if (_network[Script].Phase == ClientPhase.Member)
            {
                if (leaves)
                {
                    _network.Feed(Script, new ClientInput.Leave());
                    _network.Run(sent => !hold(sent));
                }

                _network.Kill(Script);
                _network.Restart(Script);
            }

            _network.RunFor(100, hold);
        }

        return _network.BankStored.Skip(before).TakeWhile(block => block is not Block.Payment).OfType<Block.View>()
            .Count(view => view.Members.Contains(Script));
    }
}
