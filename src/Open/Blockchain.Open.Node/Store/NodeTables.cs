using Blockchain.Core.Bytes;
using Blockchain.Infrastructure.Files;
using Blockchain.Open.Core.Chain;
using Blockchain.Open.Core.Node;
using Blockchain.Open.Core.Proof;
using Blockchain.Open.Core.Transactions;
using Microsoft.Data.Sqlite;

namespace Blockchain.Open.Node.Store;

/// <summary>The tables of a node's database and the statements on them, prepared once. One thread at a time.</summary>
internal sealed class NodeTables : IDisposable
{
    /// <summary>Makes the tables of a new database.</summary>
    public const string Create =
        """
        CREATE TABLE meta (name TEXT PRIMARY KEY, value BLOB NOT NULL) WITHOUT ROWID;
        CREATE TABLE blocks (
            arrival INTEGER PRIMARY KEY,
            hash BLOB NOT NULL UNIQUE,
            validated INTEGER NOT NULL,
            body BLOB NOT NULL);
        CREATE TABLE invalid (number INTEGER PRIMARY KEY AUTOINCREMENT, hash BLOB NOT NULL UNIQUE);
        CREATE TABLE pending (arrival INTEGER PRIMARY KEY AUTOINCREMENT, id BLOB NOT NULL UNIQUE, body BLOB NOT NULL);
        CREATE TABLE peers (address TEXT PRIMARY KEY) WITHOUT ROWID;
        """;

    /// <summary>The value that is the network's id.</summary>
    public const string Network = "network";

    /// <summary>The value that is the network's first block, which says its numbers.</summary>
    public const string FirstBlock = "genesis";

    private readonly SqliteConnection _connection;
    private readonly SqliteCommand _begin;
    private readonly SqliteCommand _commit;
    private readonly SqliteCommand _dropReplaced;
    private readonly SqliteCommand _putBlock;
    private readonly SqliteCommand _markValidated;
    private readonly SqliteCommand _dropBlock;
    private readonly SqliteCommand _markInvalid;
    private readonly SqliteCommand _trimInvalid;
    private readonly SqliteCommand _putTransaction;
    private readonly SqliteCommand _dropTransaction;
    private readonly SqliteCommand _clearPeers;
    private readonly SqliteCommand _putPeer;
    private readonly SqliteCommand _find;

    public NodeTables(SqliteConnection connection)
    {
        _connection = connection;
        _begin = Prepare("BEGIN IMMEDIATE", 0);
        _commit = Prepare("COMMIT", 0);
        _dropReplaced = Prepare("DELETE FROM blocks WHERE arrival = $a OR hash = $b", 2);
        _putBlock = Prepare("INSERT INTO blocks VALUES ($a, $b, $c, $d)", 4);
        _markValidated = Prepare("UPDATE blocks SET validated = 1 WHERE hash = $a", 1);
        _dropBlock = Prepare("DELETE FROM blocks WHERE hash = $a", 1);
        _markInvalid = Prepare("INSERT OR IGNORE INTO invalid (hash) VALUES ($a)", 1);
        _trimInvalid = Prepare("DELETE FROM invalid WHERE number <= (SELECT max(number) FROM invalid) - $a", 1);
        _putTransaction = Prepare("INSERT OR IGNORE INTO pending (id, body) VALUES ($a, $b)", 2);
        _dropTransaction = Prepare("DELETE FROM pending WHERE id = $a", 1);
        _clearPeers = Prepare("DELETE FROM peers", 0);
        _putPeer = Prepare("INSERT OR IGNORE INTO peers VALUES ($a)", 1);
        _find = Prepare("SELECT body FROM blocks WHERE hash = $a", 1);
    }

    /// <summary>The blocks that this instance has inserted, less those that it has deleted.</summary>
    public long BlocksAdded { get; private set; }

    /// <summary>The same for pending transactions.</summary>
    public long PendingAdded { get; private set; }

    /// <summary>Commits the changes; they are on disk when this returns.</summary>
    /// <exception cref="SqliteException">None of them is stored, or nobody knows.</exception>
    public void Commit(IReadOnlyList<StoreChange> changes)
    {
        Run(_begin);
        foreach (StoreChange change in changes)
        {
            Apply(change);
        }

        Run(_commit);
    }

    /// <summary>The headers of every block.</summary>
    public StoredChain ReadChain()
    {
        using SqliteCommand command = Prepare(
            $"SELECT arrival, hash, validated, substr(body, 1, {Header.Size}) FROM blocks ORDER BY arrival", 0);
        using SqliteDataReader reader = command.ExecuteReader();
        List<StoredBlock> blocks = [];
        while (reader.Read())
        {
            long arrival = reader.GetInt64(0);
            byte[] header = reader.GetFieldValue<byte[]>(3);
            if (header.Length != Header.Size || Header.Read(header).ComputeHash() != ReadHash(reader, 1))
            {
                throw new IntegrityException(
                    -1, $"the stored header of block {ReadHash(reader, 1)} does not match its hash");
            }

            blocks.Add(new StoredBlock(Header.Read(header), arrival, reader.GetInt32(2) == 1));
        }

        return new StoredChain(blocks, ReadInvalid());
    }

    /// <summary>One block.</summary>
    public Block? Find(BlockHash hash)
    {
        _find.Parameters[0].Value = Bytes(hash.Value);
        return _find.ExecuteScalar() is byte[] body ? Decode(body, hash) : null;
    }

