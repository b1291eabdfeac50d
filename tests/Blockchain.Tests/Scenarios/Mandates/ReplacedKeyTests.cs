using Blockchain.Core.Bytes;
using Blockchain.Core.Ledger;
using Blockchain.Core.Messages;
using Blockchain.Core.Protocol;
using Blockchain.Core.Protocol.Bank;
using Blockchain.Tests.Core.Network;

namespace Blockchain.Tests.Scenarios.Mandates;

/// <summary>Whoever still has bob's old key can neither lock him out nor take the account back.</summary>
public sealed class ReplacedKeyTests
{
    private static readonly PublicKey Old = TestSignatures.KeyOf("bob");
    private static readonly PublicKey New = TestSignatures.KeyOf("bob's new machine");
    private readonly StoredBank _bank = new();
    private long _calls;

    private LedgerState Ledger => _bank.Process.Ledger;

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void The_new_key_joins_whatever_incarnation_the_old_one_claimed(bool isRestore)
    {
        _bank.Start(isRestore: isRestore);
        _bank.Hello(1, extraBlocks: isRestore ? 2 : 0);
        _bank.Step(new BankInput.Connected(2));
        _bank.Step(new BankInput.Received(2, new ToBank.Hello(long.MaxValue, "", Ledger.Count, null)));
        _bank.Wait(2_500);
        if (isRestore)
        {
            RecoverNewKey();
        }
        else
        {
            _bank.Step(new BankInput.ChangeKey(Rotation(New)));
        }

        _bank.Step(new BankInput.Disconnected(2));
        Join(New);

        Ledger.Find(2)!.PublicKey.Should().Be(New);
        _bank.Refusals.Should().BeEmpty();
    }

    [Theory]
    [InlineData("thief")]
    [InlineData("bob's new machine")]
    public void A_rotation_that_waited_during_a_restore_is_dropped_if_a_later_key_is_recovered(string wanted)
    {
        _bank.Start(isRestore: true);
        _bank.Step(new BankInput.ChangeKey(Rotation(TestSignatures.KeyOf(wanted))));
        _bank.Hello(1, extraBlocks: 2);
        _bank.Hello(2);
        _bank.Wait(2_500);
        RecoverNewKey();

        _bank.Hello(2);

        (_bank.Process.Phase, Ledger.Find(2)!.PublicKey).Should().Be((BankPhase.Serving, New));
    }

    [Fact]
    public void During_a_restore_a_waiting_join_of_the_old_key_does_not_refuse_the_new_one()
    {
        _bank.Start(isRestore: true);

        Join(Old);
        Join(New);

        _bank.Refusals.Should().BeEmpty();
    }

    private void Join(PublicKey key) => _bank.Step(new BankInput.Join(++_calls, new("bob", key, 1, 1, "", null)));

    private NewKey Rotation(PublicKey key) =>
        new(2, key, TestSignatures.Sign(Old, Block.KeyChange.Digest(Ledger.LedgerId, 2, key)));

    private void RecoverNewKey()
    {
        (long from, Token token) = (Ledger.Count, new(Ledger.LastKey.Token.Clock + 1, 0));
        Block[] lost =
        [
            new Block.KeyChange(Ledger.Epoch, new(token, 0), StoredBank.StoredMs, 2, New, Rotation(New).Signature)
            { Format = 3 },
            new Block.View(Ledger.Epoch + 1, new(token, 1), StoredBank.StoredMs, [1], Ledger.BankKey) { Format = 3 },
        ];
        _bank.Supply([_bank.LastView, .. lost]);
        Ledger.Count.Should().BeGreaterThanOrEqualTo(from + 2);
    }
}
