using System.Security.Authentication;
using System.Security.Cryptography;
using Npgsql;

namespace Blockchain.Bank.Postgres;

/// <summary>Describes a database error to the operator.</summary>
internal static class PostgresFaults
{
    public static string CauseOf(Exception fault) => fault.GetBaseException() switch
    {
        AuthenticationException => "the server's TLS certificate was rejected",
        var cause => cause.Message.TrimEnd('.'),
    };

    /// <summary>Whether the password may be wrong. PgBouncer reports that as a protocol violation.</summary>
    public static bool IsLoginRefused(Exception fault) => fault.GetBaseException() is PostgresException
    {
        SqlState: PostgresErrorCodes.InvalidPassword or PostgresErrorCodes.InvalidAuthorizationSpecification
            or PostgresErrorCodes.ProtocolViolation,
    };

    /// <summary>Whether Npgsql has found no password, or could not parse the password file.</summary>
    public static bool IsPasswordMissing(Exception fault) => fault.GetBaseException() is var cause
        && (cause is FormatException || cause.Message.StartsWith("No password", StringComparison.Ordinal));

    /// <returns>Null if there is no specific one.</returns>
    public static string? RemedyFor(Exception fault, string schema) => fault.GetBaseException() switch
    {
        NoPrimaryException all => all.Faults.OrderBy(each => each is ReplicaException)
            .Select(each => RemedyFor(each, schema)).FirstOrDefault(remedy => remedy is not null),
        ReplicaException => "Add the primary to the hosts, or promote a replica",
        AuthenticationException =>
            "Use a host name that the certificate lists, and name its CA with sslrootcert or Root Certificate",
        CryptographicException or FileNotFoundException or DirectoryNotFoundException =>
            "Check the certificate, key and password files that the connection string or the environment names",
        PostgresException { SqlState: PostgresErrorCodes.InvalidCatalogName } => "Create it, or correct its name",
        var cause when IsPasswordMissing(cause) =>
            "Set PGPASSWORD, or check that PGPASSFILE has a line HOST:PORT:DATABASE:USER:PASSWORD for this connection",
        NpgsqlException { SqlState: PostgresErrorCodes.InvalidPassword } =>
            "Check the user name, and the password in PGPASSWORD, PGPASSFILE or the connection string",
        PostgresException { SqlState: PostgresErrorCodes.InsufficientPrivilege } =>
            $"The role must own the database, or the schema and its tables: CREATE SCHEMA {schema} AUTHORIZATION ROLE",
        PostgresException { SqlState: PostgresErrorCodes.ReadOnlySqlTransaction } =>
            "The database is read-only. Turn off default_transaction_read_only",
        PostgresException { SqlState: PostgresErrorCodes.TooManyConnections } =>
            $"Allow {PostgresAddress.PoolSize} connections for each bank, or set Maximum Pool Size",
        _ when PostgresAddress.IsPoolerFault(fault) =>
            "A connection pooler such as PgBouncer is switching the bank's session. Connect to PostgreSQL directly",
        _ => null,
    };
}

/// <summary>A server accepted the connection, but is not the primary.</summary>
internal sealed class ReplicaException() : NpgsqlException("the server is a read-only replica");
