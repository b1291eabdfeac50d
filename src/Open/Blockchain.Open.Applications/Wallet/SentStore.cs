using System.Data;
using Blockchain.Core.Bytes;
using Blockchain.Infrastructure;
using Blockchain.Infrastructure.Files;
using Blockchain.Open.Core.Proof;
using Blockchain.Open.Core.Transactions;
using Microsoft.Data.Sqlite;

namespace Blockchain.Open.Applications.Wallet;

/// <summary>The transactions that a data folder has sent on one network, with their idempotency keys. It is never
/// pruned. Every method throws <see cref="StoreFaultException"/> if the store cannot be used.</summary>
internal sealed class SentStore(string data, BlockHash network)
{
    private const long Format = 1;

    private const string Schema = """
        CREATE TABLE sent (
            txid TEXT NOT NULL UNIQUE, bytes BLOB NOT NULL, topic TEXT NOT NULL, wallet TEXT NOT NULL,
            terms TEXT NOT NULL, fee TEXT, key TEXT, repeats TEXT NOT NULL, acknowledged INTEGER NOT NULL,
            was_confirmed INTEGER NOT NULL, state INTEGER NOT NULL, since INTEGER, UNIQUE (wallet, key)) STRICT;
        CREATE INDEX by_topic ON sent (topic);
        """;

    private static readonly TimeSpan LockInterval = TimeSpan.FromMilliseconds(20);
    private static readonly TimeSpan LockNoticeAfter = TimeSpan.FromSeconds(5);
    private static readonly TimeSpan LockTimeout = TimeSpan.FromMinutes(5);
    private readonly string _folder = Path.Combine(data, "sent", $"{network}");
    private bool _isIntact;

    private string Database => Path.Combine(_folder, "sent.db");

    /// <summary>Waits until no other command is sending for a wallet or election. Creates a new store.</summary>
    public async Task<IDisposable> LockAsync(string name, OutboxContext context, CancellationToken cancellation)
    {
        if (!File.Exists(Database))
        {
            using IDisposable creating = await TakeAsync(_folder, context, cancellation);
            Guard(Create);
        }

        return await TakeAsync(Path.Combine(_folder, name), context, cancellation);
    }

    /// <summary>Oldest first.</summary>
    public List<SentTransaction> Read(string topic) => Select("topic = $topic", ("$topic", topic));

    public SentTransaction? Find(TransactionId id) => Select("txid = $txid", ("$txid", $"{id}")).FirstOrDefault();

    public SentTransaction? FindKey(string wallet, string key)
    {
        // A key that damage has hidden would pay again.
        Use(connection =>
        {
            _isIntact = _isIntact || Execute(connection, "PRAGMA integrity_check") is "ok";
            if (!_isIntact)
            {
                throw new FormatException("it is damaged");
            }
        });
        return Select("wallet = $wallet AND key = $key", ("$wallet", wallet), ("$key", key)).FirstOrDefault();
    }

    /// <summary>Stores a transaction durably. One that is already stored stays as it is.</summary>
    public void Add(SentTransaction sent) => Use(connection => Execute(
        connection,
        """
        INSERT INTO sent (txid, bytes, topic, wallet, terms, fee, key, repeats, acknowledged, was_confirmed, state)
        VALUES ($txid, $bytes, $topic, $wallet, $terms, $fee, $key, $repeats, FALSE, FALSE, $unknown)
        ON CONFLICT (txid) DO NOTHING
        """,
        ("$txid", $"{sent.Id}"), ("$bytes", sent.Transaction.Canonical.ToArray()), ("$topic", sent.Request.Topic),
        ("$wallet", sent.Request.Wallet), ("$terms", sent.Request.Terms), ("$fee", sent.Request.Fee),
        ("$key", sent.Request.Key), ("$repeats", string.Join(' ', sent.Repeats)),
        ("$unknown", (int)TransactionState.Unknown)));

    /// <summary>Only for a transaction that no node can have accepted.</summary>
    public void Remove(TransactionId id) =>
        Use(connection => Execute(connection, "DELETE FROM sent WHERE txid = $txid", ("$txid", $"{id}")));

    /// <summary>Needs no lock, because a late update cannot undo an acknowledgment.</summary>
    public void Update(
        IEnumerable<(TransactionId Id, TransactionState State, bool IsAcknowledged)> seen, DateTimeOffset now) =>
        Use(connection =>
        {
            using SqliteTransaction transaction = connection.BeginTransaction();
            foreach ((TransactionId id, TransactionState state, bool isAcknowledged) in seen)
            {
                Execute(
                    connection,
                    """
                    UPDATE sent SET state = iif($state = $unknown, state, $state), since = $since,
                        acknowledged = acknowledged OR $acknowledged, was_confirmed = was_confirmed OR $confirmed
                    WHERE txid = $txid
                    """,
                    ("$txid", $"{id}"), ("$state", (int)state), ("$unknown", (int)TransactionState.Unknown),
                    ("$since", now.ToUnixTimeSeconds()), ("$acknowledged", isAcknowledged),
                    ("$confirmed", state == TransactionState.Confirmed));
            }

            transaction.Commit();
        });

