using Blockchain.Bank.Store;
using Blockchain.Client.Files;
using Blockchain.Client.Receipts;
using Blockchain.Core.Audit;
using Blockchain.Core.Ledger;
using Blockchain.Hosting.Commands.Settings;
using Blockchain.Infrastructure;
using Blockchain.Infrastructure.Audit;
using Blockchain.Infrastructure.Files;
using Blockchain.Infrastructure.Keys;

namespace Blockchain.Cli.Ledgers;

/// <summary>A backup of a bank or client. Its audit decides whether it is usable, for <c>verify</c> and
/// <c>restore</c> alike.</summary>
internal sealed class BackupSource(string title, string path) : LedgerSource(title)
{
    public const string OfClient = "client backup";

    private readonly LedgerFolder _folder = new(path);
    private BackupManifest? _manifest;
    private bool _isIntact;

    /// <inheritdoc/>
    public override string Kind => _manifest?.Client is null ? "bank" : OfClient;

    /// <inheritdoc/>
    internal override DateTimeOffset? BackupTime => Manifest.Created;

    private BackupManifest Manifest => _manifest ??= BackupManifest.Read(path);

    /// <summary>Whether <c>backup</c> wrote a folder, completely or not. A copy of one is a data folder once a bank
    /// or client has run in it.</summary>
    public static bool IsOne(string folder) =>
        (Has(folder, BackupManifest.FileName) || Has(folder, BackupManifest.ClaimName))
            && !File.Exists(AdminCredential.PathIn(new LedgerFolder(folder)))
            && !File.Exists(ClientFolder.ChainPath(folder));

    /// <summary>Whether a folder is a backup in all but its manifest: it has a key and only files that a backup has,
    /// so no process has ever locked it, and it is not where a bank or client would run.</summary>
    public static bool LacksManifest(string folder)
    {
        LedgerFolder bank = new(folder);
        string[] ofBank =
            [bank.Database, bank.Seal, bank.Key, bank.Invitation, Path.Combine(folder, DataFolders.Downloads)];
        string[] files = File.Exists(bank.Key) && File.Exists(bank.Seal) ? ofBank
            : Has(folder, BackupContents.ClientKey)
                ? [.. BackupContents.ClientFiles.Select(file => Path.Combine(folder, file))]
            : [];
        return files.Length > 0 && new DirectoryInfo(folder) is not ({ Name: "bank" } or { Parent.Name: "clients" })
            && Directory.GetFileSystemEntries(folder).All(files.Contains);
    }

    /// <summary>Audits a bank's ledger, and checks its policy and key.</summary>
    public static async Task<AuditReport> AuditBankAsync(
        LedgerFolder backup, ParallelAudit audit, CancellationToken cancel)
    {
        AuditReport report = await StoredLedgerSource.Of(backup.Path, backup).AuditAsync(audit, cancel);
        report = report with { Fault = report.Fault ?? audit.Ledger.History.UnfinishedViewChange };
        if (!report.Holds)
        {
            return report;
        }

        using SqliteLedger ledger = SqliteLedger.OpenStopped(backup);
        StoredPolicy.Parse(ledger.ReadPolicy());
        using KeyPair keys = BankKeys.LoadOrCreate(backup, isNew: false);
        return keys.PublicKey == audit.Ledger.Ledger.BankKey
            ? report
            : throw new IntegrityException(-1, "bank.key is not the key of this ledger. Check --data and --store.");
    }

    /// <inheritdoc/>
    public override Task<LedgerSource> ResolveAsync(CancellationToken cancellation)
    {
        _ = Manifest;
        return Task.FromResult<LedgerSource>(this);
    }

    /// <summary>Throws unless a bank can be restored from the backup.</summary>
    public async Task<AuditReport> EnsureUsableAsync(CancellationToken cancellation)
    {
        Manifest.EnsureOwner(client: null, path);
        AuditReport report = await AuditAsync(new ParallelAudit(), cancellation);
        return report.Fault is { } fault ? throw new IntegrityException(fault.Index, fault.Explanation) : report;
    }

    /// <inheritdoc/>
    public override async Task<AuditReport> AuditAsync(ParallelAudit audit, CancellationToken cancellation)
    {
        if (Manifest.FindChange(path) is { } change)
        {
            return await ExplainAsync(change, audit, cancellation);
        }

        _isIntact = true;
        if (Manifest.Client is not { } name)
        {
            return await AuditBankAsync(_folder, audit, cancellation);
        }

        BankKey = BackupContents.CheckClient(path).BankKey;
        Finding = $"the key and identity of {name}";
        return Empty(null);
    }

    /// <inheritdoc/>
    public override IAsyncEnumerable<RawBlock> ReadAsync(Action<AuditFault> fault, CancellationToken cancellation) =>
        IntactLedger().ReadAsync(fault, cancellation);

    /// <inheritdoc/>
    public override Task<Checkpoint?> ReadCheckpointAsync(long? block, CancellationToken cancellation) =>
        IntactLedger().ReadCheckpointAsync(block, cancellation);

    /// <inheritdoc/>
    internal override Task<Checkpoint?> RequestCheckpointAsync(long block, CancellationToken cancellation) =>
        IntactLedger().RequestCheckpointAsync(block, cancellation);

    internal override Task<bool> HasForkAsync(CancellationToken cancellation) =>
        Manifest.Client is null ? IntactLedger().HasForkAsync(cancellation) : Task.FromResult(false);

    private static bool Has(string folder, string file) => File.Exists(Path.Combine(folder, file));

    private static AuditReport Empty(AuditFault? fault) => new(0, default, 0, 0, Money.Zero, 0, null, fault);

    // If it is the ledger that has changed, its audit names the block.
    private async Task<AuditReport> ExplainAsync(string change, ParallelAudit audit, CancellationToken cancellation)
    {
        AuditFault fault = new(VerificationText.NoBlock, AuditFaultKind.Unreadable, change);
        try
        {
            AuditReport report = await StoredLedgerSource.Of(Title, _folder).AuditAsync(audit, cancellation);
            return report.Fault is { Index: not VerificationText.NoBlock } ? report : report with { Fault = fault };
        }
        catch (Exception unreadable) when (unreadable is IntegrityException or StoreFaultException)
        {
            return Empty(fault);
        }
    }

    private StoredLedgerSource IntactLedger()
    {
        if (Manifest.Client is { } name)
        {
            throw new CliException(ExitCode.Failed, $"{Title} is a backup of the key of {name}. It holds no ledger.");
        }

        if (!_isIntact && Manifest.FindChange(path) is { } change)
        {
            throw new IntegrityException(-1, change);
        }

        _isIntact = true;
        return StoredLedgerSource.Of(Title, _folder);
    }
}
