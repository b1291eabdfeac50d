using Blockchain.Core.Bytes;
using Blockchain.Core.Ledger;
using Blockchain.Core.Messages;
using Blockchain.Core.Protocol;
using Blockchain.Tests.Network;

namespace Blockchain.Tests.Paper;

/// <summary>Rule 14: keys and views that a restored bank gets back from its clients.</summary>
public sealed class RecoveredChangeTests
{
    private readonly StoredBank _bank = new();

    private LedgerState Ledger => _bank.Process.Ledger;

    [Fact]
    public void A_client_with_two_lost_key_changes_completes_the_restore_and_keeps_its_account()
    {
        _bank.Start(isRestore: true);
        JoinRequest join = Join("bob", "third") with
        {
            KeyHandovers = [Handover("bob", "second"), Handover("second", "third")],
        };
        _bank.Hello(1);

        _bank.Step(new BankInput.Join(1, join));
        _bank.Wait(2_000);
        _bank.Process.Awaited.Should().Equal([2], "it has not shown the end of its chain");
        _bank.Step(new BankInput.Fetched(Ledger.Count, []));
        _bank.Step(new BankInput.Join(2, join with { Attempt = 2 }));

        Ledger.Accounts.Select(account => account.PublicKey).Should().Equal(Key("alice"), Key("third"));
    }

    [Fact]
    public void A_key_change_that_the_account_did_not_sign_neither_reports_nor_takes_the_account()
    {
        _bank.Start(isRestore: true);
        _bank.Hello(1);
        KeyHandover forged = Handover("thief", "second") with { From = Key("bob") };

        _bank.Step(new BankInput.Join(1, Join("bob", "second") with { KeyHandovers = [forged] }));
        _bank.Wait(2_000);
        _bank.Process.Gate.Should().Be(GateState.ExplicitRestore);
        _bank.Hello(2);

        _bank.Refusals.Should().Equal(JoinRefusal.NameTaken);
    }

    [Fact]
    public void A_view_change_with_a_bad_last_block_is_not_recovered_in_part()
    {
        _bank.Start(isRestore: true);
        long count = Ledger.Count;
        _bank.Hello(1, extraBlocks: 2);
        _bank.Hello(2);
        _bank.Wait(2_000);

        _bank.Step(new BankInput.Fetched(count, Rotation("bob", "second", members: [99])));
        _bank.Step(new BankInput.Fetched(count + 2, []));

        Ledger.Count.Should().Be(count);
    }

    [Fact]
    public void A_waiting_follower_is_refused_if_recovered_blocks_replace_its_key()
    {
        _bank.Start(isRestore: true);
        RecoverWithoutFlush(Rotation("bob", "second", members: []));
        _bank.Step(new BankInput.Join(1, Join("bob", "second") with { Follows = true }));
        RecoverWithoutFlush(Rotation("second", "third", members: []));

        _bank.Step(new BankInput.Persisted(Ledger.Count - 1));

        _bank.Refusals.Should().Equal(JoinRefusal.InvalidKey);
    }

    [Fact]
    public void Joins_that_waited_through_a_restore_do_not_overfill_the_view()
    {
        _bank.Start(isRestore: true, others: 2, maxMembers: 3);
        _bank.Step(new BankInput.Join(1, Join("c3", "c3")));
        _bank.Step(new BankInput.Join(2, Join("c4", "c4")));

        Enumerable.Range(1, 4).ToList().ForEach(client => _bank.Hello(client));
        _bank.Wait(2_000);

        Ledger.Members.Should().Equal(1, 2, 3);
        _bank.Refusals.Should().Equal(JoinRefusal.Full);
    }

    private static PublicKey Key(string name) => TestSignatures.KeyOf(name);

    private static JoinRequest Join(string name, string key) => new(name, Key(key), 1, 1, "", null);

    private KeyHandover Handover(string from, string to) => new(
        Key(from),
        new(2, Key(to), TestSignatures.Sign(Key(from), Block.KeyChange.Digest(Ledger.LedgerId, 2, Key(to)))));

    private Block[] Rotation(string from, string to, int[] members)
    {
        Token token = new(Ledger.LastKey.Token.Clock + 1, 0);
        Signature signature = Handover(from, to).To.Signature;
        return
        [
            new Block.KeyChange(Ledger.Epoch, new(token, 0), _bank.WallMs, 2, Key(to), signature) { Format = 3 },
            new Block.View(Ledger.Epoch + 1, new(token, 1), _bank.WallMs, members, Ledger.BankKey) { Format = 3 },
        ];
    }

    private void RecoverWithoutFlush(Block[] blocks)
    {
        Hash head = blocks.Aggregate(Ledger.Head, (hash, block) => block.HashAfter(hash));
        _bank.Hello(1, blocks.Length, _bank.Checkpoint(Ledger.Count + blocks.Length - 1, head));
        _bank.Process.Step(new BankInput.Fetched(Ledger.Count, blocks));
        Ledger.Head.Should().Be(head);
    }
}
