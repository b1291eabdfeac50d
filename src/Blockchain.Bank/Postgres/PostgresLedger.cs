using Blockchain.Bank.Store;
using Blockchain.Core.Bytes;
using Blockchain.Core.Ledger;
using Blockchain.Infrastructure.Files;
using Npgsql;

namespace Blockchain.Bank.Postgres;

/// <summary>The tables of a ledger in PostgreSQL, and how they are read; FORMAT.md describes them. `verify` and
/// `export` read with it, also while a bank runs, and <see cref="PostgresLedgerStore"/>.</summary>
public sealed class PostgresLedger : ILedgerReader, ISharedLedger
{
    /// <summary>The longest that a server is waited for, in seconds.</summary>
    internal const int Patience = 15;

    /// <summary>The store format of a ledger whose blocks do not all have format 2.</summary>
    internal const int MixedFormat = 2;

    /// <summary>The store format of a ledger with blocks of format 4.</summary>
    internal const int MandateFormat = 3;

    /// <summary>The store format of a ledger that has had a policy of version 2.</summary>
    internal const int ExtendedPolicyFormat = 4;

    /// <summary>The store format of a ledger with blocks of format 5.</summary>
    internal const int ClaimFormat = 5;

    private const int Format = 1;
    private const string UndefinedTable = "42P01";
    private const string UndefinedSchema = "3F000";
    private readonly PostgresAddress _address;
    private readonly Func<string, NpgsqlCommand> _command;
    private readonly IDisposable[] _owned;

    /// <summary>Reads what commands give.</summary>
    /// <param name="command">Makes a command of a text.</param>
    /// <param name="owned">What is disposed of with it.</param>
    internal PostgresLedger(
        PostgresAddress address, Func<string, NpgsqlCommand> command, params IDisposable[] owned) =>
        (_address, _command, _owned) = (address, command, owned);

    /// <summary>Number of blocks, if none is missing.</summary>
    public long Count =>
        Query($"SELECT coalesce(max(idx) + 1, 0) FROM {Schema}.ledger", static row => row.GetInt64(0))[0];

    ILossTable ISharedLedger.Losses => new PostgresLossTable(_address, this);

    private string Schema => _address.QuotedSchema;

    /// <summary>Opens a ledger as it is at this moment, and changes nothing.</summary>
    /// <exception cref="StoreFaultException">There is none, or it cannot be read.</exception>
    public static PostgresLedger Open(PostgresAddress address)
    {
        NpgsqlMultiHostDataSource? source = null;
        PostgresLedger? ledger = null;
        try
        {
            source = Task.Run(() => address.FindAsync("reader", Patience, default)).GetAwaiter().GetResult();
            NpgsqlConnection connection = source.OpenConnection(TargetSessionAttributes.Primary);
            ledger = new PostgresLedger(address, text => new NpgsqlCommand(text, connection), connection, source);
            ledger.Execute("BEGIN ISOLATION LEVEL REPEATABLE READ READ ONLY");
            ledger.CheckFormat();
            return ledger;
        }
        catch (Exception fault)
        {
            ledger?.Dispose();
            source?.Dispose();
            throw fault is NpgsqlException ? address.Explain(fault) : fault;
        }
    }

    /// <inheritdoc/>
    public IReadOnlyList<StoredRow> Read(long from, int count)
    {
        ArgumentOutOfRangeException.ThrowIfNegative(from);
        ArgumentOutOfRangeException.ThrowIfNegative(count);
        List<(long Index, byte[] Block, byte[] Hash)> rows = Query(
            $"SELECT idx, block, hash FROM {Schema}.ledger WHERE idx >= {from} ORDER BY idx LIMIT {count}",
            static row => (row.GetInt64(0), row.GetFieldValue<byte[]>(1), row.GetFieldValue<byte[]>(2)));
        return rows is [{ Hash.Length: not Hash.Size }, ..]
            ? throw new IntegrityException(rows[0].Index, "its row does not hold a hash")
            : [.. rows.TakeWhile(static row => row.Hash.Length == Hash.Size)
                .Select(static row => new StoredRow(row.Index, row.Block, new Hash(row.Hash)))];
    }

    /// <inheritdoc/>
    public IReadOnlyList<StoredAccount> ReadAccounts() => Query(
        $"SELECT id, name, public_key, balance FROM {Schema}.accounts ORDER BY id",
        static row => PublicKey.TryRead(row.GetFieldValue<byte[]>(2), out PublicKey key)
            ? new StoredAccount(row.GetInt32(0), row.GetString(1), key, new Money(row.GetInt64(3)))
            : throw new IntegrityException(-1, $"the row of account {row.GetInt32(0)} is malformed"));

    /// <inheritdoc/>
    public Checkpoint? ReadCheckpoint() =>
        Query($"SELECT checkpoint FROM {Schema}.writer", static row => CheckpointOf(row, 0))[0];

