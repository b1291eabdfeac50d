using Blockchain.Core;
using Blockchain.Core.Bytes;
using Blockchain.Core.Ledger;
using Blockchain.Hosting.Sqlite;
using Blockchain.Infrastructure.Files;
using Microsoft.Data.Sqlite;
using SQLitePCL;

namespace Blockchain.Bank.Store;

/// <summary>The tables of ledger.db, and how they are read; FORMAT.md describes them. `verify` and `export` read the
/// ledger of a stopped bank with it, and <see cref="SqliteLedgerStore"/> that of a running one.</summary>
public sealed class SqliteLedger : ILedgerReader
{
    /// <summary>The store format of a ledger whose blocks do not all have format 2.</summary>
    internal const long MixedFormat = 3;

    /// <summary>The store format of a ledger with blocks of format 4.</summary>
    internal const long MandateFormat = 4;

    /// <summary>The store format of a ledger that has had a policy of version 2.</summary>
    internal const long ExtendedPolicyFormat = 5;

    /// <summary>The store format of a ledger with blocks of format 5.</summary>
    internal const long ClaimFormat = 6;

    private const long Format = 2;
    private const int MinBlockBytes = 20;
    private const int NoCheckpointOnClose = 1006;
    private readonly LedgerFolder _folder;
    private readonly SqliteConnection _connection;
    private readonly Lazy<string?> _sealFault;
    private readonly bool _readsLog;

    private SqliteLedger(LedgerFolder folder, string source, SqliteOpenMode mode)
    {
        _folder = folder;
        FolderOwner.PrepareDatabase(folder.Database, isWritten: mode == SqliteOpenMode.ReadWriteCreate);
        _readsLog = mode != SqliteOpenMode.ReadOnly;
        _sealFault = new(() => File.Exists(folder.Seal) ? LedgerSeal.FindFault(folder) : null);
        if (mode == SqliteOpenMode.ReadWrite)
        {
            // Once SQLite has locked the file, opening it again fails on macOS, and closing it drops the lock.
            _ = _sealFault.Value;
        }

        _connection = new SqliteConnection(
            new SqliteConnectionStringBuilder { DataSource = source, Mode = mode, Pooling = false }.ToString());
        try
        {
            Guard(_connection.Open);

            // What is only read, or has failed, stays as it is: closing moves nothing from the log into the database.
            raw.sqlite3_db_config(_connection.Handle, NoCheckpointOnClose, 1, out _);
            Execute("PRAGMA trusted_schema=0");
            Execute("PRAGMA locking_mode=EXCLUSIVE");
            if (HasTables)
            {
                CheckFormat();
            }
        }
        catch
        {
            _connection.Dispose();
            throw;
        }
    }

    /// <summary>Number of blocks, if none is missing.</summary>
    internal long Count => (long)Scalar("SELECT coalesce(max(idx) + 1, 0) FROM ledger")!;

    private bool HasTables => Scalar("SELECT count(*) FROM sqlite_schema") is not 0L;

    /// <summary>Opens the ledger of a bank that does not run, and changes nothing in its folder.</summary>
    /// <exception cref="StoreFaultException">There is none, it cannot be read, or a bank runs on it.</exception>
    /// <exception cref="IntegrityException">It was lost, or the file is no ledger.</exception>
    public static SqliteLedger OpenStopped(LedgerFolder folder)
    {
        folder.EnsureUnused();

        // SQLite makes a log beside a ledger that has none, unless it is told that nobody changes the file.
        string unchanged = SqliteUri.Immutable(folder.Database);
        return LedgerFolder.IsWritten(folder.Log) && !OrphanedLog.IsBeside(folder.Database)
            ? new SqliteLedger(folder, folder.Database, SqliteOpenMode.ReadWrite)
            : new SqliteLedger(folder, unchanged, SqliteOpenMode.ReadOnly);
    }

    /// <inheritdoc/>
    public IReadOnlyList<StoredRow> Read(long from, int count)
    {
        ArgumentOutOfRangeException.ThrowIfNegative(from);
        ArgumentOutOfRangeException.ThrowIfNegative(count);
        List<StoredRow> rows = [];
        try
        {
            string page = $"SELECT idx, block, hash FROM ledger WHERE idx >= {from} ORDER BY idx LIMIT {count}";
            Query(page, row => rows.Add(ReadRow(row)), from);
        }
        catch (IntegrityException) when (rows.Count > 0)
        {
            // Who asks for the next block is told what is wrong with it.
        }

        return rows;
    }

    /// <inheritdoc/>
    public IReadOnlyList<StoredAccount> ReadAccounts()
    {
        List<StoredAccount> accounts = [];
        Query("SELECT id, name, public_key, balance FROM accounts ORDER BY id", row =>
        {
            long id = row.GetInt64(0);
            if (!PublicKey.TryRead(row.GetFieldValue<byte[]>(2), out PublicKey key) || id is < 1 or > int.MaxValue)
            {
                throw new IntegrityException(-1, $"the row of account {accounts.Count + 1} is malformed");
            }

            accounts.Add(new StoredAccount((int)id, row.GetString(1), key, new Money(row.GetInt64(3))));
        });
        return accounts;
    }

    /// <inheritdoc/>
    public Checkpoint? ReadCheckpoint() =>
        ReadMeta("checkpoint") is { } stored ? StoredCheckpoint.Read(stored as byte[]) : null;

