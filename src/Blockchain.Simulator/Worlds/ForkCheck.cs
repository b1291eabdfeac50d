using Blockchain.Core.Ledger;
using Blockchain.Core.Messages;
using Blockchain.Core.Protocol;

namespace Blockchain.Simulator.Worlds;

/// <summary>The guarantee that remains once a bank has continued without blocks that it could not recover: every
/// correct client that holds one of them stops, or the bank does.</summary>
internal sealed class ForkCheck(World world)
{
    private readonly HashSet<SimulatedClient> _alarmed = [];
    private bool _isBankAlarmed;

    /// <summary>Whether an alarm has been raised.</summary>
    public bool IsDetected => _isBankAlarmed || _alarmed.Count > 0;

    /// <summary>A client whose chain contradicts the bank's without an alarm; null if there is none.</summary>
    public SimulatedClient? Undetected => _isBankAlarmed ? null : world.Clients.FirstOrDefault(
        client => client is { Liar: null, IsSuperseded: false } && !_alarmed.Contains(client) && Diverges(client.Disk));

    public void AfterBankStep(IReadOnlyList<BankOutput> outputs) =>
        _isBankAlarmed |= outputs.Any(output => output is BankOutput.Tell { Event: BankEvent.Alarm });

    public void AfterClientStep(SimulatedClient client, IReadOnlyList<ClientOutput> outputs)
    {
        // A client whose key rotation was lost or whose key was replaced stops with an error, and may hold no evidence.
        if (outputs.Any(output => output is ClientOutput.Tell
            {
                Event: ClientEvent.Alarm
                    or ClientEvent.JoinRefused { Reason: JoinRefusal.NameTaken or JoinRefusal.InvalidKey },
            }))
        {
            _alarmed.Add(client);
        }
    }

    private bool Diverges(ClientDisk disk)
    {
        IReadOnlyList<Block> own = disk.Read(0, disk.Blocks);
        return own.Count > world.Bank.Disk.Count
            || own.Where((block, i) => !block.Canonical.Span.SequenceEqual(world.Bank.Disk[i].Canonical.Span)).Any();
    }
}
