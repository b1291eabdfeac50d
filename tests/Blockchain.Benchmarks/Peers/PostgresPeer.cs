using System.Diagnostics;
using Blockchain.Benchmarks.Callers;
using Blockchain.Infrastructure;
using Npgsql;

namespace Blockchain.Benchmarks.Peers;

/// <summary>
/// The other way to have one transfer at a time: an advisory lock of PostgreSQL around a transfer, both in one function
/// and so in one round trip and one transaction, asked for by contenders that each have a connection of their own.
/// </summary>
internal sealed class PostgresPeer : IPaymentSystem, IAsyncDisposable
{
    /// <summary>How many contend for the lock.</summary>
    public const int Contenders = 8;

    public const int RecordBytes = 150;

    private const string Setup = """
        CREATE TABLE accounts (id int PRIMARY KEY, balance bigint NOT NULL);
        INSERT INTO accounts SELECT i, 1000000000 FROM generate_series(1, 256) i;
        CREATE TABLE ledger (idx bigserial PRIMARY KEY, source int NOT NULL, target int NOT NULL,
            amount bigint NOT NULL, ok boolean NOT NULL, record bytea NOT NULL);
        CREATE FUNCTION pay(source int, target int, amount bigint, record bytea) RETURNS boolean AS $$
        DECLARE held bigint;
        BEGIN
            PERFORM pg_advisory_xact_lock(1);
            SELECT balance INTO held FROM accounts WHERE id = source;
            IF held >= amount THEN
                UPDATE accounts SET balance = balance - amount WHERE id = source;
                UPDATE accounts SET balance = balance + amount WHERE id = target;
            END IF;
            INSERT INTO ledger (source, target, amount, ok, record)
                VALUES (source, target, amount, held >= amount, record);
            RETURN held >= amount;
        END $$ LANGUAGE plpgsql;
        """;

    private readonly PostgresServer _server;
    private readonly NpgsqlDataSource _source;

    private PostgresPeer(PostgresServer server, NpgsqlDataSource source)
    {
        _server = server;
        _source = source;
    }

    public IReadOnlyList<int> ProcessIds => [_server.ProcessId];

    public int Port => _server.Port;

    /// <summary>Starts a server and makes the tables.</summary>
    /// <exception cref="CliException">There is none on this machine, or it does not start.</exception>
    public static async Task<PostgresPeer> StartAsync(string folder, CancellationToken cancellation)
    {
        PostgresServer server = await PostgresServer.StartAsync(folder, cancellation);
        NpgsqlDataSource source = NpgsqlDataSource.Create($"{server.ConnectionString};Maximum Pool Size=256");
        PostgresPeer peer = new(server, source);
        try
        {
            await using NpgsqlCommand setup = source.CreateCommand(Setup);
            await setup.ExecuteNonQueryAsync(cancellation);
            return peer;
        }
        catch
        {
            await peer.DisposeAsync();
            throw;
        }
    }

    /// <summary>Transfers per second of all contenders together.</summary>
    public async Task<double> MeasureAsync(TimeSpan duration, CancellationToken cancellation)
    {
        Stopwatch watch = Stopwatch.StartNew();
        List<long>[] done = await Task.WhenAll(Enumerable.Range(1, Contenders).Select(
            contender => Task.Run(() => ContendAsync(contender, watch, duration, cancellation), cancellation)));
        return done.Sum(times => times.Count) / watch.Elapsed.TotalSeconds;
    }

    /// <summary>Latency of an uncontended transfer, in microseconds.</summary>
    public async Task<(double P50, double P99)> MeasureLatencyAsync(TimeSpan duration, CancellationToken cancellation)
    {
        List<long> times = await ContendAsync(1, Stopwatch.StartNew(), duration, cancellation);
        return (Stats.Percentile(times, 0.5), Stats.Percentile(times, 0.99));
    }

    /// <summary>Every client pays the next one at the same moment, each over its own connection.</summary>
    public async Task<Burst> MeasureBurstsAsync(int clients, int rounds, CancellationToken cancellation)
    {
        List<NpgsqlConnection> connections = [];
        List<NpgsqlCommand> commands = [];
        try
        {
            for (int client = 1; client <= clients; client++)
            {
                connections.Add(await _source.OpenConnectionAsync(cancellation));
                commands.Add(await PrepareAsync(connections[^1], client, (client % clients) + 1, cancellation));
            }

            // As with the ledger, the first burst only warms up.
            await Burst.MeasureAsync(clients, 1, PayAsync);
            return await Burst.MeasureAsync(clients, rounds, PayAsync);
        }
        finally
        {
            commands.ForEach(command => command.Dispose());
            connections.ForEach(connection => connection.Dispose());
        }

        async Task<bool> PayAsync(int client) => await commands[client].ExecuteScalarAsync(cancellation) is true;
    }

    public ICaller Connect(int caller) => new PostgresCaller(
        _server.Port, PostgresServer.Owner,
        $"SELECT pay({caller + 1}, {caller + 2}, 1, '{new string('0', RecordBytes)}')");

    public async Task<bool> HasBalancesAsync(IReadOnlyList<long> paid, CancellationToken cancel)
    {
        await using NpgsqlCommand read =
            _source.CreateCommand("SELECT array_agg(balance - 1000000000 ORDER BY id) FROM accounts");
        return await read.ExecuteScalarAsync(cancel) is long[] changes
            && changes.SequenceEqual(paid.Prepend(0).Zip(paid.Append(0), (received, sent) => received - sent));
    }

    /// <inheritdoc/>
    public async ValueTask DisposeAsync()
    {
        await _source.DisposeAsync();
        await _server.DisposeAsync();
    }

    private static async Task<NpgsqlCommand> PrepareAsync(
        NpgsqlConnection connection, int payer, int payee, CancellationToken cancellation)
    {
        NpgsqlCommand pay = new("SELECT pay($1, $2, $3, $4)", connection);
        pay.Parameters.Add(new NpgsqlParameter<int> { TypedValue = payer });
        pay.Parameters.Add(new NpgsqlParameter<int> { TypedValue = payee });
        pay.Parameters.Add(new NpgsqlParameter<long> { TypedValue = 1 });
        pay.Parameters.Add(new NpgsqlParameter<byte[]> { TypedValue = new byte[RecordBytes] });
        await pay.PrepareAsync(cancellation);
        return pay;
    }

    private async Task<List<long>> ContendAsync(
        int contender, Stopwatch watch, TimeSpan duration, CancellationToken cancellation)
    {
        await using NpgsqlConnection connection = await _source.OpenConnectionAsync(cancellation);
        await using NpgsqlCommand pay = await PrepareAsync(connection, contender, contender + 1, cancellation);
        List<long> done = [];
        while (done.Count == 0 || watch.Elapsed < duration)
        {
            long start = watch.ElapsedTicks;
            await pay.ExecuteScalarAsync(cancellation);
            done.Add(watch.ElapsedTicks - start);
        }

        return done;
    }
}
