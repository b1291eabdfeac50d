using Blockchain.Core;
using Blockchain.Core.Ledger;
using Blockchain.Core.Messages;
using Blockchain.Core.Protocol;
using Blockchain.Core.Protocol.Client;
using Blockchain.Tests.Core.Network;

namespace Blockchain.Tests.Paper;

/// <summary>A new follower is still downloading when the bank is restored. It has neither a link nor a checkpoint, so
/// it can learn of that only from the answers to its joins and fetches.</summary>
public sealed class StalledDownloadTests
{
    private const string Name = "newcomer";

    private readonly List<ClientEvent> _events = [];
    private ClientProcess _client = null!;
    private int _pageSize = Limits.FetchBlocks;
    private int _fetches;
    private long _nowMs;

    [Fact]
    public void A_client_whose_account_was_lost_takes_its_new_number_from_an_earlier_view()
    {
        TestNetwork lost = History(["1"], Name, "a", "b", "c"), restored = History(["1"], "a", Name);
        Start(lost, CountShared(lost, restored));
        Step(new ClientInput.Joined(Answer(lost)), bank: null);

        Step(new ClientInput.BankForgot(), restored);
        Run(restored);

        (_client.Id, _client.Phase).Should().Be((4, ClientPhase.Following));
        Step(new ClientInput.BankConnected(), restored);
        Step(Head(restored), restored);
        _client.Ledger.Head.Should().Be(restored.Bank.Ledger.Head);
    }

    [Theory]
    [InlineData(1, 2)]
    [InlineData(1, Limits.FetchBlocks)]
    [InlineData(4, 2)]
    [InlineData(4, Limits.FetchBlocks)]
    public void A_client_that_holds_blocks_of_a_lost_history_finds_the_fork(int lostBlocks, int pageSize)
    {
        TestNetwork lost = History(["1", "2", "2", "2", "2"]), restored = History(["1", "3"], "a", "b", Name);
        int shared = CountShared(lost, restored);
        Start(lost, shared + lostBlocks);
        _pageSize = pageSize;

        Run(restored);

        _client.Phase.Should().Be(ClientPhase.Stopped);
        Evidence evidence = _events.OfType<ClientEvent.Alarm>().Single().Evidence;
        (evidence.Index, evidence.Own, evidence.Other).Should()
            .Be((shared, lost.Bank.Ledger.HashAt(shared), restored.Bank.Ledger.HashAt(shared)));
    }

    [Theory]
    [InlineData(0)]
    [InlineData(20)]
    public void Blocks_that_the_bank_has_lost_are_fetched_only_until_it_has_answered_three_times(int laterPayments)
    {
        TestNetwork lost = History(["1", "2"], Name);
        TestNetwork restored = History(["1", .. Enumerable.Repeat("3", laterPayments)]);
        Start(lost, CountShared(lost, restored));
        Step(new ClientInput.Joined(Answer(lost)), bank: null);
        Run(restored);
        _fetches = 0;

        Run(restored);

        _fetches.Should().Be(0);
        _events.OfType<ClientEvent.Alarm>().Should().BeEmpty("its own blocks are part of both histories");
    }

    [Fact]
    public void A_download_that_was_given_up_resumes_when_the_bank_reports_its_head()
    {
        TestNetwork lost = History(["1", "2", "2", "2"], Name);
        TestNetwork restored = History(["1"]), grown = History(["1"], Name);
        Start(lost, CountShared(lost, restored));
        Step(new ClientInput.Joined(Answer(lost)), bank: null);
        Run(restored);

        Step(Head(grown), grown);
        Run(grown);

        _client.Ledger.Head.Should().Be(grown.Bank.Ledger.Head);
    }

    /// <summary>Two members make payments, and then followers open accounts. Equal steps give equal blocks.</summary>
    private static TestNetwork History(string[] amounts, params string[] followers)
    {
        TestNetwork network = new(clients: 2);
        foreach (string amount in amounts)
        {
            network.Pay(1, 2, amount);
            network.RunFor(100);
        }

        foreach (string name in followers)
        {
            network.AddClient(name, follows: true);
            network.RunFor(100);
        }

        return network;
    }

    private static int CountShared(TestNetwork one, TestNetwork other) =>
        one.Bank.Ledger.Hashes.Zip(other.Bank.Ledger.Hashes).Count(pair => pair.First == pair.Second);

    private static JoinAccepted Answer(TestNetwork network)
    {
        LedgerState ledger = network.Bank.Ledger;
        return new(1, ledger.FindNamed(Name)!.Id, ledger.LedgerId, ledger.BankKey, 2_000, network.Bank.View!);
    }

    private static ClientInput.FromBank Head(TestNetwork network) =>
        new(new FromBank.Durable(network.Bank.Ledger.Count - 1, network.Bank.Ledger.Head));

    private void Start(TestNetwork history, int blocks)
    {
        ClientState state = new()
        {
            Name = Name,
            PublicKey = TestSignatures.KeyOf(Name),
            Incarnation = 1,
            Endpoint = string.Empty,
            Follows = true,
            Ledger = TestNetwork.Replay(history.BankStored.Take(blocks)),
        };
        _client = new ClientProcess(state, new TestSignatures());
    }

    private void Run(TestNetwork bank)
    {
        for (int i = 0; i < 100; i++)
        {
            Step(new ClientInput.Tick(_nowMs += 100), bank);
        }
    }

    /// <param name="bank">Answers joins and fetches; null if it is down. Members never answer.</param>
    private void Step(ClientInput input, TestNetwork? bank)
    {
        foreach (ClientOutput output in _client.Step(input).ToArray())
        {
            _fetches += output is ClientOutput.Fetch ? 1 : 0;
            switch (output)
            {
                case ClientOutput.Join when bank is not null:
                    Step(new ClientInput.Joined(Answer(bank)), bank);
                    break;
                case ClientOutput.Fetch { Source: Limits.Bank, From: var from } when bank is not null:
                    Step(new ClientInput.Fetched(from, [.. bank.BankStored.Skip((int)from).Take(_pageSize)]), bank);
                    break;
                case ClientOutput.Fetch:
                    Step(new ClientInput.FetchFailed(), bank);
                    break;
                case ClientOutput.Tell tell:
                    _events.Add(tell.Event);
                    break;
            }
        }
    }
}
