using Blockchain.Core.Bytes;
using Blockchain.Core.Ledger;
using Blockchain.Core.Messages;
using Blockchain.Core.Protocol;
using Blockchain.Core.Protocol.Bank;
using Blockchain.Tests.Core.Network;
using static Blockchain.Tests.Paper.ViewRuleTests;

namespace Blockchain.Tests.Paper;

/// <summary>Joins that come from somebody without an account, or that were recorded, cost nobody anything.</summary>
public sealed class StrangerTests
{
    private const long Lease = 2_000;

    [Fact]
    public void A_recorded_join_does_not_bring_back_who_has_left()
    {
        TestNetwork network = Members(2);
        network.Feed(2, new ClientInput.Leave());
        network.Run();
        int epoch = network.Bank.Ledger.Epoch;
        network.Bank.IsConnected(2).Should().BeTrue("it is just about to close its link");

        ShouldRefuse(network, Recorded(network));

        network.RunFor(200);
        network.Bank.Ledger.Epoch.Should().Be(epoch);
        network.Bank.Ledger.Members.Should().Equal(1);
    }

    [Fact]
    public void A_recorded_join_does_not_speak_for_a_member_that_is_silent()
    {
        TestNetwork network = Members(2);
        network.Paused.Add(2);
        for (int i = 0; i < 5; i++)
        {
            network.RunFor(Lease / 4);
            ShouldRefuse(network, Recorded(network));
        }

        network.Bank.Ledger.Members.Should().Equal([1], "nothing was heard of client 2 for a lease");
    }

    [Fact]
    public void A_stranger_with_a_forged_checkpoint_has_the_bank_call_nobody()
    {
        TestNetwork network = Members(1);
        network.RestartBank();
        PublicKey stranger = TestSignatures.KeyOf("stranger");
        Hash digest = Checkpoint.Digest(network.Bank.Ledger.LedgerId, 1_000_000, Hash.Empty);
        Checkpoint forged = new(1_000_000, Hash.Empty, TestSignatures.Sign(stranger, digest));

        IReadOnlyList<BankOutput> outputs = network.Bank.Step(new BankInput.Join(
            90, new JoinRequest("stranger", stranger, 1, 1, "http://192.0.2.1", forged)));

        outputs.OfType<BankOutput.Fetch>().Should().BeEmpty();
        network.Bank.Phase.Should().Be(BankPhase.Gathering);
        network.RunFor(2 * Lease);
        network.Bank.Phase.Should().Be(BankPhase.Serving, "the stranger has kept nobody waiting");
    }

    [Fact]
    public void Whose_account_was_lost_with_the_blocks_brings_them_back_by_the_bank_s_own_word()
    {
        TestNetwork network = Members(1);
        int backup = network.BankStored.Count;
        network.AddClient("late");
        TransferId paid = network.Pay(2, 1, "1");
        network.RunFor(1_000);
        network.Kill(1);

        network.RestartBank(keep: backup);
        network.Bank.Ledger.Accounts.Should().ContainSingle("the backup is older than the second account");
        network.RunFor(2 * Lease);

        network.Bank.Ledger.TryFind(paid, out _, out _).Should().BeTrue();
        network.BankEvents.OfType<BankEvent.Alarm>().Should().BeEmpty();
    }

    // The last join of client 2: the first has opened its account.
    private static JoinRequest Recorded(TestNetwork network)
    {
        TestClient client = network.Clients[1];
        return new JoinRequest(client.Name, client.Key, client.Incarnation, 2, client.Endpoint, null);
    }

    private static void ShouldRefuse(TestNetwork network, JoinRequest request) =>
        network.Bank.Step(new BankInput.Join(90, request)).Should().ContainSingle()
            .Which.Should().Be(new BankOutput.RefuseJoin(90, JoinRefusal.Repeated));
}
