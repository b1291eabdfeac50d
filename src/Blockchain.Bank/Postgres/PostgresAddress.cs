using System.Collections.Concurrent;
using System.Text.RegularExpressions;
using Blockchain.Infrastructure.Files;
using Blockchain.Infrastructure.Links;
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
    private readonly DatabaseServer[] _servers;
    private readonly int? _timeout;

    private PostgresAddress(NpgsqlConnectionStringBuilder text, DatabaseServer[] servers, bool isLibpq)
    {
        _servers = servers;
        (_text, Schema) = (text, text.SearchPath is { Length: > 0 } named ? named : UsualSchema);
        _timeout = isLibpq && IsGiven("Timeout") ? text.Timeout : null;
        MaxConnections = IsGiven("Maximum Pool Size") ? text.MaxPoolSize : Math.Max(PoolSize, text.MinPoolSize);
    }

    internal SslMode SslMode => _text.SslMode;

    /// <summary>The ledger's schema: "Search Path" of the text.</summary>
    public string Schema { get; }

    /// <summary>The schema as an SQL identifier. It may be a keyword, but cannot contain a quote.</summary>
    internal string QuotedSchema => $"\"{Schema}\"";

    internal int MaxConnections { get; }

    /// <summary>What is insecure about this connection string; null for nothing.</summary>
    public string? Warning { get; private init; }

    /// <summary>Null unless the string is in libpq's form and leaves the password to a file.</summary>
    private PasswordFile? Passwords { get; init; }

    /// <summary>Whether a text means PostgreSQL, right or wrong, and not a folder or an address.</summary>
    public static bool IsMeant(string text) => Host().IsMatch(text) || (IsLibpq(text) && !Path.Exists(text));

    /// <summary>Reads a text.</summary>
    /// <exception cref="FormatException">It is none; says why, and repeats nothing that may be a secret.</exception>
    public static PostgresAddress Parse(string text) =>
        Parse(text, new LibpqEnvironment(Environment.GetEnvironmentVariable));

    /// <inheritdoc cref="Parse(string)"/>
    internal static PostgresAddress Parse(string text, LibpqEnvironment environment)
    {
        bool isLibpq = IsLibpq(text);
        List<string> warnings = [];
        (NpgsqlConnectionStringBuilder read, DatabaseServer[] servers) =
            isLibpq ? LibpqSettings.Read(text, environment, warnings) : ReadNpgsql(text, warnings);
        string? wrong = read switch
        {
            _ when servers is [] => "Host is missing. Example: Host=db1;Database=ledger;Username=bank",
            { Password: not null } when !isLibpq =>
                "other users could read a password given here. Use PGPASSWORD or PGPASSFILE instead",
            _ when Nested().IsMatch($"{read.Host} {read.Database} {read.Username}") =>
                "the host, database or user contains part of another connection string. Use one form throughout",
            { SearchPath: { Length: > 0 } schema } when !SchemaName().IsMatch(schema) =>
                "Search Path must be one schema name of lower-case letters, digits and '_'",
            { TargetSessionAttributes: "standby" or "prefer-standby" or "read-only" } =>
                "a ledger is always read on the primary. Set the target session attributes to primary, or omit them",
            _ => null,
        };
        if (wrong is not null)
        {
            throw new FormatException(wrong);
        }

        SecurityModes.CheckEnvironment(read, environment, warnings);

        // The usual default accepts any certificate, and falls back to plain text.
        if (!servers.All(server => server.IsLocal) && !read.Keys.Contains("SSL Mode"))
        {
            read.SslMode = SslMode.VerifyFull;
        }

        warnings.AddRange(new ConnectionWarnings(read, servers, isLibpq, environment).Find());
        if (read.Password is not null && Environment.GetCommandLineArgs().Any(word => word.Contains(text)))
        {
            warnings.Add("other users can read a password on the command line. Use PGPASSFILE.");
        }

        return new PostgresAddress(read, servers, isLibpq)
        {
            Warning = warnings is [] ? null : string.Join(" Also, ", warnings),
            Passwords = isLibpq ? PasswordFile.For(read, environment) : null,
        }.Validate();
    }

    /// <summary>The servers and the database, for messages.</summary>
    public override string ToString() =>
        $"PostgreSQL at {_text.Host}, database {_text.Database ?? _text.Username ?? Environment.UserName}"
            + (Schema == UsualSchema ? string.Empty : $", ledger {Schema}");

    /// <summary>Call it before taking a ledger in order to read it as well. Commits keep one connection busy.</summary>
    /// <exception cref="StoreFaultException">The pool would have no connection left for reading.</exception>
    public void EnsureRoomToRead()
    {
        if (MaxConnections < 2)
        {
            throw new StoreFaultException(
                $"Maximum Pool Size={MaxConnections} is too small: writing keeps one connection, and reading needs "
                    + $"another. Set it to at least 2, or omit it for the default of {PoolSize}.");
        }
    }

    /// <summary>Says in words what went wrong with a server.</summary>
    internal StoreFaultException Explain(Exception fault) => new(
        $"{this}: {PostgresFaults.CauseOf(fault)}. "
            + $"{PostgresFaults.RemedyFor(fault, Schema) ?? "Check the database server, then try again"}.",
        fault);

    /// <summary>Whether a prepared statement has vanished or already exists, as happens behind a pooler in
    /// transaction mode. Trying again cannot help.</summary>
    public static bool IsPoolerFault(Exception fault) => fault.GetBaseException() is PostgresException
    {
        SqlState: PostgresErrorCodes.InvalidSqlStatementName or PostgresErrorCodes.DuplicatePreparedStatement,
    };

    /// <summary>Connections to the one server that takes writes now. All are asked at once, and none is asked again for
    /// each connection: one that is gone without a word would hold up every one of them.</summary>
    /// <param name="purpose">What the server calls them.</param>
    /// <param name="seconds">How long one may take to stand.</param>
    internal async Task<NpgsqlMultiHostDataSource> FindAsync(string purpose, int seconds, CancellationToken cancel)
    {
        ConcurrentDictionary<string, Exception> faults = [];
        try
        {
            return (await FirstAnswer.TakeAsync(_servers, DialAsync, cancel)).Link;
        }
        catch (NpgsqlException) when (faults.Count > 1)
        {
            throw new NoPrimaryException(faults);
        }

        async Task<NpgsqlMultiHostDataSource> DialAsync(DatabaseServer server, CancellationToken stop)
        {
            try
            {
                return await LogInAsync(purpose, seconds, server, stop);
            }
            catch (Exception fault)
            {
                // Npgsql gives no cause if it has connected, and found that the server is not the primary.
                if (fault is NpgsqlException { InnerException: null } and not PostgresException)
                {
                    throw faults[$"{server}"] = new ReplicaException();
                }

                faults[$"{server}"] = fault;
                throw;
            }
        }
    }

    // Some password files work only by Npgsql's rules, and only the server can tell which reading is right.
    private async Task<NpgsqlMultiHostDataSource> LogInAsync(
        string purpose, int seconds, DatabaseServer server, CancellationToken cancel)
    {
        NpgsqlException? refusal = null;
        try
        {
            if (!server.EndsInPort && Passwords?.Find(server) is not null)
            {
                return await OpenAsync(Connect(purpose, seconds, server, Passwords), cancel);
            }
        }
        catch (NpgsqlException fault) when (PostgresFaults.IsLoginRefused(fault))
        {
            refusal = fault;
        }

        try
        {
            return await OpenAsync(Connect(purpose, seconds, server), cancel);
        }
        catch (NpgsqlException fault) when (refusal is not null && PostgresFaults.IsPasswordMissing(fault))
        {
            throw refusal;
        }
    }

    private static async Task<NpgsqlMultiHostDataSource> OpenAsync(
        NpgsqlMultiHostDataSource source, CancellationToken cancel)
    {
        try
        {
            await using NpgsqlConnection first =
                await source.OpenConnectionAsync(TargetSessionAttributes.Primary, cancel);
            return source;
        }
        catch
        {
            await source.DisposeAsync();
            throw;
        }
    }

    /// <param name="passwords">Read for each new connection. Null leaves the password to Npgsql.</param>
    private NpgsqlMultiHostDataSource Connect(
        string purpose, int seconds, DatabaseServer server, PasswordFile? passwords = null)
    {
        NpgsqlConnectionStringBuilder settings = new(_text.ConnectionString)
        {
            Passfile = passwords is null ? _text.Passfile : null,

            // Names are written in full, which holds behind a pooler, too.
            SearchPath = null,
            ApplicationName = $"blockchain {purpose} {Schema}",
            Timeout = _timeout ?? seconds,
            MaxPoolSize = MaxConnections,

            // Each connection asks for the primary.
            TargetSessionAttributes = null,
            HostRecheckSeconds = 0,
            CancellationTimeout = -1,
        };
        server.ApplyTo(settings);
        NpgsqlSlimDataSourceBuilder builder = new(settings.ConnectionString);
        if (passwords is not null)
        {
            builder.UsePasswordProvider(_ => passwords.Find(server) ?? "", (_, _) => new(passwords.Find(server) ?? ""));
        }

        return builder.EnableArrays().EnableTransportSecurity().EnableIntegratedSecurity().BuildMultiHost();
    }

    private static bool IsLibpq(string text) =>
        LibpqSyntax.IsUrl(text) || (LibpqPairs().IsMatch(text) && !Host().IsMatch(text, 1));

    private static (NpgsqlConnectionStringBuilder, DatabaseServer[]) ReadNpgsql(string text, List<string> warnings)
    {
        NpgsqlConnectionStringBuilder read;
        try
        {
            // After one pass, a keyword with an empty value is gone, but its property is zero and not the default.
            read = new(new NpgsqlConnectionStringBuilder(LibpqSslMode().Replace(text, "$1$2")).ConnectionString);
        }
        catch (Exception fault) when (fault is ArgumentException or FormatException or InvalidCastException)
        {
            // An unknown name may be the rest of a password.
            string problem = fault is ArgumentException { ParamName: { Length: > 0 } name } && !Nested().IsMatch(text)
                ? $"'{name}' is unknown or has a wrong value"
                : "expected a list of NAME=VALUE, without a password";
            throw new FormatException($"{problem}. Example: Host=db1;Database=ledger;Username=bank");
        }

        SecurityModes.CheckNpgsql(text, read, warnings);
        string[] hosts =
            $"{read.Host}".Split(',', StringSplitOptions.TrimEntries | StringSplitOptions.RemoveEmptyEntries);
        return (read, [.. hosts.Select(host => new DatabaseServer(host))]);
    }

    // Npgsql checks ports and combinations of settings only when it builds a pool, which does not connect.
    private PostgresAddress Validate()
    {
        try
        {
            Array.ForEach(_servers, server => Connect("check", seconds: 1, server).Dispose());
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

    private bool IsGiven(string name) => _text.Keys.Contains(name);

    [GeneratedRegex(@"(^|;)\s*(Host|Server)\s*=", RegexOptions.IgnoreCase | RegexOptions.CultureInvariant)]
    private static partial Regex Host();

    // It starts with a name of libpq's. Either Npgsql lacks that name, or a second pair follows without a semicolon.
    [GeneratedRegex(
        @"^\s*((dbname|hostaddr|service|password)\s*=|"
            + @"(host|port|user|passfile|options|(?=\w*(ssl|gss|_)\w)\w+)\s*=[^;]*\s\w+\s*=)",
        RegexOptions.IgnoreCase)]
    private static partial Regex LibpqPairs();

    [GeneratedRegex(@"((?:^|;)\s*ssl ?mode\s*=\s*verify)-(ca|full)", RegexOptions.IgnoreCase)]
    private static partial Regex LibpqSslMode();

    [GeneratedRegex(@"(password|pwd|psw)\s*=|://", RegexOptions.IgnoreCase)]
    private static partial Regex Nested();

    [GeneratedRegex("^[a-z_][a-z0-9_]{0,62}$", RegexOptions.CultureInvariant)]
    private static partial Regex SchemaName();
}
