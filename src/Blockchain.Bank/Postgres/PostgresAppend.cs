using Blockchain.Bank.Store;
using Blockchain.Core.Bytes;
using Blockchain.Core.Ledger;
using Npgsql;
using NpgsqlTypes;

namespace Blockchain.Bank.Postgres;

/// <summary>The commit of a batch as one statement: one round trip, one transaction, one flush. When the writer's row
/// is not of this epoch, nothing is written.</summary>
internal static class PostgresAppend
{
    /// <summary>The statement, which answers 1 when it wrote and 0 when it did not.</summary>
    public static NpgsqlCommand Prepare(string schema, NpgsqlConnection writer)
    {
        // No timeout: a cancelled commit is kept by the primary and may be unknown to its standby.
        NpgsqlCommand append = new(
            $"""
            WITH held AS (
                UPDATE {schema}.writer
                SET beat = beat + 1, blocks = $2 + cardinality($3), checkpoint = coalesce($5, checkpoint),
                    format = greatest(format, $13)
                WHERE epoch = $1 AND blocks = $2 RETURNING epoch),
            written AS (
                INSERT INTO {schema}.ledger SELECT $2 + t.place - 1, t.block, t.hash
                FROM held, unnest($3, $4) WITH ORDINALITY t (block, hash, place)),
            opened AS (
                INSERT INTO {schema}.accounts SELECT t.id, t.name, t.key, t.balance
                FROM held, unnest($6, $7, $8, $9) t (id, name, key, balance)),
            changed AS (
                UPDATE {schema}.accounts a
                SET balance = a.balance + t.minor, public_key = coalesce(t.key, a.public_key)
                FROM held, unnest($10, $11, $12) t (id, minor, key) WHERE a.id = t.id)
            SELECT count(*) FROM held
            """,
            writer)
        { CommandTimeout = 0 };
        Add<long>(NpgsqlDbType.Bigint);
        Add<long>(NpgsqlDbType.Bigint);
        Add<byte[][]>(NpgsqlDbType.Array | NpgsqlDbType.Bytea);
        Add<byte[][]>(NpgsqlDbType.Array | NpgsqlDbType.Bytea);
        append.Parameters.Add(new NpgsqlParameter { NpgsqlDbType = NpgsqlDbType.Bytea, Value = DBNull.Value });
        Add<int[]>(NpgsqlDbType.Array | NpgsqlDbType.Integer);
        Add<string[]>(NpgsqlDbType.Array | NpgsqlDbType.Text);
        Add<byte[][]>(NpgsqlDbType.Array | NpgsqlDbType.Bytea);
        Add<long[]>(NpgsqlDbType.Array | NpgsqlDbType.Bigint);
        Add<int[]>(NpgsqlDbType.Array | NpgsqlDbType.Integer);
        Add<long[]>(NpgsqlDbType.Array | NpgsqlDbType.Bigint);
        Add<byte[]?[]>(NpgsqlDbType.Array | NpgsqlDbType.Bytea);
        Add<int>(NpgsqlDbType.Integer);
        append.Prepare();
        return append;

        void Add<T>(NpgsqlDbType type) => append.Parameters.Add(new NpgsqlParameter<T> { NpgsqlDbType = type });
    }

    /// <summary>Says what the statement writes.</summary>
    public static void Fill(NpgsqlCommand append, long epoch, LedgerBatch batch)
    {
        BalanceChanges changes = new(batch.Blocks);
        Dictionary<int, long> minor = changes.Minor.ToDictionary();
        Dictionary<int, byte[]> keys = [];
        foreach (Block.KeyChange change in changes.Keys)
        {
            keys[change.Account] = BytesOf(change.PublicKey);
        }

        Set(0, epoch);
        Set(1, batch.From);
        Set(2, batch.Blocks.Select(static block => block.Canonical.ToArray()).ToArray());
        Set(3, batch.Hashes.Select(BytesOf).ToArray());
        append.Parameters[4].Value =
            batch.Checkpoint is { } checkpoint ? StoredCheckpoint.ToBytes(checkpoint) : DBNull.Value;

        // One statement sees a row once: what else happened to an account that is opened here goes into its new row.
        Set(5, changes.Opened.Select(static open => open.Account).ToArray());
        Set(6, changes.Opened.Select(static open => open.Name).ToArray());
        Set(7, changes.Opened.Select(open =>
            keys.Remove(open.Account, out byte[]? newer) ? newer : BytesOf(open.PublicKey)).ToArray());
        Set(8, changes.Opened.Select(open =>
            open.Deposit.Minor + (minor.Remove(open.Account, out long moved) ? moved : 0)).ToArray());

        int[] changed = [.. minor.Keys.Union(keys.Keys)];
        Set(9, changed);
        Set(10, changed.Select(account => minor.GetValueOrDefault(account)).ToArray());
        Set(11, changed.Select(account => keys.GetValueOrDefault(account)).ToArray());
        Set(12, batch.NeedsClaimStore ? PostgresLedger.ClaimFormat
            : batch.NeedsMandateStore ? PostgresLedger.MandateFormat
            : batch.NeedsMixedStore ? PostgresLedger.MixedFormat
            : 0);

        void Set<T>(int place, T value) => ((NpgsqlParameter<T>)append.Parameters[place]).TypedValue = value;
    }

    private static byte[] BytesOf(Hash hash)
    {
        byte[] bytes = new byte[Hash.Size];
        hash.CopyTo(bytes);
        return bytes;
    }

    private static byte[] BytesOf(PublicKey key)
    {
        byte[] bytes = new byte[PublicKey.Size];
        key.CopyTo(bytes);
        return bytes;
    }
}
