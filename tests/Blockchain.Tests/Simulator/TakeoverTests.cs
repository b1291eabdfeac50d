using Blockchain.Core;
using Blockchain.Core.Messages;
using Blockchain.Core.Protocol;
using Blockchain.Core.Protocol.Bank;
using Blockchain.Simulator.Worlds;

namespace Blockchain.Tests.Simulator;

/// <summary>The simulated database fences a replaced bank as PostgreSQL does.</summary>
public sealed class TakeoverTests
{
    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void Only_the_bank_that_holds_the_ledger_can_refuse_a_join_as_forked(bool isReplaced)
    {
        World world = new(1, new WorldOptions(1, Fault.None, ProtocolRules.All), trace: null);
        JoinRequest join = RollBackBehindClient(world);
        SimulatedBank bank = world.Bank;
        if (isReplaced)
        {
            world.TakeOver();
        }

        // The wait for clients is over, so the bank appends a view in place of the blocks that it has lost.
        List<ClientInput> answers = [];
        bank.RecordTime();
        bank.Submit(new BankInput.OperatorWaiting());
        bank.Submit(new BankInput.Tick(world.Schedule.Now + 60_000, world.UnixMs));
        bank.Process!.Gate.Should().Be(GateState.Serving);
        bank.Join(join, answers.Add);

        answers.Should().Equal(isReplaced ? [] : [new ClientInput.JoinFailed(JoinRefusal.Forked)]);
        (bank.Process is null).Should().Be(isReplaced);
        (world.Bank.Disk.Policy.Fork is null).Should().Be(isReplaced);
    }

    [Fact]
    public void A_delayed_restart_does_not_revive_a_bank_that_has_been_replaced()
    {
        World world = new(1, new WorldOptions(1, Fault.None, ProtocolRules.All), trace: null);
        SimulatedBank first = world.Bank;
        first.Start();
        world.CrashBank("killed");

        world.TakeOver();
        world.RunFor(2 * world.LeaseMs, () => false);

        first.Process.Should().BeNull();
        world.Bank.Process.Should().NotBeNull();
    }

    /// <returns>The join of a stopped client whose checkpoint is ahead of the restarted bank.</returns>
    private static JoinRequest RollBackBehindClient(World world)
    {
        world.Bank.Start();
        SimulatedClient client = world.AddClient();
        client.Start();
        while (world.Schedule.Now < 3_000)
        {
            world.Schedule.RunNext();
        }

        JoinRequest join = new(client.Name, client.Key, client.Disk.Incarnation + 1, 1, "", client.Process!.Checkpoint);
        client.SwitchOff("it is switched off");
        world.Bank.Kill("its machine is lost");
        world.Checks.Recovery.OnRollback();
        world.Bank.Disk.FallBackTo(world.Bank.Disk.Commits[0]);
        world.Bank.Start();
        return join;
    }
}
