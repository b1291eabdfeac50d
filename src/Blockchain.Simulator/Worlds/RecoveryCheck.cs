using Blockchain.Core.Bytes;
using Blockchain.Core.Ledger;
using Blockchain.Core.Messages;
using Blockchain.Core.Protocol;
using Blockchain.Core.Protocol.Bank;
using Blockchain.Core.Protocol.Client;

namespace Blockchain.Simulator.Worlds;

/// <summary>What the lost-blocks rule guarantees after a rollback. The bank may write over a lost block only if it has
/// seen no proof of it, and no client that it had to hear holds it. The guarantee is then detection: users rejoin only
/// after an alarm, and <see cref="FinalCheck"/> requires every chain to equal the bank's.</summary>
public sealed class RecoveryCheck(World world, Histories history)
{
    // A call that a fault disturbed before the bank started may still be waiting for its timeout.
    private const int CallTimeoutMs = 1_500;

    private readonly Dictionary<string, Checkpoint> _proofs = [];
    private readonly Dictionary<(int Account, long Incarnation), long> _heard = [];
    private readonly HashSet<Hash> _resolved = [];
    private readonly HashSet<string> _suspended = [];
    private SimulatedClient[] _stranded = [];
    private bool _wasClockBehind;
    private bool _hasWritten;
    private bool _isExplicit;
    private long _startedMs;

    /// <summary>Whether the bank's disk may lack blocks of the current history.</summary>
    public bool IsBehind { get; private set; }

    /// <summary>Whether the bank has ever written over a lost block.</summary>
    public bool HasForked { get; private set; }

    private BankProcess Bank => world.Bank.Process!;

    private IEnumerable<SimulatedClient> Honest =>
        world.Clients.Where(client => client is { Liar: null, IsSuperseded: false, Retired: false });

    public void OnRollback()
    {
        IsBehind = true;
        _proofs.Clear();
        _resolved.Clear();
    }

    public void OnBankStarted()
    {
        _startedMs = world.Schedule.Now;
        _isExplicit = Bank.Policy.AwaitsAllAccounts;
        _heard.Clear();
        _suspended.Clear();
        (_wasClockBehind, _hasWritten) = (false, false);

        // With a lost key it gets no link, and it joins again only when its call to the dead bank has timed out.
        _stranded = [.. world.Clients.Where(client => client.Links.HasHeldJoin && !Bank.Ledger.HasKey(client.Key))];
    }

    /// <summary>The bank has appended a block of its own.</summary>
    public void OnWritten() => _hasWritten = true;

    /// <summary>Notes the bank's reasons to distrust blocks that no checkpoint covers.</summary>
    public void OnFetched(IReadOnlyList<Block> blocks)
    {
        long latestMs = world.UnixMs + world.Bank.WallClockErrorMs + FaultInjector.DayMs;
        _wasClockBehind |= blocks.Any(block => block.BookedMs > latestMs);
        _suspended.UnionWith(Bank.Policy.Suspended);
    }

    public void OnCommitted(BankDisk disk) => IsBehind &= disk.Count < history.Count;

    public void OnHello(Account account, ToBank.Hello hello)
    {
        _heard[(account.Id, hello.Incarnation)] = hello.Settled;
        if (hello.Checkpoint is { } proof && account.Name != world.Liar?.Name && !Bank.Policy.IsRevoked(account)
            && Bank.Phase is BankPhase.Gathering or BankPhase.Restoring)
        {
            _proofs[account.Name] = proof;
        }
    }

    /// <param name="name">Null for everyone.</param>
    public void OnReleased(string? name)
    {
        foreach (string holder in _proofs.Keys.Where(holder => name is null || holder == name))
        {
            _proofs.Remove(holder);
        }
    }

    public void OnResolved(HeldCheckpoint fork) => _resolved.Add((fork.Divergence ?? fork.Block).Hash);

    public void OnAlarm(BankEvent.Alarm alarm)
    {
        // Its first blocks may equal the lost ones by chance. Having written them, it can recover no others.
        HasForked |= IsBehind && _hasWritten && alarm.Evidence.Proof is { } proof
            && proof.Index >= Bank.Ledger.Count && history.IsCurrent(proof.Index, proof.Hash);
        Require(HasForked, "alarm", $"the bank accuses client {alarm.Client}: {alarm.Evidence.Explanation}");
        Require(
            !history.Ancestry(alarm.Evidence.Other).Any(_resolved.Contains), "resolution",
            "a fork that the operator had resolved stopped the bank again");
        world.Coverage.Count(Happening.DetectedFork);
    }

    /// <summary>Whether a client can prove its account. A join repeats only its own latest key changes, and no
    /// recovery or reinvitation.</summary>
    public bool CanIdentify(SimulatedClient client) =>
        Bank.Ledger.FindNamed(client.Name) is not { } account || client.Controls(account.Id, account.PublicKey);

    /// <summary>The bank has recovered a block that it never wrote. That may only be what its supplier could also have
    /// obtained from a serving bank, or an unchanged transfer that a dishonest member has displaced.</summary>
    /// <param name="liar">The supplier; null if it is honest.</param>
    public void OnInvented(Block block, int? liar) => Require(
        block switch
        {
            { Movement.Transfer: { } moved } when history.WasDurable(moved) => world.Liar is not null,
            Block.Payment payment => payment.Key.Token.Client == liar,
            Block.KeyChange change => _isExplicit && change.Account == liar,
            _ => _isExplicit && block is Block.View && liar is not null,
        },
        "recovery", $"the bank recovered a false block: {Wording.Numbers.Of(block)}");

