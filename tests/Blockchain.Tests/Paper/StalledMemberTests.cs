using Blockchain.Core.Bytes;
using Blockchain.Core.Messages;
using Blockchain.Core.Protocol;
using Blockchain.Core.Protocol.Bank;
using Blockchain.Tests.Core.Network;

namespace Blockchain.Tests.Paper;

public sealed class StalledMemberTests
{
    [Fact]
    public void A_member_that_cannot_install_the_view_stays_out_until_it_has_caught_up()
    {
        TestNetwork network = ViewRuleTests.Members(2);
        network.HoldFetches = true;
        network.RestartBank();

        network.RunFor(4_500);
        network.Bank.Ledger.Members.Should().Equal(1, 2);
        network.RunFor(2_500);
        network.BankEvents.OfType<BankEvent.Stalled>().Select(one => one.Client).Should().BeEquivalentTo([1, 2]);
        int epoch = network.Bank.Ledger.Epoch;
        network.RunFor(10_000);
        network.Bank.Ledger.Members.Should().BeEmpty();
        network.Bank.Ledger.Epoch.Should().Be(epoch);

        network.HoldFetches = false;
        network.Pay(1, 2, "1");
        network.RunFor(2_000);
        ViewRuleTests.AllSettled(network);
        network.Bank.Ledger.Members.Should().Equal(1, 2);
    }

    [Fact]
    public void A_view_that_a_restore_lost_before_anyone_settled_it_is_forgotten()
    {
        TestNetwork network = ViewRuleTests.Members(2);
        network.RunFor(1_000);
        ViewInfo view = network.Bank.View!;
        ViewInfo lost = view with { Epoch = view.Epoch + 5, Index = view.Index + 9, Hash = Hash.Empty };
        network.Feed(2, new ClientInput.FromBank(new FromBank.NewView(lost, string.Empty)));

        network.RestartBank(keep: network.BankStored.Count);
        network.Pay(2, 1, "1");

        ViewRuleTests.AllSettled(network);
        network.Clients[1].Happened<ClientEvent.Alarm>().Should().BeEmpty();
    }

    [Theory]
    [InlineData(3_000, BankPhase.Gathering)]
    [InlineData(4_500, BankPhase.Serving)]
    public void A_copied_ledger_waits_one_more_lease_for_the_hello_of_a_connected_member(int ms, BankPhase phase)
    {
        TestNetwork network = ViewRuleTests.Members(2);

        network.RestartBank(keep: network.BankStored.Count);
        network.RunFor(ms, hold: envelope => envelope.Message is ToBank.Hello && envelope.From == 2);

        network.Bank.Phase.Should().Be(phase);
    }
}
