using Blockchain.Core.Protocol;

namespace Blockchain.Simulator.Worlds;

/// <summary>The faults in which the bank loses durable blocks. All other faults continue meanwhile.</summary>
internal sealed class Rollbacks(World world)
{
    private BankDisk Disk => world.Bank.Disk;

    private Prng Random => world.Random;

    /// <summary>The database is replaced by an old copy of a stopped or running bank, and the bank is not told.
    /// </summary>
    public void PutBackCopy()
    {
        if (Disk.Count == 0)
        {
            return;
        }

        IReadOnlyList<int> lonely = Random.PerMille(300) ? Disk.CommitsWithoutMembers() : [];
        int kept = Random.Pick(lonely.Count > 0 ? lonely : Disk.Commits);
        if (Disk.MembersAt(kept).Count == 0)
        {
            world.Coverage.Count(Happening.LonelyRollback);
            SwitchOff(800, 2 * world.LeaseMs);
        }

        Disk.MayBeBackup = Random.PerMille(500);
        world.Coverage.Count(Happening.Rollback);
        world.Coverage.Count(Happening.SnapshotRollback, Disk.MayBeBackup ? 0 : 1);
        FallBack(kept, Disk.PolicyAt(kept), "its machine is lost");
    }

    /// <summary>The bank's machine loses power, and with it commits since the last flush that did not lie.</summary>
    public void LosePower()
    {
        if (Disk.Safe < Disk.Count)
        {
            int kept = Random.Pick([.. Disk.Commits.Where(end => end >= Disk.Safe)]);
            world.Coverage.Count(Happening.LostCommit, kept < Disk.Count ? 1 : 0);
            FallBack(kept, Disk.Policy, "it loses power");
        }
    }

    /// <summary>The operator restores any earlier state. Some clients keep running; the others return in any order, up
    /// to several leases later.</summary>
    public void Restore()
    {
        if (Disk.Count == 0)
        {
            return;
        }

        SwitchOff(600, 3 * world.LeaseMs);
        int kept = Random.Pick(Disk.Commits);
        world.Coverage.Count(Happening.Restore);
        Disk.MayBeBackup = true;

        // After the promotion of a lagging replica, the bank needs no release.
        BankPolicy policy = world.Operator.WithOrders(Disk.PolicyAt(kept));
        FallBack(kept, kept % 2 == 1 ? policy.WithHold(0) : policy.WithRestore(true), "its machine fails");
    }

    private void FallBack(int kept, BankPolicy policy, string why)
    {
        world.Bank.Kill(why);
        world.Note(null, $"({kept} of the bank's {Disk.Count} durable blocks are left)");
        world.Checks.Recovery.OnRollback();
        Disk.FallBackTo(kept);
        Disk.Store(policy);
        world.Bank.Start();
    }

    private void SwitchOff(int perMille, int withinMs)
    {
        foreach (SimulatedClient client in world.Clients.Where(one => !one.Away && Random.PerMille(perMille)))
        {
            client.SwitchOff("it is switched off");
            world.Schedule.After(Random.Between(0, withinMs), client.SwitchOn);
        }
    }
}
