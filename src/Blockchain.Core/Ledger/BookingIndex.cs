using Blockchain.Core.Bytes;

namespace Blockchain.Core.Ledger;

/// <summary>
/// A sparse index from booking times to blocks, so that a statement reads only the part of the chain that it shows. For
/// every 1,024 blocks it keeps the range of their booking times and the balances before them.
/// </summary>
public sealed class BookingIndex
{
    /// <summary>How far two clocks may differ and still agree.</summary>
    public const long ClockToleranceMs = 5 * 60_000;

    private const int SegmentBlocks = 1_024;

    // Every time zone's midnight is on a quarter hour of UTC.
    private const long QuarterHourMs = 15 * 60_000;
    private readonly List<long> _firstOfEachQuarterHour = [];
    private readonly List<long> _accountOpenedMs = [];
    private readonly List<long> _balancesImportedMs = [];
    private readonly List<(long Ms, int Account, string Text)> _displayNames = [];
    private readonly List<Segment> _segments = [];
    private readonly List<BookingTimes.Gap> _gaps = [];

    /// <summary>The bank's latest time in the chain. No later block is booked before it.</summary>
    public long LatestMs { get; private set; }

    /// <summary>The latest payer's clock among the transfers that no bank time follows yet; 0 for none.</summary>
    public long LatestPayerMs { get; private set; }

    /// <summary>Whether a period is over and the chain has a bank time after it. A time in the future does not count:
    /// it came from a wrong clock, and entries of the period may be booked under it.</summary>
    /// <param name="untilMs">The end of the period, exclusive: midnight in any time zone.</param>
    public bool IsFinal(long untilMs, long nowMs) => nowMs >= untilMs
        && _firstOfEachQuarterHour.Exists(time => time >= untilMs && time <= nowMs + ClockToleranceMs);

    /// <summary>How many accounts were opened before a time. They are those with the lowest numbers.</summary>
    public int AccountsOpenedBefore(long untilMs) =>
        untilMs == long.MaxValue ? _accountOpenedMs.Count : _accountOpenedMs.FindLastIndex(time => time < untilMs) + 1;

    /// <summary>When an account was opened, if that was in an import with opening balances; otherwise null.</summary>
    public long? FindOpeningBalance(int account) =>
        _accountOpenedMs[account - 1] is var time && _balancesImportedMs.BinarySearch(time) >= 0 ? time : null;

    /// <summary>The last display name that each account set before a time; empty if it removed its name.</summary>
    public IReadOnlyDictionary<int, string> DisplayNamesBefore(long untilMs) => _displayNames
        .TakeWhile(change => change.Ms < untilMs).GroupBy(change => change.Account)
        .ToDictionary(changes => changes.Key, changes => changes.Last().Text);

    /// <summary>A snapshot that gives the booking time of each block so far.</summary>
    public BookingTimes Times() => new([.. _gaps]);

    /// <summary>Finds the blocks that may be booked in a period.</summary>
    /// <param name="count">How many blocks of the chain to consider.</param>
    /// <param name="untilMs">The end of the period, exclusive.</param>
    /// <returns>Ranges of blocks to read, and the sum of the account's earlier postings outside these ranges.</returns>
    public (IReadOnlyList<(long From, int Count)> Ranges, Money Earlier) Find(
        int account, long count, long fromMs, long untilMs)
    {
        (IReadOnlyList<(long, int)> ranges, Func<int, Money> earlier) = Find(count, fromMs, untilMs);
        return (ranges, earlier(account));
    }

    /// <summary>The same for any number of accounts.</summary>
    public (IReadOnlyList<(long From, int Count)> Ranges, Func<int, Money> Earlier) Find(
        long count, long fromMs, long untilMs)
    {
        List<(long, int)> ranges = [];
        List<(Segment First, Segment Next)> skipped = [];
        for (int i = 0; (long)i * SegmentBlocks < count; i++)
        {
            long first = (long)i * SegmentBlocks;
            if (_segments[i].MaxMs < fromMs && first + SegmentBlocks < count)
            {
                if (skipped.Count == 0 || skipped[^1].Next != _segments[i])
                {
                    skipped.Add((_segments[i], _segments[i]));
                }

                skipped[^1] = (skipped[^1].First, _segments[i + 1]);
            }
            else if (_segments[i].MinMs < untilMs)
            {
                ranges.Add((first, (int)Math.Min(SegmentBlocks, count - first)));
            }
        }

        return (ranges, id => new Money(skipped.Sum(run => run.Next.BalanceOf(id) - run.First.BalanceOf(id))));
    }

