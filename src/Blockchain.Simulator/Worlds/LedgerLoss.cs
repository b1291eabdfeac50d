using Blockchain.Core.Ledger;
using Blockchain.Core.Protocol;

namespace Blockchain.Simulator.Worlds;

/// <summary>What rule 14 guarantees for one loss of durable blocks: recovery if a client that holds them is heard in
/// time, and otherwise detection (<see cref="ForkCheck"/>).</summary>
internal sealed class LedgerLoss
{
    private readonly SimulatedClient[] _holders;
    private bool _dependsOnFirstCaller;

    private LedgerLoss(World world, IEnumerable<SimulatedClient> holders)
    {
        _holders = [.. holders];
        IsHeldOnlyByFollowers = _holders.Length > 0 && _holders.All(
            holder => holder.Follows && !world.Bank.Disk.MembersAt(world.Bank.Disk.Count).Contains(holder.Id));

        // A bank whose clock is far behind takes the blocks after the last checkpoint for misdated ones.
        MayFork = _holders.Length == 0 || world.Bank.WallClockErrorMs < -FaultInjector.DayMs;
    }

    /// <summary>Whether the bank was told that its ledger is a backup.</summary>
    public bool IsExplicit { get; private init; }

    /// <summary>Whether recovery depends on a follower outside the last view.</summary>
    public bool IsHeldOnlyByFollowers { get; }

    /// <summary>Whether the conditions for recovery have not been met.</summary>
    public bool MayFork { get; private set; }

    /// <summary>A copy that was put in place silently. A member of its last view must be running and hold everything.
    /// If that view is empty, the first caller must hold everything.</summary>
    /// <param name="kept">How many blocks of the disk the copy has.</param>
    public static LedgerLoss OfCopy(World world, int kept)
    {
        BankDisk disk = world.Bank.Disk;
        IReadOnlyList<int> members = disk.MembersAt(kept);
        bool losesKey = disk.Read(kept, disk.Count).Any(block => block is Block.KeyChange);
        return new LedgerLoss(world, world.Clients.Where(client => !losesKey && HoldsAll(world, client)
            && (members.Count > 0
                ? members.Contains(client.Id) && client is { Process: not null, Paused: false, Leaving: false }
                : world.Liar is null && !client.Leaving && disk.KnowsAt(kept, client.Key))))
        {
            _dependsOnFirstCaller = members.Count == 0,
        };
    }

    /// <summary>An explicit restore. Some open account must hold every block, and one that the backup knows must hold a
    /// checkpoint that covers the accounts and keys that the backup lacks.</summary>
    public static LedgerLoss OfRestore(World world, int kept)
    {
        BankDisk disk = world.Bank.Disk;
        IReadOnlyList<Block> blocks = disk.Read(0, disk.Count);
        int accounts = blocks.Take(kept).Count(block => block is Block.Open);
        int last = Enumerable.Range(0, disk.Count).LastOrDefault(i => disk[i] is Block.Open or Block.KeyChange);
        SimulatedClient[] open = [.. world.Clients.Where(client => !client.IsSuperseded && !blocks.Any(
            block => block is OperatorBlock { Order: OperatorOrder.Close close } && close.Account == client.Id))];
        bool isCovered = open.Any(one => one.Id <= accounts && IsAwaited(one)
            && (last < kept || (one.Disk.Checkpoint is { Index: var at } && at >= last && at < one.Disk.Blocks)));

        // A Byzantine client can hold the restore up until the operator gives up on it.
        bool isAssured = isCovered && world.Liar is null;
        return new LedgerLoss(world, open.Where(client => isAssured && client.Disk.Blocks == disk.Count))
        {
            IsExplicit = true,
        };

        // If the backup lacks a client's key, the bank does not wait for an unused imported account, and a machine that
        // still has the old key can report in its place.
        bool IsAwaited(SimulatedClient client) =>
            !blocks.Skip(kept).Any(block => block is Block.KeyChange change && change.Account == client.Id)
            || !(IsUnused(client.Id)
                || world.Clients.Any(old => old.Name == client.Name && old is { IsSuperseded: true, Retired: false }));

        bool IsUnused(int id) => blocks.Any(block => block is ImportBlock import && import.Terms.Account == id)
            && !blocks.Take(kept).Any(block => (block as Block.KeyChange)?.Account == id
                || (block is Block.View view && view.Members.Contains(id)));
    }

    /// <summary>Takes note of who reaches the bank first.</summary>
    /// <param name="input">A hello, or a join, order or key rotation that the bank may act on.</param>
    public void Called(BankInput input)
    {
        if (_dependsOnFirstCaller)
        {
            // A delayed join of an earlier run starts the bank's timeout although its client may not be back yet.
            bool isHolder = _holders.Any(holder => input is BankInput.Join { Request: var join }
                ? join.PublicKey == holder.Key && holder.Process is not null
                : (input as BankInput.Received)?.Client == holder.Id);
            MayFork |= !isHolder;
            _dependsOnFirstCaller = !isHolder || input is BankInput.Join;
        }
    }

    // A Byzantine client could replace what no checkpoint covers with other requests of its own.
    private static bool HoldsAll(World world, SimulatedClient client) =>
        client is { Liar: null, IsSuperseded: false } && client.Disk.Blocks >= world.Bank.Disk.Count
        && client.Disk.Checkpoint is { } checkpoint
        && world.Bank.Disk.Read(checkpoint.Index + 1, int.MaxValue)
            .All(block => block is Block.Payment && world.Liar is null);
}
