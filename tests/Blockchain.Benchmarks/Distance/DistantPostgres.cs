using Blockchain.Benchmarks.Callers;
using Blockchain.Benchmarks.Peers;
using Blockchain.Infrastructure;
using Npgsql;

namespace Blockchain.Benchmarks.Distance;

/// <summary>PostgreSQL with one open connection per payer.</summary>
/// <param name="callerLocks">Whether the caller holds the advisory lock between two batches of statements, which is the
/// fewest that let it decide on the balance. Otherwise a payment is one call of a stored procedure.</param>
internal sealed class DistantPostgres(PostgresPeer peer, bool callerLocks) : IDistantSystem, IDisposable
{
    private static readonly string Record = new('0', PostgresPeer.RecordBytes);

    private readonly List<NpgsqlConnection> _connections = [];

    public async Task ConnectAsync(int payers, int proxyPort, CancellationToken cancel)
    {
        string address = $"{PostgresServer.AddressOf(proxyPort)};Pooling=false;Timeout=120;Command Timeout=0";
        _connections.AddRange(Enumerable.Range(0, payers).Select(_ => new NpgsqlConnection(address)));
        await Task.WhenAll(_connections.Select(connection => connection.OpenAsync(cancel)));

        // Loads the driver's code before the first measurement.
        await PayAsync(0, cents: 0, cancel);
    }

    public async Task PayAsync(int payer, int cents, CancellationToken cancel)
    {
        (int source, int target) = (payer + 1, payer + 2);
        bool isPaid = callerLocks
            ? await RunAsync($"""
                BEGIN;
                SELECT pg_advisory_xact_lock(1);
                SELECT balance >= {cents} FROM accounts WHERE id = {source}
                """) && await RunAsync($"""
                UPDATE accounts SET balance = balance - {cents} WHERE id = {source};
                UPDATE accounts SET balance = balance + {cents} WHERE id = {target};
                INSERT INTO ledger VALUES (DEFAULT, {source}, {target}, {cents}, true, '{Record}') RETURNING ok;
                COMMIT
                """)
            : await RunAsync($"SELECT pay({source}, {target}, {cents}, '{Record}')");
        if (!isPaid)
        {
            // Closing releases the lock, for which other payers may be waiting.
            await _connections[payer].CloseAsync();
            throw new CliException(ExitCode.Failed, "a payment did not succeed in PostgreSQL.");
        }

        // Sends the statements in one round trip, and returns whether the last row is true.
        async Task<bool> RunAsync(string statements)
        {
            await using NpgsqlCommand command = new(statements, _connections[payer]);
            await using NpgsqlDataReader reader = await command.ExecuteReaderAsync(cancel);
            bool result = false;
            do
            {
                result = await reader.ReadAsync(cancel) ? reader.GetValue(0) is true : result;
            }
            while (await reader.NextResultAsync(cancel));

            return result;
        }
    }

    /// <summary>A caller that has paid holds no lock and sends nothing, as if it were frozen.</summary>
    public Task FreezeAsync(int payer) => Task.CompletedTask;

    public Task SettleAsync(CancellationToken cancel) => Task.CompletedTask;

    public Task<int?> CountViewsAsync(CancellationToken cancel) => Task.FromResult<int?>(null);

    public Task<bool> HasBalancesAsync(long[] cents, CancellationToken cancel) =>
        peer.HasBalancesAsync([.. cents, .. new long[CallerLoad.MaxCallers - cents.Length]], cancel);

    public void Dispose() => _connections.ForEach(connection => connection.Dispose());
}
