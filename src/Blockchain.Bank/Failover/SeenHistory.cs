using Blockchain.Bank.Service;
using Blockchain.Bank.Store;
using Blockchain.Core.Ledger;
using Blockchain.Infrastructure.Files;

namespace Blockchain.Bank.Failover;

/// <summary>The history that this process has written to PostgreSQL or read from it. A replica that is promoted while
/// it lags lacks the end. Each block that this bank has seen is then written again or reported as lost.</summary>
public sealed class SeenHistory
{
    private readonly Action<string> _tell;
    private readonly RecentBlocks _recent;
    private readonly SeenPolicy _policy;

    // Its first Count blocks are the history. Only Adopt changes the two.
    private LedgerState _seen = new();
    private State _state;
    private string? _serverId;

    /// <param name="tell">Takes a message for the operator.</param>
    /// <param name="capacity">How many blocks it can write again.</param>
    public SeenHistory(Action<string> tell, int capacity = RecentBlocks.DefaultCapacity)
    {
        (_tell, _recent, Losses) = (tell, new(capacity), new(tell));
        _policy = new SeenPolicy(Losses);
    }

    /// <summary>How the database compared with this history at the last reading.</summary>
    private enum State
    {
        /// <summary>It has every block.</summary>
        InSync,

        /// <summary>It lacks the end. This bank must take over, before another one writes different blocks.</summary>
        Ahead,

        /// <summary>It lacks blocks that this bank cannot supply and has reported. A restore is waiting for clients to
        /// supply them.</summary>
        AwaitingClients,
    }

    public long Count { get; private set; }

    /// <summary>The replay of the ledger that the database has now.</summary>
    public BankReplay Replay { get; private set; } = new();

    public LossReports Losses { get; }

    /// <summary>Logs an event. It is called only while this bank holds the ledger, because banks may share a log.
    /// </summary>
    public Action<Action<BankLog>> Log { get; init; } = static _ => { };

    /// <summary>Whether the database lacks blocks or settings that this bank must restore.</summary>
    public bool NeedsTakeover => _state == State.Ahead || _policy.NeedsRewrite;

    /// <summary>Takes each batch that this bank has made durable.</summary>
    public void OnAppended(LedgerBatch batch)
    {
        for (int i = 0; i < batch.Blocks.Count; i++)
        {
            _recent.Add(batch.From + i, batch.Blocks[i].Canonical);
        }
    }

    /// <inheritdoc cref="SeenPolicy.OnWritten"/>
    public void OnPolicyWritten(string text) => _policy.OnWritten(text);

    /// <summary>As a standby, compares the stored ledger with this history and replays what is new.</summary>
    public void Follow(ISharedLedger ledger)
    {
        Compare(ledger);

        // During a long replay, a bank that lacks the blocks or settings could be serving.
        if (!NeedsTakeover)
        {
            ReplayNew(ledger);
        }
    }

    /// <summary>Restores what a ledger lacks, after this bank has taken it and before it serves.</summary>
    /// <param name="ledger">The same ledger as <paramref name="store"/>.</param>
    public void TakeOver(ILedgerStore store, ISharedLedger ledger)
    {
        Compare(ledger);

        // The operator could not repeat a suspension in time: the bank may be serving within a second.
        if (_policy.Rewrite(store) is [_, ..] commands)
        {
            string restored = string.Join(", ", commands.Select(command => $"'{command}'"));
            _tell($"has restored settings that a failover lost: {restored}");
            Log(log => log.SettingsRestored(restored));
        }

        if (_state == State.Ahead)
        {
            RestoreBlocks(store);
        }

        // Even a ledger that is whole now may lose these blocks in a later failover.
        ReplayNew(ledger);
    }

    /// <summary>Takes over the blocks that this bank had made durable when it lost the ledger.</summary>
    public void Remember(LedgerState ledger, long durable)
    {
        bool isGivenUp = _state == State.AwaitingClients && !_policy.IsRestoring;
        if (durable >= Count || isGivenUp || (durable > 0 && ledger.HashAt(durable - 1) != _seen.HashAt(durable - 1)))
        {
            Adopt(ledger, durable);
        }

        DiscardReplay();
    }

    /// <summary>Starts the replay over, because a bank has used it or it belongs to another history.</summary>
    public void DiscardReplay() => Replay = new();

