using Blockchain.Core;
using Blockchain.Core.Protocol.Bank;
using Blockchain.Simulator.Worlds;

namespace Blockchain.Tests.Simulator;

public sealed class RewrittenPrefixTests
{
    [Fact]
    public void A_bank_that_has_rewritten_some_lost_blocks_identically_may_raise_the_alarm_over_the_rest()
    {
        World world = new(1, new WorldOptions(2, Fault.None, ProtocolRules.All), trace: null);
        world.Users.GoHome();
        world.Bank.Start();
        SimulatedClient[] clients = [world.AddClient(), world.AddClient()];
        foreach (SimulatedClient client in clients)
        {
            client.Start();
            world.RunFor(2_000, () => false);
        }

        Array.ForEach(clients, client => client.SwitchOff("it is switched off"));
        world.Bank.Kill("its machine is lost");
        world.Checks.Recovery.OnRollback();
        world.Bank.Disk.FallBackTo(world.Bank.Disk.Commits[0]);

        // When its wait for clients ends, its clock shows the time at which the lost view was booked.
        world.Bank.WallClockErrorMs = -(world.Schedule.Now + FailureDetector.ReconnectMs);
        world.Bank.Start();
        clients[0].DropChain(holdsAll: false);
        clients[0].SwitchOn();
        while (world.Bank.Disk.Count == 1)
        {
            world.Schedule.RunNext();
        }

        clients[0].SwitchOff("it is switched off");
        (world.Bank.Process!.IsComplete, world.Checks.Recovery.HasForked).Should().Be((true, false));

        clients[1].SwitchOn();
        world.RunFor(1_000, () => world.Bank.Process.Policy.Fork is not null);

        world.Bank.Process.Policy.Fork.Should().NotBeNull();
    }
}
