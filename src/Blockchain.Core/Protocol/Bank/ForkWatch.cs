using Blockchain.Core.Bytes;
using Blockchain.Core.Ledger;
using Blockchain.Core.Messages;

namespace Blockchain.Core.Protocol.Bank;

/// <summary>Decides what an authentic checkpoint proves: missing blocks, a new fork, or a fork that the operator has
/// resolved. The evidence goes into the policy, so it survives a restart.</summary>
/// <remarks>Clients on one fork hold different checkpoints, so a fork is identified by its first block. A client
/// reports that block after it has stopped.</remarks>
internal sealed class ForkWatch(BankContext context, WriteGate gate, LedgerRecovery recovery, JoinQueue joins)
{
    // The checkpoints that were last reported as forks. A client's hello can arrive after its report.
    private readonly Queue<BlockRef> _reported = new();

    private LedgerState Ledger => context.Ledger;

    private BankPolicy Policy => gate.Policy;

    /// <summary>Repeats an alarm from before the restart.</summary>
    public void Start()
    {
        if (Policy.Fork is { } fork)
        {
            Announce(fork);
        }

        ReviewMissing(Ledger.Count);
    }

    /// <summary>Raises the alarm if a checkpoint contradicts the ledger, unless its fork may be a resolved one.
    /// </summary>
    /// <returns>Whether the checkpoint belongs to another history.</returns>
    public bool Detect(HeldCheckpoint held)
    {
        if (Ledger.Holds(held.Block))
        {
            return false;
        }

        if (Policy.Abandoned.Contains(held.Block))
        {
            return true;
        }

        if (held.Block.Index >= Ledger.Count && !gate.HasServed)
        {
            return _reported.Contains(held.Block);
        }

        bool awaitsReport = Policy.Abandoned.Any(block => block.Index <= held.Block.Index);
        if (!awaitsReport)
        {
            RaiseAlarm(held);
        }

        return true;
    }

    /// <summary>Keeps a checkpoint that is ahead of the ledger.</summary>
    public void NoteMissing(HeldCheckpoint held)
    {
        if (held.Block.Index >= Ledger.Count
            && !Policy.Missing.Any(each => each.Holder == held.Holder && each.Block.Index >= held.Block.Index))
        {
            SetMissing(Policy.Missing.Where(each => each.Holder != held.Holder).Append(held)
                .OrderByDescending(each => each.Block.Index).Take(Limits.Members));
        }
    }

    /// <summary>Drops the checkpoints that the durable ledger has reached. One that it contradicts is a fork.</summary>
    public void ReviewMissing(long durableCount)
    {
        if (Policy.Missing.Count == 0)
        {
            return;
        }

        foreach (HeldCheckpoint held in Policy.Missing.Where(each => each.Block.Index < durableCount))
        {
            SetMissing(Policy.Missing.Except([held]));
            if (Detect(held))
            {
                recovery.Withdraw(held.Block.Equals);
            }
        }
    }

    public void OnReport(BankInput.ForkReported report)
    {
        BlockRef first = new(report.From, report.Hashes[0]);
        HeldCheckpoint held = new(report.Holder, report.Checkpoint) { Divergence = first };
        Invariant.Holds(report.Contains(held.Block), "a reported history leads to its checkpoint");
        if (report.From >= Ledger.Count || Ledger.Holds(first))
        {
            return;
        }

        if (_reported.Count == Limits.Members)
        {
            _reported.Dequeue();
        }

        _reported.Enqueue(held.Block);
        SetMissing(Policy.Missing.Where(each => !report.Contains(each.Block)));
        recovery.Withdraw(report.Contains);
        if (Policy.Fork is { } fork && report.Contains(fork.Block))
        {
            gate.SetPolicy(Policy with { Fork = fork with { Divergence = first } });
        }
        else if (Policy.Abandoned.Any(report.Contains))
        {
            gate.SetPolicy(Policy.WithAbandoned(held));
        }
        else
        {
            RaiseAlarm(held);
        }
    }

    private void SetMissing(IEnumerable<HeldCheckpoint> missing) =>
        gate.SetPolicy(Policy with { Missing = [.. missing] });

    private void RaiseAlarm(HeldCheckpoint held)
    {
        if (Policy.Fork is null)
        {
            gate.SetPolicy(Policy with { Fork = held });
            Announce(held);
            joins.Refuse(static _ => JoinRefusal.Forked);
        }
    }

    private void Announce(HeldCheckpoint held)
    {
        (string holder, Checkpoint checkpoint) = held;
        long index = Math.Min(checkpoint.Index, Ledger.Count - 1);
        context.Tell(new BankEvent.Alarm(Ledger.FindNamed(holder)?.Id ?? LedgerRecovery.UnknownClient, new Evidence(
            index, Ledger.HashAt(index), checkpoint.Hash, checkpoint,
            $"a client holds a checkpoint of this bank for block {checkpoint.Index} that this ledger contradicts")));
    }
}
