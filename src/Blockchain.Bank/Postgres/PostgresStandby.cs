using System.Diagnostics;
using System.Globalization;
using Blockchain.Bank.Store;
using Blockchain.Infrastructure.Files;
using Npgsql;

namespace Blockchain.Bank.Postgres;

/// <summary>Waits until no other bank holds a ledger, reads along meanwhile, and takes it.</summary>
/// <param name="self">Where this bank will be reached, for those who wait after it.</param>
/// <param name="follow">Called again and again with what reads the ledger.</param>
/// <param name="tell">Told what this bank waits for, once each time that it changes.</param>
public sealed class PostgresStandby(
    PostgresAddress address, string self, Action<ILedgerReader> follow, Action<string> tell)
{
    /// <summary>What the server calls the connections of banks that wait.</summary>
    internal const string Purpose = "standby";

    // A server that is gone without a word must not hold up the next one for long; a busy one gets more time.
    private const int ShortestPatience = 2;
    private const int LongestPatience = 5;
    private static readonly TimeSpan Pause = TimeSpan.FromMilliseconds(200);

    private const string HasAsyncReplicas =
        "SELECT count(*) > 0 AND current_setting('synchronous_standby_names') = '' FROM pg_stat_replication";

    // Wrong data, names and rights, which stay wrong until a person mends them.
    private static readonly string[] Lasting = ["22", "23", "28", "3D", "42"];
    private string _told = string.Empty;
    private int _patience = ShortestPatience;

    /// <summary>Whether the ledger lacks blocks or settings that this bank has seen. It then takes the ledger at
    /// once, before a bank without them can write, and its caller must let the last holder's lease expire.</summary>
    internal Func<bool> IsRolledBack { get; init; } = static () => false;

    /// <summary>Whether to refuse to stand by for another bank if a promoted replica could lack commits.</summary>
    internal bool RequiresSynchronousReplicas { get; set; }

    /// <summary>Waits, and takes the ledger; makes one where there is none.</summary>
    /// <param name="isBackup">Whether the ledger was restored from a backup (rule 14).</param>
    /// <exception cref="StoreFaultException">PostgreSQL refuses this bank, and would again.</exception>
    public async Task<PostgresLedgerStore> TakeAsync(bool isBackup, CancellationToken cancel)
    {
        while (true)
        {
            try
            {
                await using NpgsqlMultiHostDataSource source =
                    await address.FindAsync(Purpose, _patience, cancel);
                using PostgresLedger ledger = new(address, Command);
                ledger.MakeTables();
                if (await TakeAsync(await WaitAsync(ledger, cancel), isBackup, cancel) is { } store)
                {
                    return store;
                }

                NpgsqlCommand Command(string text)
                {
                    NpgsqlCommand command = source.WithTargetSession(TargetSessionAttributes.Primary)
                        .CreateCommand(text);
                    command.CommandTimeout = _patience;
                    return command;
                }
            }
            catch (Exception fault) when (MayPass(fault))
            {
                _patience = Math.Min(2 * _patience, LongestPatience);
                string? remedy = PostgresFaults.RemedyFor(fault, address.Schema);
                Tell($"waits for {address}: {PostgresFaults.CauseOf(fault)}{(remedy is null ? "" : $". {remedy}")}");
            }
            catch (NpgsqlException fault)
            {
                throw address.Explain(fault);
            }

            await Task.Delay(Pause, cancel);
        }
    }

    /// <summary>Whether the database has failed in a way that a later attempt can survive.</summary>
    internal static bool IsTransient(Exception fault) =>
        fault.InnerException is { } cause && (cause is NpgsqlException ? MayPass(cause) : IsTransient(cause));

    private static bool MayPass(Exception fault) => fault is NpgsqlException or StoreFaultException
        && fault.GetBaseException() is not StoreFaultException && !PostgresAddress.IsPoolerFault(fault)
        && (fault is not NoPrimaryException all || all.Faults.Any(MayPass))
        && !(fault.GetBaseException() is PostgresException refused
            && Lasting.Any(kind => refused.SqlState.StartsWith(kind, StringComparison.Ordinal)));

    /// <summary>Waits until the holder has closed the ledger, or its beat has stood still for a lease.</summary>
    private async Task<Row> WaitAsync(PostgresLedger ledger, CancellationToken cancel)
    {
        Row row = Read();
        Stopwatch still = Stopwatch.StartNew();
        while (row.Beat is not null && still.Elapsed < PostgresLedgerStore.Lease)
        {
            follow(ledger);
            if (IsRolledBack())
            {
                return row with { Preempts = true };
            }

            await Task.Delay(Pause, cancel);
            Row next = Read();

            // A newer bank may have raised the format. That must show now, and not at the failover.
            ledger.CheckFormat();
            _patience = ShortestPatience;
            if (next != row)
            {
                row = next;
                still.Restart();
                CheckReplicas(ledger);
                Tell($"stands by: the bank at {row.Holder} is active");
            }
        }

        return row;

        Row Read() => ledger.Query(
            $"SELECT epoch, beat, holder FROM {address.QuotedSchema}.writer",
            static row => new Row(row.GetInt64(0), row.IsDBNull(1) ? null : row.GetInt64(1), row.GetString(2)))[0];
    }

    private void CheckReplicas(PostgresLedger ledger)
    {
        if (RequiresSynchronousReplicas && ledger.Query(HasAsyncReplicas, static row => row.GetBoolean(0))[0])
        {
            throw new StoreFaultException(
                $"{address} does not wait for its replicas, so a failover could lose settled transfers. Set "
                    + "synchronous_standby_names. To accept that loss, or if pg_stat_replication lists only backup "
                    + "tools and subscribers, add --allow-async-replicas.");
        }

        RequiresSynchronousReplicas = false;
    }

    /// <returns>Null when another bank was faster, or the holder is back.</returns>
    private async Task<PostgresLedgerStore?> TakeAsync(Row seen, bool isBackup, CancellationToken cancel)
    {
        NpgsqlMultiHostDataSource source = await address.FindAsync("bank", _patience, cancel);
        NpgsqlConnection? writer = null;
        try
        {
            writer = source.OpenConnection(TargetSessionAttributes.Primary);
            bool isAsynchronous = MakeDurable(writer);
            string beat = seen.Beat?.ToString(CultureInfo.InvariantCulture) ?? "NULL";
            using NpgsqlCommand take = new(
                $"""
                UPDATE {address.QuotedSchema}.writer
                SET epoch = epoch + 1, beat = 0, holder = $1, backup = backup OR {isBackup || IsRolledBack()}
                WHERE epoch = {seen.Epoch} AND (beat IS NOT DISTINCT FROM {beat} OR {seen.Preempts})
                RETURNING epoch, blocks, checkpoint, backup
                """,
                writer);
            take.Parameters.Add(new NpgsqlParameter<string> { TypedValue = self });
            long sent = Stopwatch.GetTimestamp();
            if (ReplicatedCommit.Run(take, Read) is { } taken)
            {
                if (isAsynchronous)
                {
                    Tell("may lose settled transfers on failover, because PostgreSQL does not wait for its replicas. "
                        + "Set synchronous_standby_names");
                }

                return new PostgresLedgerStore(address, source, writer, taken, sent);
            }
        }
        catch
        {
            writer?.Dispose();
            source.Dispose();
            throw;
        }

        writer.Dispose();
        source.Dispose();
        return null;
    }

    // Commits are flushed whatever the server's default is. Its copies are the business of who looks after it.
    // ReplicatedCommit needs to receive warnings.
    // Returns whether the server has replicas for which it does not wait.
    private static bool MakeDurable(NpgsqlConnection writer)
    {
        using NpgsqlCommand command = new(
            $"""
            SET client_min_messages = warning;
            {ReplicatedCommit.Pin};
            {HasAsyncReplicas}
            """,
            writer);
        using NpgsqlDataReader answers = command.ExecuteReader();
        answers.NextResult();
        answers.Read();
        return answers.GetBoolean(0);
    }

    private static TakenRow? Read(NpgsqlCommand take)
    {
        using NpgsqlDataReader row = take.ExecuteReader();
        return row.Read()
            ? new TakenRow(
                row.GetInt64(0), row.GetInt64(1), PostgresLedger.CheckpointOf(row, 2), row.GetBoolean(3))
            : null;
    }

    private void Tell(string what)
    {
        if (what != _told)
        {
            _told = what;
            tell(what);
        }
    }

    private sealed record Row(long Epoch, long? Beat, string Holder, bool Preempts = false);
}
