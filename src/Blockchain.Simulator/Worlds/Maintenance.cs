using Blockchain.Core.Bytes;
using Blockchain.Core.Ledger;

namespace Blockchain.Simulator.Worlds;

/// <summary>The procedures of the operations guide, carried out while other faults happen.</summary>
internal sealed class Maintenance(World world)
{
    private const int PollMs = 200;

    private BankDisk Disk => world.Bank.Disk;

    /// <summary>A client stops, asks for a new key until the ledger has it, and starts again.</summary>
    public void RotateKey()
    {
        SimulatedClient client = world.Random.Pick(world.Clients);
        if (client is not { Id: > 0, Liar: null, Away: false, IsSuperseded: false })
        {
            return;
        }

        PublicKey next = SimulatedSignatures.KeyOf($"{client.Name} at {world.Schedule.Now}");
        Hash digest = Block.KeyChange.Digest(Disk[0].HashAfter(Hash.Empty), client.Id, next);
        NewKey change = new(client.Id, next, SimulatedSignatures.Sign(client.Key, digest));
        client.SwitchOff("its key is being rotated");
        Ask();

        void Ask()
        {
            if (Disk.Read(0, Disk.Count).Any(block => block is Block.KeyChange done && done.PublicKey == next))
            {
                world.Coverage.Count(Happening.KeyRotation);
                client.Key = next;
                client.SwitchOn();
                return;
            }

            if (client.IsSuperseded)
            {
                client.SwitchOn();
                return;
            }

            world.Bank.ChangeKey(change);
            world.Schedule.After(PollMs, Ask);
        }
    }
}
