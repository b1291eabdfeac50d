using Blockchain.Core.Bytes;
using Blockchain.Hosting.Sqlite;
using Blockchain.Infrastructure.Files;
using Blockchain.Open.Core.Chain;
using Blockchain.Open.Core.Proof;
using Blockchain.Open.Core.Transactions;
using Microsoft.Data.Sqlite;
using SQLitePCL;

namespace Blockchain.Open.Node.Store;

/// <summary>A node's store in SQLite: write-ahead log, synchronous=FULL (a commit is on disk when it returns), and a
/// lock file.</summary>
public sealed class NodeStore : INodeStore
{
    /// <summary>Name of the database in the node's folder.</summary>
    public const string FileName = "node.db";

    /// <summary>Name of its seal, there only while the node is stopped after a clean stop.</summary>
    public const string SealName = "node.seal";

    /// <summary>What a start does about a damaged log.</summary>
    internal const string AfterDamagedLog = "If the intact commits fit its database, the node continues from them and "
        + "downloads what its peers have. Newer blocks and pending transactions that no other node has are lost.";

    private const int Format = 1;
    private const int NoCheckpointOnClose = 1006;
    private readonly Lock _gate = new();
    private readonly string _path;
    private readonly FolderLock _hold;
    private readonly SqliteConnection _connection;
    private readonly NodeTables _tables;
    private readonly OpenFileGuard _files = new("Then restart the node, which downloads what its peers have.");
    private readonly long _blocksAtStart;
    private readonly long _pendingAtStart;
    private StoreFaultException? _fault;
    private bool _closed;

    private NodeStore(string path, FolderLock hold, SqliteConnection connection)
    {
        _path = path;
        _hold = hold;
        _connection = connection;
        (_blocksAtStart, _pendingAtStart) = (CountRows("blocks"), CountRows("pending"));
        _tables = new NodeTables(connection);
        _files.Watch(path);
        _files.WatchLogOf(path, Query, HasEveryRow);
    }

    /// <summary>Opens the store of a folder, or makes it.</summary>
    /// <param name="folder">The node's data folder.</param>
    /// <param name="first">First block of the network that the node is on.</param>
    /// <exception cref="StoreFaultException">The folder cannot be used, or belongs to another network.</exception>
    /// <exception cref="IntegrityException">The database is none, or not of this program.</exception>
    public static NodeStore Open(string folder, Block first)
    {
        FolderLock hold = FolderLock.Take(folder);
        SqliteConnection? connection = null;
        try
        {
            string path = Path.Combine(folder, FileName);
            OrphanedLog.SetAside(path);
            FolderOwner.PrepareDatabase(path, isWritten: true);
            DamagedLog? damaged = DamagedLog.Find(path);
            damaged?.KeepAndWarn(AfterDamagedLog);
            connection = new SqliteConnection(new SqliteConnectionStringBuilder
            {
                DataSource = path,
                Pooling = false,
            }.ToString());
            Prepare(connection, path, isLogDamaged: damaged is not null);
            NodeStore store = new(path, hold, connection);
            store.Claim(first, folder);
            return store;
        }
        catch
        {
            connection?.Dispose();
            hold.Dispose();
            throw;
        }
    }

    /// <inheritdoc/>
    public StoredChain ReadChain() => Guard(_tables.ReadChain);

    /// <inheritdoc/>
    public IReadOnlyList<Transaction> ReadTransactions() => Guard(_tables.ReadTransactions);

    /// <inheritdoc/>
    public IReadOnlyList<string> ReadPeers() => Guard(_tables.ReadPeers);

    /// <inheritdoc/>
    public Block? Find(BlockHash hash) => Guard(() => _tables.Find(hash));

    /// <inheritdoc/>
    public void Commit(IReadOnlyList<StoreChange> changes)
    {
        lock (_gate)
        {
            ThrowIfUnusable();
            try
            {
                _tables.Commit(changes);
            }
            catch (SqliteException fault)
            {
                Exception explained = Explain(fault, _path);
                _fault = explained as StoreFaultException ?? new StoreFaultException(explained.Message, explained);
                throw _fault;
            }

            CheckFiles();
        }
    }

