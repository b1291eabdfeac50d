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
        if (client is not { Id: > 0, Liar: null, Away: false } || world.Checks.BehindBackup)
        {
            return;
        }

        PublicKey next = SimulatedSignatures.KeyOf($"{client.Name} at {world.Schedule.Now}");
        Hash digest = Block.KeyChange.Digest(world.Checks.Agreed[0], client.Id, next);
        NewKey change = new(client.Id, next, SimulatedSignatures.Sign(client.Key, digest));
        Stop(client, "its key is being rotated");
        Ask();

        void Ask()
        {
            if (Disk.Read(0, Disk.Count).Any(block => block is Block.KeyChange done && done.PublicKey == next))
            {
                world.Coverage.Count(Happening.KeyRotation);
                client.Key = next;
                Return(client);
                return;
            }

            world.Bank.ChangeKey(change);
            world.Schedule.After(PollMs, Ask);
        }
    }

    /// <summary>The bank's disk is replaced by any earlier state. Some clients keep running; the others return in any
    /// order, up to several leases later.</summary>
    public void Restore()
    {
        if (world.Liar is not null || world.Bank.Process is null || Disk.Count == 0 || world.Checks.BehindBackup
            || world.Clients.Any(client => client.Away || client.Id == 0))
        {
            return;
        }

        world.Bank.Kill("its machine fails");
        foreach (SimulatedClient client in world.Clients.Where(one => one.Leaving || world.Random.PerMille(600)))
        {
            Stop(client, "it is switched off");
            world.Schedule.After(world.Random.Between(0, 3 * world.LeaseMs), () => Return(client));
        }

        int backup = world.Random.Pick(Disk.Commits);
        if (backup < Disk.Count && IsRecoverable(backup))
        {
            world.Note(null, $"(the operator restores {backup} of {Disk.Count} blocks)");
            world.Coverage.Count(Happening.Restore);
            world.Checks.BankFallsBack();
            Disk.FallBackTo(backup);
            (Disk.MayBeBackup, Disk.AwaitsAllAccounts) = (true, true);
        }

        world.BeCalm();
        ResumeFaultsWhenRecovered();
    }

    /// <summary>The guarantee's conditions: some client holds every block, and an account that the backup knows holds
    /// a checkpoint that covers the accounts and keys that the backup lacks.</summary>
    private bool IsRecoverable(int backup)
    {
        int accounts = Disk.Read(0, backup).Count(block => block is Block.Open);
        int last = Enumerable.Range(0, Disk.Count).LastOrDefault(i => Disk[i] is Block.Open or Block.KeyChange);
        return world.Clients.Any(client => client.Disk.Blocks == Disk.Count)
            && world.Clients.Any(one => one.Id <= accounts
                && (last < backup || (one.Disk.Checkpoint is { Index: var at } && at >= last && at < one.Disk.Blocks)));
    }

    private void ResumeFaultsWhenRecovered() => world.Schedule.After(PollMs, () =>
    {
        world.Plan.Calm = Disk.AwaitsAllAccounts;
        if (world.Plan.Calm)
        {
            ResumeFaultsWhenRecovered();
        }
    });

    private static void Stop(SimulatedClient client, string why)
    {
        client.Kill(why);
        client.Away = true;
    }

    private static void Return(SimulatedClient client)
    {
        client.Away = false;
        client.Start();
    }
}
