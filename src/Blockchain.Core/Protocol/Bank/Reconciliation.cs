using Blockchain.Core.Bytes;
using Blockchain.Core.Ledger;
using Blockchain.Core.Messages;

namespace Blockchain.Core.Protocol.Bank;

/// <summary>The lost-blocks rule: compares what clients hold with the ledger. A contradiction raises the alarm.
/// Otherwise the <see cref="WriteGate"/> stays closed while <see cref="LedgerRecovery"/> fetches what a restored copy
/// lacks.</summary>
internal sealed class Reconciliation
{
    private readonly BankContext _context;
    private readonly ISignatureScheme _signatures;
    private readonly Roster _roster;
    private readonly CommitLog _log;
    private readonly JoinQueue _joins;

    public Reconciliation(
        BankContext context, ISignatureScheme signatures, Roster roster, CommitLog log, JoinQueue joins)
    {
        (_context, _signatures, _roster, _log, _joins) = (context, signatures, roster, log, joins);
        RecoveredGroups groups = new(context.Ledger, signatures)
        {
            AcceptsViews = context.State.Policy.AwaitsAllAccounts,
            MaxMembers = context.State.MaxMembers,
        };
        Recovery = new LedgerRecovery(context.Ledger, groups, context.Emit, OnRecovered)
        {
            Policy = () => Gate!.Policy,

            // The refusal makes the client report its fork.
            Diverged = key => joins.Refuse(key, JoinRefusal.Forked),
            InsistsOn = client => Gate!.InsistsOn(client),
        };
        Gate = new WriteGate(
            context.State, new ClientReports(context.State, roster.Detector, Recovery, joins.Waiting), Recovery, log);
        Forks = new ForkWatch(context, Gate, Recovery, joins);
    }

    public LedgerRecovery Recovery { get; }

    public WriteGate Gate { get; }

    public ForkWatch Forks { get; }

    /// <summary>The ledger's length after the last recovered block; 0 if there was none.</summary>
    public long RecoveredCount { get; private set; }

    /// <summary>Whether the durable ledger is known to lack blocks.</summary>
    public bool IsOutdated =>
        Gate.State is GateState.ExplicitRestore or GateState.Recovering || _log.DurableCount < RecoveredCount
        || (Gate is { State: GateState.Alarm, HasServed: false } && Gate.Policy.AwaitsAllAccounts);

    private LedgerState Ledger => _context.Ledger;

    /// <summary>The join without the checkpoint and key changes that are not validly signed.</summary>
    public JoinRequest Authenticate(JoinRequest request) => request with
    {
        Checkpoint = IsAuthentic(request.Checkpoint) ? request.Checkpoint : null,
        KeyHandovers =
            Ledger.HasKey(request.PublicKey) ? [] : KeyHandover.Verified(request, Ledger.LedgerId, _signatures),
    };

    /// <summary>Whether an authenticated join comes from another history, which may raise the alarm.</summary>
    public bool DetectFork(JoinRequest request)
    {
        if (HeldBy(request) is not { } held || !Forks.Detect(held))
        {
            return false;
        }

        // It stops before it can say hello, and has nothing that a restore could use.
        if ((Ledger.FindOwner(request.PublicKey)?.Id ?? KeyHandover.FindMissing(request, Ledger)?.Account) is { } id)
        {
            Gate.Reports.Add(id, isFollower: false);
        }

        return true;
    }

    /// <summary>Notes the blocks that an authenticated join can supply.</summary>
    public void OnJoin(int client, JoinRequest request)
    {
        if (Gate.HasServed)
        {
            return;
        }

        HeldCheckpoint? held = HeldBy(request);
        if (!TryOfferSuccessor(request))
        {
            Recovery.Offer(client, request.PublicKey, settled: null, held?.Block);
        }

        Recover(held);
    }

    public void OnHello(int client, ToBank.Hello hello)
    {
        Account? account = Ledger.Find(client);
        HeldCheckpoint? held = IsAuthentic(hello.Checkpoint) ? new(account?.Name ?? "", hello.Checkpoint!) : null;
        if (held is not null && Forks.Detect(held))
        {
            Recovery.Withdraw(held.Block.Equals);
        }
        else if (!Gate.HasServed)
        {
            Recovery.Offer(client, account?.PublicKey ?? default, hello.Settled, held?.Block);
            Recover(held);
        }
    }

    /// <returns>Whether recovery has ended, so that the gate may open.</returns>
    public bool OnForkReported(BankInput.ForkReported report)
    {
        if (IsAuthentic(report.Checkpoint))
        {
            Forks.OnReport(report);
        }

        return !Gate.TryRecover();
    }

    /// <summary>Repeats a failed fetch when that is due.</summary>
    /// <returns>Whether recovery has ended, so that the gate may open.</returns>
    public bool RetryFetch() =>
        Gate.Phase == BankPhase.Restoring && _context.NowMs >= Recovery.RetryAtMs && !Gate.TryRecover();

    /// <returns>Whether recovery has ended, so that the gate may open.</returns>
    public bool OnFetched(BankInput.Fetched fetched)
    {
        switch (Gate.CanRecover ? Recovery.Receive(fetched, _context.NowMs) : Recovery.Fail(_context.NowMs))
        {
            case RecoveryProgress.ReachedCheckpoint:
                Gate.Start();
                return true;
            case RecoveryProgress.SourceExhausted:
                return !Gate.TryRecover();
            default:
                return false;
        }
    }

    private bool IsAuthentic(Checkpoint? checkpoint) =>
        checkpoint?.IsSignedBy(_context.State.BankKey, Ledger.LedgerId, _signatures) == true;

    private HeldCheckpoint? HeldBy(JoinRequest request) => request.Checkpoint is { } checkpoint
        ? new(Ledger.FindOwner(request.PublicKey)?.Name ?? request.Name, checkpoint)
        : null;

    private bool TryOfferSuccessor(JoinRequest request)
    {
        if (KeyHandover.FindMissing(request, Ledger) is not { } lost)
        {
            return false;
        }

        Recovery.OfferSuccessor(lost.Account, request, HeldBy(request)?.Block);
        return true;
    }

    private void Recover(HeldCheckpoint? held)
    {
        if (held is not null)
        {
            Forks.NoteMissing(held);
        }

        Gate.TryRecover();
    }

    private void OnRecovered(long from, IReadOnlyList<Block> blocks, IReadOnlyList<Hash> hashes)
    {
        Invariant.Holds(Gate.CanRecover, "blocks are recovered only before the bank has written its own");
        _log.Persist(from, blocks, hashes);
        RecoveredCount = Ledger.Count;
        foreach (Block.KeyChange change in blocks.OfType<Block.KeyChange>())
        {
            // Anyone who connected with the replaced key does not speak for the account.
            Gate.Reports.Forget(change.Account);
            _roster[change.Account].ForgetIncarnations();
            _context.Emit(new BankOutput.Disconnect(change.Account));
        }

        // These blocks may hold the key from which a waiting client's key changes start.
        foreach (BankInput.Join join in _joins.Waiting)
        {
            TryOfferSuccessor(join.Request);
        }
    }
}
