using Blockchain.Core;
using Blockchain.Core.Ledger;
using Blockchain.Simulator.Worlds;

namespace Blockchain.Tests.Simulator;

/// <summary>Scripts are written by hand: what is right is understood, and what is wrong is explained.</summary>
public sealed class ScriptTests
{
    [Fact]
    public void Every_line_means_what_it_says()
    {
        Script script = Script.Read(
            """
            question  Who is
            question  first?       # a long text goes on
            guess  Nobody.
            guess  Client 1.
            clocks vectors
            clients 4
            without fifo,dedup
            deposit 20
            messages 30ms
            disk 7ms
            inside 1s
            lease 2s
            end 5s
            stop 90ms

            at 10ms  4 pays 1 2.50
            at 1s bank sleeps 300ms
            at 2s 1 looks
            at 2s 1 reads
            at 2s 2 forges 7
            at 2s 1 checks 2
            at 2s bank lies to 3
            at 2s 3 is cut off
            at 3s 3 is back
            APPLY 2 to bank is lost
            REPLY 1 to 2 takes 200ms
            """);

        script.Should().BeEquivalentTo(new
        {
            Question = "Who is first?",
            Guesses = (string[])["Nobody.", "Client 1."],
            HasVectors = true,
            Clients = 4,
            Rules = ProtocolRules.All & ~ProtocolRules.Fifo & ~ProtocolRules.Dedup,
            Deposit = new Money(2_000),
            MessageMs = 30,
            DiskMs = 7,
            InsideMs = 1_000,
            LeaseMs = 2_000,
            EndMs = 5_000,
            StopMs = 90,
        });
        script.Acts.Should().Equal(
            new ScriptedAct(10, 4, new Deed.Pay(1, new Money(250))),
            new ScriptedAct(1_000, 0, new Deed.Sleep(300)),
            new ScriptedAct(2_000, 1, new Deed.Look()),
            new ScriptedAct(2_000, 1, new Deed.Read()),
            new ScriptedAct(2_000, 2, new Deed.Forge(7)),
            new ScriptedAct(2_000, 1, new Deed.Check(2)),
            new ScriptedAct(2_000, 0, new Deed.Lie(3)),
            new ScriptedAct(2_000, 3, new Deed.Cut(IsOver: false)),
            new ScriptedAct(3_000, 3, new Deed.Cut(IsOver: true)));
        script.Messages.Should().Equal(
            new ScriptedMessage("APPLY", 2, 0, null), new ScriptedMessage("REPLY", 1, 2, 200));
    }

    [Theory]
    [InlineData("paint it red", "a line begins with 'at'")]
    [InlineData("clients", "needs something behind it, for example 'clients 3'")]
    [InlineData("clients 17", "a world has 1 to 16 clients")]
    [InlineData("without gravity", "the rules that can be taken out are fifo, fence, epoch, dedup, catchup, rejoin")]
    [InlineData("disk 5", "'5' is no time; write 200ms or 2s")]
    [InlineData("disk 5m", "'5m' is no time")]
    [InlineData("disk 5sms", "'5sms' is no time")]
    [InlineData("end 61s", "at most 60s")]
    [InlineData("at 0ms", "write who does what when, for example 'at 10ms 1 pays 3 5.00'")]
    [InlineData("at 2s 1 looks", "the world ends at 2000ms; a line 'end 10s' lets it go on")]
    [InlineData("at 0ms 4 looks", "'4' is nobody here; there are the bank and the clients 1 to 3")]
    [InlineData("at 0ms 1 sings", "write 'pays 3 5.00', 'looks', 'reads', 'forges 7'")]
    [InlineData("at 0ms 1 lies to 2", "only the bank lies; a client 'forges 7'")]
    [InlineData("at 0ms 1 mines", "only nodes of an open network mine; a line 'network open' makes one")]
    [InlineData("clocks atomic", "write 'clocks vectors'")]
    [InlineData("at 0ms bank pays 1 5.00", "the bank never pays")]
    [InlineData("at 0ms 1 pays 1 5.00", "a client pays another client")]
    [InlineData("at 0ms 1 pays 2 0", "the amount must be positive")]
    [InlineData("REQUEST 1 to 2", "write 'REQUEST 1 to 2 takes 200ms' or 'REQUEST 1 to 2 is lost'")]
    [InlineData("REQUEST 1 to bank is lost", "REQUEST goes from a client to another")]
    [InlineData("RECEIPT 1 to 2 is lost", "RECEIPT goes from the bank to a client")]
    public void A_wrong_line_is_named_with_its_number_and_the_remedy(string line, string remedy)
    {
        Action read = () => Script.Read($"# a script\n{line}   # so it is\n");

        read.Should().Throw<FormatException>().Which.Message.Should()
            .StartWith($"line 2, '{line}': ").And.Contain(remedy);
    }

    [Theory]
    [InlineData("disk 5ms", "'disk' is about a network with a bank")]
    [InlineData("at 0ms bank dies", "'bank' is nobody here; there are nodes 1 to 3")]
    [InlineData("at 0ms 1 looks", "in an open network a node 'mines', 'pays 3 5.00'")]
    [InlineData("REQUEST 1 to 2 is lost", "in an open network chance says how long a message takes")]
    public void In_an_open_network_there_is_nothing_of_a_bank(string line, string remedy)
    {
        Action read = () => Script.Read($"network open\n{line}\n");

        read.Should().Throw<FormatException>().Which.Message.Should().Contain(remedy);
    }
}
