using Blockchain.Core;
using Blockchain.Core.Messages;
using Blockchain.Core.Protocol;
using Blockchain.Core.Protocol.Bank;
using Blockchain.Tests.Core.Network;

namespace Blockchain.Tests.Paper;

/// <summary>Followers at a bank that has started on a ledger whose last view is empty.</summary>
public sealed class FollowerAdmissionTests
{
    private readonly StoredBank _bank = new();

    [Fact]
    public void Followers_alone_give_the_bank_no_reason_to_write()
    {
        _bank.Start(isEmpty: true);
        long blocks = _bank.Process.Ledger.Count;

        _bank.Follow(1);
        _bank.Wait(10_000);

        (_bank.Process.Gate, _bank.Process.Ledger.Count).Should().Be((GateState.Idle, blocks));
    }

    [Fact]
    public void While_followers_reconnect_a_first_payer_waits_for_those_with_more_blocks()
    {
        _bank.Start(isEmpty: true, others: 2);
        _bank.Hello(2);
        _bank.Wait(400);
        _bank.Follow(1);
        _bank.Wait(800);
        _bank.Follow(3);
        _bank.Wait(800);

        _bank.Follow(4, extraBlocks: 1);
        _bank.Wait(1_100);

        _bank.Process.Gate.Should().Be(GateState.Recovering);
    }

    [Fact]
    public void Followers_complete_an_explicit_restore()
    {
        _bank.Start(isEmpty: true, isRestore: true);

        _bank.Follow(1);
        _bank.Follow(2);
        _bank.Wait(2_000);

        _bank.Process.IsComplete.Should().BeTrue();
    }

    [Fact]
    public void A_suspended_follower_keeps_its_link_during_a_restore()
    {
        _bank.Start(isEmpty: true, isRestore: true);
        _bank.Step(new BankInput.SetPolicy(_bank.Process.Policy with { Suspended = ["alice"] }));
        _bank.Step(new BankInput.Connected(1));

        _bank.Process.Step(new BankInput.Received(1, new ToBank.Follow(false))).Should()
            .NotContain(new BankOutput.Disconnect(1), "it may hold missing blocks");
    }

    [Fact]
    public void A_follower_beyond_the_limit_is_refused_until_another_has_gone()
    {
        const int Last = Limits.Followers + 1;
        _bank.Start(isEmpty: true, others: Last - 2);
        for (int id = 1; id < Last; id++)
        {
            _bank.Follow(id);
        }

        Join(1, follows: true).Should().Contain(new BankOutput.RefuseJoin(1, JoinRefusal.TooManyFollowers));
        Join(2, follows: false).Should().NotContain(output => output is BankOutput.RefuseJoin);
        _bank.Step(new BankInput.Connected(Last));
        _bank.Process.Step(new BankInput.Received(Last, new ToBank.Follow(false))).Should()
            .Contain(new BankOutput.Disconnect(Last));
        _bank.Step(new BankInput.Disconnected(7));
        Join(3, follows: true).Should().Contain(output => output is BankOutput.AnswerJoin);

        IReadOnlyList<BankOutput> Join(int call, bool follows) => _bank.Process.Step(new BankInput.Join(
            call,
            new JoinRequest($"c{Last}", TestSignatures.KeyOf($"c{Last}"), 1, call, "", null) { Follows = follows }));
    }
}
