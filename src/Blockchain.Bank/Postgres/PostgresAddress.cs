using System.Collections.Concurrent;
using System.Data.Common;
using System.Net;
using System.Text.RegularExpressions;
using Blockchain.Host.Files;
using Blockchain.Host.Links;
using Npgsql;

namespace Blockchain.Bank.Postgres;

/// <summary>Where a ledger in PostgreSQL is: the servers, the database, and the schema that holds this ledger, so that
/// several stand side by side. Written as Npgsql's connection string (<c>Host=db1,db2;Database=ledger</c>), or in
/// either form of libpq.</summary>
public sealed partial class PostgresAddress
{
    /// <summary>The default limit on a bank's connections. Small hosted databases allow about twenty.</summary>
    internal const int PoolSize = 8;

    private const string UsualSchema = "blockchain";
    private readonly NpgsqlConnectionStringBuilder _text;
    private readonly int? _timeout;

    private PostgresAddress(NpgsqlConnectionStringBuilder text, bool isLibpq)
    {
        (_text, Schema) = (text, text.SearchPath is { Length: > 0 } named ? named : UsualSchema);
        _timeout = isLibpq && IsGiven("Timeout") ? text.Timeout : null;
        MaxConnections = IsGiven("Maximum Pool Size") ? text.MaxPoolSize : Math.Max(PoolSize, text.MinPoolSize);
    }

    /// <summary>The ledger's schema: "Search Path" of the text.</summary>
    public string Schema { get; }

    /// <summary>The schema as an SQL identifier. It may be a keyword, but cannot contain a quote.</summary>
    internal string QuotedSchema => $"\"{Schema}\"";

    internal int MaxConnections { get; }

    /// <summary>What is insecure about this connection string; null for nothing.</summary>
    public string? Warning => EncryptionWarning is null || PasswordWarning is null
        ? EncryptionWarning ?? PasswordWarning
        : $"{EncryptionWarning} Also, {PasswordWarning}";

    private string? PasswordWarning { get; init; }

    // Npgsql's default accepts any certificate and falls back to plain text.
    private string? EncryptionWarning =>
        _text.Host!.Split(',', StringSplitOptions.TrimEntries).All(IsLocal) || IsGiven("SSL Mode")
            ? null
            : $"the connection to {_text.Host} may be unencrypted, and the server is not authenticated. Add "
                + "sslmode=verify-full, or sslmode=prefer to accept this.";

    /// <summary>Whether a text means PostgreSQL, right or wrong, and not a folder or an address.</summary>
    public static bool IsMeant(string text) => Host().IsMatch(text) || (IsLibpq(text) && !Path.Exists(text));

    /// <summary>Reads a text.</summary>
    /// <exception cref="FormatException">It is none; says why, and repeats nothing that may be a secret.</exception>
    public static PostgresAddress Parse(string text)
    {
        bool isLibpq = IsLibpq(text);
        NpgsqlConnectionStringBuilder read =
            isLibpq ? LibpqSettings.Read(text, Environment.GetEnvironmentVariable) : ReadNpgsql(text);
        string? wrong = read switch
        {
            { Host: null or "" } => "Host is missing. Example: Host=db1;Database=ledger;Username=bank",
            { Password: not null } when !isLibpq =>
                "other users could read a password given here. Use PGPASSWORD or PGPASSFILE instead",
            _ when Nested().IsMatch($"{read.Host} {read.Database} {read.Username}") =>
                "the host, database or user contains part of another connection string. Use one form throughout",
            { SearchPath: { Length: > 0 } schema } when !SchemaName().IsMatch(schema) =>
                "Search Path must be one schema name of lower-case letters, digits and '_'",
            { TargetSessionAttributes: "standby" or "prefer-standby" or "read-only" } =>
                "a ledger is always read on the primary. Set the target session attributes to primary, or omit them",
            { Multiplexing: true } => "Multiplexing is not supported, because the bank needs a session of its own",
            _ => null,
        };
        if (wrong is not null)
        {
            throw new FormatException(wrong);
        }

        bool isVisible = read.Password is not null && Environment.GetCommandLineArgs().Any(word => word.Contains(text));
        return new PostgresAddress(read, isLibpq)
        {
            PasswordWarning = isVisible ? "other users can read a password on the command line. Use PGPASSFILE." : null,
        }.Validate();
    }

