using Blockchain.Core.Bytes;
using Microsoft.Data.Sqlite;
using SQLitePCL;

namespace Blockchain.Bank.Store;

/// <summary>Inserts ledger rows through SQLitePCLRaw, the layer below <see cref="SqliteCommand"/>. A command binds by
/// name and creates a reader for every row, which costs more than the insert itself.</summary>
internal sealed class SqliteBlockInserter(SqliteLedger ledger) : IDisposable
{
    private const int BulkRows = 64;

    private sqlite3_stmt? _single;
    private sqlite3_stmt? _bulk;

    /// <summary>Inserts the blocks of a batch in the current transaction.</summary>
    /// <exception cref="SqliteException">The insert failed.</exception>
    public void Insert(LedgerBatch batch)
    {
        int next = 0;
        for (; next + BulkRows <= batch.Blocks.Count; next += BulkRows)
        {
            Execute(_bulk ??= Prepare(BulkRows), batch, next, BulkRows);
        }

        for (; next < batch.Blocks.Count; next++)
        {
            Execute(_single ??= Prepare(1), batch, next, 1);
        }
    }

    public void Dispose()
    {
        _single?.Dispose();
        _bulk?.Dispose();
    }

    // Any failure ends the whole transaction, so OR ROLLBACK spares SQLite a journal for undoing just this statement.
    private sqlite3_stmt Prepare(int rows)
    {
        string sql = $"INSERT OR ROLLBACK INTO ledger VALUES {string.Join(',', Enumerable.Repeat("(?,?,?)", rows))}";
        Check(raw.sqlite3_prepare_v2(ledger.Handle, sql, out sqlite3_stmt statement));
        return statement;
    }

    private void Execute(sqlite3_stmt statement, LedgerBatch batch, int first, int rows)
    {
        Span<byte> hash = stackalloc byte[Hash.Size];
        int parameter = 0;
        for (int i = first; i < first + rows; i++)
        {
            batch.Hashes[i].CopyTo(hash);
            Check(raw.sqlite3_bind_int64(statement, ++parameter, batch.From + i));
            Check(raw.sqlite3_bind_blob(statement, ++parameter, batch.Blocks[i].Canonical.Span));
            Check(raw.sqlite3_bind_blob(statement, ++parameter, hash));
        }

        Check(raw.sqlite3_step(statement));
        Check(raw.sqlite3_reset(statement));
    }

    private void Check(int result) => SqliteException.ThrowExceptionForRC(result, ledger.Handle);
}
