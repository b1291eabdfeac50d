namespace Blockchain.Simulator.Worlds;

/// <summary>Lets those faults happen that are events: one after the other, at times and places that the seed
/// gives.</summary>
internal sealed class FaultInjector
{
    /// <summary>The largest error of the bank's clock that can reach the ledger. Larger ones are years.</summary>
    public const long DayMs = 86_400_000;

    private const int MaxClients = 6;
    private readonly World _world;
    private readonly FaultEvents _events;

    /// <summary>Lists what this world's plan allows.</summary>
    public FaultInjector(World world)
    {
        _world = world;
        _events = new FaultEvents(world.Plan, world.Random, world.Schedule, (50, world.Plan.FaultGapMs));
        _events.Allow(Fault.Partition, Partition);
        _events.Allow(Fault.Crash, Crash);
        _events.Allow(Fault.BankCrash, CrashBank);
        _events.Allow(Fault.Pause, Pause);
        _events.Allow(Fault.Full, FillDisk);
        _events.Allow(Fault.Skew, Skew);
        _events.Allow(Fault.Join, Join);
        _events.Allow(Fault.Leave, Leave);
        _events.Allow(Fault.Evict, Evict);
        Rollbacks rollbacks = new(world);
        _events.Allow(Fault.Backup, rollbacks.PutBackCopy);
        _events.Allow(Fault.Liar, Lie);
        _events.Allow(Fault.LyingFlush, rollbacks.LosePower);
        _events.Allow(Fault.Restore, rollbacks.Restore);
        _events.Allow(Fault.Rotate, world.Maintenance.RotateKey);
    }

    private Prng Random => _world.Random;

    /// <summary>Begins, if there is anything to do.</summary>
    public void Begin() => _events.Begin();

    private SimulatedClient? PickAlive()
    {
        SimulatedClient client = Random.Pick(_world.Clients);
        return client.Process is null || client.Paused || client.Leaving ? null : client;
    }

    private void Partition()
    {
        int places = _world.Clients.Count;
        int victim = Random.Between(1, places);
        int[] others = Random.Between(0, 3) switch
        {
            0 => [0],
            1 => [Random.Between(0, places)],
            2 => [.. Enumerable.Range(0, places + 1)],
            _ => [.. Enumerable.Range(1, places)],
        };
        bool away = Random.PerMille(800);
        bool back = !away || Random.PerMille(600);
        long forMs = Random.Between(50, 3 * _world.LeaseMs);
        _world.Note(null,
            $"(partition: place {victim} and {string.Join(' ', others)}, "
                + $"{(away ? "out " : "")}{(back ? "in " : "")}for {forMs} ms)");
        _world.Coverage.Count(Happening.Partition);
        foreach (int other in others.Where(other => other != victim))
        {
            Cut(victim, other, away, back, forMs);
        }
    }

    private void Cut(int victim, int other, bool away, bool back, long forMs)
    {
        if (away)
        {
            CutOneWay(victim, other, forMs);
        }

        if (back)
        {
            CutOneWay(other, victim, forMs);
        }

        if (Random.PerMille(850))
        {
            _world.Client(victim).Links.Break(other, Random.Between(2, 1_000));
        }
    }

    private void CutOneWay(int from, int to, long forMs)
    {
        _world.Network.Block(from, to);
        _world.Network.Disturb(Math.Max(from, to), forMs);
        _world.Schedule.After(forMs, () => _world.Network.Unblock(from, to));
    }

    private void Crash()
    {
        if (PickAlive() is { } client)
        {
            _world.Crash(client, "killed");
        }
    }

    private void CrashBank()
    {
        if (_world.Bank.Process is not null)
        {
            _world.CrashBank("killed");
        }
    }

    private void Pause()
    {
        long ms = Random.Between(_world.LeaseMs / 2, 3 * _world.LeaseMs);
        if (Random.PerMille(150))
        {
            if (_world.Bank is { Process: not null, Paused: false })
            {
                _world.Coverage.Count(Happening.Pause, ms > _world.LeaseMs ? 1 : 0);
                _world.Bank.Pause(ms);
            }
        }
        else if (PickAlive() is { } client)
        {
            _world.Coverage.Count(Happening.Pause, ms > _world.LeaseMs ? 1 : 0);
            client.Pause(ms);
        }
    }

    private void FillDisk()
    {
        int place = Random.Between(0, _world.Clients.Count);
        _world.Note(null, $"(the disk at place {place} is full)");
        _world.SetFull(place, true);
        _world.Schedule.After(Random.Between(100, 2_500), () => _world.SetFull(place, false));
    }

    private void Skew()
    {
        SimulatedClient client = Random.Pick(_world.Clients);
        _world.Coverage.Count(Happening.SkewedClock);
        if (Random.PerMille(200))
        {
            // A ledger's first block has nothing to be checked against.
            long errorMs = Random.Between(-DayMs, DayMs);
            bool isYears = errorMs % 2 == 0 && _world.Bank.Disk.Safe > 0;
            _world.Bank.WallClockErrorMs = isYears ? Math.Sign(errorMs) * 3_650 * DayMs : errorMs;
        }
        else if (Random.PerMille(300))
        {
            client.JumpClock(Random.Between(100, 10_000));
        }
        else
        {
            client.Skew(Random.Between(500, 2_000));
        }
    }

    private void Join()
    {
        if (_world.Clients.Count < MaxClients)
        {
            _world.Coverage.Count(Happening.LateJoin);
            _world.AddClient().Start();
        }
    }

    private void Leave()
    {
        if (PickAlive() is { Liar: null } client)
        {
            Leave(client);
            if (Random.PerMille(200))
            {
                LeaveAll();
            }
        }
    }

    /// <summary>At night nobody is there, and that is when backups are made.</summary>
    private void LeaveAll()
    {
        foreach (SimulatedClient client in _world.Clients.Where(one => one.Process is not null && one.Liar is null))
        {
            Leave(client);
        }
    }

    private void Leave(SimulatedClient client)
    {
        _world.Coverage.Count(Happening.Departure);
        client.Leave();
        _world.Schedule.After(Random.Between(2_500, 6_000), client.Start);
    }

    private void Evict()
    {
        if (Random.PerMille(400))
        {
            _world.Operator.Restrict();
        }
        else if (PickAlive() is { Id: not 0 } client && _world.Bank.Process is not null)
        {
            _world.Coverage.Count(Happening.WrongEviction);
            _world.Note(client, "is evicted by the operator");
            _world.Bank.Evict(client.Id);
        }
    }

    private void Lie() => _world.Liar?.Liar?.LieNow();
}
