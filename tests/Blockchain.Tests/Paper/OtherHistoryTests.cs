using Blockchain.Core.Bytes;
using Blockchain.Core.Ledger;
using Blockchain.Core.Messages;
using Blockchain.Core.Protocol;
using Blockchain.Core.Protocol.Client;
using Blockchain.Tests.Core.Network;

namespace Blockchain.Tests.Paper;

/// <summary>What a client does with its transfers when another history or another member gets in their way.</summary>
public sealed class OtherHistoryTests
{
    private readonly TestNetwork _network = new(clients: 2);

    [Fact]
    public void A_request_is_not_repeated_to_a_bank_that_has_not_shown_the_same_chain()
    {
        _network.Pay(1, 2, "1");
        _network.RunUntil<ToBank.Apply>(1, 0);
        ClientProcess client = _network[1];
        client.Step(new ClientInput.BankDisconnected());

        Sends(new ClientInput.BankConnected()).Should().BeFalse();
        Sends(Head(0, client.Ledger.LedgerId)).Should().BeFalse("a restored bank may give those numbers to others");
        Sends(Head(client.Ledger.Count - 1, client.Ledger.Head)).Should().BeTrue();

        static ClientInput Head(long index, Hash hash) => new ClientInput.FromBank(new FromBank.Durable(index, hash));

        bool Sends(ClientInput input) =>
            client.Step(input).Any(output => output is ClientOutput.ToBank { Message: ToBank.Apply });
    }

    [Fact]
    public void A_held_transfer_stays_held_when_the_other_history_reaches_the_same_format()
    {
        LedgerState lost = Upgraded(unixMs: long.MaxValue / 2), kept = Upgraded(unixMs: 0);

        kept.Holds(lost.Anchor).Should().BeFalse();

        LedgerState Upgraded(long unixMs)
        {
            LedgerState ledger = new();
            BankLedger bank = new(ledger, _ => null!);
            bank.ChangeView([], [], [], TestSignatures.KeyOf("bank"), 0);
            bank.Upgrade(Block.NewestFormat);
            bank.ChangeView([], [], [], ledger.BankKey, unixMs);
            return ledger;
        }
    }

    [Fact]
    public void A_peer_checkpoint_from_a_longer_fork_does_not_keep_transfers_from_settling()
    {
        Hash digest = Checkpoint.Digest(_network.Bank.Ledger.LedgerId, 999, Hash.Empty);
        Checkpoint foreign = new(999, Hash.Empty, TestSignatures.Sign(_network.Bank.Ledger.BankKey, digest));
        _network.Feed(1, new ClientInput.PeerCheckpoint(2, foreign));

        _network.Pay(1, 2, "1");
        _network.RunFor(2_000);

        _network.Clients[0].Happened<ClientEvent.Settled>().Should().ContainSingle();
    }

    [Fact]
    public void A_transfer_whose_id_another_member_has_used_is_rejected_without_an_alarm()
    {
        TransferId id = _network.Pay(2, 1, "1");
        _network.RunUntil<ToBank.Apply>(2, 0);
        _network.HoldBankDisk = true;
        _network.Feed(1, new ClientInput.Submit(id, 2, new Money(5), "", 0));
        _network.RunUntil<FromBank.Refused>(0, 1);
        _network.Deliver<FromBank.Refused>(0, 1);

        _network.HoldBankDisk = false;
        _network.FlushBankDisk();
        _network.RunFor(2_000);
        _network.Clients[0].Intents.Should().BeEmpty();
        _network.Feed(1, new ClientInput.IntentsErased([id]));

        _network[1].Phase.Should().Be(ClientPhase.Member);
        _network.Clients[0].Happened<ClientEvent.Rejected>().Should()
            .Equal(new ClientEvent.Rejected(id, SubmitFault.DuplicateId));
    }
}