    /// <inheritdoc/>
    public string? ReadPolicy() =>
        Query($"SELECT to_regclass('{Schema}.policy') IS NOT NULL", static row => row.GetBoolean(0))[0]
            ? Query($"SELECT document FROM {Schema}.policy", static row => row.GetString(0)).SingleOrDefault()
            : null;

    /// <inheritdoc/>
    public string? FindFault(long count)
    {
        long written = Query($"SELECT blocks FROM {Schema}.writer", static row => row.GetInt64(0))[0];
        return written == count ? null : $"{written} blocks were written, but {count} are present";
    }

    /// <inheritdoc/>
    public void Dispose() => Array.ForEach(_owned, static owned => owned.Dispose());

    // A promoted replica and a restarted server both have another start time.
    string ISharedLedger.ReadServerId() =>
        Query("SELECT extract(epoch FROM pg_postmaster_start_time())::text", static row => row.GetString(0))[0];

    /// <summary>The checkpoint in a column; null for none.</summary>
    internal static Checkpoint? CheckpointOf(NpgsqlDataReader row, int column) =>
        row.GetValue(column) is byte[] stored ? StoredCheckpoint.Read(stored) : null;

    /// <summary>Makes the tables, if there are none; two banks may do so at once.</summary>
    /// <exception cref="StoreFaultException">Another version of this program made them.</exception>
    internal void MakeTables()
    {
        string schema = Schema;
        if (Query($"SELECT to_regclass('{schema}.writer') IS NOT NULL", static row => row.GetBoolean(0))[0])
        {
            CheckFormat();
            return;
        }

        Execute($"""
            BEGIN;
            SELECT pg_advisory_xact_lock(hashtextextended('blockchain {_address.Schema}', 0));
            DO $$ BEGIN
                -- Even with IF NOT EXISTS, CREATE SCHEMA needs the CREATE privilege on the database.
                IF NOT EXISTS (SELECT FROM pg_namespace WHERE nspname = '{_address.Schema}') THEN
                    CREATE SCHEMA IF NOT EXISTS {schema};
                END IF;
            END $$;
            CREATE TABLE IF NOT EXISTS {schema}.ledger (
                idx bigint PRIMARY KEY, block bytea NOT NULL, hash bytea NOT NULL);
            CREATE TABLE IF NOT EXISTS {schema}.accounts (
                id int PRIMARY KEY, name text NOT NULL, public_key bytea NOT NULL, balance bigint NOT NULL);
            CREATE TABLE IF NOT EXISTS {schema}.writer (
                one boolean PRIMARY KEY CHECK (one), format int NOT NULL, epoch bigint NOT NULL, beat bigint,
                holder text NOT NULL, blocks bigint NOT NULL, checkpoint bytea, backup boolean NOT NULL);
            INSERT INTO {schema}.writer VALUES (true, {Format}, 0, NULL, '', 0, NULL, false) ON CONFLICT DO NOTHING;
            COMMIT;
            """);
    }

    /// <summary>Every row that a text gives.</summary>
    internal List<T> Query<T>(string text, Func<NpgsqlDataReader, T> read)
    {
        try
        {
            using NpgsqlCommand command = _command(text);
            using NpgsqlDataReader reader = command.ExecuteReader();
            List<T> rows = [];
            while (reader.Read())
            {
                rows.Add(read(reader));
            }

            return rows;
        }
        catch (PostgresException absent) when (absent.SqlState is UndefinedTable or UndefinedSchema)
        {
            throw new StoreFaultException($"{_address}: there is no ledger. A bank with --store creates one.", absent);
        }
        catch (NpgsqlException fault)
        {
            throw _address.Explain(fault);
        }
    }

    /// <summary>Commits statements that need no fencing.</summary>
    /// <exception cref="StoreFaultException">They failed.</exception>
    internal void Write(string text, params NpgsqlParameter[] parameters)
    {
        try
        {
            using NpgsqlCommand command = _command($"{ReplicatedCommit.Pin};\n{text}");
            command.Parameters.AddRange(parameters);
            command.ExecuteNonQuery();
        }
        catch (NpgsqlException fault)
        {
            throw _address.Explain(fault);
        }
    }

    private void Execute(string text)
    {
        using NpgsqlCommand command = _command(text);
        command.ExecuteNonQuery();
    }

    internal void CheckFormat()
    {
        int format = Query($"SELECT format FROM {Schema}.writer", static row => row.GetInt32(0))[0];
        if (format > ClaimFormat)
        {
            throw StoreFaults.Newer(_address.ToString(), $"format {format}");
        }

        if (format < Format)
        {
            throw new StoreFaultException(
                $"{_address} has format {format}, and this version of the program reads format {Format}. Use the "
                    + "version that wrote it, or specify another ledger with Search Path.");
        }
    }
}
