using Blockchain.Core.Ledger;
using Blockchain.Core.Protocol;
using Blockchain.Tests.Core.Network;

namespace Blockchain.Tests.Paper;

public sealed class CancellationTests
{
    [Fact]
    public void In_any_interleaving_a_cancelled_transfer_is_never_paid_and_all_others_are()
    {
        HashSet<bool> seen = [];
        for (int seed = 0; seed < 150; seed++)
        {
            Random random = new(seed);
            TestNetwork network = new();
            TransferId[] own = [network.Pay(1, 2, "1"), network.Pay(1, 2, "2"), network.Pay(1, 3, "3")];
            TransferId other = network.Pay(2, 3, "1");
            for (int steps = random.Next(40); steps > 0 && network.Wire.Count > 0; steps--)
            {
                network.DeliverAny(random);
            }

            TransferId target = own[random.Next(own.Length)];
            bool cancelled = network[1].CanCancel(target);
            network.Feed(1, new ClientInput.Cancel(target));
            if (seed % 3 == 0)
            {
                network.Restart(1);
            }

            network.RunFor(3_000);

            seen.Add(cancelled);
            foreach (TransferId id in own.Append(other))
            {
                network.Bank.Ledger.TryFind(id, out _, out _).Should().Be(id != target || !cancelled, $"seed {seed}");
            }
        }

        seen.Should().HaveCount(2, "some cancellations come in time and some too late");
    }

    [Fact]
    public void A_cancellation_is_reported_only_once_it_is_on_disk()
    {
        TestNetwork network = new();
        TransferId id = network.Pay(1, 2, "1");

        network.Feed(1, new ClientInput.Cancel(id));
        network.Clients[0].Happened<ClientEvent.Rejected>().Should().BeEmpty();

        network.Feed(1, new ClientInput.IntentsErased([id]));
        network.Clients[0].Happened<ClientEvent.Rejected>().Should()
            .Equal(new ClientEvent.Rejected(id, SubmitFault.Cancelled));
    }

    [Fact]
    public void A_transfer_from_before_a_restart_may_have_been_sent_and_cannot_be_cancelled()
    {
        TestNetwork network = new();
        TransferId id = network.Pay(1, 2, "1");

        network.Restart(1);

        network[1].CanCancel(id).Should().BeFalse();
    }

    [Fact]
    public void Cancelling_a_keyed_transfer_cancels_its_pending_retries()
    {
        TestNetwork network = new();
        network.Feed(1, new ClientInput.Submit(new TransferId(1), 2, new Money(100), "", 0, "rent"));
        network.Feed(1, new ClientInput.Submit(new TransferId(2), 2, new Money(100), "", 0, "rent"));

        network.Feed(1, new ClientInput.Cancel(new TransferId(1)));
        network.RunFor(1_000);

        network.Bank.Ledger.Find(1)!.Balance.Should().Be(new Money(10_00));
    }
}