    /// <summary>The transactions that wait.</summary>
    public List<Transaction> ReadTransactions()
    {
        using SqliteCommand command = Prepare("SELECT body FROM pending ORDER BY arrival", 0);
        using SqliteDataReader reader = command.ExecuteReader();
        List<Transaction> transactions = [];
        while (reader.Read())
        {
            try
            {
                transactions.Add(Transaction.Decode(reader.GetFieldValue<byte[]>(0)));
            }
            catch (FormatFaultException fault)
            {
                throw new IntegrityException(-1, $"cannot decode a stored mempool transaction: {fault.Message}");
            }
        }

        return transactions;
    }

    /// <summary>Addresses of nodes.</summary>
    public List<string> ReadPeers()
    {
        using SqliteCommand command = Prepare("SELECT address FROM peers", 0);
        using SqliteDataReader reader = command.ExecuteReader();
        List<string> peers = [];
        while (reader.Read())
        {
            peers.Add(reader.GetString(0));
        }

        return peers;
    }

    /// <summary>What the database says of itself; null in a new one.</summary>
    public byte[]? ReadMeta(string name)
    {
        using SqliteCommand command = Prepare("SELECT value FROM meta WHERE name = $a", 1);
        command.Parameters[0].Value = name;
        return command.ExecuteScalar() as byte[];
    }

    /// <summary>Says it, if it is not said yet.</summary>
    public void WriteMeta(string name, byte[] value)
    {
        using SqliteCommand command = Prepare("INSERT OR IGNORE INTO meta VALUES ($a, $b)", 2);
        Run(command, name, value);
    }

    public void Dispose()
    {
        foreach (SqliteCommand command in (SqliteCommand[])
        [
            _begin, _commit, _putBlock, _markValidated, _dropBlock, _markInvalid, _trimInvalid, _putTransaction,
            _dropTransaction, _clearPeers, _putPeer, _find, _dropReplaced,
        ])
        {
            command.Dispose();
        }
    }

    private static Block Decode(byte[] body, BlockHash hash)
    {
        try
        {
            Block block = Block.Decode(body);
            return block.Hash == hash && block.ComputeMerkleRoot(out _) == block.Header.MerkleRoot
                ? block
                : throw new IntegrityException(-1, $"the stored content of block {hash} does not match its hash");
        }
        catch (FormatFaultException fault)
        {
            throw new IntegrityException(-1, $"cannot decode stored block {hash}: {fault.Message}");
        }
    }

    private static BlockHash ReadHash(SqliteDataReader reader, int column)
    {
        byte[] hash = reader.GetFieldValue<byte[]>(column);
        return hash.Length == Bytes32.Size
            ? new BlockHash(new Bytes32(hash))
            : throw new IntegrityException(-1, "a stored block hash has the wrong length");
    }

    /// <summary>A hash as a value.</summary>
    internal static byte[] Bytes(Bytes32 value)
    {
        byte[] bytes = new byte[Bytes32.Size];
        value.CopyTo(bytes);
        return bytes;
    }

    private static int Run(SqliteCommand command, params ReadOnlySpan<object> values)
    {
        for (int i = 0; i < values.Length; i++)
        {
            command.Parameters[i].Value = values[i];
        }

        return command.ExecuteNonQuery();
    }

    private void Apply(StoreChange change)
    {
        switch (change)
        {
            case StoreChange.PutBlock put:
                byte[] body = put.Block.Canonical.ToArray();
                byte[] hash = Bytes(put.Block.Hash.Value);
                BlocksAdded -= Run(_dropReplaced, put.Arrival, hash);
                BlocksAdded += Run(_putBlock, put.Arrival, hash, put.IsValidated ? 1 : 0, body);
                break;
            case StoreChange.MarkValidated mark:
                Run(_markValidated, Bytes(mark.Hash.Value));
                break;
            case StoreChange.MarkInvalid mark:
                BlocksAdded -= Run(_dropBlock, Bytes(mark.Hash.Value));
                Run(_markInvalid, Bytes(mark.Hash.Value));
                Run(_trimInvalid, NodeLimits.InvalidBlocks);
                break;
            case StoreChange.PutTransaction put:
                PendingAdded +=
                    Run(_putTransaction, Bytes(put.Transaction.Id.Value), put.Transaction.Canonical.ToArray());
                break;
            case StoreChange.DropTransaction drop:
                PendingAdded -= Run(_dropTransaction, Bytes(drop.Id.Value));
                break;
            case StoreChange.PutPeers peers:
                Run(_clearPeers);
                foreach (string address in peers.Addresses)
                {
                    Run(_putPeer, address);
                }

                break;
            default:
                throw new InvariantException("the changes of a store are closed");
        }
    }

    private List<BlockHash> ReadInvalid()
    {
        using SqliteCommand command = Prepare("SELECT hash FROM invalid ORDER BY number", 0);
        using SqliteDataReader reader = command.ExecuteReader();
        List<BlockHash> invalid = [];
        while (reader.Read())
        {
            invalid.Add(ReadHash(reader, 0));
        }

        return invalid;
    }

    private SqliteCommand Prepare(string text, int parameters)
    {
        SqliteCommand command = _connection.CreateCommand();
        command.CommandText = text;
        for (int i = 0; i < parameters; i++)
        {
            command.Parameters.Add(new SqliteParameter { ParameterName = $"${(char)('a' + i)}" });
        }

        return command;
    }
}
