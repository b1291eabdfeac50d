using Blockchain.Core.Audit;
using Blockchain.Core.Bytes;
using Blockchain.Core.Ledger;

namespace Blockchain.Simulator.Worlds;

/// <summary>A client asks another one for its copy of the ledger and has it judged, as <c>blockchain verify</c>
/// does.</summary>
internal static class CopyCheck
{
    /// <summary>Asks, and says what comes of it.</summary>
    public static void Run(World world, SimulatedClient judge, SimulatedClient other) => world.Network.Call(
        judge.Place,
        other.Place,
        answer =>
        {
            if (other.Links.Read(0) is not { } blocks)
            {
                return false;
            }

            Hash[] hashes = [.. other.Process!.Ledger.Hashes.Take(blocks.Count)];
            AuditFault? fault = Judge(blocks, hashes, other.Disk.Checkpoint).Fault;
            answer(() => world.Say(judge.Id, $"checks the copy of client {other.Id}: " + (fault is null
                ? $"all {blocks.Count} blocks are good."
                : $"block {fault.Index} is bad, {fault.Explanation}.")));
            return true;
        },
        () => world.Say(judge.Id, $"asks client {other.Id} for its copy and gets no response."));

    private static AuditReport Judge(IReadOnlyList<Block> blocks, Hash[] hashes, Checkpoint? checkpoint)
    {
        LedgerAudit audit = new(SimulatedSignatures.Instance);
        for (int i = 0; i < hashes.Length; i++)
        {
            audit.Add(new RawBlock(i, blocks[i].Canonical, hashes[i]));
        }

        return audit.Finish(checkpoint, mayEndInsideRequest: true);
    }
}
