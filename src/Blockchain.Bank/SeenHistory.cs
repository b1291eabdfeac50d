using Blockchain.Bank.Service;
using Blockchain.Bank.Store;
using Blockchain.Core.Bytes;
using Blockchain.Core.Ledger;

namespace Blockchain.Bank;

/// <summary>The longest history that this process has written to PostgreSQL or read from it. A replica that is
/// promoted while it lags lacks the end, which clients may have settled.</summary>
/// <param name="tell">Takes a message for the operator.</param>
internal sealed class SeenHistory(Action<string> tell)
{
    private Hash _head;
    private bool _isAhead;
    private bool _sawRestore;

    public long Count { get; private set; }

    /// <summary>The replay of the ledger that the database has now.</summary>
    public BankReplay Replay { get; private set; } = new();

    /// <summary>Whether the database had fewer blocks at the last comparison, and no bank was recovering them.
    /// </summary>
    public bool NeedsRestore => _isAhead && !_sawRestore;

    /// <summary>Takes over what the active bank made durable, once it has stopped.</summary>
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
        if (!Replay.Ledger.Fits(read))
        {
            (Replay, _sawRestore) = (new(), false);
        }

        bool isAhead = Replay.Ledger.Ledger.Count < Count && read(Count - 1, 1) is [];
        bool isRestoring = isAhead && StoredPolicy.Parse(readPolicy()).AwaitsAllAccounts;
        if (isAhead && !_isAhead)
        {
            tell($"has seen {Count} blocks, but the database has fewer, as after a failover to a lagging replica. "
                + "Payments resume once the clients have supplied the rest. 'blockchain admin status' shows whom the "
                + "bank is waiting for");
        }

        // Blocks that a restore has not recovered were held by nobody, or were given up by the operator.
        if (isAhead && _sawRestore && !isRestoring)
        {
            (Count, isAhead) = (0, false);
        }

        (_isAhead, _sawRestore) = (isAhead, isRestoring);
        if (NeedsRestore)
        {
            // During a long replay, a bank that has not seen the blocks could take over.
            return;
        }

        try
        {
            Replay.Ledger.Follow(read);
        }
        finally
        {
            // The server may fail between two pages, and those already read have been seen.
            Extend();
        }
    }

    private void Extend()
    {
        LedgerState ledger = Replay.Ledger.Ledger;
        if (ledger.Count < Count)
        {
            return;
        }

        if (Count > 0 && ledger.HashAt(Count - 1) != _head)
        {
            tell($"has seen a block {Count - 1} that another bank has since replaced. A client that holds the lost "
                + "blocks will raise an ALARM");
        }

        (Count, _head) = (ledger.Count, ledger.Head);
    }
}
