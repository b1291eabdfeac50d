using Blockchain.Bank.Service;
using Blockchain.Bank.Store;
using Blockchain.Core.Bytes;
using Blockchain.Core.Ledger;
using Blockchain.Core.Protocol;

namespace Blockchain.Bank;

/// <summary>The longest history that this process has written to PostgreSQL or read from it. A replica that is
/// promoted while it lags lacks the end, which clients may have settled.</summary>
/// <param name="tell">Takes a message for the operator.</param>
internal sealed class SeenHistory(Action<string> tell)
{
    private readonly RecentBlocks _recent = new();
    private BankPolicy _policy = BankPolicy.Default;
    private Hash _head;
    private bool _isAhead;
    private bool _sawRestore;
    private bool _canSupply;

    public long Count { get; private set; }

    /// <summary>The replay of the ledger that the database has now.</summary>
    public BankReplay Replay { get; private set; } = new();

    /// <summary>Whether the database had fewer blocks at the last comparison, and either no bank was recovering them,
    /// or this one can supply them.</summary>
    public bool NeedsRestore => _isAhead && (!_sawRestore || _canSupply);

    /// <summary>Takes each batch that the active bank has made durable.</summary>
    public void OnAppended(LedgerBatch batch)
    {
        for (int i = 0; i < batch.Blocks.Count; i++)
        {
            Keep(batch.From + i, batch.Blocks[i].Canonical);
        }
    }

    /// <summary>Begins a restore in a store that this bank holds, and writes what it lacks if that is still in memory.
    /// </summary>
    public void Restore(ILedgerStore store)
    {
        // The operator could not repeat a suspension in time: the bank may be serving within a second.
        StoredPolicy.Save(store, StoredPolicy.Parse(store.ReadPolicy()).WithRestrictionsOf(_policy));

        // Clients may hold even later blocks than this bank has seen.
        StoredPolicy.BeginRestore(store);
        if (store.Read(store.Count - 1, 1) is [var last]
            && _recent.FindBetween((store.Count, last.Hash), (Count, _head)) is { } lost)
        {
            store.Append(lost);
            tell($"has written the lost blocks {lost.From} to {Count - 1} again");
            return;
        }

        tell($"cannot write the lost blocks up to {Count - 1} again. Clients will supply those that they hold, or "
            + "raise an ALARM if another bank has replaced them. Afterward, repeat deposits, limits and closings "
            + "(docs/restore.md)");
    }

    /// <summary>Takes over what the active bank made durable and its last policy, once it has stopped.</summary>
    public void Remember(LedgerState ledger, long durable, BankPolicy policy)
    {
        _policy = policy;
        Remember(ledger, durable, policy.AwaitsAllAccounts);
    }

    /// <summary>Takes over the blocks that a bank had when it lost the ledger.</summary>
    /// <param name="isRestoring">Whether it was still waiting for lost blocks.</param>
    public void Remember(LedgerState ledger, long durable, bool isRestoring)
    {
        if (durable > 0 && (durable >= Count || !isRestoring))
        {
            (Count, _head) = (durable, ledger.HashAt(durable - 1));
        }

        (Replay, _isAhead, _sawRestore) = (new(), false, false);
    }

    /// <summary>Compares the stored ledger with this history, and replays what is new of it.</summary>
    /// <param name="readPolicy">Reads the stored policy.</param>
    public void Follow(Func<long, int, IReadOnlyList<StoredRow>> read, Func<string?> readPolicy)
    {
        // First, so that a policy from a promoted replica is never taken for that of the longer history.
        BankPolicy policy = StoredPolicy.Parse(readPolicy());
        if (!Replay.Ledger.Fits(read))
        {
            (Replay, _sawRestore) = (new(), false);
        }

        bool isAhead = Replay.Ledger.Ledger.Count < Count && read(Count - 1, 1) is [];
        bool isRestoring = isAhead && policy.AwaitsAllAccounts;
        _policy = isAhead ? _policy : policy;
        if (isAhead && !_isAhead)
        {
            tell($"has seen {Count} blocks, but the database has fewer, as after a failover to a lagging replica. "
                + "As after a restore, payments resume once every account has connected. At the active bank, "
                + "'blockchain admin status' shows whom it is waiting for");
        }

        // Blocks that a restore has not recovered were held by nobody, or were given up by the operator.
        if (isAhead && _sawRestore && !isRestoring && !_canSupply)
        {
            tell($"gives up the blocks up to {Count - 1} that the restore has not recovered");
            (Count, isAhead) = (0, false);
        }

        (_isAhead, _sawRestore, _canSupply) = (isAhead, isRestoring, false);
        if (NeedsRestore)
        {
            // During a long replay, a bank that has not seen the blocks could take over.
            return;
        }

        long committed = 0;
        try
        {
            Replay.Ledger.Follow(ReadAndKeep);
        }
        finally
        {
            // The server may fail between two pages, and those already read have been seen.
            Extend(committed);
        }

        LedgerState stored = Replay.Ledger.Ledger;
        _canSupply = _isAhead && stored.Count < Count
            && _recent.FindBetween((stored.Count, stored.Head), (Count, _head)) is not null;

        IReadOnlyList<StoredRow> ReadAndKeep(long from, int count)
        {
            IReadOnlyList<StoredRow> rows = read(from, count);

            // A full page may end inside a request, which must never be written without its rest.
            committed = rows.Count < count ? from + rows.Count : committed;
            rows.ToList().ForEach(row => Keep(row.Index, row.Bytes));
            return rows;
        }
    }

    // Reading a shorter ledger again must not displace the blocks that it lacks.
    private void Keep(long index, ReadOnlyMemory<byte> canonical)
    {
        if (index >= Count)
        {
            _recent.Add(index, canonical);
        }
    }

    private void Extend(long count)
    {
        LedgerState ledger = Replay.Ledger.Ledger;
        if (count == 0 || count < Count || count > ledger.Count)
        {
            return;
        }

        if (Count > 0 && ledger.HashAt(Count - 1) != _head)
        {
            tell($"has seen a block {Count - 1} that another bank has since replaced. A client that holds the lost "
                + "blocks will raise an ALARM");
        }

        (Count, _head) = (count, ledger.HashAt(count - 1));
    }
}
