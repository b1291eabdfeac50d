using Blockchain.Core.Bytes;

namespace Blockchain.Core.Protocol.Client;

/// <summary>
/// Decides when a client fetches blocks instead of waiting for releases, and from whom: the bank first, then the
/// members in turn, whoever answers.
/// </summary>
public sealed class CatchUp(int patienceMs)
{
    private const long PatienceMs = 250;
    private const long RetryMs = 250;

    // Under load the bank's word about a block often comes before the release that brings it, so several are kept.
    private const int MaxMarks = 1_024;

    private readonly List<(long Index, Hash Hash)> _marks = [];
    private long _waitingSinceMs = -1;
    private long _notBeforeMs;
    private int _turn;
    private bool _urgent;
    private bool _isSuspended;
    private long _bankIndex = -1;

    /// <summary>The highest block that is known to be on the bank's disk; index -1 for none.</summary>
    public (long Index, Hash Hash) Durable => _marks.Count > 0 ? _marks[^1] : (-1, default);

    /// <summary>Whether an answer is outstanding.</summary>
    public bool InFlight { get; private set; }

    /// <summary>Whether the last fetch failed or did not help.</summary>
    internal bool HasMissed => _turn > 0;

    /// <summary>The longest artificial delay of a peer's messages. Changing it restarts the wait, so that a fetch does
    /// not overtake messages that were just let through.</summary>
    internal int DelayMs { get; set => (field, _waitingSinceMs) = (value, -1); } = patienceMs;

    /// <summary>The bank's disk holds this block.</summary>
    public void Learn(long index, Hash hash)
    {
        if (_isSuspended)
        {
            Forget();
        }

        if (index > _bankIndex)
        {
            // A peer's checkpoint may be from another history, and must not hide the bank's progress on this one.
            _marks.RemoveAll(mark => mark.Index > _bankIndex);
            _bankIndex = index;
            Add(index, hash);
        }
    }

    /// <summary>Notes a durable block. One from a peer's checkpoint counts until the bank reports more.</summary>
    internal void Add(long index, Hash hash)
    {
        if (index <= Durable.Index)
        {
            return;
        }

        if (_marks.Count == MaxMarks)
        {
            _marks.RemoveRange(0, MaxMarks / 2);
        }

        _marks.Add((index, hash));
    }

    /// <summary>Whether only a peer's checkpoint says that this block is durable.</summary>
    internal bool IsFromPeer(long index) => index > _bankIndex;

    /// <summary>Drops what an earlier link reported: the bank may have been restored from a backup since.</summary>
    public void Forget()
    {
        _marks.Clear();
        _bankIndex = -1;
        _isSuspended = false;
    }

    /// <summary>Stops fetching until the bank next reports a durable block, which then replaces the known ones.
    /// </summary>
    internal void Suspend() => _isSuspended = true;

    /// <summary>The highest durable block among the first <paramref name="count"/> of the ledger; index -1 for
    /// none.</summary>
    public (long Index, Hash Hash) DurableWithin(long count)
    {
        int place = _marks.FindLastIndex(mark => mark.Index < count);
        return place < 0 ? (-1, default) : _marks[place];
    }

    /// <summary>Asks for a fetch at the next chance: releases will not bring what is missing.</summary>
    public void Hurry() => _urgent = true;

    /// <summary>Whether to fetch now.</summary>
    public bool IsDue(long settled, long nowMs)
    {
        if (Durable.Index < settled)
        {
            _waitingSinceMs = -1;
            _urgent = false;
            return false;
        }

        if (_waitingSinceMs < 0)
        {
            _waitingSinceMs = nowMs;
        }

        return !InFlight && !_isSuspended && nowMs >= _notBeforeMs
            && (_urgent || nowMs - _waitingSinceMs >= PatienceMs + (2L * DelayMs));
    }

    /// <summary>Blocks have settled: releases do arrive, so the waiting time starts again.</summary>
    public void Progressed(long settled)
    {
        _waitingSinceMs = -1;
        _isSuspended = false;
        int passed = _marks.FindIndex(mark => mark.Index >= settled);
        _marks.RemoveRange(0, passed < 0 ? Math.Max(0, _marks.Count - 1) : passed);
    }

    /// <summary>Starts a fetch.</summary>
    /// <returns>0 for the bank, else a member.</returns>
    public int Start(IReadOnlyList<int> members)
    {
        InFlight = true;
        int place = _turn % (members.Count + 1);
        return place == 0 ? Limits.Bank : members[place - 1];
    }

    /// <summary>The answer came.</summary>
    /// <param name="helped">Whether it brought the chain forward; if not, the next source is asked.</param>
    public void Finished(bool helped, long nowMs)
    {
        InFlight = false;
        if (helped)
        {
            _turn = 0;
            _notBeforeMs = nowMs;
            return;
        }

        _turn++;
        _notBeforeMs = nowMs + RetryMs;
    }
}
