using Blockchain.Core;
using Blockchain.Core.Bytes;
using Blockchain.Core.Ledger;
using Blockchain.Core.Messages;
using Blockchain.Core.Protocol;
using Blockchain.Core.Protocol.Client;
using Blockchain.Tests.Core.Network;

namespace Blockchain.Tests.Paper;

/// <summary>Extreme but well-formed input from a member or the bank reaches no assertion in a client.</summary>
public sealed class PeerBoundaryTests
{
    private readonly TestNetwork _net = new();

    private LedgerState Ledger => _net.Bank.Ledger;

    [Fact]
    public void A_peers_checkpoint_inside_a_request_settles_nothing_and_raises_no_alarm()
    {
        long first = Ledger.Count;
        ClientInput.Submit row = new(new TransferId(1), 2, new Money(1), "", 0);
        _net.Feed(1, new ClientInput.SubmitAll([row, row with { Id = new TransferId(2) }]));
        _net.Run(envelope => (envelope.From, envelope.To) != (Limits.Bank, 3));
        _net[3].Chain.Provisional.Should().HaveCount(2);

        ShowCheckpoint(first);
        (_net[3].Phase, _net[3].Ledger.Count).Should().Be((ClientPhase.Member, first));

        ShowCheckpoint(first + 1);
        _net[3].Ledger.Count.Should().Be(first + 2);
    }

    [Fact]
    public void A_view_that_exhausts_the_clock_raises_the_alarm()
    {
        Block.View view = new(
            Ledger.Epoch + 1, new BlockKey(new Token(long.MaxValue, 0), 0), Ledger.Bookings.LatestMs, Ledger.Members,
            Ledger.BankKey)
        { Format = Ledger.Format };
        ViewInfo announced = new(
            view.Epoch, Ledger.Count, view.HashAfter(Ledger.Head), long.MaxValue, _net.Bank.View!.Members);
        _net.HoldFetches = true;

        _net.Feed(1, new ClientInput.FromBank(new FromBank.NewView(announced, "")));
        _net.Feed(1, new ClientInput.Fetched(Ledger.Count, [view]));
        _net.Pay(1, 2, "1");

        _net.Clients[0].Happened<ClientEvent.Alarm>().Single().Evidence.Explanation.Should().Contain("Lamport clock");
    }

    [Fact]
    public void The_largest_accepted_steps_cannot_exhaust_the_clock_within_a_ledger()
    {
        long clock = 0;
        for (int i = 0; i < 10_000_000; i++)
        {
            clock = ClockRange.LimitAfter(clock);
        }

        (clock + ((decimal)int.MaxValue * ClockRange.StepAfter(clock))).Should().BeLessThan(ClockRange.Max);
        ClockRange.LimitAfter(long.MaxValue).Should().Be(ClockRange.Max);
    }

    [Fact]
    public void A_repeated_view_cannot_make_a_client_dial_other_members()
    {
        ViewInfo view = _net.Bank.View!;
        FromBank.NewView repeated = new(view with { Members = [.. view.Members, view.Members[1], new(99, "x")] }, "");

        IReadOnlyList<ClientOutput> outputs = _net[1].Step(new ClientInput.FromBank(repeated));

        outputs.OfType<ClientOutput.Connect>().Single().Peers.Select(peer => peer.Id).Should().Equal(2, 3);
    }

    private void ShowCheckpoint(long index)
    {
        Hash hash = Ledger.HashAt(index);
        Signature signature = TestSignatures.Sign(Ledger.BankKey, Checkpoint.Digest(Ledger.LedgerId, index, hash));
        PeerMessage.Head head = new(new Checkpoint(index, hash, signature));
        _net.Feed(3, new ClientInput.FromPeer(new Frame(Ledger.Epoch, 2, 3, 0, 0, 0, head)));
    }
}
