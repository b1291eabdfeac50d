using Blockchain.Core.Bytes;
using Blockchain.Core.Ledger;
using Blockchain.Core.Messages;
using Blockchain.Core.Protocol;
using Blockchain.Core.Protocol.Bank;
using Blockchain.Tests.Core.Network;

namespace Blockchain.Tests.Paper;

/// <summary>Keys and views that a restored bank gets back from its clients.</summary>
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
        _bank.Supply(_bank.LastView);
        _bank.Step(new BankInput.Join(2, join with { Attempt = 2 }));

        Ledger.Accounts.Select(account => account.PublicKey).Should().Equal(Key("alice"), Key("third"));
    }

    [Fact]
    public void A_client_with_a_lost_key_change_is_asked_for_the_blocks_that_another_withholds()
    {
        _bank.Start(isRestore: true);
        Block[] lost = Rotation("bob", "second", members: []);
        Checkpoint proof = _bank.Checkpoint(Ledger.Count + 1, lost[1].HashAfter(lost[0].HashAfter(Ledger.Head)));
        _bank.Hello(1, extraBlocks: 2, proof);
        _bank.Step(new BankInput.FetchFailed());

        _bank.Step(new BankInput.Join(1, Join("bob", "second") with { KeyHandovers = [Handover("bob", "second")] }));
        _bank.Step(new BankInput.Fetched(Ledger.Count, lost));

        _bank.Events.OfType<BankEvent.Restored>().Single().Client.Should().Be(2);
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

    [Theory]
    [InlineData("nothing", true)]
    [InlineData("its last block is invalid", false)]
    [InlineData("it follows another history", false)]
    [InlineData("its source is suspended", false)]
    public void A_view_change_without_a_checkpoint_is_recovered_whole_or_not_at_all(string flaw, bool isRecovered)
    {
        _bank.Start(isRestore: true);
        string[] suspended = flaw == "its source is suspended" ? ["bob"] : [];
        _bank.Step(new BankInput.SetPolicy(_bank.Process.Policy with { Suspended = suspended }));
        _bank.Hello(1);
        _bank.Hello(2, extraBlocks: 2);
        _bank.Wait(2_000);
        Block other = new Block.View(Ledger.Epoch, Ledger.LastKey, 1, Ledger.Members, Ledger.BankKey) { Format = 3 };

        _bank.Supply(
        [
            flaw == "it follows another history" ? other : _bank.LastView,
            .. Rotation("bob", "second", members: flaw == "its last block is invalid" ? [99] : []),
        ]);

        Ledger.HasKey(Key("second")).Should().Be(isRecovered);
    }

    [Fact]
    public void A_key_change_that_recovered_blocks_overtake_does_not_report_for_the_account()
    {
        _bank.Start(isRestore: true);
        _bank.Step(new BankInput.Join(1, Join("bob", "thief") with { KeyHandovers = [Handover("bob", "thief")] }));
        Block[] real = Rotation("bob", "second", members: []);
        RecoverWithoutFlush(real);
        _bank.Step(new BankInput.Persisted(Ledger.Count - 1));

        _bank.Wait(2_000);
        _bank.Supply(real[^1]);

        _bank.Process.Gate.Should().Be(GateState.ExplicitRestore);
    }

    [Fact]
    public void A_client_whose_account_the_backup_lacks_can_be_released_by_name()
    {
        _bank.Start(isRestore: true);
        _bank.Hello(1);
        _bank.Hello(2);
        _bank.Step(new BankInput.Join(1, Join("dave", "dave") with { Checkpoint = _bank.Checkpoint(9) }));

        _bank.Step(new BankInput.SetPolicy(_bank.Process.Policy.WithReleased("dave", null)));
        for (int attempt = 0; attempt < 10; attempt++)
        {
            _bank.Step(new BankInput.FetchFailed());
            _bank.Wait(600);
        }

        _bank.Process.Gate.Should().Be(GateState.Serving);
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
