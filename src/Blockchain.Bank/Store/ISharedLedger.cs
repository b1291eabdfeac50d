using Blockchain.Core.Ledger;

namespace Blockchain.Bank.Store;

/// <summary>A ledger in a replicated database, as any of its banks can use it without holding it.</summary>
public interface ISharedLedger
{
    ILossTable Losses { get; }

    /// <inheritdoc cref="ILedgerStore.Read"/>
    IReadOnlyList<StoredRow> Read(long from, int count);

    /// <inheritdoc cref="ILedgerStore.ReadPolicy"/>
    string? ReadPolicy();

    /// <inheritdoc cref="ILedgerReader.ReadCheckpoint"/>
    Checkpoint? ReadCheckpoint();

    /// <summary>Identifies the running database server. No commit is lost while this stays the same.</summary>
    string ReadServerId();
}

/// <summary>The losses that banks have reported. Writes need no fencing: a report is true whichever bank made it.
/// </summary>
public interface ILossTable
{
    /// <summary>The number of entries that <see cref="ReadOpen"/> returns.</summary>
    int CountOpen();

    /// <summary>The entries that are neither cleared nor back in the ledger.</summary>
    IReadOnlyList<LostEntry> ReadOpen();

    /// <summary>Adds the entries whose ids are new, so a cleared one stays cleared.</summary>
    void Add(IReadOnlyCollection<LostEntry> entries);

    void Clear(IReadOnlyCollection<LostEntry> entries);
}

/// <summary>A block or an operator's setting that was confirmed, and that a failover has lost.</summary>
/// <param name="Id">The same at every bank that reports the block.</param>
/// <param name="Block">The lost block, or the last one of a range; null for a setting.</param>
/// <param name="Canonical">The block's bytes, as evidence; null for a range or a setting.</param>
public sealed record LostEntry(string Id, string Text, BlockRef? Block = null, byte[]? Canonical = null)
{
    public static string Describe(long? block, string text) => block is null ? text : $"block {block}  {text}";

    public override string ToString() => Describe(Block?.Index, Text);
}
