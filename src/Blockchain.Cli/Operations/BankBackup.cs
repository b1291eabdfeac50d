using Blockchain.Bank.Admin;
using Blockchain.Bank.Contracts;
using Blockchain.Bank.Postgres;
using Blockchain.Bank.Store;
using Blockchain.Cli.Ledgers;
using Blockchain.Client.Backup;
using Blockchain.Client.Receipts;
using Blockchain.Core;
using Blockchain.Core.Audit;
using Blockchain.Core.Bytes;
using Blockchain.Core.Ledger;
using Blockchain.Core.Protocol;
using Blockchain.Hosting.Commands.Settings;
using Blockchain.Infrastructure;
using Blockchain.Infrastructure.Audit;
using Blockchain.Infrastructure.Files;
using Blockchain.Infrastructure.Http;

namespace Blockchain.Cli.Operations;

/// <summary>Backs up and restores a bank. Whatever the store, a backup has the layout of a stopped SQLite bank, so
/// <c>verify</c> and <c>export</c> read it, and it can be restored to either store.</summary>
internal static class BankBackup
{
    /// <summary>Backs up a running or stopped bank.</summary>
    /// <param name="store">A PostgreSQL ledger to read directly; null for the bank in the folder.</param>
    public static Task<BackupResult> CreateAsync(
        LedgerFolder bank, PostgresAddress? store, string path, CancellationToken cancel) =>
        CreateAsync(bank, path, target => ReadIntoAsync(target, bank, store, cancel), new ParallelAudit(), cancel);

    /// <summary>Backs up the bank that runs in this process.</summary>
    public static Task<BackupResult> CreateAsync(
        LedgerFolder bank, LiveLedger source, string path, ParallelAudit audit, CancellationToken cancel) =>
        CreateAsync(bank, path, target => Task.FromResult(Copy(source, target, source.Policy, cancel)), audit, cancel);

    /// <summary>The treasurer's columns and payers, which are beside a bank's folder.</summary>
    public static string PayersOf(LedgerFolder bank) =>
        Path.Combine(new DataFolders(Path.GetDirectoryName(bank.Path)!).Treasurer, DataFolders.Downloads);

    /// <summary>Their copy in a backup.</summary>
    public static string PayersIn(LedgerFolder backup) => Path.Combine(backup.Path, DataFolders.Downloads);

    /// <summary>Restores a backup to a place that has no ledger, or continues an interrupted restore. The bank will
    /// wait for the operator, and has a new general invitation.</summary>
    /// <param name="store">PostgreSQL for the ledger; null for the folder.</param>
    /// <param name="suspend">Names to suspend, besides those that the backup has suspended.</param>
    public static async Task<BackupResult> RestoreAsync(
        string path, LedgerFolder bank, PostgresAddress? store, CancellationToken cancel, string[]? suspend = null,
        bool closesAdmission = false)
    {
        LedgerFolder backup = new(path);
        AuditReport report = await new BackupSource(path, path).EnsureUsableAsync(cancel);
        bank.EnsureStopped();
        BackupFolder.EnsureSameOrAbsent(backup.Key, bank.Key, StorageAdvice.MoveBank(bank.Path));
        using ILedgerReader source = SqliteLedger.OpenStopped(backup);
        using ILedgerStore target = await RestoreTarget.OpenAsync(bank, store, source, cancel);

        // The wait is stored before the blocks and the key after them, so an interrupted restore cannot fork.
        BankPolicy policy = HeldPolicy(source, path);
        policy = policy with
        {
            Suspended = [.. policy.Suspended.Union(suspend ?? [], StringComparer.OrdinalIgnoreCase)],
            IsAdmissionOpen = policy.IsAdmissionOpen && !closesAdmission,
        };
        LedgerState ledger = Copy(source, target, policy, cancel);
        target.Close();
        RestorePayers(backup, bank);
        if (new Invitation(backup).Find() is { } old)
        {
            // It may have been replaced since, because it had leaked.
            new Invitation(bank).Replace(old);
        }

        BackupFolder.CopySecret(backup.Key, bank.Key);
        RestoreTarget.Finish(bank);
        string[] unclaimed =
            [.. ledger.Accounts.Where(each => each.IsManaged && !each.IsClosed).Select(each => each.Name)];
        string[] unknown = [.. policy.Suspended.Where(name => !ledger.HasName(name))];
        return ResultOf(store?.ToString() ?? bank.Path, report) with
        {
            Unclaimed = unclaimed is [] ? null : unclaimed,
            SuspendedUnknown = unknown is [] ? null : unknown,
        };
    }

    /// <summary>Copies only the ledger of a backup into an empty store. The backup stays unchanged, which it would
    /// not if it were opened as a store.</summary>
    public static async Task<AuditReport> CopyLedgerAsync(
        string path, Func<Task<ILedgerStore>> openTarget, CancellationToken cancel)
    {
        AuditReport report = await new BackupSource(path, path).EnsureUsableAsync(cancel);
        using ILedgerReader source = SqliteLedger.OpenStopped(new LedgerFolder(path));
        using ILedgerStore target = await openTarget();
        LedgerCopy.ThrowIfUsed(target);
        Copy(source, target, HeldPolicy(source, path), cancel);
        LedgerCopy.ReadBack(target, report.Count, report.Head);
        target.Close();
        return report;
    }