    /// <summary>The servers and the database, for messages.</summary>
    public override string ToString() =>
        $"PostgreSQL at {_text.Host}, database {_text.Database ?? _text.Username ?? Environment.UserName}"
            + (Schema == UsualSchema ? string.Empty : $", ledger {Schema}");

    /// <summary>Says in words what went wrong with a server.</summary>
    internal StoreFaultException Explain(Exception fault) => new(
        $"{this}: {PostgresFaults.CauseOf(fault)}. "
            + $"{PostgresFaults.RemedyFor(fault, Schema) ?? "Check the database server, then try again"}.",
        fault);

    /// <summary>A path, or a name that starts with '@', is a Unix socket.</summary>
    internal static bool IsSocket(string server) => Path.IsPathRooted(server) || server.StartsWith('@');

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
            Timeout = _timeout ?? seconds,
            MaxPoolSize = MaxConnections,

            // Each connection asks for the primary.
            TargetSessionAttributes = null,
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
                await source.DisposeAsync();

                // Npgsql gives no cause if it has connected, and found that the server is not the primary.
                if (fault is NpgsqlException { InnerException: null } and not PostgresException)
                {
                    throw faults[server] = new ReplicaException();
                }

                faults[server] = fault;
                throw;
            }
        }
    }

    private static bool IsLibpq(string text) =>
        LibpqSyntax.IsUrl(text) || (LibpqPairs().IsMatch(text) && !Host().IsMatch(text, 1));

    private static NpgsqlConnectionStringBuilder ReadNpgsql(string text)
    {
        try
        {
            return new NpgsqlConnectionStringBuilder(LibpqSslMode().Replace(text, "$1$2"));
        }
        catch (Exception fault) when (fault is ArgumentException or FormatException or InvalidCastException)
        {
            // An unknown name may be the rest of a password.
            string problem = fault is ArgumentException { ParamName: { Length: > 0 } name } && !Nested().IsMatch(text)
                ? $"'{name}' is unknown or has a wrong value"
                : "expected a list of NAME=VALUE, without a password";
            throw new FormatException($"{problem}. Example: Host=db1;Database=ledger;Username=bank");
        }
    }

    // Npgsql checks ports and combinations of settings only when it builds a pool, which does not connect.
    private PostgresAddress Validate()
    {
        try
        {
            Connect("check", seconds: 1).Dispose();
            return this;
        }
        catch (Exception fault) when (fault is FormatException or OverflowException or ArgumentOutOfRangeException)
        {
            throw new FormatException("each host must be NAME or NAME:PORT");
        }
        catch (Exception fault) when (fault is ArgumentException or NotSupportedException)
        {
            throw new FormatException(fault.Message.TrimEnd('.'));
        }
    }

    private bool IsGiven(string name) =>
        new DbConnectionStringBuilder { ConnectionString = _text.ConnectionString }.ContainsKey(name);

    private static bool IsLocal(string server) => IsSocket(server)
        || server.Split(':')[0].Equals("localhost", StringComparison.OrdinalIgnoreCase)
        || (IPEndPoint.TryParse(server, out IPEndPoint? endpoint) && IPAddress.IsLoopback(endpoint.Address));

    [GeneratedRegex(@"(^|;)\s*(Host|Server)\s*=", RegexOptions.IgnoreCase | RegexOptions.CultureInvariant)]
    private static partial Regex Host();

    // It starts with a name of libpq's. Either Npgsql lacks that name, or a second pair follows without a semicolon.
    [GeneratedRegex(
        @"^\s*((dbname|hostaddr|service|password)\s*=|"
            + @"(host|port|user|passfile|options|\w*(ssl|gss|_)\w+)\s*=[^;]*\s\w+\s*=)",
        RegexOptions.IgnoreCase)]
    private static partial Regex LibpqPairs();

    [GeneratedRegex(@"((?:^|;)\s*ssl ?mode\s*=\s*verify)-(ca|full)", RegexOptions.IgnoreCase)]
    private static partial Regex LibpqSslMode();

    [GeneratedRegex(@"(password|pwd|psw)\s*=|://", RegexOptions.IgnoreCase)]
    private static partial Regex Nested();

    [GeneratedRegex("^[a-z_][a-z0-9_]{0,62}$", RegexOptions.CultureInvariant)]
    private static partial Regex SchemaName();
}
