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
    public IReadOnlyList<int> Awaited => !IsRecoveryOpen ? []
        : Policy.AwaitsAllAccounts ? Outstanding()
        : [.. _toHear.Where(IsAboutToReport).Order()];

    /// <summary>Whether the bank has appended nothing of its own yet, so missing blocks can still be recovered.
    /// </summary>
    private bool IsRecoveryOpen => Phase is BankPhase.Gathering or BankPhase.Restoring;

    /// <summary>How many blocks an account claims to hold that the bank still lacks.</summary>
    public long UnrecoveredBlocks(int account) => IsRecoveryOpen ? _recovery.Surplus(account) : 0;

    /// <summary>Whether the holder of a key that the ledger does not know may have blocks to hand over.</summary>
    public bool MayRecoverFrom(PublicKey key) => IsRecoveryOpen && !Ledger.HasKey(key)
        && _waitingJoins.Exists(join => join.Request.PublicKey == key);

    private int[] Outstanding() =>
        [.. Enumerable.Range(1, Ledger.Accounts.Count).Where(id => !HasSpoken(id) || _recovery.Surplus(id) > 0)];

    // Continuing between a member's handshake and its hello could fork the ledger, so it gets up to one more lease.
    private bool IsAboutToReport(int member) =>
        _state.MayBeBackup && IsConnected(member) && !HasSpoken(member) && _nowMs - _state.LeaseMs < _gatherUntilMs;

    private bool HasSpoken(int account) => _clients.GetValueOrDefault(account) is { HasSpoken: true };

    // An account whose new key is among the missing blocks can only ask to join until those are recovered.
    private bool HasAppeared(Account account) => HasSpoken(account.Id)
        || _waitingJoins.Exists(join => join.Request.Name == account.Name && !Ledger.HasKey(join.Request.PublicKey));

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
        else if (IsRecoveryOpen)
        {
            _recovery.Offer(client, key, endpoint, settled, checkpoint);
            TryRestore();
        }
    }

    private bool TryRestore()
    {
        Phase = _recovery.TryStart(HasGathered) ? BankPhase.Restoring : BankPhase.Gathering;
        return Phase == BankPhase.Restoring;
    }

    /// <summary>Whether the checkpoint belongs to another ledger, or to a longer one after the bank has begun to write
    /// again.</summary>
    private bool Contradicts(Checkpoint checkpoint) => checkpoint.Index < Ledger.Count
        ? Ledger.HashAt(checkpoint.Index) != checkpoint.Hash
        : Phase == BankPhase.Serving;

    private void RaiseAlarm(int client, Checkpoint checkpoint)
    {
        Phase = BankPhase.Alarmed;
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
        if (Phase == BankPhase.Restoring && _nowMs >= _recovery.RetryAtMs && !TryRestore())
        {
            LeaveGatheringWhenHeard();
        }
    }

    private void OnFetched(BankInput.Fetched fetched)
    {
        switch (IsRecoveryOpen ? _recovery.Receive(fetched, _nowMs) : RecoveryProgress.Pending)
        {
            case RecoveryProgress.ReachedCheckpoint:
                HearMembers();
                break;
            case RecoveryProgress.SourceExhausted when !TryRestore():
                LeaveGatheringWhenHeard();
                break;
        }
    }

    private void OnRecovered(long from, IReadOnlyList<Block> blocks, IReadOnlyList<Hash> hashes)
    {
        Persist(from, blocks, hashes);
        foreach (Block.KeyChange change in blocks.OfType<Block.KeyChange>())
        {
            // Anyone who connected with the replaced key does not speak for the account.
            Of(change.Account).HasSpoken = false;
            Emit(new BankOutput.Disconnect(change.Account));
        }
    }
}