    private static Task<BackupResult> CreateAsync(
        LedgerFolder bank, string path, Func<ILedgerStore, Task> fill, ParallelAudit audit, CancellationToken cancel) =>
        BackupFolder.CreateAsync(path, async () =>
        {
            bank.EnsureNoInterruptedRestore();
            if (!File.Exists(bank.Key))
            {
                throw new CliException(ExitCode.Failed, $"there is no bank.key in {bank.Path}. Check --data.");
            }

            LedgerFolder backup = new(path);
            using (SqliteLedgerStore target = SqliteLedgerStore.Open(backup))
            {
                await fill(target);
                target.Close();
            }

            Array.ForEach(Directory.GetFiles(path, "lock*"), FolderOwner.Delete);
            BackupFolder.CopySecret(bank.Invitation, backup.Invitation);
            BackupFolder.CopySecret(bank.Key, backup.Key);
            BackupFolder.CopySecret(PayersOf(bank), PayersIn(backup));
            AuditReport report = await BackupSource.AuditBankAsync(backup, audit, cancel);
            return report.Fault is { } fault
                ? throw new IntegrityException(fault.Index, fault.Explanation)
                : ResultOf(path, report);
        });

    private static BankPolicy HeldPolicy(ILedgerReader backup, string path) =>
        StoredPolicy.Parse(backup.ReadPolicy()).WithHold(BackupManifest.Read(path).Created.ToUnixTimeMilliseconds());

    private static BackupResult ResultOf(string path, AuditReport report) =>
        new(path, null, report.Count, report.Head.ToString());

    private static async Task ReadIntoAsync(
        ILedgerStore target, LedgerFolder bank, PostgresAddress? store, CancellationToken cancel)
    {
        if (store is null && await TryDownloadAsync(target, bank, cancel))
        {
            return;
        }

        using ILedgerReader source = store is null ? SqliteLedger.OpenStopped(bank) : PostgresLedger.Open(store);
        BankPolicy policy = StoredPolicy.Parse(source.ReadPolicy());
        if (policy.IsRetired)
        {
            throw new CliException(
                ExitCode.Failed,
                "'blockchain copy' has moved this ledger to another store, so a backup of it would lack every later "
                    + "entry. Name that store with --store, or its folder with --data.");
        }

        Copy(source, target, policy, cancel);
    }

    private static async Task<bool> TryDownloadAsync(ILedgerStore target, LedgerFolder bank, CancellationToken cancel)
    {
        if (LedgerFolder.IsWritten(bank.Database) && !FolderLock.IsHeld(bank.Path))
        {
            return false;
        }

        return await RunningBank.CallAsync(
            bank, DownloadAsync, "For a ledger in PostgreSQL, name the database with --store.");

        // Blocks never change, so reading up to a checkpoint page by page gives a consistent snapshot.
        async Task<bool> DownloadAsync(IBankAdmin admin, Uri address)
        {
            SnapshotDto snapshot = await admin.GetSnapshotAsync(cancel);
            Checkpoint end = WireConvert.ToCheckpoint(snapshot.Checkpoint);
            StoredPolicy.Save(target, StoredPolicy.Parse(snapshot.Policy));
            using LedgerDownload download = LedgerDownload.FromBank(new ReadAccess(address));
            DownloadProgress progress = DownloadProgress.InTerminal("the ledger");
            LedgerState ledger = new();
            await foreach (IReadOnlyList<Block> page in download.ReadAllAsync(0, cancel))
            {
                Append(target, ledger, [.. page.Take((int)Math.Min(page.Count, end.Index + 1 - ledger.Count))]);
                if (ledger.Count > end.Index)
                {
                    target.Append(new LedgerBatch(target.Count, [], [], end));
                    return true;
                }

                progress.Report(ledger.Count, end.Index + 1);
            }

            throw MissingOrInvalid(ledger.Count);
        }
    }

    private static IntegrityException MissingOrInvalid(long index) =>
        new(index, "it is missing or invalid. Run verify on the ledger.");

    private static LedgerState Copy(
        ILedgerReader source, ILedgerStore target, BankPolicy policy, CancellationToken cancel)
    {
        StoredPolicy.Save(target, policy);
        LedgerState ledger = new();
        while (source.Read(ledger.Count, Limits.FetchBlocks) is { Count: > 0 } page)
        {
            cancel.ThrowIfCancellationRequested();
            Append(target, ledger, [.. page.Select(Decode)]);
            if (ledger.Head != page[^1].Hash)
            {
                throw new IntegrityException(-1, "the ledger's blocks do not match their hashes. Run verify on it.");
            }
        }

        if (source.FindFault(target.Count) is { } fault)
        {
            throw new IntegrityException(-1, fault);
        }

        target.Append(new LedgerBatch(target.Count, [], [], source.ReadCheckpoint()));
        return ledger;
    }

    private static Block Decode(StoredRow row) => RawBlocks.Decode(new RawBlock(row.Index, row.Bytes, row.Hash));

    private static void Append(ILedgerStore target, LedgerState ledger, IReadOnlyList<Block> blocks)
    {
        Hash[] hashes =
            [.. blocks.TakeWhile(block => ledger.TryAppend(block) == LedgerFault.None).Select(_ => ledger.Head)];
        if (blocks.Count == 0 || hashes.Length < blocks.Count)
        {
            throw MissingOrInvalid(ledger.Count);
        }

        // An interrupted restore has stored some of them already.
        int stored = (int)Math.Min(blocks.Count, target.Count - (ledger.Count - blocks.Count));
        if (stored < blocks.Count)
        {
            target.Append(new LedgerBatch(target.Count, [.. blocks.Skip(stored)], hashes[stored..], null));
        }
    }

    // Payers that have outlived the bank's folder are at least as new as the backup's, so they stay.
    private static void RestorePayers(LedgerFolder backup, LedgerFolder bank)
    {
        if (File.Exists(PayersIn(backup)))
        {
            FolderOwner.CreateFolder(Path.GetDirectoryName(PayersOf(bank))!);
            BackupFolder.CopySecret(PayersIn(backup), PayersOf(bank));
        }
    }
}
