using Blockchain.Core.Bytes;
using Blockchain.Core.Ledger;
using Blockchain.Core.Messages;

namespace Blockchain.Core.Protocol;

/// <summary>Rule 14: compares what clients hold with the ledger. A contradiction raises the alarm. Otherwise the
/// <see cref="WriteGate"/> stays closed while <see cref="LedgerRecovery"/> fetches what a restored copy lacks.
/// </summary>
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
        Recovery = new LedgerRecovery(context.Ledger, signatures, context.Emit, OnRecovered)
        {
            InsistsOn = client => Gate!.InsistsOn(client),
            AcceptsViews = context.State.Policy.AwaitsAllAccounts,
        };
        Gate = new WriteGate(
            context.State, new ClientReports(context.State, roster.Detector, Recovery, joins.Waiting), Recovery, log);
    }

    public LedgerRecovery Recovery { get; }

    public WriteGate Gate { get; }

    /// <summary>The ledger's length after the last recovered block; 0 if there was none.</summary>
    public long RecoveredCount { get; private set; }

    /// <summary>Whether the durable ledger is known to lack blocks.</summary>
    public bool IsOutdated =>
        Gate.State is GateState.ExplicitRestore or GateState.Recovering || _log.DurableCount < RecoveredCount;

    private LedgerState Ledger => _context.Ledger;

    /// <param name="settled">The length of the client's chain; null for a join, which does not state it.</param>
    public void Compare(int client, PublicKey key, string endpoint, long? settled, Checkpoint? checkpoint)
    {
        if (Gate.Phase == BankPhase.Alarmed || Ledger.Count == 0)
        {
            return;
        }

        bool isAuthentic = checkpoint?.IsSignedBy(_context.State.BankKey, Ledger.LedgerId, _signatures) == true;
        if (isAuthentic && Contradicts(checkpoint!))
        {
            RaiseAlarm(client, checkpoint!);
        }
        else if (Gate.CanRecover)
        {
            Recovery.Offer(client, key, endpoint, settled, isAuthentic ? checkpoint : null);
            Gate.TryRecover();
        }
    }

    /// <summary>Repeats a failed fetch when that is due.</summary>
    /// <returns>Whether recovery has ended, so that the gate may open.</returns>
    public bool RetryFetch() =>
        Gate.Phase == BankPhase.Restoring && _context.NowMs >= Recovery.RetryAtMs && !Gate.TryRecover();

    /// <returns>Whether recovery has ended, so that the gate may open.</returns>
    public bool OnFetched(BankInput.Fetched fetched)
    {
        switch (Gate.CanRecover ? Recovery.Receive(fetched, _context.NowMs) : RecoveryProgress.Pending)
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

    /// <summary>Whether the checkpoint belongs to another ledger, or to a longer one after the bank has begun to write
    /// again.</summary>
    private bool Contradicts(Checkpoint checkpoint) => checkpoint.Index < Ledger.Count
        ? Ledger.HashAt(checkpoint.Index) != checkpoint.Hash
        : Gate.MayWrite;

    private void RaiseAlarm(int client, Checkpoint checkpoint)
    {
        Gate.Alarm();
        long index = Math.Min(checkpoint.Index, Ledger.Count - 1);
        _context.Tell(new BankEvent.Alarm(client, new Evidence(
            index, Ledger.HashAt(index), checkpoint.Hash, checkpoint,
            $"a client holds a checkpoint of this bank for block {checkpoint.Index} that this ledger contradicts")));
        _joins.Refuse(static _ => JoinRefusal.Forked);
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
    }
}
