using Blockchain.Core.Bytes;
using Blockchain.Core.Ledger;
using Blockchain.Core.Protocol;
using Blockchain.Core.Protocol.Bank;
using Blockchain.Tests.Core.Network;

namespace Blockchain.Tests.Paper;

/// <summary>Which checkpoints stop the bank, and what ends that.</summary>
public sealed class ForkRuleTests
{
    private const int Divergence = 4;
    private readonly StoredBank _bank = new();

    public ForkRuleTests() => _bank.Start();

    [Fact]
    public void Proof_of_missing_blocks_survives_a_restart_until_its_holder_is_released()
    {
        _bank.Hello(2, extraBlocks: 5, _bank.Checkpoint(7));

        _bank.Restart();
        _bank.Hello(1);
        _bank.Wait(60_000);
        _bank.Process.Gate.Should().Be(GateState.Recovering);

        _bank.Step(new BankInput.SetPolicy(_bank.Process.Policy.WithReleased("bob", 2)));
        _bank.Process.Gate.Should().Be(GateState.Serving);
    }

    [Fact]
    public void An_alarm_survives_a_restart_until_it_is_resolved()
    {
        Present(branch: 1, blocks: 1);

        _bank.Restart();
        _bank.Wait(60_000);
        _bank.Process.Gate.Should().Be(GateState.Alarm);

        Resolve();
    }

    [Theory]
    [InlineData(1, 2, GateState.Serving)]
    [InlineData(1, 5, GateState.Serving)]
    [InlineData(1, 50, GateState.Serving)]
    [InlineData(2, 5, GateState.Alarm)]
    [InlineData(2, 50, GateState.Alarm)]
    public void Only_another_fork_stops_the_bank_again(byte branch, int blocks, GateState expected)
    {
        Present(branch: 1, blocks: 5);
        Resolve();

        Present(branch, blocks);

        _bank.Process.Gate.Should().Be(expected);
    }

    [Fact]
    public void A_restarted_bank_does_not_go_on_waiting_for_the_blocks_of_a_resolved_fork()
    {
        Present(branch: 1, blocks: 5);
        Resolve();
        _bank.Restart();

        Present(branch: 1, blocks: 50);
        _bank.Wait(10_000);

        _bank.Process.Gate.Should().Be(GateState.Serving);
    }

    [Fact]
    public void A_hello_that_arrives_after_its_fork_report_leaves_no_blocks_to_wait_for()
    {
        _bank.Restart();
        Hash[] hashes = [.. Enumerable.Range(0, 50).Select(i => Hash.Of([(byte)i]))];
        Checkpoint checkpoint = _bank.Checkpoint(Divergence + hashes.Length - 1, hashes[^1]);
        _bank.Step(new BankInput.ForkReported("bob", checkpoint, Divergence, hashes));
        Checkpoint earlier = _bank.Checkpoint(checkpoint.Index - 1, hashes[^2]);
        _bank.Step(new BankInput.ForkReported("alice", earlier, Divergence, hashes[..^1]));
        _bank.Hello(2, checkpoint: checkpoint);
        _bank.Hello(1, checkpoint: earlier);

        Resolve();
    }

    private void Resolve()
    {
        _bank.Process.Gate.Should().Be(GateState.Alarm);
        _bank.Step(new BankInput.SetPolicy(_bank.Process.Policy.WithForkResolved()));
        _bank.Wait(10_000);
        _bank.Process.Gate.Should().Be(GateState.Serving);
    }

    private void Present(byte branch, int blocks)
    {
        Hash[] hashes = [.. Enumerable.Range(0, blocks).Select(i => Hash.Of([branch, (byte)i]))];
        Checkpoint checkpoint = _bank.Checkpoint(Divergence + blocks - 1, hashes[^1]);
        _bank.Hello(2, checkpoint: checkpoint);
        _bank.Step(new BankInput.ForkReported("bob", checkpoint, Divergence, hashes));
        _bank.Step(new BankInput.FetchFailed());
    }
}
