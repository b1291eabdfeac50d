using Blockchain.Core.Ledger;
using Blockchain.Core.Messages;
using Blockchain.Tests.Core.Network;

namespace Blockchain.Tests.Client.Copies;

public sealed class RechecksTests
{
    [Fact]
    public async Task Money_that_arrives_while_a_request_waits_for_the_lock_withdraws_its_transfer()
    {
        using TemporaryFolder folder = new();
        TestNetwork network = new(clients: 3);
        NetworkSession session = new(network, 1, TimeProvider.System, folder.Path);
        TransferId byHand = network.Pay(2, 1, "1.00");
        network.Deliver<PeerMessage.Request>(2, 1);
        await session.SubmitAsync(
            new Transfer(default, 1, 3, new Money(5_00), "", 0, "may"),
            process => transfer => process.Ledger.TryFind(byHand, out _, out _) ? "paid" : null);

        network.Run(only: message => (message.From, message.To) != (3, 1));
        network.RunFor(500);

        network.Bank.DurableBalance(1).Should().Be(new Money(11_00));
        session.Rechecks.Find("may")!.Cause.Should().Be("paid");
        network[3].Queue.Should().BeEmpty("the lock was released");
    }

    [Fact]
    public async Task A_transfer_that_the_bank_may_have_received_is_not_reported_as_withdrawn()
    {
        using TemporaryFolder folder = new();
        TestNetwork network = new(clients: 2);
        NetworkSession session = new(network, 1, TimeProvider.System, folder.Path);
        string? cause = null;
        await session.SubmitAsync(new Transfer(default, 1, 2, new Money(5_00), "", 0, "may"), _ => _ => cause);
        network.RunUntil<ToBank.Apply>(1, 0);
        network.Lose(network.Find<ToBank.Apply>(1, 0));

        cause = "paid";
        network.AddClient("newcomer");
        network.RunFor(500);

        network.Bank.DurableBalance(1).Should().Be(new Money(5_00));
        session.Rechecks.Find("may").Should().BeNull();
    }
}
