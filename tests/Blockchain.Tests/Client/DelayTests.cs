using Blockchain.Client.Links;
using Blockchain.Client.Prompt;
using Blockchain.Core.Protocol;
using Blockchain.Core.Protocol.Client;
using Blockchain.Tests.Core.Network;

namespace Blockchain.Tests.Client;

public sealed class DelayTests
{
    private readonly ClientProcess _process = new TestNetwork()[1];

    [Theory]
    [InlineData("delay 2", 2, 2)]
    [InlineData("delay 2 5s", 5, 0)]
    [InlineData("delay CLIENT-2=500ms", 0.5, 0)]
    [InlineData("delay 1s, client-2 = 1m", 60, 1)]
    [InlineData("delay all 3s; delay client-3 off", 3, 0)]
    [InlineData("delay client-2 5s; delay 2 off", 0, 0)]
    [InlineData("delay 2 5s; delay 3 1s", 5, 1)]
    [InlineData("delay 2 5s; delay OFF", 0, 0)]
    public void Commands_set_the_delay_of_each_peer(string line, double second, double third)
    {
        PeerDelays delays = CommandParser.Parse(line).Aggregate(
            PeerDelays.None, (before, read) => before.With(((DelayCommand)read.Command!).Change!, _process.Ledger));

        delays.Of(2, _process.Ledger).TotalSeconds.Should().Be(second);
        delays.Of(3, _process.Ledger).TotalSeconds.Should().Be(third);
        delays.Longest.TotalSeconds.Should().Be(Math.Max(second, third));
    }

    [Theory]
    [InlineData("")]
    [InlineData("bob")]
    [InlineData("=5s")]
    [InlineData("bob=61s")]
    [InlineData("bob=-1")]
    [InlineData("bob=1,5s")]
    [InlineData("bob=1s,BOB=2s")]
    public void A_malformed_or_ambiguous_delay_is_refused(string text) =>
        Assert.Throws<FormatException>(() => PeerDelays.Parse(text));

    [Fact]
    public async Task A_link_stays_FIFO_when_its_delay_ends_and_does_not_hold_up_other_links()
    {
        Inbox inbox = new();
        using DelayLine line = new(PeerDelays.Parse("2=60s"), inbox, TimeProvider.System);
        ClientInput[] inputs = [.. Enumerable.Range(0, 4).Select(i => new ClientInput.Tick(i))];

        await line.PostAsync(2, inputs[0], default);
        await line.PostAsync(2, inputs[1], default);
        await line.PostAsync(3, inputs[2], default);
        await line.ChangeAsync(PeerDelays.Parse("off"));
        await line.PostAsync(2, inputs[3], default);

        List<ClientInput?> delivered = [];
        while (inbox.Items.TryRead(out InboxItem? item))
        {
            delivered.Add(item(_process));
        }

        delivered.OfType<ClientInput>().Should()
            .Equal(inputs[2], new ClientInput.DelayChanged(0), inputs[0], inputs[1], inputs[3]);
    }

    [Theory]
    [InlineData(0, false)]
    [InlineData(5_000, true)]
    public void Catching_up_waits_for_a_release_that_is_delayed_on_purpose(int delayMs, bool isResorted)
    {
        TestNetwork network = new();
        network.Feed(1, new ClientInput.DelayChanged(delayMs));
        network.Pay(2, 1, "1");
        network.Pay(3, 1, "2");
        network.RunUntil<Blockchain.Core.Messages.PeerMessage.Release>(2, 1);

        network.RunFor(5_000, hold: envelope => envelope is { From: 2, To: 1 });
        network.Run();

        network.Clients[0].Happened<ClientEvent.Reordered>().Any().Should().Be(isResorted);
        network[1].Ledger.Head.Should().Be(network.Bank.Ledger.Head);
    }
}
