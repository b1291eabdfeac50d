using Blockchain.Core;
using Blockchain.Core.Ledger;
using Blockchain.Core.Messages;
using Blockchain.Core.Protocol;
using Blockchain.Core.Protocol.Bank;
using Blockchain.Tests.Core.Network;

namespace Blockchain.Tests.Paper;

/// <summary>Pipelining in a round of the followers 2, 3 and 4, whose requests are in that order.</summary>
public sealed class PipeliningTests
{
    private TestNetwork _network = null!;
    private TransferId[] _ids = [];

    private IEnumerable<int> Payers =>
        _network.BankStored.OfType<Block.Payment>().Select(payment => payment.Transfer.From);

    [Fact]
    public void The_bank_applies_requests_in_the_order_of_their_timestamps_however_they_arrive()
    {
        StartRound();
        _network.Run(envelope => envelope.Message is not ToBank.Apply);
        Enumerable.Range(2, 3).Where(id => _network[id].InCriticalSection).Should().Equal(2);

        _network.Deliver<ToBank.Apply>(4, Limits.Bank);
        _network.Deliver<ToBank.Apply>(3, Limits.Bank);
        Payers.Should().Equal(1);
        _network.Deliver<ToBank.Apply>(2, Limits.Bank);
        Payers.Should().Equal(1, 2, 3, 4);

        _network.Run(envelope => envelope.Message is not (Frame or ToBank.Relay));
        _network.Clients.Should().OnlyContain(client => client.Process.Pending.Count == 0, "none needs a RELEASE");
        _network.Sent.Should().Contain("REQUEST", 6).And.Contain("RELEASE", 6);
        _network.Clients[2].Events.Should().NotContain(told => told is ClientEvent.Entered || told is ClientEvent.Left);
    }

    [Fact]
    public void A_request_is_sent_again_when_its_predecessor_is_withdrawn()
    {
        StartRound();
        _network.Feed(3, new ClientInput.Cancel(_ids[2]));

        _network.Run();

        Payers.Should().Equal(1, 2, 4);
        _network.Clients[3].Happened<ClientEvent.SentAhead>().Should().ContainSingle()
            .Which.Predecessor.Client.Should().Be(3);
    }

    [Fact]
    public void A_transfer_that_was_sent_ahead_cannot_be_canceled()
    {
        StartRound();
        _network.Run(envelope => envelope.Message is not ToBank.Apply);

        _network[3].CanCancel(_ids[2]).Should().BeFalse();
    }

    [Fact]
    public void Behind_a_strict_member_nothing_is_sent_ahead_so_a_transfer_can_still_be_canceled()
    {
        StartRound(alwaysReplying: 2);
        _network.RunFor(1_500, hold: envelope => envelope is { From: 2, Message: ToBank.Apply });
        (_network[3].Unheard.Count, _network[3].CanCancel(_ids[2]), _network[4].CanCancel(_ids[3])).Should()
            .Be((0, true, true));

        _network.Run();

        Payers.Should().Equal(1, 2, 3, 4);
        _network.Clients[3].Happened<ClientEvent.SentAhead>().Should().ContainSingle();
    }

    [Theory]
    [InlineData(false, 0)]
    [InlineData(true, 6)]
    public void Followers_that_are_told_to_reply_always_send_the_redundant_replies_too(bool isOn, int replies)
    {
        StartRound();
        foreach (int id in Enumerable.Range(2, 3))
        {
            _network.Feed(id, new ClientInput.StrictTurns(IsOn: true));
            _network.Feed(id, new ClientInput.ReplyAlways(isOn));
        }

        _network.Run();

        Payers.Should().Equal(1, 2, 3, 4);
        _network.Sent.GetValueOrDefault("REPLY").Should().Be(replies);
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void A_follower_with_a_trace_or_a_delay_takes_a_strict_turn(bool isTraced)
    {
        StartRound();
        _network.Feed(3, isTraced ? new ClientInput.StrictTurns(IsOn: true) : new ClientInput.DelayChanged(100));

        _network.Run();

        Payers.Should().Equal(1, 2, 3, 4);
        _network.Clients[2].Happened<ClientEvent.Entered>().Should().ContainSingle();
    }

    [Fact]
    public void A_view_voids_what_the_bank_holds()
    {
        StartRound();
        _network.Run(envelope => envelope is not { From: 2, Message: ToBank.Apply });

        _network.Kill(2);
        _network.RunFor(1_500);

        Payers.Should().Equal(1, 3, 4);
        _network.BankStored.OfType<Block.Payment>().Skip(1).Should()
            .OnlyContain(payment => payment.Epoch == _network.Bank.Ledger.Epoch);
    }

    [Fact]
    public void The_bank_holds_one_request_per_member_within_a_byte_limit()
    {
        const int Members = 20;
        LedgerState ledger = new TestNetwork(Members).Bank.Ledger;
        long clock = ledger.LastKey.Token.Clock;
        Transfer transfer = new(default, 1, 2, new Money(1), new string('m', Limits.MemoCharacters), 0);
        Transfer[] largest = [.. Enumerable.Repeat(transfer, Limits.RequestBytes / transfer.EncodedBytes)];
        HeldRequests held = new(ledger);
        foreach (int member in Enumerable.Range(1, Members).Prepend(1))
        {
            held.TryHold(member, new(ledger.Epoch, new(clock + 2, member), largest, default), new(clock + 1, 1))
                .Should().BeTrue();
        }

        held.TakeNext().Should().BeNull();
        SignedRequest first = new(ledger.Epoch, new(clock + 1, 1), [transfer with { Id = new(1) }], default);
        new BankLedger(ledger, _ => throw new InvalidOperationException()).Apply(1, first, signatureHolds: true);

        Enumerable.Range(1, Members).Select(_ => held.TakeNext()?.Client).OfType<int>().Should()
            .Equal(Enumerable.Range(1, Limits.WaitingBytes / Limits.FrameBytes));
    }

    /// <summary>Follower 1 pays alone. The others then share a view, and have sent their requests.</summary>
    private void StartRound(int alwaysReplying = 0)
    {
        _network = RoundTests.Followers(4, alwaysReplying);
        _ids = [.. Enumerable.Range(1, 4).Select(id => _network.Pay(id, (id % 4) + 1, "1.00"))];
        _network.Run(envelope => envelope.Message is not (Frame or ToBank.Relay));
        _network.Bank.Ledger.Members.Should().Equal(2, 3, 4);
    }
}
