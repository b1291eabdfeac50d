using Blockchain.Core.Ledger;
using Blockchain.Core.Messages;
using Blockchain.Core.Protocol;
using Blockchain.Tests.Core.Network;

namespace Blockchain.Tests.Paper;

/// <summary>Client 2 requests behind client 1, and its user enters more before any reply has come.</summary>
public sealed class TopUpTests
{
    [Fact]
    public void Later_transfers_share_the_turn_and_reach_the_others_with_its_release()
    {
        TestNetwork network = Queued(out TransferId first);
        TransferId[] later = [network.Pay(2, 3, "0.02"), network.Pay(2, 3, "0.03")];
        int fetches = network.Clients.Sum(client => client.Fetches);

        network.Run();

        Requests(network).Should().Equal(3);
        Paid(network).Select(block => block.Transfer.Id).Should().Equal([first, .. later]);
        network.Clients.Should().OnlyContain(client => client.Process.Ledger.Head == network.Bank.Ledger.Head);
        network.Clients.Sum(client => client.Fetches).Should().Be(fetches, "the RELEASE has all that is needed");
        network.Clients.Should().OnlyContain(client => client.Process.Ignored.Count == 0);
    }

    [Fact]
    public void After_a_shared_turn_a_request_stays_open_even_at_the_head_of_the_queue()
    {
        TestNetwork network = new(3);
        int[] entered = [2, 3, 2];
        foreach (int count in entered)
        {
            for (int i = 0; i < count; i++)
            {
                network.Pay(2, 3, "0.01");
            }

            network.Run();
        }

        Requests(network).Should().Equal(1, 1, 1, 2, 2);
    }

    [Fact]
    public void Nothing_is_added_once_the_request_is_signed()
    {
        TestNetwork network = Queued(out _);
        network.Run(envelope => envelope is not { From: 2, Message: ToBank.Apply });
        network.Pay(2, 3, "0.02");

        network.Run();

        Requests(network).Should().Equal(1, 1);
    }

    [Theory]
    [InlineData(1, new[] { 1, 1, 1 }, 2)]
    [InlineData(2, new[] { 2, 1 }, 2)]
    [InlineData(1_000, new[] { 128, 3 }, 130)]
    public void A_request_grows_only_to_its_limit(int maxBatch, int[] sizes, int later)
    {
        TestNetwork network = Queued(out _, maxBatch);
        for (int i = 0; i < later; i++)
        {
            network.Pay(2, 3, "0.01");
        }

        network.Run();

        Requests(network).Should().Equal(sizes);
    }

    [Theory]
    [InlineData("trace")]
    [InlineData("replies")]
    [InlineData("delay")]
    public void A_client_that_is_watched_requests_every_transfer(string setting)
    {
        TestNetwork network = Queued(out _, setting: setting switch
        {
            "trace" => new ClientInput.StrictTurns(IsOn: true),
            "replies" => new ClientInput.ReplyAlways(IsOn: true),
            _ => new ClientInput.DelayChanged(100),
        });
        network.Pay(2, 3, "0.02");

        network.Run();

        Requests(network).Should().Equal(1, 1);
    }

    [Fact]
    public void An_atomic_batch_neither_joins_a_request_nor_is_overtaken()
    {
        TestNetwork network = Queued(out _);
        TransferTerms.Atomic batch = new(new TransferId(901), 2);
        network.Feed(2, new ClientInput.SubmitAll([Row(901) with { Terms = batch }, Row(902) with { Terms = batch }]));
        network.Pay(2, 3, "0.02");

        network.Run();

        Requests(network).Should().Equal(1, 2, 1);
    }

    [Fact]
    public void Canceling_an_added_transfer_withdraws_the_request_and_the_rest_is_requested_again()
    {
        TestNetwork network = Queued(out TransferId first);
        TransferId added = network.Pay(2, 3, "0.02");
        network.Run(envelope => envelope is not { From: 1, Message: ToBank.Apply });
        network.Feed(2, new ClientInput.Cancel(added));

        network.Run();

        Paid(network).Select(block => block.Transfer.Id).Should().Equal(first);
    }

    [Fact]
    public void A_transfer_that_must_be_stored_first_is_in_no_request_until_it_is()
    {
        TestNetwork network = Queued(out _);
        network.HoldIntents = true;
        network.Feed(2, Row(901) with { IsStoredFirst = true });
        network.Pay(2, 3, "0.02");

        network.Run();
        Requests(network).Should().Equal(1);

        network.Feed(2, new ClientInput.IntentsPersisted(3));
        network.Clients[1].Events.TakeLast(3).Select(told => told.GetType().Name).Should()
            .Equal("Requested", "Accepted", "Accepted");
        network.Run();
        Requests(network).Should().Equal(1, 2);
    }

    private static TestNetwork Queued(out TransferId first, int maxBatch = 1_000, ClientInput? setting = null)
    {
        TestNetwork network = new(3, maxBatch: maxBatch);
        network.Feed(2, setting ?? new ClientInput.LocalEvent());
        network.Pay(1, 3, "0.01");
        network.Deliver<PeerMessage.Request>(1, 2);
        first = network.Pay(2, 3, "0.01");
        return network;
    }

    private static ClientInput.Submit Row(uint id) => new(new TransferId(id), 3, new Money(1), string.Empty, 0);

    private static IEnumerable<Block.Payment> Paid(TestNetwork network) =>
        network.BankStored.OfType<Block.Payment>().Where(block => block.Transfer.From == 2);

    private static IEnumerable<int> Requests(TestNetwork network) =>
        Paid(network).CountBy(block => block.Key.Token).Select(request => request.Value);
}
