using Blockchain.Bank.Postgres;
using Blockchain.Bank.Store;
using Blockchain.Client.Backup;
using Blockchain.Infrastructure;
using Blockchain.Infrastructure.Files;
using Npgsql;

namespace Blockchain.Cli.Operations;

/// <summary>Opens the store that a restore writes to, and marks the bank's folder until the restore has finished.
/// The store must be empty, or hold the start of the backup from an interrupted restore. No block is ever deleted.
/// </summary>
internal static class RestoreTarget
{
    /// <param name="store">PostgreSQL for the ledger; null for the folder.</param>
    /// <exception cref="CliException">The target holds other blocks.</exception>
    public static async Task<ILedgerStore> OpenAsync(
        LedgerFolder bank, PostgresAddress? store, ILedgerReader backup, CancellationToken cancel)
    {
        bool isRepeat = File.Exists(bank.RestoreMarker);
        if ((!isRepeat || store is not null) && bank.FindData() is { } existing)
        {
            throw BackupFolder.WouldOverwrite(existing, StorageAdvice.MoveBank(bank.Path));
        }

        // Taking a database may be refused or wait long, and leaves nothing that looks like a ledger. Opening SQLite
        // creates ledger.db, so there the marker comes first.
        ILedgerStore? target = store is null ? null : await TakeAsync(store, isRepeat ? backup : null, cancel);
        try
        {
            FolderOwner.CreateFolder(bank.Path);
            DurableFile.Replace(bank.RestoreMarker, []);

            // Whatever the log of an interrupted restore has lost is copied from the backup again.
            target ??= SqliteLedgerStore.Open(bank, isBackup: isRepeat);
            if (!isRepeat && target.Count > 0)
            {
                Finish(bank);
                throw new CliException(ExitCode.Failed, "a bank has started on the target. Stop it and try again.");
            }

            EnsureStartOf(backup, target.Count, target.Read, store?.ToString() ?? bank.Path);
            return target;
        }
        catch
        {
            target?.Dispose();
            throw;
        }
    }

    /// <summary>Lets a bank start in the folder.</summary>
    public static void Finish(LedgerFolder bank)
    {
        FolderOwner.Delete(bank.RestoreMarker);
        DurableFile.FlushFolder(bank.Path);
    }

    private static void EnsureStartOf(
        ILedgerReader backup, long count, Func<long, int, IReadOnlyList<StoredRow>> read, string target)
    {
        if (count > 0 && !(backup.Read(count - 1, 1) is [var expected] && read(count - 1, 1) is [var last]
            && last.Hash == expected.Hash))
        {
            throw new CliException(
                ExitCode.Failed,
                $"{target} holds blocks that this backup lacks: the interrupted restore used another backup. Repeat "
                    + "it with that one, or restore to an empty folder or database.");
        }
    }

    /// <param name="resumed">The backup, if a restore is being repeated.</param>
    private static async Task<ILedgerStore> TakeAsync(
        PostgresAddress store, ILedgerReader? resumed, CancellationToken cancel)
    {
        store.EnsureRoomToRead();

        // Checked before taking the ledger, which would wait for an active bank and then change its term.
        using (PostgresLedger? ledger = OpenIfPresent(store))
        {
            if (ledger is { Count: > 0 and var count })
            {
                EnsureStartOf(resumed ?? throw Occupied(store), count, ledger.Read, store.ToString());
            }
        }

        PostgresStandby standby = new(
            store, "blockchain restore", static _ => { },
            static what => Console.Error.WriteLine($"{CliException.Prefix}restore {what}"));
        return await standby.TakeAsync(isBackup: true, cancel);
    }

    private static CliException Occupied(PostgresAddress store) => new(
        ExitCode.Failed,
        $"{store} holds a ledger, and restore never overwrites data. Name another database or Search Path.");

    private static PostgresLedger? OpenIfPresent(PostgresAddress store)
    {
        try
        {
            return PostgresLedger.Open(store);
        }
        catch (StoreFaultException fault) when (fault.InnerException is PostgresException
        { SqlState: PostgresErrorCodes.UndefinedTable or PostgresErrorCodes.InvalidSchemaName })
        {
            return null;
        }
    }
}
