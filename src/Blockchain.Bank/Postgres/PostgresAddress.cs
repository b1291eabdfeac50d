using System.Collections.Concurrent;
using System.Data.Common;
using System.Net;
using System.Text.RegularExpressions;
using Blockchain.Host.Files;
using Blockchain.Host.Links;
using Npgsql;

namespace Blockchain.Bank.Postgres;

/// <summary>Where a ledger in PostgreSQL is: the servers, the database, and the schema that holds this ledger, so that
/// several stand side by side. Written as Npgsql's connection string: <c>Host=db1,db2;Database=ledger</c>.</summary>
public sealed partial class PostgresAddress
{
    private const string UsualSchema = "blockchain";
    private readonly NpgsqlConnectionStringBuilder _text;

    private PostgresAddress(NpgsqlConnectionStringBuilder text) =>
        (_text, Schema) = (text, text.SearchPath is { Length: > 0 } named ? named : UsualSchema);

    /// <summary>The ledger's schema: "Search Path" of the text.</summary>
    public string Schema { get; }

    /// <summary>The schema as an SQL identifier. It may be a keyword, but cannot contain a quote.</summary>
    internal string QuotedSchema => $"\"{Schema}\"";

    /// <summary>A warning if a server is remote and no SSL mode was chosen; otherwise null. Npgsql's default accepts
    /// any certificate and falls back to plain text.</summary>
    public string? Warning =>
        _text.Host!.Split(',', StringSplitOptions.TrimEntries).All(IsLocal)
        || new DbConnectionStringBuilder { ConnectionString = _text.ConnectionString }.ContainsKey("SSL Mode")
            ? null
            : $"the connection to {_text.Host} may be unencrypted, and the server is not authenticated. Add "
                + "'SSL Mode=VerifyFull', or 'SSL Mode=Prefer' to accept this.";

    /// <summary>Whether a text means PostgreSQL, right or wrong, and not a folder or an address.</summary>
    public static bool IsMeant(string text) => Host().IsMatch(text);

    /// <summary>Reads a text.</summary>
    /// <exception cref="FormatException">It is none; says why, and repeats nothing that may be a secret.</exception>
    public static PostgresAddress Parse(string text)
    {
        NpgsqlConnectionStringBuilder read;
        try
        {
            read = new NpgsqlConnectionStringBuilder(text);
        }
        catch (Exception fault) when (fault is ArgumentException or FormatException or InvalidCastException)
        {
            string problem = fault is ArgumentException { ParamName: { Length: > 0 } name }
                ? $"'{name}' is unknown or has a wrong value"
                : "expected a list of NAME=VALUE";
            throw new FormatException($"{problem}. Example: Host=db1;Database=ledger;Username=bank", fault);
        }

        string? wrong = read switch
        {
            { Host: null or "" } => "Host is missing. Example: Host=db1;Database=ledger;Username=bank",
            { Password: not null } =>
                "other users could read a password given here. Use PGPASSWORD or PGPASSFILE instead",
            { SearchPath: { Length: > 0 } schema } when !SchemaName().IsMatch(schema) =>
                "Search Path must be one schema name of lower-case letters, digits and '_'",
            _ => null,
        };
        return wrong is null ? new PostgresAddress(read) : throw new FormatException(wrong);
    }

    /// <summary>The servers and the database, for messages.</summary>
    public override string ToString() =>
        $"PostgreSQL at {_text.Host}, database {_text.Database ?? _text.Username ?? Environment.UserName}"
            + (Schema == UsualSchema ? string.Empty : $", ledger {Schema}");

    /// <summary>Says in words what went wrong with a server.</summary>
    internal StoreFaultException Explain(Exception fault) => new(
        $"{this}: {fault.GetBaseException().Message.TrimEnd('.')}. " + (IsPoolerFault(fault)
            ? "A connection pooler such as PgBouncer is switching the bank's session. Connect to PostgreSQL directly."
            : "Check the database server, then try again."),
        fault);

    /// <summary>Whether a prepared statement has vanished or already exists, as happens behind a pooler in
    /// transaction mode. Trying again cannot help.</summary>
    internal static bool IsPoolerFault(Exception fault) => fault.GetBaseException() is PostgresException
    {
        SqlState: PostgresErrorCodes.InvalidSqlStatementName or PostgresErrorCodes.DuplicatePreparedStatement,
    };

    /// <summary>Connections to whichever of the servers takes writes at the time.</summary>
    /// <param name="purpose">What the server calls them.</param>
    /// <param name="seconds">How long one may take to stand.</param>
    /// <param name="server">The only server that counts; null for all.</param>
    internal NpgsqlMultiHostDataSource Connect(string purpose, int seconds, string? server = null) =>
        new NpgsqlSlimDataSourceBuilder(new NpgsqlConnectionStringBuilder(_text.ConnectionString)
        {
            Host = server ?? _text.Host,

            // Names are written in full, which holds behind a pooler, too.
            SearchPath = null,
            ApplicationName = $"blockchain {purpose} {Schema}",
            Timeout = seconds,
            HostRecheckSeconds = 0,
            CancellationTimeout = -1,
        }.ConnectionString).EnableArrays().EnableTransportSecurity().EnableIntegratedSecurity().BuildMultiHost();

    /// <summary>The same for the one server that takes writes now. All are asked at once, and none is asked again for
    /// each connection: one that is gone without a word would hold up every one of them.</summary>
    internal async Task<NpgsqlMultiHostDataSource> FindAsync(string purpose, int seconds, CancellationToken cancel)
    {
        ConcurrentDictionary<string, Exception> faults = [];
        try
        {
            return (await FirstAnswer.TakeAsync(_text.Host!.Split(','), OpenAsync, cancel)).Link;
        }
        catch (NpgsqlException) when (faults.Count > 1)
        {
            throw new NoPrimaryException(faults);
        }

        async Task<NpgsqlMultiHostDataSource> OpenAsync(string server, CancellationToken stop)
        {
            NpgsqlMultiHostDataSource source = Connect(purpose, seconds, server);
            try
            {
                await using NpgsqlConnection first =
                    await source.OpenConnectionAsync(TargetSessionAttributes.Primary, stop);
                return source;
            }
            catch (Exception fault)
            {
                faults[server] = fault;
                await source.DisposeAsync();
                throw;
            }
        }
    }

    // A path, or a name that starts with '@', is a Unix socket.
    private static bool IsLocal(string server) => Path.IsPathRooted(server) || server.StartsWith('@')
        || server.Split(':')[0].Equals("localhost", StringComparison.OrdinalIgnoreCase)
        || (IPEndPoint.TryParse(server, out IPEndPoint? endpoint) && IPAddress.IsLoopback(endpoint.Address));

    [GeneratedRegex(@"(^|;)\s*(Host|Server)\s*=", RegexOptions.IgnoreCase | RegexOptions.CultureInvariant)]
    private static partial Regex Host();

    [GeneratedRegex("^[a-z_][a-z0-9_]{0,62}$", RegexOptions.CultureInvariant)]
    private static partial Regex SchemaName();
}
