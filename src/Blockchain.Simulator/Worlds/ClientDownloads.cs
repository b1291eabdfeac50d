using Blockchain.Core;
using Blockchain.Core.Ledger;
using Blockchain.Core.Protocol;

namespace Blockchain.Simulator.Worlds;

/// <summary>A client's downloads of blocks and of their checkpoints. A run's ledger is short, so some clients get
/// short pages from the bank, as over a connection that is cut.</summary>
public sealed class ClientDownloads(World world, SimulatedClient host)
{
    /// <summary>The length of the bank's pages; null leaves it to the faults of the run.</summary>
    public int? PageBlocks { get; set; }

    /// <summary>Asks the bank or a member for blocks.</summary>
    public void Fetch(int source, long from)
    {
        int life = host.Life;
        SimulatedClient? peer = source == Limits.Bank ? null : world.FindClient(source);
        if (source != Limits.Bank && peer is not { IsDialable: true })
        {
            host.AfterInThisLife(1, () => host.Step(new ClientInput.FetchFailed()));
            return;
        }

        world.Network.Call(
            host.Place,
            peer?.Place ?? 0,
            answer =>
            {
                IReadOnlyList<Block>? blocks = peer is null ? ReadBank(from) : peer.Links.Read(from);
                if (blocks is not null)
                {
                    answer(() => world.Network.Download(host.Place, blocks.Count, () => Fetched(life, from, blocks)));
                }

                return blocks is not null;
            },
            () => host.StepIn(life, new ClientInput.FetchFailed()));
    }

    public void FetchCheckpoint(long index)
    {
        int life = host.Life;
        world.Network.Call(
            host.Place,
            0,
            answer =>
            {
                SimulatedBank bank = world.Bank.FaceOf(host.Id);
                if (bank.Process is not { } process || bank.Paused || index >= process.DurableCount)
                {
                    return false;
                }

                Checkpoint signed = bank.SignAt(index);
                answer(() => Signed(life, signed));
                return true;
            },
            () => host.StepIn(life, new ClientInput.FetchedCheckpoint(null)));
    }

    private IReadOnlyList<Block>? ReadBank(long from)
    {
        int count = PageBlocks ?? (world.Plan.Over ? Limits.FetchBlocks : world.PageBlocks);
        return world.Bank.FaceOf(host.Id).Read(from, count);
    }

    private void Fetched(int life, long from, IReadOnlyList<Block> blocks)
    {
        if (life == host.Life && blocks.Count > 0)
        {
            world.Coverage.Count(Happening.CatchUp);
        }

        host.StepIn(life, new ClientInput.Fetched(from, blocks));
    }

    private void Signed(int life, Checkpoint checkpoint)
    {
        long? before = host.Process?.Ledger.Count;
        host.StepIn(life, new ClientInput.FetchedCheckpoint(checkpoint));
        if (life != host.Life || host.Process!.Ledger.Count == before)
        {
            return;
        }

        world.Coverage.Count(Happening.SettledPage);
        if (world.Plan.Has(Fault.Crash) && world.Random.PerMille(100))
        {
            world.Coverage.Count(Happening.CrashBetweenPages);
            world.Crash(host, "between two pages");
        }
    }
}
