using Blockchain.Core.Ledger;
using Blockchain.Core.Messages;
using Blockchain.Core.Protocol;

namespace Blockchain.Simulator.Worlds;

/// <summary>The dishonest member's lies that carry valid signatures: invented requests and blocks, and the checkpoints
/// that the bank signs at any index for receipts.</summary>
public sealed class Fabricator(World world, SimulatedClient host)
{
    private const int RecentBlocks = 12;

    private Checkpoint? _checkpoint;

    /// <summary>Whether it has signed a time that may have confirmed a wrong clock at the bank.</summary>
    public bool HasConfirmedLeap { get; private set; }

    private Prng Random => world.Random;

    public void Begin() => world.Schedule.After(Random.Between(1, 400), () =>
    {
        if (!world.Plan.Over)
        {
            Act();
            Begin();
        }
    });

    /// <summary>Claims more blocks than it has, so that a restarted bank asks for them.</summary>
    public ToBank.Hello Boast(ToBank.Hello hello) => hello with
    {
        Settled = Random.Pick([hello.Settled, world.Bank.Disk.Count + 3, long.MaxValue]),
        Checkpoint = Present(hello.Checkpoint),
    };

    public Checkpoint? Present(Checkpoint? own) => Random.Pick([own, _checkpoint, null]);

    /// <summary>Answers a fetch with the bank's own blocks, followed by invented ones.</summary>
    public IReadOnlyList<Block>? Extend(long from)
    {
        if (from > world.Bank.Disk.Count || CreateInventor() is not { } inventor)
        {
            return null;
        }

        world.Coverage.Count(Happening.InventedBlocks);
        return [.. world.Bank.Disk.Read(from, int.MaxValue), .. inventor.Blocks()];
    }

    private void Act()
    {
        if (host.Process is null || host.Paused || world.Bank.Process is not { DurableCount: > 0 and var count })
        {
            return;
        }

        if (Random.PerMille(300) && CreateInventor()?.Request() is { } request)
        {
            HasConfirmedLeap |= request.Transfers[^1].UnixMs >= world.UnixMs + FaultInjector.DayMs;
            host.Links.ToBank(new ToBank.Apply(request));
            return;
        }

        _checkpoint = world.Bank.SignAt(
            Random.Between(Random.PerMille(200) ? 0 : Math.Max(0, count - RecentBlocks), count - 1));
        world.Coverage.Count(Happening.ChosenCheckpoint);
        Random.Pick(world.Clients).Step(new ClientInput.PeerCheckpoint(host.Id, _checkpoint));
    }

    private BlockInventor? CreateInventor() =>
        world.Bank.Process?.Ledger is { } ledger && ledger.FindOwner(host.Key) is { } account
            ? new BlockInventor(Random, ledger, account, world.UnixMs)
            : null;
}
