using Blockchain.Infrastructure.Files;
using Npgsql;

namespace Blockchain.Bank.Postgres;

/// <summary>The fork reports that the banks of a ledger share. The table is created with the first one.</summary>
/// <remarks>Writes use a connection of their own, so that a large report does not delay the heartbeat. They need no
/// fencing: a report is valid whichever bank received it.</remarks>
internal sealed class PostgresForkTable(PostgresAddress address, PostgresLedger ledger)
{
    private readonly string _table = $"{address.QuotedSchema}.forks";

    public string LocationOf(string name) => $"row {name} of the PostgreSQL table {address.Schema}.forks";

    /// <exception cref="StoreFaultException">The table cannot be read.</exception>
    public List<string> ReadAll() =>
        ledger.Query($"SELECT to_regclass('{_table}') IS NOT NULL", static row => row.GetBoolean(0))[0]
            ? ledger.Query($"SELECT document FROM {_table}", static row => row.GetString(0))
            : [];

    /// <exception cref="StoreFaultException">The row cannot be written.</exception>
    public void Write(string name, string document) => ledger.Write(
        $"""
        CREATE TABLE IF NOT EXISTS {_table} (name text PRIMARY KEY, document text NOT NULL);
        INSERT INTO {_table} VALUES (@name, @document) ON CONFLICT (name) DO UPDATE SET document = excluded.document
        """,
        new NpgsqlParameter<string>("name", name), new NpgsqlParameter<string>("document", document));
}