    /// <summary>The bank has appended another block in place of the one at an index.</summary>
    public void OnOverwritten(long index, Hash hash, bool isRecovered)
    {
        Require(IsBehind, "durability", $"block {index} was durable and is another one now");

        // A backup from before a fork fits both of its sides.
        Require(
            (isRecovered && history.WasDurable(hash)) || !_proofs.Values.Any(
                proof => proof.Index >= index && history.IsCurrent(proof.Index, proof.Hash) && !IsAbandoned(proof)),
            "recovery", $"the bank wrote over block {index} although it had seen a checkpoint for it");

        // Without a checkpoint, nothing tells a dishonest member's own invention from the block that others hold.
        if (!isRecovered)
        {
            SimulatedClient? holder = Honest.FirstOrDefault(client => Holds(client, index) && !WasFed(client, index)
                && (IsAwaited(client) || (WasAvailable(client) && CanProve(client, index, isExplicit: false))));
            Require(holder is null, "recovery", $"the bank wrote over block {index}, which {holder?.Name} holds");
        }

        HasForked = true;
    }

    /// <summary>Long after the last fault, the bank still waits. It must be for something that no client can give it.
    /// </summary>
    public void OnStalled()
    {
        bool isProofOrphaned = Bank.Policy.Missing.Any(proof => !Honest.Any(each => CanSupply(each, proof.Block)));
        bool isAccountMute = Bank.Awaited.Select(id => Bank.Ledger.Find(id)!.Name).Any(name =>
            !Honest.Any(client => client.Name == name && CanIdentify(client))
            || world.Clients.Any(client => client.Name == name && HoldsUnprovable(client)));
        Require(
            isProofOrphaned || isAccountMute, "progress",
            $"the bank is stuck in {Bank.Gate}, although every client that it waits for is there");
    }

    private static void Require(bool holds, string rule, string explanation)
    {
        if (!holds)
        {
            throw new ViolationException(rule, explanation);
        }
    }

    private bool IsAbandoned(Checkpoint? proof) => proof is not null
        && history.Ancestry(proof.Hash).Intersect(Bank.Policy.Abandoned.Select(block => block.Hash)).Any();

    private bool Holds(SimulatedClient client, long index) => client.Disk.Blocks > index
        && history.IsCurrent(client.Disk.Blocks - 1, client.Disk.Hashes.Last()) && !IsAbandoned(client.Disk.Checkpoint);

    // A dishonest member can withhold a lost block from the bank, and give it to a client that has already reported.
    private bool WasFed(SimulatedClient client, long index) => world.Liar is not null
        && _heard.TryGetValue((client.Id, client.Disk.Incarnation), out long reported) && reported <= index;

    // A client whose account the ledger lacks is asked only for what its own checkpoint covers.
    private bool CanSupply(SimulatedClient client, BlockRef block) =>
        CanIdentify(client) && client.Disk.Hashes.Contains(block.Hash) && !WasFed(client, block.Index)
        && (Bank.Ledger.HasName(client.Name) || client.Disk.Checkpoint?.Index >= block.Index) && !HasDiverged(client);

    // The backup may be from the other side of a fork, which this client's blocks cannot extend.
    private bool HasDiverged(SimulatedClient client) =>
        client.Disk.Hashes.Zip(Bank.Ledger.Hashes).Any(pair => pair.First != pair.Second);

    private bool HoldsUnprovable(SimulatedClient client) => HasDiverged(client)
        || (client.Disk.Blocks > Bank.Ledger.Count && !CanProve(client, Bank.Ledger.Count, isExplicit: true));

    // A restore does not wait for an unused imported account, and a machine with an earlier key can report instead.
    private bool IsAwaited(SimulatedClient client)
    {
        if (!Bank.Policy.AwaitsAllAccounts || world.Bank.Disk.Open().FindNamed(client.Name) is not { } account)
        {
            return false;
        }

        bool hasKey = client.Controls(account.Id, account.PublicKey);
        bool isUnusedImport = account is { IsManaged: true, HasBeenMember: false };
        bool isReleased = Bank.Policy.ReleasedAccounts.Contains(account.Id);
        return hasKey && !isUnusedImport && !isReleased && !Bank.Ledger.Find(account.Id)!.IsClosed;
    }

    private bool WasAvailable(SimulatedClient client) =>
        RunsOpenAccount(client) && HadChanceToReport(client) && WasUndisturbed(client);

    private bool RunsOpenAccount(SimulatedClient client) =>
        client is { Process.Phase: not ClientPhase.Stopped, Id: > 0 }
        && world.Bank.Disk.Open().FindOwner(client.Key) is { IsClosed: false } account && account.Id == client.Id;

    private bool HadChanceToReport(SimulatedClient client)
    {
        bool wasPresentAtStart = client.StartedMs <= _startedMs && !_stranded.Contains(client);
        return wasPresentAtStart || _heard.ContainsKey((client.Id, client.Disk.Incarnation));
    }

    private bool WasUndisturbed(SimulatedClient client) =>
        client.StoppedMs <= _startedMs && world.Network.IsUndisturbedSince(client.Place, _startedMs - CallTimeoutMs);

    private bool CanProve(SimulatedClient client, long index, bool isExplicit)
    {
        if (client.Disk.Checkpoint?.Index >= index)
        {
            return true;
        }

        IReadOnlyList<Block> rest = client.Disk.Read(index, int.MaxValue);
        Block[] group = [.. rest.TakeWhile(block => block.Key.Token == rest[0].Key.Token)];
        bool isDistrusted = _suspended.Contains(client.Name) || _wasClockBehind;
        bool isPayment = group[0] is Block.Payment;
        bool isViewWithoutOpening = group[^1] is Block.View && !group.Any(block => block is Block.Open);
        return isExplicit ? isPayment || isViewWithoutOpening : isPayment && !isDistrusted;
    }
}
