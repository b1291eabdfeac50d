using System.Globalization;
using System.Text;
using System.Text.Json;
using Blockchain.Bank.Store;
using Blockchain.Core.Bytes;
using Blockchain.Core.Ledger;
using Npgsql;

namespace Blockchain.Bank.Postgres;

/// <summary>The table of reported losses, which is created with the first one.</summary>
internal sealed class PostgresLossTable(PostgresAddress address, PostgresLedger ledger) : ILossTable
{
    private readonly string _table = $"{address.QuotedSchema}.losses";

    private bool Exists => ledger.Query($"SELECT to_regclass('{_table}') IS NOT NULL", row => row.GetBoolean(0))[0];

    private bool IsUnicode => ledger.Query("SHOW server_encoding", row => row.GetString(0))[0] == "UTF8";

    private string Open => $"""
        {_table} loss WHERE NOT cleared
        AND NOT EXISTS (SELECT FROM {address.QuotedSchema}.ledger WHERE idx = loss.idx AND hash = loss.hash)
        """;

    public int CountOpen() => Exists ? ledger.Query($"SELECT count(*)::int FROM {Open}", row => row.GetInt32(0))[0] : 0;

    public IReadOnlyList<LostEntry> ReadOpen() => Exists
        ? ledger.Query($"SELECT id, description, idx, hash, block FROM {Open} ORDER BY idx, id", ReadEntry)
        : [];

    // Without the lock, one of two banks that create the table at once would fail.
    public void Add(IReadOnlyCollection<LostEntry> entries) => ledger.Write(
        $"""
        SELECT pg_advisory_xact_lock(hashtextextended('blockchain {address.Schema}', 0));
        CREATE TABLE IF NOT EXISTS {_table} (
            id text PRIMARY KEY, description text NOT NULL, idx bigint, hash bytea, block bytea,
            cleared boolean NOT NULL DEFAULT false);
        INSERT INTO {_table} SELECT id, description, idx::bigint, decode(hash, 'hex'), decode(block, 'hex')
        FROM unnest(@ids, @descriptions, @indexes, @hashes, @blocks) entry (id, description, idx, hash, block)
        ON CONFLICT DO NOTHING
        """,
        Column("ids", entries, entry => entry.Id),
        Column("descriptions", entries, IsUnicode ? entry => entry.Text : entry => Escape(entry.Text)),
        Column("indexes", entries, entry => entry.Block?.Index.ToString(CultureInfo.InvariantCulture)),
        Column("hashes", entries, entry => entry.Block?.Hash.ToString()),
        Column("blocks", entries, entry => entry.Canonical is { } bytes ? Convert.ToHexString(bytes) : null));

    public void Clear(IReadOnlyCollection<LostEntry> entries) => ledger.Write(
        $"UPDATE {_table} SET cleared = true WHERE id = ANY (@ids)", Column("ids", entries, entry => entry.Id));

    private static NpgsqlParameter<string?[]> Column(
        string name, IEnumerable<LostEntry> entries, Func<LostEntry, string?> value) =>
        new(name, [.. entries.Select(value)]);

    // A memo may have characters that the database's encoding lacks. No plain description starts with a double quote.
    private static string Escape(string text) => Ascii.IsValid(text) ? text : $"\"{JsonEncodedText.Encode(text)}\"";

    private static string Unescape(string text) => text is ['"', ..] ? JsonElement.Parse(text).GetString()! : text;

    private static LostEntry ReadEntry(NpgsqlDataReader row) => new(
        row.GetString(0), Unescape(row.GetString(1)),
        row.IsDBNull(2) ? null : new BlockRef(row.GetInt64(2), new Hash(row.GetFieldValue<byte[]>(3))),
        row.GetValue(4) as byte[]);
}
