using Blockchain.Core.Bytes;
using Blockchain.Core.Ledger;
using Blockchain.Core.Messages;

namespace Blockchain.Core.Protocol;

/// <content>Rule 14: compares what clients hold with the ledger, and holds writes back while
/// <see cref="LedgerRecovery"/> fetches what a restored backup lacks.</content>
public sealed partial class BankProcess
{
    /// <summary>The accounts that a restored bank is waiting for: those that have not reported, and those that hold
    /// blocks that it has not recovered.</summary>
    public IReadOnlyList<int> Awaited => _gate.Awaited;

    /// <summary>How many blocks an account claims to hold that the bank still lacks.</summary>
    public long UnrecoveredBlocks(int account) => _gate.CanRecover ? _recovery.Surplus(account) : 0;

    /// <summary>Whether the holder of a key that the ledger does not know may have blocks to hand over.</summary>
    public bool MayRecoverFrom(PublicKey key) => _gate.CanRecover && !Ledger.HasKey(key)
        && _waitingJoins.Exists(join => join.Request.PublicKey == key);

    private void Compare(int client, PublicKey key, string endpoint, long? settled, Checkpoint? checkpoint)
    {
        if (Phase == BankPhase.Alarmed || Ledger.Count == 0)
        {
            return;
        }

        checkpoint = checkpoint?.IsSignedBy(_state.BankKey, Ledger.LedgerId, _signatures) == true ? checkpoint : null;
        if (checkpoint is not null && Contradicts(checkpoint))
        {
            RaiseAlarm(client, checkpoint);
        }
        else if (_gate.CanRecover)
        {
            _recovery.Offer(client, key, endpoint, settled, checkpoint);
            _gate.TryRecover();
        }
    }

    /// <summary>Whether the checkpoint belongs to another ledger, or to a longer one after the bank has begun to write
    /// again.</summary>
    private bool Contradicts(Checkpoint checkpoint) => checkpoint.Index < Ledger.Count
        ? Ledger.HashAt(checkpoint.Index) != checkpoint.Hash
        : Phase == BankPhase.Serving;

    private void RaiseAlarm(int client, Checkpoint checkpoint)
    {
        _gate.Alarm();
        Hash own = checkpoint.Index < Ledger.Count ? Ledger.HashAt(checkpoint.Index) : Ledger.Head;
        Tell(new BankEvent.Alarm(client, new Evidence(
            Math.Min(checkpoint.Index, Ledger.Count - 1), own, checkpoint.Hash, checkpoint,
            $"a client holds a checkpoint of this bank for block {checkpoint.Index} that this ledger contradicts")));
        foreach (BankInput.Join join in _waitingJoins)
        {
            Emit(new BankOutput.RefuseJoin(join.Call, JoinRefusal.Forked));
        }

        _waitingJoins.Clear();
    }

    private void RetryFetch()
    {
        if (Phase == BankPhase.Restoring && _nowMs >= _recovery.RetryAtMs && !_gate.TryRecover())
        {
            OpenGateIfDue();
        }
    }

    private void OnFetched(BankInput.Fetched fetched)
    {
        switch (_gate.CanRecover ? _recovery.Receive(fetched, _nowMs) : RecoveryProgress.Pending)
        {
            case RecoveryProgress.ReachedCheckpoint:
                _gate.Start();
                OpenGateIfDue();
                break;
            case RecoveryProgress.SourceExhausted when !_gate.TryRecover():
                OpenGateIfDue();
                break;
        }
    }

    private void OnRecovered(long from, IReadOnlyList<Block> blocks, IReadOnlyList<Hash> hashes)
    {
        Persist(from, blocks, hashes);
        _recoveredCount = Ledger.Count;
        foreach (Block.KeyChange change in blocks.OfType<Block.KeyChange>())
        {
            // Anyone who connected with the replaced key does not speak for the account.
            _gate.Forget(change.Account);
            Emit(new BankOutput.Disconnect(change.Account));
        }
    }
}