    /// <inheritdoc/>
    public string? ReadPolicy() => ReadMeta("policy")?.ToString();

    /// <inheritdoc/>
    public string? FindFault(long count) =>
        _readsLog && DamagedLog.Find(_folder.Database) is { } log ? Explain(log)
        : count == 0 && File.Exists(_folder.Key) ? _folder.Loss
        : File.Exists(_folder.Seal) ? _sealFault.Value
        : !File.Exists(_folder.Log) ? "blocks may be missing at the end: neither ledger.seal nor ledger.db-wal is "
            + "present. Copy the whole folder of the stopped bank to a new place"
        : FindStructureFault() ?? LegacyMark.FindLoss(_folder, this);

    /// <summary>What SQLite finds wrong with tables, trees and indexes, in words; null for nothing.</summary>
    public string? FindStructureFault()
    {
        try
        {
            string? found = Scalar("PRAGMA integrity_check(1)") as string;
            return found == "ok" ? null : $"ledger.db failed its integrity check: {found?.ReplaceLineEndings(" ")}";
        }
        catch (IntegrityException broken)
        {
            return broken.Message;
        }
    }

    /// <inheritdoc/>
    public void Dispose() => _connection.Dispose();

    /// <summary>Opens the ledger of a bank that starts. Nothing is written before its tables are made.</summary>
    internal static SqliteLedger Open(LedgerFolder folder) =>
        new(folder, folder.Database, SqliteOpenMode.ReadWriteCreate);

    /// <summary>What a damaged log may have cost, and how the bank can go on.</summary>
    internal static string Explain(DamagedLog log) =>
        $"{log.Description}. They may contain confirmed payments and deposits, suspensions, revocations and closed "
            + "admission. Leave the log in place. If you have a backup, run 'blockchain verify' on it and this folder "
            + "together, and restore the backup if it has more blocks. Otherwise, to continue from the last intact "
            + $"commit, {StorageAdvice.StartRestored}. {StorageAdvice.RecoveryLimit}";

    /// <summary>Makes the tables, if there are none.</summary>
    internal void MakeTables()
    {
        if (HasTables)
        {
            return;
        }

        Execute($"""
            BEGIN IMMEDIATE;
            CREATE TABLE ledger (idx INTEGER PRIMARY KEY, block BLOB NOT NULL, hash BLOB NOT NULL);
            CREATE TABLE accounts (
                id INTEGER PRIMARY KEY, name TEXT NOT NULL, public_key BLOB NOT NULL, balance INTEGER NOT NULL);
            CREATE TABLE meta (name TEXT PRIMARY KEY, value NOT NULL);
            INSERT INTO meta VALUES ('format', {Format}), ('program', '{ProgramVersion.Current.Release}');
            COMMIT;
            """);
    }

    internal SQLitePCL.sqlite3 Handle => _connection.Handle!;

    internal object? ReadMeta(string name) => Scalar($"SELECT value FROM meta WHERE name = '{name}'");

    internal SqliteCommand Command(string text)
    {
        SqliteCommand command = _connection.CreateCommand();
        command.CommandText = text;
        return command;
    }

    internal object? Scalar(string text)
    {
        object? value = null;
        Guard(() =>
        {
            using SqliteCommand command = Command(text);
            value = command.ExecuteScalar();
        });
        return value;
    }

    internal void Execute(string text) => Guard(() =>
    {
        using SqliteCommand command = Command(text);
        command.ExecuteNonQuery();
    });

    /// <summary>Runs what uses SQLite and says in words what goes wrong.</summary>
    /// <param name="index">Index of the block that is read; -1 where it is none.</param>
    internal void Guard(Action use, long index = -1)
    {
        try
        {
            use();
        }
        catch (SqliteException fault)
        {
            throw SqliteFaults.Explain(fault, _folder.Database, index);
        }
        catch (Exception fault) when (fault is InvalidCastException or InvalidOperationException
            and not ObjectDisposedException)
        {
            // A value that is not of its column's kind: no program wrote that.
            throw new IntegrityException(index, $"a value in ledger.db has the wrong type: {fault.Message}");
        }
    }

    private static StoredRow ReadRow(SqliteDataReader row)
    {
        (long index, byte[] block, byte[] hash) =
            (row.GetInt64(0), row.GetFieldValue<byte[]>(1), row.GetFieldValue<byte[]>(2));
        return block.Length >= MinBlockBytes && hash.Length == Hash.Size
            ? new StoredRow(index, block, new Hash(hash))
            : throw new IntegrityException(index, "its row does not hold a block and a hash");
    }

    private void CheckFormat()
    {
        object? format = ReadMeta("format");
        if (format is not (long and > 0))
        {
            throw new IntegrityException(-1, "ledger.db has an invalid format version");
        }

        if (format is > ClaimFormat)
        {
            string writer = ReadMeta("program") is string program ? $", version {program}" : string.Empty;
            throw StoreFaults.Newer(_folder.Database, $"format {format}{writer}");
        }
    }

    private void Query(string text, Action<SqliteDataReader> take, long index = -1) => Guard(
        () =>
        {
            using SqliteCommand command = Command(text);
            using SqliteDataReader reader = command.ExecuteReader();
            while (reader.Read())
            {
                take(reader);
            }
        },
        index);
}
