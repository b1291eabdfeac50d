using Blockchain.Core.Bytes;
using Blockchain.Core.Ledger;

namespace Blockchain.Core.Protocol.Client;

/// <summary>Ends a download that the bank's answers do not advance. Either the settled blocks belong to another
/// history, or the bank has lost the block that the download must reach. Telling which needs no view, link or
/// checkpoint.</summary>
internal sealed class StalledDownload(LedgerState ledger, CatchUp catchUp)
{
    // Members are asked in between, and may have the blocks.
    private const int MaxMisses = 3;

    private int _misses;

    /// <summary>The next settled block to compare with the bank's; null unless a comparison is in progress.</summary>
    public long? CompareFrom { get; private set; }

    public void OnSettled() => (_misses, CompareFrom) = (0, null);

    /// <summary>Takes an answer of the bank that has not advanced the chain.</summary>
    /// <param name="checkpoint">The client's own. The bank checks the blocks up to it at every join.</param>
    public void OnMiss(ClientInput.Fetched page, Checkpoint? checkpoint)
    {
        _misses++;
        if (page.Blocks.Count > 0 && ledger.Count > 0)
        {
            CompareFrom = Math.Min(checkpoint?.Index ?? 0, ledger.Count - 1);
            return;
        }

        SuspendIfDue();
    }

    /// <summary>Takes the bank's blocks from <see cref="CompareFrom"/> on.</summary>
    /// <returns>The first of them that differs from the settled one; null if none does.</returns>
    public BlockRef? Compare(ClientInput.Fetched page)
    {
        long end = Math.Min(page.From + page.Blocks.Count, ledger.Count);
        for (long index = page.From; index < end; index++)
        {
            Hash previous = index == 0 ? Hash.Empty : ledger.HashAt(index - 1);
            Hash hash = page.Blocks[(int)(index - page.From)].HashAfter(previous);
            if (hash != ledger.HashAt(index))
            {
                return new BlockRef(index, hash);
            }
        }

        CompareFrom = page.Blocks.Count > 0 && end < ledger.Count ? end : null;
        if (CompareFrom is null)
        {
            SuspendIfDue();
        }

        return null;
    }

    private void SuspendIfDue()
    {
        if (_misses >= MaxMisses)
        {
            _misses = 0;
            catchUp.Suspend();
        }
    }
}
