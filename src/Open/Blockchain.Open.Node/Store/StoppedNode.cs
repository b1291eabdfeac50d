using Blockchain.Core.Bytes;
using Blockchain.Hosting.Sqlite;
using Blockchain.Infrastructure.Files;
using Blockchain.Open.Core.Chain;
using Blockchain.Open.Core.Proof;
using Microsoft.Data.Sqlite;
using SQLitePCL;

namespace Blockchain.Open.Node.Store;

/// <summary>The chain of a node that does not run, as it is stored. Nothing in its folder is changed.</summary>
public sealed class StoppedNode : IDisposable
{
    private const int NoCheckpointOnClose = 1006;
    private readonly string _path;
    private readonly SqliteConnection _connection;
    private readonly NodeTables _tables;
    private readonly Lazy<string?> _sealFault;
    private readonly bool _hasLog;

    private StoppedNode(string path, bool hasLog)
    {
        (_path, _hasLog) = (path, hasLog);
        string seal = NodeStore.SealOf(path);
        _sealFault = new(() => File.Exists(seal) ? FileSeal.FindFault(path, seal) : null);
        if (hasLog)
        {
            // Once SQLite has locked the file, opening it again fails on macOS, and closing it drops the lock.
            _ = _sealFault.Value;
        }

        // SQLite makes a log beside a database that has none, unless it is told that nobody changes the file.
        _connection = new SqliteConnection(new SqliteConnectionStringBuilder
        {
            DataSource = hasLog ? path : SqliteUri.Immutable(path),
            Mode = hasLog ? SqliteOpenMode.ReadWrite : SqliteOpenMode.ReadOnly,
            Pooling = false,
        }.ToString());
        _tables = new NodeTables(_connection);
    }

    /// <summary>Whether a folder is that of a node.</summary>
    public static bool IsOne(string folder) => File.Exists(Path.Combine(folder, NodeStore.FileName));

    /// <summary>Opens the folder of a node.</summary>
    /// <exception cref="StoreFaultException">The node runs, or its folder cannot be read.</exception>
    /// <exception cref="IntegrityException">The database is none.</exception>
    public static StoppedNode Open(string folder)
    {
        if (FolderLock.IsHeld(folder))
        {
            throw new StoreFaultException(
                $"the data folder {folder} is in use by a running node. Stop it, or give its address instead.");
        }

        string path = Path.Combine(folder, NodeStore.FileName);
        FolderOwner.PrepareDatabase(path, isWritten: false);
        bool hasLog = new FileInfo(path + "-wal") is { Exists: true, Length: > 0 };
        StoppedNode node = new(path, hasLog && !OrphanedLog.IsBeside(path));
        try
        {
            node.Guard(() =>
            {
                node._connection.Open();
                raw.sqlite3_db_config(node._connection.Handle, NoCheckpointOnClose, 1, out _);
                node.Scalar("PRAGMA trusted_schema=0");
                node.Scalar("PRAGMA locking_mode=EXCLUSIVE");
                return NodeStore.CheckFormat(node._connection, path);
            });
            return node;
        }
        catch
        {
            node.Dispose();
            throw;
        }
    }

    /// <summary>The network that a stopped node's database holds; null if it cannot be identified.</summary>
    public static NetworkParameters? FindNetwork(string folder)
    {
        try
        {
            using StoppedNode? node = IsOne(folder) ? Open(folder) : null;
            return node is null ? null : Genesis.Read(node.Guard(node.ReadFirst));
        }
        catch (Exception fault) when (fault is StoreFaultException or IntegrityException)
        {
            // Opening the store reports the cause, and refuses any other network.
            return null;
        }
    }

