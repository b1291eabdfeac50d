using System.Text.RegularExpressions;
using Blockchain.Client.Hosting;
using Blockchain.Client.Service;
using Blockchain.Core.Ledger;
using Blockchain.Core.Messages;
using Blockchain.Core.Protocol;
using Blockchain.Core.Protocol.Client;
using Blockchain.Core.Tracing;
using Blockchain.Tests.Core.Network;

namespace Blockchain.Tests.Client;

public sealed class ProtocolTraceTests
{
    private readonly ClientProcess _process = new TestNetwork()[1];

    [Fact]
    public void Each_message_appears_once_when_its_link_delivers_it()
    {
        Token token = new(20, 2);
        Frame request = FrameOf(1, 20, new PeerMessage.Request(token, []));

        Lines(FrameOf(2, 30, new PeerMessage.Release(token, null))).Should().BeEmpty();
        Lines(request).Should().Equal(
            "REQUEST (20,2) from 2 @20 clock 7->21 queue (20,2)",
            "REPLY (20,2) to 2 clock 21 queue (20,2)",
            "RELEASE (20,2) from 2 @30 clock 21->31 queue empty");
        Lines(request).Should().BeEmpty();

        IEnumerable<string> Lines(Frame frame) =>
            TraceLines.Of(Step(frame), Wording.Numbers).Select(item => Regex.Replace(item.Line!, " +", " "));
    }

    [Fact]
    public void Each_insert_is_described_once_with_both_hashes()
    {
        TestNetwork network = new();
        LedgerChain chain = network[3].Chain;
        chain.Inserts = [];

        network.Pay(1, 2, "1");
        network.RunFor(500);

        TraceLines.Describe(chain.Inserts).Should().ContainSingle().Which.Should().Match(
            $"insert block 10 (8,1) * previous {chain.Settled.HashAt(9).Short}  hash {chain.Settled.Head.Short}");
        TraceLines.Describe([.. Enumerable.Repeat(chain.Inserts[0], 25)]).Should().HaveCount(21)
            .And.ContainMatch("insert 5 more, up to block 10 *");

        _process.Chain.Inserts = [];
        _process.Chain.Replace(10, [chain.Inserts[0].Block]);
        _process.Chain.Replace(10, [chain.Inserts[0].Block]);
        _process.Chain.Inserts.Should().ContainSingle("a block that is fetched again is not new");
    }

    [Fact]
    public void Without_a_prompt_the_trace_reports_a_rehash()
    {
        ProtocolTrace trace = new(TimeProvider.System);
        ClientEvent.Reordered late = new(new(20, 2), 10, [new HashChange(11, default, default)]);
        ClientStep step = Step(FrameOf(2, 30, new PeerMessage.Release(late.Token, null)));
        List<string> lines = [];

        trace.Record(step with { Told = [late] }, Wording.Numbers);
        trace.Flush(lines.Add);

        lines.Should().ContainMatch("*block 10 (20,2) arrived late*rehashed block 11*");
    }

    [Fact]
    public void Lines_that_do_not_fit_the_buffer_are_counted()
    {
        ProtocolTrace trace = new(TimeProvider.System);
        ClientStep step = Step(FrameOf(1, 20, new PeerMessage.Reply(new Token(1, 1))));
        for (int i = 0; i < ProtocolTrace.Capacity + 5; i++)
        {
            trace.Record(step, Wording.Numbers);
        }

        List<string> printed = [];
        trace.Flush(printed.Add);

        printed.Should().HaveCount(ProtocolTrace.Capacity + 1).And.ContainMatch("trace: skipped 5 lines *");
    }

    [Fact]
    public async Task Transfers_settle_while_the_output_is_blocked()
    {
        await using SmallNetwork network = await SmallNetwork.StartAsync();
        ClientHost alice = await network.MemberAsync("alice");
        ClientHost bob = await network.MemberAsync("bob");
        TaskCompletionSource blocked = new(TaskCreationOptions.RunContinuationsAsynchronously);
        using ManualResetEventSlim resumed = new();
        alice.Service.Trace.IsOn = true;
        Task printing = alice.Service.Trace.PrintAsync(
            _ =>
            {
                blocked.TrySetResult();
                resumed.Wait();
            },
            default);

        await SmallNetwork.PayAsync(bob, 1, 100);
        await blocked.Task.WaitAsync(SmallNetwork.Patience);
        (await SmallNetwork.PayAsync(alice, 2, 300)).Balance.Should().Be(new Money(800));

        resumed.Set();
        await alice.LeaveAsync();
        await printing.WaitAsync(SmallNetwork.Patience);
    }

    private Frame FrameOf(long seq, long clock, PeerMessage message) =>
        new(_process.View!.Epoch, 2, 1, seq, 0, clock, message);

    private ClientStep Step(Frame frame)
    {
        ClientInput input = new ClientInput.FromPeer(frame);
        return ClientStep.Of(_process, 0, _process.Clock, input, _process.Step(input))!;
    }
}
