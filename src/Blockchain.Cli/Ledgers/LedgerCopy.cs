using Blockchain.Bank.Store;
using Blockchain.Core.Bytes;
using Blockchain.Core.Ledger;
using Blockchain.Infrastructure;
using Blockchain.Infrastructure.Files;

namespace Blockchain.Cli.Ledgers;

/// <summary>Takes a ledger from one store to another.</summary>
public static class LedgerCopy
{
    private const int BatchLength = 1_024;

    /// <summary>Refuses a source that holds nothing, before a target is made for it.</summary>
    /// <exception cref="CliException">It holds no blocks.</exception>
    public static void ThrowIfEmpty(ILedgerStore source)
    {
        if (source.Count == 0)
        {
            throw new CliException(
                ExitCode.Failed, "the source holds no blocks. Specify the store of a bank that has run.");
        }
    }

    /// <summary>Copies every block, checks each before it is written, and the whole behind it as a bank does that
    /// starts.</summary>
    /// <param name="target">An empty store.</param>
    /// <returns>The ledger that the target holds now.</returns>
    /// <exception cref="CliException">The target holds a ledger already, or the source holds none.</exception>
    /// <exception cref="IntegrityException">The source contradicts itself, or the target gives back something
    /// else.</exception>
    public static LedgerState Run(ILedgerStore source, ILedgerStore target, CancellationToken cancel)
    {
        ThrowIfEmpty(source);
        ThrowIfUsed(target);
        StoredPolicy.Save(target, StoredPolicy.Parse(source.ReadPolicy()));
        List<Block> blocks = [];
        List<Hash> hashes = [];
        Hash head = Hash.Empty;
        LedgerState ledger = LedgerReplay.Run(source, (index, block) =>
        {
            cancel.ThrowIfCancellationRequested();
            head = block.HashAfter(head);
            blocks.Add(block);
            hashes.Add(head);
            if (blocks.Count == BatchLength || index == source.Count - 1)
            {
                bool isLast = index == source.Count - 1;
                target.Append(new LedgerBatch(target.Count, blocks, hashes, isLast ? source.Checkpoint : null));
                (blocks, hashes) = ([], []);
            }
        });
        return ReadBack(target, ledger.Count, ledger.Head);
    }

    /// <exception cref="CliException">The target holds a ledger.</exception>
    internal static void ThrowIfUsed(ILedgerStore target)
    {
        if (target.Count > 0)
        {
            throw new CliException(
                ExitCode.Failed, $"the target already holds {target.Count} blocks. Specify an empty one.");
        }
    }

    /// <summary>Replays a target, and checks that it holds what was written.</summary>
    internal static LedgerState ReadBack(ILedgerStore target, long count, Hash head)
    {
        LedgerState copy = LedgerReplay.Run(target);
        return copy.Count == count && copy.Head == head
            ? copy
            : throw new IntegrityException(copy.Count,
                "the copy differs from what was written. Check the target's disk");
    }
}
