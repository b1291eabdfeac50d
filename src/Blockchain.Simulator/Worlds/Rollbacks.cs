namespace Blockchain.Simulator.Worlds;

/// <summary>The faults in which the bank loses durable blocks. Other faults pause while it recovers.</summary>
internal sealed class Rollbacks(World world)
{
    private const int PollMs = 200;

    // A fork ends the run, so most losses that cannot be recovered are skipped in favor of other faults.
    private const int UnrecoverablePerMille = 60;

    private int _count;
    private bool _mayGetStuck;

    private BankDisk Disk => world.Bank.Disk;

    private Prng Random => world.Random;

    // A client that is away is in the middle of another procedure, which will start it again.
    private bool IsPossible => world.Bank.Process is not null && Disk.Count > 0 && !world.Clients.Any(one => one.Away);

    /// <summary>The database is replaced by an old copy, and the bank is not told.</summary>
    public void PutBackCopy()
    {
        IReadOnlyList<int> lonely = Random.PerMille(300) ? Disk.CommitsWithoutMembers() : [];
        int kept = IsPossible ? Random.Pick(lonely.Count > 0 ? lonely : Disk.Commits) : Disk.Count;
        if (TryFallBack(kept, "its machine is lost", isCopy: true))
        {
            world.Coverage.Count(Happening.Rollback);
            world.Coverage.Count(Happening.LonelyRollback, Disk.MembersAt(kept).Count == 0 ? 1 : 0);
        }
    }

    /// <summary>The bank's machine loses power, and with it commits since the last flush that did not lie.</summary>
    public void LosePower()
    {
        int kept = IsPossible ? Random.Pick([.. Disk.Commits.Where(end => end >= Disk.Safe)]) : Disk.Count;
        world.Coverage.Count(Happening.LostCommit, TryFallBack(kept, "it loses power", isCopy: false) ? 1 : 0);
    }

    /// <summary>The operator restores any earlier state. Some clients keep running; the others return in any order, up
    /// to several leases later.</summary>
    public void Restore()
    {
        if (!IsPossible)
        {
            return;
        }

        world.Bank.Kill("its machine fails");
        SwitchOff(600, 3 * world.LeaseMs);
        int kept = Random.Pick(Disk.Commits);
        if (kept < Disk.Count && LedgerLoss.OfRestore(world, kept) is var loss && IsChosen(loss))
        {
            world.Coverage.Count(Happening.Restore);
            FallBack(kept, loss);
            (Disk.MayBeBackup, Disk.AwaitsAllAccounts) = (true, true);
        }

        world.BeCalm();
        ResumeFaults(PollMs);
    }

    private bool TryFallBack(int kept, string why, bool isCopy)
    {
        if (kept >= Disk.Count || !IsChosen(LedgerLoss.OfCopy(world, kept)))
        {
            return false;
        }

        if (Disk.MembersAt(kept).Count == 0)
        {
            SwitchOff(800, 2 * world.LeaseMs);
        }

        // A client that was switched off may have lost blocks, so the guarantee is determined again.
        LedgerLoss loss = LedgerLoss.OfCopy(world, kept);
        world.Bank.Kill(why);
        FallBack(kept, loss);
        Disk.MayBeBackup |= isCopy;
        world.BeCalm();
        ResumeFaults(4 * world.LeaseMs);
        return true;
    }

    private bool IsChosen(LedgerLoss loss) => !loss.MayFork || Random.PerMille(UnrecoverablePerMille);

    private void FallBack(int kept, LedgerLoss loss)
    {
        world.Note(null, $"({kept} of the bank's {Disk.Count} durable blocks are left)");
        world.Checks.BankFallsBack(loss);
        Disk.FallBackTo(kept);
        _count++;
        _mayGetStuck |= loss.MayFork;
        if (_mayGetStuck)
        {
            GiveUpIfStuck(_count);
        }
    }

    /// <summary>The operations guide's last resort: <c>admin release</c>, and a restart.</summary>
    private void GiveUpIfStuck(int rollback) => world.Schedule.After((4 * world.LeaseMs) + 5_000, () =>
    {
        if (rollback == _count && world.Bank.Process is { IsOutdated: true })
        {
            world.Bank.Kill("the operator gives up on the missing blocks");
            Disk.AwaitsAllAccounts = false;
            world.Bank.Start();
            GiveUpIfStuck(rollback);
        }
    });

    private void SwitchOff(int perMille, int withinMs)
    {
        foreach (SimulatedClient client in world.Clients.Where(one => one.Leaving || Random.PerMille(perMille)))
        {
            client.SwitchOff("it is switched off");
            world.Schedule.After(Random.Between(0, withinMs), client.SwitchOn);
        }
    }

    private void ResumeFaults(int afterMs) => world.Schedule.After(afterMs, () =>
    {
        world.Plan.Calm = Disk.AwaitsAllAccounts;
        if (world.Plan.Calm)
        {
            ResumeFaults(PollMs);
        }
    });
}
