using Blockchain.Core.Bytes;
using Blockchain.Core.Ledger;

namespace Blockchain.Core.Protocol.Bank;

/// <summary>One download of missing blocks from one client. It is discarded when it ends or fails.</summary>
internal abstract class RecoveryAttempt(RecoverySource source, LedgerState ledger)
{
    public RecoverySource Source => source;

    /// <summary>The blocks that have arrived and are not yet stored.</summary>
    public List<Block> Fetched { get; } = [];

    /// <summary>The time and the ledger's length after the first page.</summary>
    public (long Ms, long Index)? Began { get; set; }

    public virtual long NextIndex => Ledger.Count + Fetched.Count;

    /// <summary>The last fetched block that this attempt needs.</summary>
    public abstract long LastIndex { get; }

    /// <summary>How many blocks after the ledger's end the bank's signature covers.</summary>
    public abstract long Covered { get; }

    protected LedgerState Ledger => ledger;

    /// <summary>Fetches up to a checkpoint, whose hash proves the blocks.</summary>
    public sealed class ToCheckpoint(RecoverySource source, LedgerState ledger, BlockRef target)
        : RecoveryAttempt(source, ledger)
    {
        private bool _leadsToTarget;

        public BlockRef Target => target;

        public override long LastIndex => Math.Min(NextIndex - 1, target.Index);

        public override long Covered => target.Index - Ledger.Count + 1;

        /// <summary>Whether the fetched blocks lead from the ledger to the target. They are hashed only once.</summary>
        public bool LeadsToTarget() => _leadsToTarget = _leadsToTarget
            || target.Hash == Fetched.Take((int)Covered).Aggregate(Ledger.Head, (hash, block) => block.HashAfter(hash));
    }

    /// <summary>Fetches the blocks after the last checkpoint. No hash ties them to the ledger, so the first page
    /// repeats the ledger's last block.</summary>
    public sealed class Uncovered(RecoverySource source, LedgerState ledger) : RecoveryAttempt(source, ledger)
    {
        private int _overlap = 1;

        public override long NextIndex => base.NextIndex - _overlap;

        public override long LastIndex => NextIndex - 1;

        public override long Covered => 0;

        /// <returns>False if the page continues a different history.</returns>
        public bool TryAdd(IReadOnlyList<Block> page)
        {
            if (_overlap > 0 && page is [var shared, ..] && !IsLastBlock(shared))
            {
                return false;
            }

            Fetched.AddRange(page.Skip(_overlap));
            _overlap = 0;
            return true;
        }

        private bool IsLastBlock(Block block) =>
            block.HashAfter(Ledger.Count > 1 ? Ledger.HashAt(Ledger.Count - 2) : Hash.Empty) == Ledger.Head;
    }
}
