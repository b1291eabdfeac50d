using Blockchain.Client.Hosting;
using Blockchain.Core.Ledger;
using Blockchain.Core.Protocol;
using Blockchain.Core.Protocol.Client;
using Blockchain.Payments;
using Blockchain.Tests.Client;

namespace Blockchain.Tests.Core.Network;

/// <summary>What a critical section costs, counted: no clock is asked, so these hold on any machine.</summary>
public sealed class CostTests
{
    private const int Sections = 60;

    [Theory]
    [InlineData(2)]
    [InlineData(3)]
    [InlineData(10)]
    public void A_transfer_that_nobody_stands_in_the_way_of_takes_exactly_three_messages_for_each_other_member(
        int clients)
    {
        TestNetwork network = new(clients);
        int before = Messages(network);

        for (int i = 0; i < Sections; i++)
        {
            network.Pay(1 + (i % clients), 1 + ((i + 1) % clients), "0.01");
            network.Run();
        }

        (Messages(network) - before).Should().Be(3 * (clients - 1) * Sections);
        Left(network).Should().Be(Sections);
    }

    [Theory]
    [InlineData(2)]
    [InlineData(3)]
    [InlineData(10)]
    public void When_all_are_busy_a_section_takes_two_messages_and_one_write_for_each_other_member_and_one_commit(
        int clients)
    {
        TestNetwork network = Busy(clients);
        (int messages, long writes, long commits) = (Messages(network), network.Writes, network.Commits);
        int left = Left(network);

        RunUntil(network, left + Sections);

        (Messages(network) - messages).Should().BeLessThanOrEqualTo(2 * (clients - 1) * Sections);
        (network.Writes - writes).Should().BeLessThanOrEqualTo(11 * (clients - 1) * Sections / 10);
        (network.Commits - commits).Should().BeLessThanOrEqualTo(Sections);
    }

    /// <summary>The visits are the order, RECEIPT and DURABLE, and one more for a flush of the intents. Each peer
    /// would add its REPLY.</summary>
    [Fact]
    public async Task A_payment_over_HTTP_takes_three_inbox_visits_and_one_commit()
    {
        PausableTime time = new();
        await using SmallNetwork network = new();
        await network.StartBankAsync(time);
        await (await network.MemberAsync("bob")).LeaveAsync();
        ClientHost alice = await network.ClientAsync(network.Options("alice"), time);
        await SmallNetwork.UntilAsync(alice, own => own is { Phase: ClientPhase.Member, View.Members.Count: 1 });
        await SmallNetwork.PayAsync(alice, 1, 1);
        using IPaymentApi api =
            PaymentApi.Connect(alice.Address.ToString(), Path.Combine(network.DataDirectory, "clients", "alice"));
        time.IsPaused = true;
        (var before, long commits) = (alice.Service.Costs, network.Bank.Service.Commits);

        for (int i = 1; i <= Sections; i++)
        {
            (await api.PayAsync(new PaymentRequest("bob", "0.01"), key: $"k{i}")).Status.Should().Be("SUCCESS");
        }

        var after = alice.Service.Costs;
        long flushes = after.Flushes - before.Flushes;
        PerPayment(after.Visits - before.Visits - flushes).Should().Be(3);
        flushes.Should().BeLessThan(Sections, "an intent with a key that settles within the pause needs no flush");
        PerPayment(network.Bank.Service.Commits - commits).Should().Be(1);

        // Rounding disregards a heartbeat or checkpoint that was under way at the start.
        static double PerPayment(long total) => Math.Round((double)total / Sections);
    }

    [Fact]
    public void Wishes_that_are_taken_together_share_one_section()
    {
        TestNetwork network = new(3);
        ClientInput.Submit[] submits =
        [
            .. Enumerable.Range(1, 5).Select(i => new ClientInput.Submit(
                new TransferId((UInt128)i), 2, new Money(1), string.Empty, 0)),
        ];
        int left = Left(network);

        network.Feed(1, new ClientInput.SubmitAll(submits));
        network.Run();

        (Left(network) - left).Should().Be(1);
        ClientProcess process = network.Clients[0].Process;
        submits.Should().AllSatisfy(
            submit => process.Ledger.TryFind(submit.Id, out _, out _).Should().BeTrue("it is settled"));
    }

    [Fact]
    public void Requests_that_are_ordered_while_the_disk_is_busy_share_one_commit()
    {
        TestNetwork network = Busy(3);
        network.HoldBankDisk = true;
        long commits = network.Commits;

        RunUntil(network, Left(network) + Sections);
        network.FlushBankDisk();

        (network.Commits - commits).Should().Be(1);
    }

    [Fact]
    public void A_block_that_comes_in_order_is_hashed_once_and_none_is_ever_hashed_again()
    {
        // While the disk is busy the blocks stay provisional, so there is something to hash again.
        TestNetwork network = Busy(5);
        network.HoldBankDisk = true;
        long[] before = [.. network.Clients.Select(client => Known(client.Process))];
        long[] hashed = [.. network.Clients.Select(client => client.Process.Chain.LinksHashed)];

        RunUntil(network, Left(network) + Sections);
        network.FlushBankDisk();
        network.HoldBankDisk = false;
        network.Run();

        for (int i = 0; i < before.Length; i++)
        {
            ClientProcess process = network.Clients[i].Process;
            (Known(process) - before[i]).Should().BeGreaterThanOrEqualTo(Sections);
            (process.Chain.LinksHashed - hashed[i]).Should().Be(Known(process) - before[i]);
        }
    }

    /// <summary>Every client has more to pay than will be looked at, each transfer in a section of its own, and the
    /// first have been paid.</summary>
    private static TestNetwork Busy(int clients)
    {
        TestNetwork network = new(clients, maxBatch: 1);
        for (int i = 0; i < 3 * Sections; i++)
        {
            for (int client = 1; client <= clients; client++)
            {
                network.Pay(client, 1 + (client % clients), "0.01");
            }
        }

        RunUntil(network, Left(network) + clients);
        return network;
    }

    private static void RunUntil(TestNetwork network, int left)
    {
        while (Left(network) < left)
        {
            network.Deliver(network.Wire[0]);
        }
    }

    private static int Messages(TestNetwork network) => network.Sent.Values.Sum();

    private static int Left(TestNetwork network) =>
        network.Clients.Sum(client => client.Happened<ClientEvent.Left>().Count());

    private static long Known(ClientProcess process) => process.Chain.SettledCount + process.Chain.Provisional.Count;
}
