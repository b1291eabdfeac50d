using Blockchain.Client.Receipts;
using Blockchain.Core.Audit;
using Blockchain.Core.Bytes;
using Blockchain.Core.Ledger;
using Blockchain.Infrastructure.Audit;

namespace Blockchain.Cli.Ledgers;

/// <summary>Somewhere a ledger can be read from: a folder, a file, or a running process.</summary>
public abstract class LedgerSource(string title) : IDisposable, IBlockSource
{
    // The bank signs twice a second, and updates its followers at least every two seconds.
    private static readonly TimeSpan AttemptTimeout = TimeSpan.FromSeconds(3);

    /// <summary>The source as the user named it.</summary>
    public string Title { get; } = title;

    /// <summary>"bank", "client", "file" for one that was exported, "receipt" or "client backup"; of the open
    /// network "node", or "chain" for one that was exported.</summary>
    public abstract string Kind { get; }

    /// <summary>What an audit could not vouch for, in words; null for nothing. Known once it has ended.</summary>
    public string? Note { get; protected set; }

    /// <summary>What a good source says that is no whole ledger; null for a ledger. Known once it was
    /// audited.</summary>
    public string? Finding { get; protected set; }

    /// <summary>The bank's key where the audit does not know it; null otherwise.</summary>
    public PublicKey? BankKey { get; protected set; }

    /// <summary>Hash of every block, where the source knows better than the audit; null otherwise.</summary>
    public virtual IReadOnlyList<Hash>? Hashes => null;

    /// <summary>When the source was backed up; null if it is not a backup.</summary>
    internal virtual DateTimeOffset? BackupTime => null;

    /// <summary>The Unix time of the last block that was exported; null before that, and for a node.</summary>
    internal long? LastExportedMs { get; set; }

    /// <summary>What readers of the last export will be told about it; null for nothing.</summary>
    internal string? ExportCaveat { get; set; }

    /// <summary>Receives the valid blocks of an audit that has to parse or download them; null for nowhere.</summary>
    internal BlockSpool? Spool { get; set; }

    /// <summary>Says that a client has not finished its download, once it was read; null otherwise.</summary>
    internal string? PartialCopyNote => Kind == "client" ? Note : null;

    /// <summary>Whether it holds the blocks of a bank's ledger.</summary>
    internal bool IsBankLedger => Kind is "bank" or "client" or "file";

    /// <summary>The line of an audited file on which a block starts; null for other sources.</summary>
    public virtual long? LineOf(long index) => null;

    /// <summary>What the source turns out to be, once it is asked.</summary>
    public virtual Task<LedgerSource> ResolveAsync(CancellationToken cancellation) => Task.FromResult(this);

    /// <summary>Writes the whole ledger as lines of JSON.</summary>
    /// <param name="output">Where they go; it had better be buffered.</param>
    public virtual Task ExportAsync(Stream output, CancellationToken cancellation) =>
        LedgerExport.WriteAsync(this, output, cancellation);

    /// <summary>Reads the settled blocks in order. A source that cannot read on says so through
    /// <paramref name="fault"/> and ends.</summary>
    public abstract IAsyncEnumerable<RawBlock> ReadAsync(Action<AuditFault> fault, CancellationToken cancellation);

    /// <summary>Audits the whole ledger, with the checkpoint and whatever else is stored beside the blocks.</summary>
    public abstract Task<AuditReport> AuditAsync(ParallelAudit audit, CancellationToken cancellation);

    /// <summary>The bank's signed checkpoint that the source has.</summary>
    /// <param name="block">The block that it should cover; a running bank signs for just that one. Null for the
    /// latest.</param>
    /// <returns>Null for none; others may cover less, or more.</returns>
    public abstract Task<Checkpoint?> ReadCheckpointAsync(long? block, CancellationToken cancellation);

    /// <summary>Releases the credentials that were loaded for reading, and the spool.</summary>
    public virtual void Dispose()
    {
        Spool?.Dispose();
        GC.SuppressFinalize(this);
    }

    Task<Checkpoint?> IBlockSource.RequestCheckpointAsync(long block, CancellationToken cancellation) =>
        RequestCheckpointAsync(block, cancellation);

    /// <summary>Tries to get a checkpoint for a block that the source's own checkpoint does not cover.</summary>
    /// <returns>Null if there is none to be had. The caller checks that it is for this block.</returns>
    internal virtual Task<Checkpoint?> RequestCheckpointAsync(long block, CancellationToken cancellation) =>
        Task.FromResult<Checkpoint?>(null);

    /// <summary>Whether it may be anybody's work: a file, or a folder in which only the ledger names its bank.
    /// </summary>
    /// <param name="bankKey">The key in the ledger; null if that has no blocks.</param>
    internal virtual bool IsForeign(PublicKey? bankKey) => Kind is "file" or "receipt";

    /// <summary>For a document, which is worth having even if the source cannot tell.</summary>
    internal Task<bool> IsKnownToHaveForkAsync(CancellationToken cancellation) =>
        TryBrieflyAsync(HasForkAsync, cancellation);

    /// <summary>Whether its bank or client has stopped on a fork.</summary>
    internal virtual Task<bool> HasForkAsync(CancellationToken cancellation) => Task.FromResult(false);

    /// <summary>Whether it is a bank that may still get back blocks from its members.</summary>
    internal virtual Task<bool> IsRestoringAsync(CancellationToken cancellation) => Task.FromResult(false);

    /// <summary>Gives an optional step a few seconds, and returns the default if it fails.</summary>
    private protected static async Task<T?> TryBrieflyAsync<T>(
        Func<CancellationToken, Task<T>> attempt, CancellationToken cancellation)
    {
        using CancellationTokenSource timeout = CancellationTokenSource.CreateLinkedTokenSource(cancellation);
        timeout.CancelAfter(AttemptTimeout);
        try
        {
            return await attempt(timeout.Token);
        }
        catch (Exception fault) when (fault is not InvariantException)
        {
            cancellation.ThrowIfCancellationRequested();
            return default;
        }
    }

    /// <summary>Feeds an audit with all blocks.</summary>
    protected async Task FeedAsync(ParallelAudit audit, CancellationToken cancellation)
    {
        Spool?.Start();
        await foreach (RawBlock block in ReadAsync(Fail, cancellation))
        {
            if (audit.Ledger.Add(block) is not null)
            {
                Spool?.Add(block.Canonical.Span);
            }
        }

        audit.Complete();

        void Fail(AuditFault fault) => audit.Ledger.Fail(fault.Index, fault.Kind, fault.Explanation);
    }
}