    private static async Task<IDisposable> TakeAsync(
        string folder, OutboxContext context, CancellationToken cancellation)
    {
        long start = context.Time.GetTimestamp();
        while (context.Time.GetElapsedTime(start) < LockTimeout)
        {
            try
            {
                return FolderLock.Take(folder);
            }
            catch (StoreFaultException fault) when (FolderLock.IsConflict(folder, fault))
            {
                await Task.Delay(LockInterval, cancellation);
            }

            if (context.Time.GetElapsedTime(start) > LockNoticeAfter)
            {
                context.Tell("Waiting for another command that is sending from this data folder.");
            }
        }

        throw new CliException(
            ExitCode.Unreachable,
            $"this attempt sent nothing: another command holds the lock in {folder}. Resume or stop that command.");
    }

    private static SqliteConnection ConnectionTo(string path) => new(
        new SqliteConnectionStringBuilder { DataSource = path, Mode = SqliteOpenMode.ReadWrite, Pooling = false }
            .ToString());

    private static SqliteCommand Prepare(SqliteConnection connection, string text, (string, object?)[] values)
    {
        SqliteCommand command = connection.CreateCommand();
        command.CommandText = text;
        foreach ((string name, object? value) in values)
        {
            command.Parameters.AddWithValue(name, value ?? DBNull.Value);
        }

        return command;
    }

    private static object? Execute(SqliteConnection connection, string text, params (string, object?)[] values)
    {
        using SqliteCommand command = Prepare(connection, text, values);
        return command.ExecuteScalar();
    }

    private static SentTransaction ReadRow(SqliteDataReader row)
    {
        try
        {
            Transaction transaction = Transaction.Decode(row.GetFieldValue<byte[]>("bytes"));
            if (transaction.Id != ParseId(row.GetString("txid")))
            {
                throw new FormatException("it is damaged");
            }

            SendRequest request =
                new(row.GetString("topic"), row.GetString("wallet"), row.GetString("terms"), Text("fee"), Text("key"));
            string[] repeats = row.GetString("repeats").Split(' ', StringSplitOptions.RemoveEmptyEntries);
            return new(transaction, request)
            {
                Repeats = [.. repeats.Select(ParseId)],
                IsAcknowledged = row.GetBoolean("acknowledged"),
                WasConfirmed = row.GetBoolean("was_confirmed"),
                State = (TransactionState)row.GetInt32("state"),
                Since = row.IsDBNull("since") ? null : DateTimeOffset.FromUnixTimeSeconds(row.GetInt64("since")),
            };
        }
        catch (Exception error) when (
            error is FormatFaultException or InvalidOperationException or ArgumentException or OverflowException)
        {
            throw new FormatException("it is damaged", error);
        }

        string? Text(string column) => row.IsDBNull(column) ? null : row.GetString(column);
    }

    private static TransactionId ParseId(string text) =>
        TransactionId.TryParse(text, out TransactionId id) ? id : throw new FormatException("it is damaged");

    // Lock folders are made only once the store exists. A new store would let every used key pay again.
    private void ThrowIfDeleted()
    {
        bool wasUsed = Directory.Exists(_folder) && Directory.EnumerateDirectories(_folder).Any();
        if (wasUsed && !File.Exists(Database))
        {
            throw new FormatException("it was deleted or moved");
        }
    }

    // The file appears complete or not at all, so an empty one is damage and not a new store.
    private void Create()
    {
        if (File.Exists(Database))
        {
            return;
        }

        ThrowIfDeleted();
        string temporary = $"{Database}.new";
        FolderOwner.Create(temporary).Dispose();
        FolderOwner.PrepareDatabase(temporary, isWritten: true);
        using (SqliteConnection connection = ConnectionTo(temporary))
        {
            connection.Open();
            Execute(connection, $"BEGIN; {Schema} PRAGMA user_version = {Format}; COMMIT;");
        }

        SharingRetry.Default.Run(() => FolderOwner.Move(temporary, Database, overwrite: false));
        Array.ForEach([_folder, Path.GetDirectoryName(_folder)!, data], DurableFile.FlushFolder);
    }

    private List<SentTransaction> Select(string condition, params (string, object?)[] values)
    {
        List<SentTransaction> found = [];
        if (!File.Exists(Database))
        {
            Guard(ThrowIfDeleted);
            return found;
        }

        Use(connection =>
        {
            using SqliteCommand query =
                Prepare(connection, $"SELECT * FROM sent WHERE {condition} ORDER BY rowid", values);
            using SqliteDataReader rows = query.ExecuteReader();
            while (rows.Read())
            {
                found.Add(ReadRow(rows));
            }
        });
        return found;
    }

    private void Use(Action<SqliteConnection> access) => Guard(() =>
    {
        FolderOwner.PrepareDatabase(Database, isWritten: File.Exists(Database));
        using SqliteConnection connection = ConnectionTo(Database);
        connection.Open();
        Execute(connection, "PRAGMA synchronous = EXTRA; PRAGMA fullfsync = 1; PRAGMA trusted_schema = 0");
        long format = (long)Execute(connection, "PRAGMA user_version")!;
        if (format != Format)
        {
            throw new FormatException(format > Format ? "a later version wrote it" : "it is damaged");
        }

        access(connection);
    });

    private void Guard(Action access)
    {
        try
        {
            access();
        }
        catch (Exception fault) when (fault is SqliteException or IOException or UnauthorizedAccessException
            or FormatException)
        {
            throw new StoreFaultException($"{Database} cannot be used: {fault.Message.TrimEnd('.')}.", fault);
        }
    }
}
