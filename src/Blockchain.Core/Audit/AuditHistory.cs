using Blockchain.Core.Bytes;
using Blockchain.Core.Ledger;

namespace Blockchain.Core.Audit;

/// <summary>Remembers what an audit had counted at each earlier block. An export's checkpoint comes last, and a pipe
/// can be read only once, so the totals up to the checkpoint cannot come from a second pass.</summary>
public sealed class AuditHistory
{
    private const int KeptBlocks = 20;

    private readonly LedgerState _ledger;
    private readonly PagedList<long> _latestMs = [];
    private readonly Queue<(long Index, Block Block)> _lastBlocks = new();
    private readonly List<(long Index, int Account, PublicKey Key)> _keys = [];

    // Leaves out single transfers between accounts, which change only the number of transfers.
    private readonly List<Group> _groups = [];
    private Group _last;

    // The ledger's length after the latest block that left a view change unfinished.
    private long? _unfinishedAt;

    internal AuditHistory(LedgerState ledger) => _ledger = ledger;

    /// <summary>The last few valid blocks, in order.</summary>
    public IEnumerable<(long Index, Block Block)> LastBlocks => _lastBlocks;

    /// <summary>The fault if the ledger ends inside a view change, which the bank never stores.</summary>
    public AuditFault? UnfinishedViewChange => _unfinishedAt == _ledger.Count
        ? new AuditFault(_last.End, AuditFaultKind.UnfinishedRequest, "the last view change is incomplete")
        : null;

    /// <summary>The latest Unix time in the first <paramref name="count"/> valid blocks; null if there are none.
    /// </summary>
    public long? LatestMs(long count) =>
        Math.Min(count, _latestMs.Count) is > 0 and var known ? _latestMs[(int)known - 1] : null;

    /// <summary>The report of the whole requests and view changes among the first <paramref name="count"/>.</summary>
    /// <param name="report">The report of the whole ledger, which must be valid and at least that long.</param>
    public AuditReport Truncate(AuditReport report, long count)
    {
        if (count == report.Count && count != _unfinishedAt)
        {
            return report;
        }

        Invariant.Holds(report.Holds && count > 0 && count <= report.Count, "only a valid ledger has a valid prefix");
        int place = _groups.FindLastIndex(group => group.End <= count);
        count = Math.Min(count, place + 1 < _groups.Count ? _groups[place + 1].Start : _last.End);
        (_, long end, AuditCounts counts) = _groups[place];
        return report with
        {
            Count = count,
            Head = _ledger.HashAt(count - 1),
            Transfers = counts.Transfers + (count - end),
            Accounts = counts.Accounts,
            Total = counts.Total,
            Deposits = counts.Deposits,
            Withdrawals = counts.Withdrawals,
        };
    }

    /// <summary>Whether a block is part of a view change whose VIEW is still to come.</summary>
    public static bool AwaitsView(Block block) => block is not (Block.View or Block.Payment);

    /// <summary>The key that an account, or the bank, had at a block.</summary>
    public PublicKey KeyAt(int account, long index) => account == Limits.Bank
        ? _ledger.BankKey
        : _keys.FindLast(each => each.Account == account && each.Index < index).Key;

    /// <summary>Records the block that the ledger has just appended.</summary>
    internal void Add(Block block)
    {
        if (block is (Block.Open or Block.KeyChange) and { AffectedAccounts: [var account] })
        {
            _keys.Add((_ledger.Count - 1, account, _ledger.Find(account)!.PublicKey));
        }

        _unfinishedAt = AwaitsView(block) ? _ledger.Count : _unfinishedAt;
        _latestMs.Add(Math.Max(_ledger.Bookings.LatestMs, _ledger.Bookings.LatestPayerMs));
        _lastBlocks.Enqueue((_ledger.Count - 1, block));
        if (_lastBlocks.Count > KeptBlocks)
        {
            _lastBlocks.Dequeue();
        }
    }

    /// <summary>Records that the ledger ends with a whole <see cref="BlockGroup"/>.</summary>
    internal void EndGroup(AuditCounts counts)
    {
        if (_unfinishedAt == _ledger.Count)
        {
            return;
        }

        Group group = new(_last.End, _ledger.Count, counts);
        if (group.End - group.Start > 1 || counts != _last.Counts with { Transfers = _last.Counts.Transfers + 1 })
        {
            _groups.Add(group);
        }

        _last = group;
    }

    private readonly record struct Group(long Start, long End, AuditCounts Counts);
}
