using System.Runtime.CompilerServices;
using Blockchain.Bank.Store;
using Blockchain.Core.Audit;
using Blockchain.Core.Bytes;
using Blockchain.Core.Ledger;
using Blockchain.Core.Protocol;
using Blockchain.Hosting.Commands.Settings;
using Blockchain.Infrastructure.Audit;
using Blockchain.Infrastructure.Files;
using Blockchain.Infrastructure.Keys;

namespace Blockchain.Cli.Ledgers;

/// <summary>The ledger of a bank where it is stored, and not as the bank tells it.</summary>
/// <param name="open">Opens it to be read.</param>
/// <param name="note">What an audit cannot vouch for; null for nothing.</param>
public sealed class StoredLedgerSource(string title, Func<ILedgerReader> open, Func<string?> note) : LedgerSource(title)
{
    /// <summary>The data folder of a stopped bank, whether it was stopped or killed.</summary>
    public static StoredLedgerSource Of(string title, LedgerFolder folder) => new(
        title,
        () => SqliteLedger.OpenStopped(folder),
        () => File.Exists(folder.Seal)
            ? null
            : "the bank was not stopped cleanly, and a power loss or a damaged ledger.db-wal may have destroyed its "
                + "latest writes. To see whether blocks are missing at the end, verify it together with a client")
    { KeyFolder = folder };

    /// <inheritdoc/>
    public override string Kind => "bank";

    /// <summary>Whether it is the folder of a running bank; null for a database server.</summary>
    internal bool? IsLocked => KeyFolder is { } folder ? FolderLock.IsHeld(folder.Path) : null;

    private LedgerFolder? KeyFolder { get; init; }

    /// <inheritdoc/>
    /// <exception cref="IntegrityException">A row cannot be read.</exception>
    public override async IAsyncEnumerable<RawBlock> ReadAsync(
        Action<AuditFault> fault, [EnumeratorCancellation] CancellationToken cancellation)
    {
        using ILedgerReader ledger = open();
        long count = 0;
        foreach (RawBlock record in LedgerReplay.Records(ledger.Read))
        {
            cancellation.ThrowIfCancellationRequested();
            count++;
            yield return record;
        }

        // The store as a whole is judged at the end: what can be read comes first.
        if (FaultOf(ledger, count) is { } found)
        {
            fault(new AuditFault(VerificationText.NoBlock, AuditFaultKind.Unreadable, found));
        }

        await Task.CompletedTask;
    }

    /// <inheritdoc/>
    public override Task<AuditReport> AuditAsync(ParallelAudit audit, CancellationToken cancellation) =>
        Task.Run(() => Audit(audit, cancellation), cancellation);

    /// <inheritdoc/>
    public override Task<Checkpoint?> ReadCheckpointAsync(long? block, CancellationToken cancellation)
    {
        using ILedgerReader ledger = open();
        return Task.FromResult(ledger.ReadCheckpoint());
    }

    /// <summary>Signs a valid ledger with the key beside it, as the bank would at its next start.</summary>
    internal override async Task<Checkpoint?> RequestCheckpointAsync(long block, CancellationToken cancellation)
    {
        using KeyPair? key = FindKey(KeyFolder);
        ParallelAudit audit = new();
        LedgerState ledger = audit.Ledger.Ledger;
        if (key is null || !(await AuditAsync(audit, cancellation)).Holds || key.PublicKey != ledger.BankKey)
        {
            return null;
        }

        long last = ledger.Count - 1;
        return new Checkpoint(last, ledger.Head, key.Sign(Checkpoint.Digest(ledger.LedgerId, last, ledger.Head)));
    }

    internal override Task<bool> HasForkAsync(CancellationToken cancellation) =>
        Task.FromResult(ReadPolicy().Fork is not null);

    internal override Task<bool> IsRestoringAsync(CancellationToken cancellation) =>
        Task.FromResult(ReadPolicy() is { AwaitsAllAccounts: true } or { Missing.Count: > 0 });

    internal override bool IsForeign(PublicKey? bankKey) => KeyFolder is { } folder && KeyIn(folder) != bankKey;

    /// <summary>Whether it is a database server or this data folder's bank, and so not a copy.</summary>
    internal bool IsStoreOf(DataFolders folders) =>
        KeyFolder is not { } folder || Path.GetRelativePath(folders.Bank, folder.Path) == ".";

    /// <summary>Whether the ledger may have continued elsewhere, so that a bank would not simply start on it.</summary>
    internal bool IsSuperseded() => ReadPolicy().IsRetired || (KeyFolder is { } folder && OriginMark.IsCopy(folder));

    /// <summary>The public key of the bank in a folder; null if it cannot be read.</summary>
    internal static PublicKey? KeyIn(LedgerFolder folder)
    {
        using KeyPair? key = FindKey(folder);
        return key?.PublicKey;
    }

    internal BankPolicy ReadPolicy()
    {
        using ILedgerReader ledger = open();
        return StoredPolicy.Parse(ledger.ReadPolicy());
    }

    private static KeyPair? FindKey(LedgerFolder? folder)
    {
        try
        {
            return folder is null ? null : BankKeys.LoadOrCreate(folder, isNew: false);
        }
        catch (StoreFaultException)
        {
            // An auditor gets the ledger without the key.
            return null;
        }
    }

    private AuditReport Audit(ParallelAudit audit, CancellationToken cancellation)
    {
        using ILedgerReader ledger = open();
        AuditReport report = Audit(audit, ledger, cancellation);
        Note = note();

        // Named last: it says that something was changed, and everything above says what.
        string? whole = FaultOf(ledger, report.Count);
        return whole is null
            ? report
            : report with
            {
                Fault = report.Fault is { } first
                    ? first with { Explanation = $"{first.Explanation}; {whole}" }
                    : new AuditFault(VerificationText.NoBlock, AuditFaultKind.Unreadable, whole),
            };
    }

    private static string? FaultOf(ILedgerReader ledger, long count) => ledger.FindFault(count)
        ?? (count > 0 ? null : "all blocks are missing. A bank writes the first ones when it starts, so they were "
            + "lost, or no bank has run on this ledger yet");

    /// <summary>Audits the blocks, accounts and checkpoint, but not the files that hold them.</summary>
    internal static AuditReport Audit(ParallelAudit audit, ILedgerReader ledger, CancellationToken cancellation)
    {
        try
        {
            audit.Run(LedgerReplay.Records(ledger.Read), cancellation);
            LedgerReplay.CheckAccounts(audit.Ledger, ledger.ReadAccounts());
            return audit.Ledger.Finish(ledger.ReadCheckpoint());
        }
        catch (IntegrityException broken)
        {
            audit.Ledger.Fail(broken.Index, AuditFaultKind.Unreadable, broken.Message);
            return audit.Ledger.Finish(null);
        }
    }
}
