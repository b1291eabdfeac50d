namespace Blockchain.Infrastructure.Files;

/// <summary>
/// A disk did not do what a ledger needs: full, read-only, in use, or a flush failed. Whoever gets it stops: what was
/// not flushed may or may not be on disk, and a second flush would hide that (it reports success for pages already
/// dropped).
/// </summary>
public sealed class StoreFaultException(string message, Exception? inner = null) : Exception(message, inner)
{
    /// <summary>Whether the cause is that the bank keeps another ledger than the data folder.</summary>
    public bool IsOtherLedger { get; init; }
}

/// <summary>Stored data contradicts itself: it was changed by something other than this program.</summary>
/// <param name="index">Index of the first block that is wrong; -1 where it is no block.</param>
public sealed class IntegrityException(long index, string explanation) : Exception(explanation)
{
    /// <summary>Index of the first block that is wrong; -1 where it is no block.</summary>
    public long Index { get; } = index;

    /// <summary>Whether the message names a remedy that loses less than the general one, a restore.</summary>
    public bool HasRemedy { get; init; }
}

/// <summary>Root refuses to use an entry that the owner of a data folder may have planted.</summary>
public sealed class UntrustedPathException(string message) : IOException(message);
