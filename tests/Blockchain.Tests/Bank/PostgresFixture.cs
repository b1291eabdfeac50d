using Blockchain.Benchmarks.Peers;
using Npgsql;

namespace Blockchain.Tests.Bank;

/// <summary>One PostgreSQL server for all tests of a run. Each test has a ledger of its own in it. It starts on first
/// use, because quick tests share its collection.</summary>
public sealed class PostgresFixture : IAsyncLifetime
{
    public const string Name = "PostgreSQL";
    private static int _ledgers;
    private readonly TemporaryFolder _folder = new();
    private readonly Lazy<Task<PostgresServer>> _server;

    public PostgresFixture() => _server = new(() => Task.Run(StartAsync));

    /// <summary>Why there is no server; null when there is one.</summary>
    public static string? WhyNot { get; } = PostgresServer.IsInstalled
        ? null
        : "no PostgreSQL server is on this machine (Debian: postgresql)";

    /// <summary>How to connect as the server's owner.</summary>
    public string Server => _server.Value.GetAwaiter().GetResult().ConnectionString;

    /// <summary>Where a test can have a ledger.</summary>
    public string NewLedger() => $"{Server};Search Path=test_{Interlocked.Increment(ref _ledgers)}";

    /// <summary>Asks the server something, or changes a ledger behind a bank's back.</summary>
    public object? Query(string text) => Query(Server, text);

    /// <summary>The path of a program that comes with the server.</summary>
    public string Tool(string name) => _server.Value.GetAwaiter().GetResult().Tool(name);

    public ValueTask InitializeAsync() => ValueTask.CompletedTask;

    public async ValueTask DisposeAsync()
    {
        if (_server.IsValueCreated)
        {
            await (await _server.Value).DisposeAsync();
        }

        _folder.Dispose();
    }

    private static object? Query(string server, string text)
    {
        using NpgsqlConnection connection = new(server);
        connection.Open();
        using NpgsqlCommand command = new(text, connection);
        return command.ExecuteScalar();
    }

    private async Task<PostgresServer> StartAsync()
    {
        PostgresServer server = await PostgresServer.StartAsync(_folder.File("server"), CancellationToken.None);

        // The server never crashes here, and one slow flush would cost a bank its lease on the ledger.
        Query(server.ConnectionString, "ALTER SYSTEM SET fsync = off");
        Query(server.ConnectionString, "SELECT pg_reload_conf()");
        return server;
    }
}

[CollectionDefinition(PostgresFixture.Name)]
public sealed class PostgresTests : ICollectionFixture<PostgresFixture>;

/// <summary>A test that needs the server.</summary>
public sealed class PostgresFactAttribute : SlowFactAttribute
{
    public PostgresFactAttribute() => Skip = PostgresFixture.WhyNot;
}