    /// <param name="accounts">The accounts before the block.</param>
    internal void Add(Block block, long index, IReadOnlyList<Account> accounts)
    {
        if (index % SegmentBlocks == 0)
        {
            _segments.Add(new Segment([.. accounts.Select(account => account.Balance.Minor)]));
        }

        bool inGap = _gaps is [.., { End: long.MaxValue }];
        if (block.BookedMs is { } booked && booked >= LatestMs)
        {
            if (_firstOfEachQuarterHour.Count == 0 || booked / QuarterHourMs > LatestMs / QuarterHourMs)
            {
                _firstOfEachQuarterHour.Add(booked);
            }

            (LatestMs, LatestPayerMs) = (booked, 0);
            if (inGap)
            {
                CloseGap(index);
            }
        }
        else if (!inGap)
        {
            _gaps.Add(new BookingTimes.Gap(index, long.MaxValue, LatestMs, long.MaxValue));
        }

        LatestPayerMs = block.BookedMs is null ? Math.Max(LatestPayerMs, block.UnixMs) : LatestPayerMs;
        long time = Math.Max(block.BookedMs ?? block.UnixMs, LatestMs);
        Segment last = _segments[^1];
        (last.MinMs, last.MaxMs) = (Math.Min(last.MinMs, time), Math.Max(last.MaxMs, time));
        switch (block)
        {
            case Block.Payment { Transfer.Terms: Setting.DisplayName name, Outcome: Outcome.Success } setting:
                _displayNames.Add((time, setting.Transfer.From, name.Text));
                break;
            case Block.Open:
                _accountOpenedMs.Add(time);
                break;
            case ImportBlock { Terms: var terms }:
                _displayNames.Add((time, terms.Account, terms.DisplayName));
                if (terms.Debt != Money.Zero || accounts[terms.Account - 1].Balance != Money.Zero)
                {
                    _balancesImportedMs.Add(time);
                }

                break;
        }
    }

    internal void Save(SnapshotWriter snapshot)
    {
        snapshot.Value((LatestMs, LatestPayerMs));
        snapshot.Values(_firstOfEachQuarterHour);
        snapshot.Values(_accountOpenedMs);
        snapshot.Values(_balancesImportedMs);
        snapshot.Values(_gaps);
        snapshot.Each(_segments, segment => segment.Save(snapshot));
        snapshot.Each(_displayNames, change =>
        {
            snapshot.Value(change.Ms);
            snapshot.Value(change.Account);
            snapshot.Text(change.Text);
        });
    }

    internal void Load(SnapshotReader snapshot)
    {
        (LatestMs, LatestPayerMs) = snapshot.Value<(long, long)>();
        snapshot.Values(_firstOfEachQuarterHour);
        snapshot.Values(_accountOpenedMs);
        snapshot.Values(_balancesImportedMs);
        snapshot.Values(_gaps);
        snapshot.Each(() => _segments.Add(Segment.Load(snapshot)));
        snapshot.Each(() => _displayNames.Add((snapshot.Value<long>(), snapshot.Value<int>(), snapshot.Text())));
    }

    private void CloseGap(long end)
    {
        _gaps[^1] = _gaps[^1] with { End = end, CeilingMs = LatestMs };
        for (int i = (int)(_gaps[^1].First / SegmentBlocks); i < _segments.Count; i++)
        {
            Segment segment = _segments[i];
            (segment.MinMs, segment.MaxMs) = (Math.Min(segment.MinMs, LatestMs), Math.Min(segment.MaxMs, LatestMs));
        }
    }

    private sealed class Segment(long[] balances)
    {
        public long MinMs { get; set; } = long.MaxValue;

        public long MaxMs { get; set; }

        public long BalanceOf(int account) => account <= balances.Length ? balances[account - 1] : 0;

        public void Save(SnapshotWriter snapshot)
        {
            snapshot.Values<long>(balances);
            snapshot.Value(MinMs);
            snapshot.Value(MaxMs);
        }

        public static Segment Load(SnapshotReader snapshot) =>
            new(snapshot.Values<long>()) { MinMs = snapshot.Value<long>(), MaxMs = snapshot.Value<long>() };
    }
}