    /// <inheritdoc/>
    public void Close()
    {
        lock (_gate)
        {
            if (_closed)
            {
                return;
            }

            ThrowIfUnusable();
            try
            {
                CheckFiles();
                Query("PRAGMA wal_checkpoint(TRUNCATE)");
                Release(isClean: true);
            }
            finally
            {
                Release(isClean: false);
            }
        }
    }

    /// <inheritdoc/>
    public void Dispose()
    {
        lock (_gate)
        {
            Release(isClean: false);
        }
    }

    /// <summary>Lets the next <see cref="Open"/> claim a store without blocks for another network.</summary>
    /// <returns>The pending transactions that this discards. Only messages are valid on every network.</returns>
    public TransactionId[] ForgetNetwork()
    {
        TransactionId[] discarded =
            [.. ReadTransactions().Where(each => each is not Transaction.Message).Select(each => each.Id)];
        Commit([.. discarded.Select(id => new StoreChange.DropTransaction(id))]);
        Explain(_path, () => Execute(_connection, "DELETE FROM meta"));
        return discarded;
    }

    /// <summary>Returns the format of a database. Before 0.4.0 it is 0, with the same tables as format 1.</summary>
    /// <exception cref="StoreFaultException">A later release wrote it.</exception>
    internal static long CheckFormat(SqliteConnection connection, string path)
    {
        using SqliteCommand command = connection.CreateCommand();
        command.CommandText = "PRAGMA user_version";
        long format = (long)command.ExecuteScalar()!;
        if (format > Format)
        {
            raw.sqlite3_db_config(connection.Handle, NoCheckpointOnClose, 1, out _);
            throw StoreFaults.Newer(path, $"format {format}");
        }

        return format;
    }

    private static void Prepare(SqliteConnection connection, string path, bool isLogDamaged) => Explain(path, () =>
    {
        connection.Open();
        Execute(connection, "PRAGMA locking_mode=EXCLUSIVE");
        if (isLogDamaged)
        {
            CheckRecovery(connection);
        }

        CheckFormat(connection, path);
        FolderOwner.Delete(SealOf(path));
        Execute(connection, "PRAGMA journal_mode=WAL");
        Execute(connection, "PRAGMA synchronous=FULL");
        Execute(connection, "PRAGMA fullfsync=1");
        Execute(connection, "PRAGMA trusted_schema=0");
        using SqliteCommand count = connection.CreateCommand();
        count.CommandText = "SELECT count(*) FROM sqlite_master";
        if (count.ExecuteScalar() is 0L)
        {
            Execute(connection, $"BEGIN IMMEDIATE; {NodeTables.Create} PRAGMA user_version={Format}; COMMIT;");
        }

        // A killed node may leave commits that no flush has covered. What is read from here on is told to others, so it
        // is flushed first: moving the log into the database does that.
        Execute(connection, "PRAGMA wal_checkpoint(TRUNCATE)");
    });

    // If a checkpoint had already copied the lost commits, the intact ones put older pages over a newer database.
    private static void CheckRecovery(SqliteConnection connection)
    {
        raw.sqlite3_db_config(connection.Handle, NoCheckpointOnClose, 1, out _);
        using SqliteCommand check = new("PRAGMA integrity_check(1)", connection);
        if (check.ExecuteScalar() is not "ok")
        {
            throw new IntegrityException(-1, "it does not match the intact part of its write-ahead log");
        }

        raw.sqlite3_db_config(connection.Handle, NoCheckpointOnClose, 0, out _);
    }

    private static void Execute(SqliteConnection connection, string text)
    {
        using SqliteCommand command = connection.CreateCommand();
        command.CommandText = text;
        command.ExecuteNonQuery();
    }