    private void Compare(ISharedLedger ledger)
    {
        string serverId = ledger.ReadServerId();
        OrderedPolicy policy = StoredPolicy.ParseOrdered(ledger.ReadPolicy());
        long common = CountCommon(index => ledger.Read(index, 1) is [var row] && row.Hash == _seen.HashAt(index));
        bool isReplaced = common < Count && ledger.Read(common, 1) is [var next] && next.Hash != _seen.HashAt(common);

        // Read last, because the server can change between any two reads.
        bool mayBeRolledBack = ledger.ReadServerId() != _serverId;
        if (common == Count || isReplaced)
        {
            Adopt(_seen, common);
        }
        else
        {
            OnShorter(common, policy.Policy.AwaitsAllAccounts, mayBeRolledBack);
        }

        bool wasNeeded = NeedsTakeover;
        _policy.Compare(policy, mayBeRolledBack, lacksBlocks: _state == State.Ahead);
        if (NeedsTakeover && !wasNeeded)
        {
            _tell("has seen changes of settings that the database lacks, as after a failover to a lagging replica");
        }

        Losses.Save(ledger.Losses, mayBeRolledBack);
        _serverId = serverId;
    }

    private void OnShorter(long stored, bool isRestoring, bool mayBeRolledBack)
    {
        if (_state == State.InSync)
        {
            _tell($"has seen {Count} blocks, but the database has fewer, as after a failover to a lagging replica. "
                + "As after a restore, payments resume once every account has connected. At the active bank, "
                + "'blockchain admin status' shows whom it is waiting for");
        }

        if (_recent.Find(_seen, stored, Count) is not null)
        {
            _state = State.Ahead;
            return;
        }

        if (_state != State.AwaitingClients || mayBeRolledBack)
        {
            // A report disappears once its block is back.
            Losses.Add(_recent.Describe(_seen, stored, Count));
            _state = isRestoring ? State.AwaitingClients : State.Ahead;
        }
        else if (!isRestoring)
        {
            // The restore has ended, so nobody held the blocks, or the operator has given them up.
            Adopt(_seen, stored);
        }
    }

    private void RestoreBlocks(ILedgerStore store)
    {
        // Clients may hold even later blocks than this bank has seen.
        StoredPolicy.BeginRestore(store);
        if (store.Read(store.Count - 1, 1) is [var last] && store.Count < Count && last.Hash == _seen.HashAt(last.Index)
            && _recent.Find(_seen, store.Count, Count) is { } lost)
        {
            store.Append(lost);
            long end = Count - 1;
            _tell($"has written the lost blocks {lost.From} to {end} again");
            Log(log => log.BlocksRewritten(lost.From, end));
            _state = State.InSync;
            return;
        }

        _tell($"cannot write the lost blocks up to {Count - 1} again. Clients will supply those that they hold. "
            + "Afterward, 'blockchain admin status' lists the others");
        _state = State.AwaitingClients;
    }

    private void ReplayNew(ISharedLedger ledger)
    {
        if (!Replay.Ledger.Fits(ledger.Read))
        {
            DiscardReplay();
        }

        LedgerState replayed = Replay.Ledger.Ledger;
        long committed = 0;
        try
        {
            Replay.Ledger.Follow(ReadAndKeep, replayed.Count == 0 ? ledger.ReadCheckpoint() : null);
        }
        catch (IntegrityException) when (ledger.ReadServerId() != _serverId)
        {
            // The pages came from two servers. The next comparison finds where they diverge.
            DiscardReplay();
        }
        finally
        {
            // The server may fail between two pages, and those already read have been seen.
            if (committed > 0 && committed >= Count && committed <= replayed.Count)
            {
                Adopt(replayed, committed);
            }
        }

        IReadOnlyList<StoredRow> ReadAndKeep(long from, int count)
        {
            IReadOnlyList<StoredRow> rows = ledger.Read(from, count);

            // A full page may end inside a request, which must never be written without its rest.
            committed = rows.Count < count ? from + rows.Count : committed;

            // Reading a shorter ledger again must not displace the blocks that it lacks.
            foreach (StoredRow row in rows.Where(row => row.Index >= Count))
            {
                _recent.Add(row.Index, row.Bytes);
            }

            return rows;
        }
    }

    /// <summary>Replaces the history, and reports whatever the new one lacks.</summary>
    private void Adopt(LedgerState ledger, long count)
    {
        long common = CountCommon(index => index < count && ledger.HashAt(index) == _seen.HashAt(index));
        if (common < Count)
        {
            _tell($"gives up the blocks {common} to {Count - 1}, which another bank has replaced or a restore has not "
                + "recovered. A client that holds them will raise an ALARM");
            Losses.Add(_recent.Describe(_seen, common, Count));
        }

        if (count < Count)
        {
            // It may have passed over the blocks that now come next, without keeping them.
            DiscardReplay();
        }

        (_seen, Count, _state) = (ledger, count, State.InSync);
    }

    /// <summary>How many of this history's blocks another one shares. Hashes are chained, so they are a prefix.
    /// </summary>
    private long CountCommon(Func<long, bool> shares)
    {
        if (Count == 0 || shares(Count - 1))
        {
            return Count;
        }

        (long low, long high) = (0, Count - 1);
        while (low < high)
        {
            long middle = (low + high) / 2;
            (low, high) = shares(middle) ? (middle + 1, high) : (low, middle);
        }

        return low;
    }
}
