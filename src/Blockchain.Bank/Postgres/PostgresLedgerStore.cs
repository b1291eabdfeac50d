using System.Diagnostics;
using Blockchain.Bank.Store;
using Blockchain.Core.Bytes;
using Blockchain.Core.Ledger;
using Blockchain.Infrastructure.Files;
using Npgsql;

namespace Blockchain.Bank.Postgres;

/// <summary>
/// The ledger in PostgreSQL, held by one bank at a time. Whoever takes it raises the epoch in the writer's row, and
/// every commit names the epoch: what a deposed bank still commits changes nothing (rule 15). Each commit, and an empty
/// one when nothing is written, raises the beat; others take the ledger when the beat stands still for a
/// <see cref="Lease"/>. No clock is compared with another.
/// </summary>
public sealed class PostgresLedgerStore : ILedgerStore
{
    /// <summary>Others wait as long without a beat before they take the ledger.</summary>
    public static readonly TimeSpan Lease = TimeSpan.FromMilliseconds(1_500);

    // From when a beat was sent: less than a lease, since clocks need not run at the same speed.
    private static readonly TimeSpan Valid = Lease * 0.9;
    private static readonly TimeSpan BeatPeriod = Lease / 5;

    // A server that is gone without a word. The commit itself is never cancelled: the primary would keep it, though its
    // standby may lack it.
    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(5);

    private readonly Lock _gate = new();
    private readonly PostgresAddress _address;
    private readonly NpgsqlMultiHostDataSource _source;
    private readonly NpgsqlConnection _writer;
    private readonly NpgsqlCommand _append;
    private readonly PostgresLedger _ledger;
    private readonly long _epoch;
    private readonly Timer _beat;
    private StoreFaultException? _fault;
    private long _heldSince;
    private volatile bool _closed;

    /// <summary>Goes on with a ledger that was taken.</summary>
    /// <param name="writer">The connection for all commits. The store disposes of it, and of the source.</param>
    /// <param name="taken">What the writer's row said then.</param>
    /// <param name="heldSince">When the ledger was asked for.</param>
    internal PostgresLedgerStore(
        PostgresAddress address, NpgsqlMultiHostDataSource source, NpgsqlConnection writer, TakenRow taken,
        long heldSince)
    {
        (_address, _source, _writer, _epoch, _heldSince) = (address, source, writer, taken.Epoch, heldSince);
        (Count, Checkpoint, MayBeBackup) = (taken.Blocks, taken.Checkpoint, taken.IsBackup);
        NpgsqlDataSource primary = source.WithTargetSession(TargetSessionAttributes.Primary);
        _ledger = new PostgresLedger(address, primary.CreateCommand);
        Forks = new PostgresForkTable(address, _ledger);
        Readers = new SemaphoreSlim(Math.Max(1, address.MaxConnections / 2));
        _append = PostgresAppend.Prepare(address.QuotedSchema, writer);
        _beat = new Timer(_ => Beat(), null, BeatPeriod, BeatPeriod);
    }

    /// <inheritdoc/>
    public long Count { get => Volatile.Read(ref field); private set => Volatile.Write(ref field, value); }

    /// <inheritdoc/>
    public Checkpoint? Checkpoint { get => Volatile.Read(ref field); private set => Volatile.Write(ref field, value); }

    /// <inheritdoc/>
    public bool MayBeBackup { get => Volatile.Read(ref field); private set => Volatile.Write(ref field, value); }

    /// <inheritdoc/>
    public int Standbys => _closed ? 0 : _ledger.Query(
        "SELECT count(DISTINCT pid)::int FROM pg_stat_activity WHERE datname = current_database() "
            + $"AND application_name = 'blockchain {PostgresStandby.Purpose} {_address.Schema}'",
        static row => row.GetInt32(0))[0];

    internal PostgresForkTable Forks { get; }

    /// <summary>Told of each durable batch, on the thread that has written it.</summary>
    internal Action<LedgerBatch>? Appended { get; set; }

    /// <summary>Told of each durable policy, on the thread that has written it.</summary>
    internal Action<string>? PolicyWritten { get; set; }

    internal ISharedLedger Shared => _ledger;

    /// <summary>The share of the pool that HTTP requests may use at once.</summary>
    internal SemaphoreSlim Readers { get; }

    /// <inheritdoc/>
    public bool IsHeld()
    {
        ThrowIfUnusable();
        TimeSpan silence = Stopwatch.GetElapsedTime(Volatile.Read(ref _heldSince));
        return silence < Patience
            ? silence < Valid
            : throw new StoreFaultException(
                $"{_address} does not answer. Check the database server and its synchronous replicas, then try again.");
    }

    /// <inheritdoc/>
    public IReadOnlyList<StoredRow> Read(long from, int count)
    {
        ThrowIfUnusable();
        return _ledger.Read(from, count);
    }

