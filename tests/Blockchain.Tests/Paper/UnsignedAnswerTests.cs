using Blockchain.Core.Ledger;
using Blockchain.Core.Messages;
using Blockchain.Core.Protocol;
using Blockchain.Core.Protocol.Client;
using Blockchain.Tests.Core.Network;

namespace Blockchain.Tests.Paper;

/// <summary>A client that has the key of client-2 and no blocks is given an answer to its join, and then the ledger.
/// </summary>
public sealed class UnsignedAnswerTests
{
    private readonly TestNetwork _network = new();
    private readonly List<ClientEvent> _events = [];

    public UnsignedAnswerTests()
    {
        _network.Pay(3, 1, "1.00");
        _network.RunFor(500);
        _network.AddClient("client-4");
        _network.RunFor(500);
    }

    private LedgerState Ledger => _network.Bank.Ledger;

    private JoinAccepted Honest => new(1, 2, Ledger.LedgerId, Ledger.BankKey, 2_000, _network.Bank.View! with
    {
        Members = [.. Ledger.Members.Select(id => new MemberInfo(id, string.Empty))],
    });

    [Theory]
    [InlineData("client-2", true)]
    [InlineData("renamed", false)]
    [InlineData("client-1", false)]
    public void An_honest_answer_is_accepted(string name, bool isNameBound)
    {
        ClientProcess client = Join(Honest, name, isNameBound);

        (client.Id, client.Phase).Should().Be((2, ClientPhase.Member));
    }

    [Fact]
    public void Another_account_is_never_shown_as_the_own()
    {
        ClientProcess client = Join(Honest with { Id = 1 });

        (client.Id, client.Phase).Should().Be((0, ClientPhase.Stopped));
        _events.OfType<ClientEvent.Received>().Should().BeEmpty();
        _events.OfType<ClientEvent.Alarm>().Single().Evidence.Explanation.Should().Contain("account 1");
    }

    [Theory]
    [InlineData("ledger", "another bank")]
    [InlineData("bank key", "another bank")]
    [InlineData("name", "client-2 instead of carol")]
    [InlineData("members", "that its ledger lacks")]
    [InlineData("epoch", "that its ledger lacks")]
    [InlineData("clock", "that its ledger lacks")]
    public void What_the_chain_contradicts_raises_the_alarm(string lie, string explanation)
    {
        ViewInfo view = Honest.View;
        JoinAccepted answer = lie switch
        {
            "ledger" => Honest with { Ledger = Ledger.Head },
            "bank key" => Honest with { BankKey = TestSignatures.KeyOf("another") },
            "members" => Honest with { View = view with { Members = [view.Members[1]] } },
            "epoch" => Honest with { View = view with { Epoch = view.Epoch + 1 } },
            "clock" => Honest with { View = view with { Clock = view.Clock + 1 } },
            _ => Honest,
        };

        Join(answer, lie == "name" ? "carol" : "client-2").Phase.Should().Be(ClientPhase.Stopped);

        _events.OfType<ClientEvent.Alarm>().Single().Evidence.Explanation.Should().Contain(explanation);
        _events.OfType<ClientEvent.Installed>().Should().BeEmpty();
    }

    private ClientProcess Join(JoinAccepted answer, string name = "client-2", bool isNameBound = true)
    {
        ClientState state = new()
        {
            Name = name,
            PublicKey = _network.Clients[1].Key,
            IsNameBound = isNameBound,
            Incarnation = 1,
            Endpoint = string.Empty,
        };
        ClientProcess client = new(state, new TestSignatures());
        ClientInput[] inputs =
            [new ClientInput.Tick(0), new ClientInput.Joined(answer), new ClientInput.Fetched(0, _network.BankStored)];
        foreach (ClientInput input in inputs)
        {
            _events.AddRange(client.Step(input).OfType<ClientOutput.Tell>().Select(tell => tell.Event));
        }

        return client;
    }
}
