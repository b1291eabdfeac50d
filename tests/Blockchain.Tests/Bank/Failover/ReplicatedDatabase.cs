using System.Collections.Immutable;
using Blockchain.Bank.Store;
using Blockchain.Core.Ledger;
using Blockchain.Infrastructure.Files;

namespace Blockchain.Tests.Bank.Failover;

/// <summary>PostgreSQL with an asynchronous replica, in memory. A promotion loses the last commits, and disconnects the
/// bank that holds the ledger.</summary>
internal sealed class ReplicatedDatabase : ISharedLedger, ILossTable
{
    private readonly List<Snapshot> _commits = [new([], null, ImmutableDictionary<string, LostEntry>.Empty, [])];
    private int _server;

    public Session? Holder { get; private set; }

    /// <summary>Runs before each read, where a bank can stall.</summary>
    public Action? BeforeRead { get; set; }

    /// <summary>The number of commits since the ledger was created, less those that were lost.</summary>
    public int Position => _commits.Count;

    public Checkpoint? Checkpoint { get; set; }

    public Snapshot Now => _commits[^1];

    public ILossTable Losses => this;

    /// <summary>Promotes a replica that has replayed the commits up to a position.</summary>
    public void Promote(int position)
    {
        _commits.RemoveRange(position, _commits.Count - position);
        (Holder, _server) = (null, _server + 1);
    }

    public Session Take(Action<LedgerBatch> appended, Action<string> written) => Holder = new(this, appended, written);

    /// <summary>Replaces the policy as an older bank would.</summary>
    public void WritePolicy(string policy) => _commits.Add(Now with { Policy = policy });

    public IReadOnlyList<StoredRow> Read(long from, int count) => [.. Look().Rows.Skip((int)from).Take(count)];

    public string? ReadPolicy() => Look().Policy;

    public Checkpoint? ReadCheckpoint() => Checkpoint;

    public string ReadServerId()
    {
        Look();
        return $"{_server}";
    }

    public int CountOpen() => ReadOpen().Count;

    public IReadOnlyList<LostEntry> ReadOpen() =>
    [
        .. Now.Reports.Values.Where(entry => !Now.Cleared.Contains(entry.Id) && !Now.Holds(entry.Block))
            .OrderBy(entry => entry.Block?.Index),
    ];

    public void Add(IReadOnlyCollection<LostEntry> entries) => _commits.Add(
        Look() with { Reports = Now.Reports.SetItems(entries.Select(entry => KeyValuePair.Create(entry.Id, entry))) });

    public void Clear(IReadOnlyCollection<LostEntry> entries) =>
        _commits.Add(Now with { Cleared = Now.Cleared.Union(entries.Select(entry => entry.Id)) });

    private Snapshot Look()
    {
        BeforeRead?.Invoke();
        return Now;
    }

    internal sealed record Snapshot(
        ImmutableList<StoredRow> Rows, string? Policy, ImmutableDictionary<string, LostEntry> Reports,
        ImmutableHashSet<string> Cleared)
    {
        public bool Holds(BlockRef? block) =>
            block is var (index, hash) && index < Rows.Count && Rows[(int)index].Hash == hash;
    }

    /// <summary>One bank's hold on the ledger. Its writes are fenced.</summary>
    internal sealed class Session(ReplicatedDatabase database, Action<LedgerBatch> appended, Action<string> written)
        : ILedgerStore
    {
        public long Count { get; private set; } = database.Now.Rows.Count;

        public Checkpoint? Checkpoint => null;

        public bool MayBeBackup => false;

        public IReadOnlyList<StoredRow> Read(long from, int count) => database.Read(from, count);

        public string? ReadPolicy() => database.ReadPolicy();

        public void WritePolicy(string policy)
        {
            ThrowIfDeposed();
            database.WritePolicy(policy);
            written(policy);
        }

        public void Append(LedgerBatch batch)
        {
            ThrowIfDeposed();
            batch.From.Should().Be(database.Now.Rows.Count);
            IEnumerable<StoredRow> rows =
                batch.Blocks.Select((block, i) => new StoredRow(batch.From + i, block.Canonical, batch.Hashes[i]));
            database._commits.Add(database.Now with { Rows = database.Now.Rows.AddRange(rows) });
            appended(batch);
            Count += batch.Blocks.Count;
        }

        public IReadOnlyList<StoredAccount> ReadAccounts() => throw new NotSupportedException();

        public void Confirm() => throw new NotSupportedException();

        public void Close() => Dispose();

        public void Dispose() => database.Holder = database.Holder == this ? null : database.Holder;

        private void ThrowIfDeposed()
        {
            if (database.Holder != this)
            {
                throw new StoreFaultException("another bank has taken the ledger over");
            }
        }
    }
}