    /// <inheritdoc/>
    public IReadOnlyList<StoredAccount> ReadAccounts()
    {
        ThrowIfUnusable();
        return _ledger.ReadAccounts();
    }

    /// <inheritdoc/>
    public void Append(LedgerBatch batch)
    {
        lock (_gate)
        {
            ThrowIfUnusable();
            Invariant.Holds(batch.From == Count, "a batch starts where the ledger ends");
            Invariant.Holds(batch.Blocks.Count == batch.Hashes.Count, "every block of a batch has a hash");
            PostgresAppend.Fill(_append, _epoch, batch);
            Commit(_append);
            Appended?.Invoke(batch);
            Count += batch.Blocks.Count;
            Checkpoint = batch.Checkpoint ?? Checkpoint;
        }
    }

    /// <inheritdoc/>
    public string? ReadPolicy()
    {
        ThrowIfUnusable();
        return _ledger.ReadPolicy();
    }

    /// <inheritdoc/>
    public void WritePolicy(string policy)
    {
        lock (_gate)
        {
            string schema = _address.QuotedSchema;
            int format = StoredPolicy.IsExtended(policy) ? PostgresLedger.ExtendedPolicyFormat : 0;
            using NpgsqlCommand write = new(
                $"""
                CREATE TABLE IF NOT EXISTS {schema}.policy (
                    one boolean PRIMARY KEY CHECK (one), document text NOT NULL);
                WITH held AS (
                    UPDATE {schema}.writer SET beat = beat + 1, format = greatest(format, {format})
                    WHERE epoch = {_epoch} RETURNING one)
                INSERT INTO {schema}.policy SELECT one, @policy FROM held
                ON CONFLICT (one) DO UPDATE SET document = excluded.document RETURNING 1::bigint
                """,
                _writer)
            { CommandTimeout = 0 };
            write.Parameters.AddWithValue("policy", policy);
            Commit(write);
            PolicyWritten?.Invoke(policy);
        }
    }

    /// <inheritdoc/>
    public void Confirm()
    {
        Change("backup = false, beat = beat + 1");
        MayBeBackup = false;
    }

    /// <summary>Gives the ledger back, so that another bank need not wait.</summary>
    /// <exception cref="StoreFaultException">It could not.</exception>
    public void Close()
    {
        if (!_closed)
        {
            try
            {
                Change("beat = NULL");
            }
            finally
            {
                Dispose();
            }
        }
    }

    /// <inheritdoc/>
    public void Dispose()
    {
        _closed = true;
        _beat.Dispose();

        // A commit that hangs is left to the server: it ends when that does.
        if (_gate.TryEnter(BeatPeriod))
        {
            try
            {
                _append.Dispose();
                _writer.Dispose();
                _source.Dispose();
            }
            finally
            {
                _gate.Exit();
            }
        }
    }

    private void Beat()
    {
        // Whatever is being committed is a beat.
        if (Stopwatch.GetElapsedTime(Volatile.Read(ref _heldSince)) < BeatPeriod || !_gate.TryEnter())
        {
            return;
        }

        try
        {
            if (!_closed && _fault is null)
            {
                PostgresAppend.Fill(_append, _epoch, new LedgerBatch(Count, [], [], null));
                Commit(_append);
            }
        }
        catch (Exception fault) when (fault is StoreFaultException or ObjectDisposedException)
        {
            // The next caller gets the same error. On a timer's thread, it would end the process.
        }
        finally
        {
            _gate.Exit();
        }
    }

    private void Change(string what)
    {
        lock (_gate)
        {
            using NpgsqlCommand change = new(
                $"WITH held AS (UPDATE {_address.QuotedSchema}.writer SET {what} "
                    + $"WHERE epoch = {_epoch} RETURNING epoch) "
                    + "SELECT count(*) FROM held",
                _writer)
            { CommandTimeout = 0 };
            Commit(change);
        }
    }

    // After a failure nobody knows whether the commit stands: it is not tried again.
    private void Commit(NpgsqlCommand command)
    {
        ThrowIfUnusable();
        long sent = Stopwatch.GetTimestamp();
        try
        {
            if (ReplicatedCommit.Run(command, static commit => commit.ExecuteScalar()) is not 1L)
            {
                const string Deposed = "another bank has taken the ledger over";
                throw new StoreFaultException($"{_address}: {Deposed}", new NpgsqlException(Deposed));
            }

            Volatile.Write(ref _heldSince, sent);
        }
        catch (Exception fault) when (fault is NpgsqlException or StoreFaultException)
        {
            _fault = fault as StoreFaultException ?? _address.Explain(fault);
            throw _fault;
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
}

/// <summary>What the writer's row says to who has taken the ledger.</summary>
internal sealed record TakenRow(long Epoch, long Blocks, Checkpoint? Checkpoint, bool IsBackup);
