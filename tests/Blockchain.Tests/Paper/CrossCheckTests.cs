using Blockchain.Core;
using Blockchain.Core.Bytes;
using Blockchain.Core.Ledger;
using Blockchain.Core.Messages;
using Blockchain.Core.Protocol;
using Blockchain.Core.Protocol.Client;
using Blockchain.Tests.Core.Network;

namespace Blockchain.Tests.Paper;

/// <summary>The heads rule through the bank, between the followers 1 and 2.</summary>
public sealed class CrossCheckTests
{
    private readonly TestNetwork _network = new(clients: 0);

    public CrossCheckTests()
    {
        foreach (string name in (string[])["alice", "bob"])
        {
            _network.AddClient(name, follows: true, witnesses: true);
            _network.RunFor(1_000);
        }

        _network.RunFor(11_000);
    }

    private LedgerState Ledger => _network.Bank.Ledger;

    [Fact]
    public void Idle_followers_confirm_each_other_once_a_minute()
    {
        _network[1].Confirmation.Should().Be(new Testimony(2, Ledger.Count - 1, Ledger.Head));
        _network[2].Confirmation.Should().Be(new Testimony(1, Ledger.Count - 1, Ledger.Head));

        Record(180_000).Where(envelope => envelope.From == 1).Select(envelope => envelope.Message)
            .OfType<ToBank.Challenge>().Select(challenge => challenge.Question.Nonce)
            .Should().HaveCount(3).And.OnlyHaveUniqueItems();
    }

    [Theory]
    [InlineData("replayed")]
    [InlineData("replayed under the new nonce")]
    [InlineData("signed by the bank")]
    [InlineData("its own")]
    [InlineData("late")]
    public void The_bank_cannot_fake_a_confirmation(string how)
    {
        FromBank.Attested old = NextAnswer(out _);
        Feed(1, old);
        Testimony? before = _network[1].Confirmation;
        FromBank.Attested real = NextAnswer(out Challenge challenge);
        Hash digest = challenge.Digest(Ledger.LedgerId, Ledger.Head);
        _network.RunFor(how == "late" ? 11_000 : 0);

        Feed(1, how switch
        {
            "replayed" => old,
            "replayed under the new nonce" => new(2, old.Attestation with { Nonce = challenge.Nonce }),
            "signed by the bank" => new(2, new(challenge.Nonce, Ledger.Head, SignAsBank(digest))),
            "its own" => new(1, new(challenge.Nonce, Ledger.Head, _network.Clients[0].Sign(digest))),
            _ => real,
        });

        _network[1].Confirmation.Should().BeSameAs(before);
        _network[1].Dispute.Should().BeNull();
    }

    [Fact]
    public void A_challenge_with_a_checkpoint_of_another_history_is_answered_and_raises_the_alarm()
    {
        Checkpoint forked = new(1, default, SignAsBank(Checkpoint.Digest(Ledger.LedgerId, 1, default)));

        Feed(2, new FromBank.Challenged(1, new Challenge(default, 1, forked with { Signature = default })));
        _network[2].Phase.Should().Be(ClientPhase.Following, "a client cannot sign for the bank");
        _network.Run();
        Feed(2, new FromBank.Challenged(1, new Challenge(default, 1, forked)));

        _network.Clients[1].Happened<ClientEvent.Alarm>().Single().Evidence.Proof.Should().Be(forked);
        _network.Find<ToBank.Attest>(2, Limits.Bank).Should().NotBeNull();
    }

    [Fact]
    public void A_member_who_reports_another_hash_is_named_but_cannot_stop_the_client()
    {
        NextAnswer(out Challenge challenge);
        Signature signature = _network.Clients[1].Sign(challenge.Digest(Ledger.LedgerId, default));

        Feed(1, new FromBank.Attested(2, new Attestation(challenge.Nonce, default, signature)));

        _network[1].Dispute.Should().Be(new Testimony(2, challenge.Index, default));
        _network[1].Phase.Should().Be(ClientPhase.Following);
        _network.RunFor(61_000);
        _network[1].Dispute.Should().BeNull("it agrees again");
    }

    [Fact]
    public void The_other_clients_are_challenged_in_turn()
    {
        _network.AddClient("dave", follows: true, witnesses: true);

        Record(130_000).Where(envelope => envelope.Message is FromBank.Challenged { From: 1 })
            .Select(envelope => envelope.To).Distinct().Should().BeEquivalentTo([2, 3]);
    }

    [Fact]
    public void The_bank_passes_on_one_challenge_a_second_from_each_client()
    {
        Challenge challenge = new(default, 0, _network.Bank.Checkpoint!);
        _network.RunFor(1_000);

        for (int i = 0; i < 100; i++)
        {
            _network.Feed(Limits.Bank, new BankInput.Received(1, new ToBank.Challenge(challenge)));
        }

        _network.Wire.Should().ContainSingle(envelope => envelope.Message is FromBank.Challenged);
    }

    private Signature SignAsBank(Hash digest) => TestSignatures.Sign(Ledger.BankKey, digest);

    private void Feed(int client, FromBank message) => _network.Feed(client, new ClientInput.FromBank(message));

    private HashSet<TestNetwork.Envelope> Record(long ms)
    {
        HashSet<TestNetwork.Envelope> sent = [];
        _network.RunFor(ms, hold: envelope =>
        {
            sent.Add(envelope);
            return false;
        });
        return sent;
    }

    /// <summary>Takes the answer to client 1's next challenge off the wire.</summary>
    private FromBank.Attested NextAnswer(out Challenge challenge)
    {
        _network.RunFor(15_000);
        _network.RunUntil<ToBank.Challenge>(1, Limits.Bank);
        challenge = ((ToBank.Challenge)_network.Find<ToBank.Challenge>(1, Limits.Bank).Message).Question;
        _network.RunUntil<FromBank.Attested>(Limits.Bank, 1);
        TestNetwork.Envelope answer = _network.Find<FromBank.Attested>(Limits.Bank, 1);
        _network.Lose(answer);
        return (FromBank.Attested)answer.Message;
    }
}