    /// <summary>The seal of a database.</summary>
    internal static string SealOf(string path) => Path.Combine(Path.GetDirectoryName(path)!, SealName);

    private static void Explain(string path, Action access)
    {
        try
        {
            access();
        }
        catch (Exception fault) when (fault is SqliteException or IntegrityException)
        {
            throw Explain(fault, path);
        }
    }

    // Everything but what only this node has seen can be had from other nodes again, so there is a way out.
    internal static Exception Explain(Exception fault, string path)
    {
        Exception explained = fault is SqliteException raw ? SqliteFaults.Explain(raw, path, -1) : fault;
        return explained is IntegrityException
            ? new IntegrityException(
                -1,
                $"{path} is damaged: {explained.Message}. {StorageAdvice.MoveFile} once the node has stopped, and "
                    + "restart to download the chain again. Data that no other node has will be lost.")
            : explained;
    }

    private void Claim(Block first, string folder)
    {
        byte[] network = NodeTables.Bytes(first.Hash.Value);
        byte[]? stored = Guard(() => _tables.ReadMeta(NodeTables.Network));
        if (stored?.AsSpan().SequenceEqual(network) == false)
        {
            throw new StoreFaultException(
                $"{folder} holds the blocks of another network{DescribeStored(first)}. Specify that network and its "
                    + "consensus parameters, or another folder with --name or --data.");
        }

        Explain(_path, () =>
        {
            _tables.WriteMeta(NodeTables.Network, network);
            _tables.WriteMeta(NodeTables.FirstBlock, first.Canonical.ToArray());
        });
    }

    private string DescribeStored(Block first)
    {
        try
        {
            return Guard(() => _tables.ReadMeta(NodeTables.FirstBlock)) is { } stored
                && Genesis.Read(Block.Decode(stored)) is { } network
                ? $", '{(network.Name == Genesis.Read(first)?.Name ? Genesis.TextOf(network) : network.Name)}'"
                : string.Empty;
        }
        catch (FormatFaultException)
        {
            // An unreadable name is no reason to keep the fault back.
            return string.Empty;
        }
    }

    private T Guard<T>(Func<T> read)
    {
        lock (_gate)
        {
            ThrowIfUnusable();
            try
            {
                return read();
            }
            catch (Exception fault) when (fault is SqliteException or IntegrityException)
            {
                throw Explain(fault, _path);
            }
        }
    }

    private object? Query(string text)
    {
        object? value = null;
        using SqliteCommand command = new(text, _connection);
        Explain(_path, () => value = command.ExecuteScalar());
        return value;
    }

    private long CountRows(string table) => (long)Query($"SELECT count(*) FROM {table}")!;

    // An older database and the current log can pass SQLite's integrity check together.
    private bool HasEveryRow() => CountRows("blocks") == _blocksAtStart + _tables.BlocksAdded
        && CountRows("pending") == _pendingAtStart + _tables.PendingAdded;

    private void CheckFiles()
    {
        RecordFileFault();
        ThrowIfUnusable();
    }

    private void RecordFileFault()
    {
        if (_fault is not null)
        {
            return;
        }

        try
        {
            _files.Check();
        }
        catch (StoreFaultException fault)
        {
            _fault = fault;
        }
    }

    private void ThrowIfUnusable()
    {
        ObjectDisposedException.ThrowIf(_closed, this);
        if (_fault is not null)
        {
            throw new StoreFaultException(_fault.Message, _fault);
        }
    }

    private void Release(bool isClean)
    {
        if (_closed)
        {
            return;
        }

        _closed = true;
        RecordFileFault();
        if (_fault is not null)
        {
            // What failed once is left as it is: closing would try to write the log into the database.
            raw.sqlite3_db_config(_connection.Handle, NoCheckpointOnClose, 1, out _);
        }

        _tables.Dispose();
        _connection.Dispose();
        try
        {
            if (isClean)
            {
                FileSeal.Write(_path, SealOf(_path));
            }
        }
        finally
        {
            _hold.Dispose();
        }
    }
}