    /// <summary>The blocks of the best chain from the first one on.</summary>
    /// <exception cref="IntegrityException">A block cannot be read; says at which height.</exception>
    public IEnumerable<Block> Read()
    {
        Block first = Guard(ReadFirst);
        yield return first;
        BlockNode? tip = Guard(() => FindTip(first));
        BlockHash[] hashes = new BlockHash[tip.Height + 1];
        for (; tip is not null; tip = tip.Parent)
        {
            hashes[tip.Height] = tip.Hash;
        }

        for (int height = 1; height < hashes.Length; height++)
        {
            yield return Guard(
                () => _tables.Find(hashes[height])
                    ?? throw new IntegrityException(height, $"its header is in {_path}, but its body is missing"),
                height);
        }
    }

    /// <summary>What is wrong with the database as a whole, in words; null for nothing.</summary>
    public string? FindFault()
    {
        if (_hasLog && DamagedLog.Find(_path) is { } log)
        {
            return $"{log.Description}. Leave the log in place, and start the node. {NodeStore.AfterDamagedLog}";
        }

        return File.Exists(NodeStore.SealOf(_path)) ? _sealFault.Value
            : Guard(() => Scalar("PRAGMA integrity_check(1)") as string) is var found and not "ok"
                ? $"{NodeStore.FileName} failed its integrity check: {found?.ReplaceLineEndings(" ")}"
            : null;
    }

    /// <inheritdoc/>
    public void Dispose()
    {
        _tables.Dispose();
        _connection.Dispose();
    }

    private Block ReadFirst()
    {
        byte[]? stored = _tables.ReadMeta(NodeTables.FirstBlock);
        try
        {
            return stored is null ? RecoverFirst() : Block.Decode(stored);
        }
        catch (FormatFaultException fault)
        {
            throw new IntegrityException(0, $"cannot decode the stored genesis block: {fault.Message}");
        }
    }

    private Block RecoverFirst()
    {
        byte[] hash = _tables.ReadMeta(NodeTables.Network) ?? [];
        CompactTarget? startBits = _tables.ReadChain().Blocks
            .Where(block => NodeTables.Bytes(block.Header.Previous.Value).AsSpan().SequenceEqual(hash))
            .Select(block => (CompactTarget?)block.Header.Bits).FirstOrDefault();
        return LegacyGenesis.Find(hash, new FileInfo(_path).Directory!.Name, startBits)
            ?? throw new StoreFaultException(
                $"{_path} was written by an earlier version, which did not store the network's name and parameters. "
                    + "Start the node once with its original options, then stop it.");
    }

    /// <summary>Of all blocks whose predecessors are here the one with the most work behind it.</summary>
    private BlockNode FindTip(Block first)
    {
        NetworkParameters parameters = Genesis.Read(first)
            ?? throw new IntegrityException(0, "the first block is not a valid genesis block");
        BlockTree tree = new(parameters);
        ILookup<BlockHash, Header> children =
            _tables.ReadChain().Blocks.ToLookup(block => block.Header.Previous, block => block.Header);
        Queue<BlockNode> parents = new([tree.GenesisNode]);
        while (parents.TryDequeue(out BlockNode? parent))
        {
            foreach (Header header in children[parent.Hash])
            {
                BlockFault fault = tree.TryRestore(header, out BlockNode? node);
                parents.Enqueue(fault == BlockFault.None ? node! : throw new IntegrityException(
                    parent.Height + 1, $"the header of block {header.ComputeHash()} is wrong: {fault.Describe()}"));
            }
        }

        return tree.BestHeader;
    }

    private object? Scalar(string text)
    {
        using SqliteCommand command = _connection.CreateCommand();
        command.CommandText = text;
        return command.ExecuteScalar();
    }

    private T Guard<T>(Func<T> read, int height = -1)
    {
        try
        {
            return read();
        }
        catch (Exception fault) when (fault is SqliteException or IntegrityException { Index: < 0 })
        {
            Exception explained = NodeStore.Explain(fault, _path);
            throw explained is IntegrityException ? new IntegrityException(height, explained.Message) : explained;
        }
        catch (Exception fault) when (fault is InvalidCastException or InvalidOperationException
            and not ObjectDisposedException)
        {
            // A value that is not of its column's kind: no program wrote that.
            throw new IntegrityException(height, $"a value in {_path} has the wrong type: {fault.Message}");
        }
    }
}
