using Blockchain.Core.Bytes;
using Blockchain.Core.Ledger;
using Blockchain.Core.Messages;

namespace Blockchain.Core.Protocol;

/// <summary>What a page of fetched blocks achieved.</summary>
internal enum RecoveryProgress
{
    /// <summary>Another fetch or a retry is pending.</summary>
    Pending,

    /// <summary>The ledger now reaches a checkpoint.</summary>
    ReachedCheckpoint,

    /// <summary>The source has nothing more that can be verified.</summary>
    SourceExhausted,
}

/// <summary>
/// Rule 14: recovers the blocks that a restored ledger lacks from the clients that hold them.
/// </summary>
/// <remarks>
/// Blocks up to a checkpoint may come from anyone, because the bank signed their last hash. Later blocks are
/// accepted only after the clients have reported, so that a faulty client cannot get ahead of a checkpoint.
/// <see cref="RecoveredGroups"/> checks both kinds.
/// </remarks>
/// <param name="persist">Stores the blocks that were appended to the ledger.</param>
internal sealed class LedgerRecovery(
    LedgerState ledger, RecoveredGroups groups, Action<BankOutput> emit,
    Action<long, IReadOnlyList<Block>, IReadOnlyList<Hash>> persist)
{
    /// <summary>Stands for all clients that this ledger does not know, so that they cannot crowd out others.</summary>
    public const int UnknownClient = 0;

    private const long RetryMs = 500;
    private const int MaxFailures = 4;
    private const long TimeoutMs = 60_000;
    private const long MsPerBlock = 20;

    // Each group costs a signature check. The rest waits for the next page, even an empty one, so that steps are short.
    private const int GroupsPerPage = 1_024;

    private readonly Dictionary<(int Client, bool IsSuccessor), Source> _sources = [];

    // Kept apart from the sources, so that repeating a claim does not reset the count.
    private readonly Dictionary<(int Client, bool IsSuccessor), int> _failures = [];
    private readonly List<Block> _fetched = [];
    private readonly HashSet<BankEvent.BlocksRefused> _logged = [];
    private Source? _source;
    private (long Ms, long Index)? _began;
    private bool _wasBehindCheckpoint;

    // The ledger's length when the clients had reported. Later blocks may add accounts that have not.
    private long? _reportedAt;

    // The checkpoint that the current fetch must reach; null for the blocks after the last checkpoint.
    private BlockRef? _target;
    private bool _leadsToTarget;

    // No hash ties those later blocks to the ledger, so their first page repeats its last block.
    private bool _overlaps;

    private enum Verdict
    {
        Accepted,

        /// <summary>The operator may correct the bank's clock or resume an account, so the fetch is repeated.</summary>
        Deferred,
        Refused,
    }

    public Func<BankPolicy> Policy { get; init; } = static () => BankPolicy.Default;

    /// <summary>Called with the key of a client whose blocks do not lead from the ledger to its own checkpoint.
    /// </summary>
    public Action<PublicKey, BlockRef> Diverged { get; init; } = static (_, _) => { };

    /// <summary>Whether the operator is waiting for a client's blocks, so it is not given up on.</summary>
    public Func<int, bool> InsistsOn { get; init; } = static _ => false;

    /// <summary>The bank's wall clock.</summary>
    public long UnixMs { get; set; }

    /// <summary>When to try again after a failed fetch.</summary>
    public long RetryAtMs { get; private set; } = long.MaxValue;

    private IEnumerable<HeldCheckpoint> Ahead => Policy().Missing.Where(each => each.Block.Index >= ledger.Count);

    private long NextIndex => ledger.Count + _fetched.Count - (_overlaps ? 1 : 0);

    private bool IsBehindCheckpoint => Ahead.Any();

    /// <summary>How many blocks a client claims to hold beyond the ledger.</summary>
    public long Surplus(int client) =>
        Math.Max(SurplusOf(_sources.GetValueOrDefault((client, false))), SurplusOf(FindSuccessor(client)));

    /// <summary>Whether the holder of an account's later key, which the ledger lacks, has asked to join.</summary>
    public bool HasSuccessor(int account) => FindSuccessor(account) is not null;

    /// <summary>Records what a client holds.</summary>
    /// <param name="settled">The length of its chain, reported on its link; null for a join, which counts only as far
    /// as its checkpoint.</param>
    /// <param name="checkpoint">Its checkpoint, already verified; null for none.</param>
    public void Offer(int client, PublicKey key, string endpoint, long? settled, BlockRef? checkpoint)
    {
        long holds = Math.Max(settled ?? 0, checkpoint?.Index + 1 ?? 0);
        Source? known = _sources.GetValueOrDefault((client, false));
        bool replaces = known is null || holds >= known.Settled || (client == UnknownClient && known.HasFailed);
        if (settled is not null || (holds > ledger.Count && replaces))
        {
            _sources[(client, false)] = new Source(client, key, endpoint, checkpoint) { Settled = holds };
        }
    }

    /// <summary>Records a client that has proven a key change that the ledger lacks. It counts as holding more blocks
    /// until a fetch shows otherwise.</summary>
    public void OfferSuccessor(int account, JoinRequest join, BlockRef? checkpoint)
    {
        if (FindSuccessor(account) is not { } known || (known.Key, known.Checkpoint) != (join.PublicKey, checkpoint))
        {
            _sources[(account, true)] = new Source(account, join.PublicKey, join.Endpoint, checkpoint) { Join = join };
        }
    }

    /// <summary>Stops expecting blocks from the clients whose checkpoints belong to another history.</summary>
    public void Withdraw(Func<BlockRef, bool> isForeign)
    {
        foreach (Source source in _sources.Values.Where(each => each.Checkpoint is { } held && isForeign(held)))
        {
            source.Settled = 0;
        }
    }

    /// <summary>Fetches from the most promising client, if blocks are known to be missing.</summary>
    /// <param name="haveClientsReported">Whether blocks after the last checkpoint may be accepted.</param>
    /// <returns>Whether recovery is in progress or waiting for a source.</returns>
    public bool TryStart(bool haveClientsReported)
    {
        if (_wasBehindCheckpoint && !IsBehindCheckpoint)
        {
            // Failing to reach a checkpoint that was given up says nothing about a source's other blocks.
            _failures.Clear();
        }

        (_wasBehindCheckpoint, _reportedAt) = (IsBehindCheckpoint, haveClientsReported ? ledger.Count : null);
        if (_source is not null)
        {
            return true;
        }

        if (!IsBehindCheckpoint && !haveClientsReported)
        {
            return false;
        }

        _source = _sources.Values.Where(IsUseful)
            .OrderBy(FailuresOf)
            .ThenByDescending(Holds)
            .ThenByDescending(source => source.Client)
            .FirstOrDefault();
        _fetched.Clear();
        if (_source is not null)
        {
            _target = FindTarget(_source);
            (_overlaps, _leadsToTarget, _began) = (_target is null, false, null);
            FetchNext();
        }

        return _source is not null || IsBehindCheckpoint;
    }

    /// <summary>The source did not deliver; another one, or the same, is asked later.</summary>
    public RecoveryProgress Fail(long nowMs, int failures = 1)
    {
        if (_source is { } source)
        {
            _failures[source.Slot] = FailuresOf(source) + failures;
            source.HasFailed = true;
            _source = null;
            RetryAtMs = nowMs + RetryMs;
        }

        return RecoveryProgress.Pending;
    }

    /// <summary>Takes a page of blocks; an empty page ends the source's chain.</summary>
    public RecoveryProgress Receive(BankInput.Fetched page, long nowMs)
    {
        if (_source is null || page.From != NextIndex)
        {
            return RecoveryProgress.Pending;
        }

        if (_overlaps && page.Blocks is [var shared, ..] && !IsLastBlock(shared))
        {
            // Its requests may name other accounts by this ledger's numbers.
            Report("it continues a different history");
            _source.Settled = 0;
            Fail(nowMs);
            return RecoveryProgress.SourceExhausted;
        }

        _fetched.AddRange(page.Blocks.Skip(_overlaps ? 1 : 0));
        _overlaps = false;
        bool isEnd = page.Blocks.Count == 0;
        if (_target is { } target)
        {
            return AppendUpTo(target, isEnd, nowMs);
        }

        return IsBehindCheckpoint ? Fail(nowMs, failures: 0) : AppendUncovered(isEnd, nowMs);
    }

    private Source? FindSuccessor(int account) => _sources.GetValueOrDefault((account, true));

    private long Holds(Source source) => source.Settled ?? Math.Max(ledger.Count, source.Checkpoint?.Index ?? 0) + 1;

    private long SurplusOf(Source? source) =>
        source is null || HasMovedOn(source) ? 0 : Math.Max(0, Holds(source) - ledger.Count);

    // A client that has rotated its key since it reported no longer answers to the old one.
    private bool HasMovedOn(Source source) =>
        source is { IsSuccessor: false, HasFailed: true, IsExhausted: false } && HasSuccessor(source.Client);

    // Its own checkpoint comes first, because another client's may belong to another history.
    private BlockRef? FindTarget(Source source) => Ahead.Select(each => (BlockRef?)each.Block)
        .OrderByDescending(block => block?.Index).Prepend(source.Checkpoint)
        .FirstOrDefault(block => block?.Index >= ledger.Count && block?.Index < (source.Settled ?? long.MaxValue));

    private bool IsUseful(Source source) => IsBehindCheckpoint
        ? FindTarget(source) is not null
        : SurplusOf(source) > 0
            && (FailuresOf(source) < MaxFailures || (source is { Client: not UnknownClient, IsExhausted: false }
                && InsistsOn(source.Client)));

    private bool IsLastBlock(Block block) =>
        block.HashAfter(ledger.Count > 1 ? ledger.HashAt(ledger.Count - 2) : Hash.Empty) == ledger.Head;

    private int FailuresOf(Source source) => _failures.GetValueOrDefault(source.Slot);

    private RecoveryProgress FetchNext()
    {
        RetryAtMs = long.MaxValue;
        emit(new BankOutput.Fetch(_source!.Endpoint, _source.Key, NextIndex));
        return RecoveryProgress.Pending;
    }

    private RecoveryProgress AppendUpTo(BlockRef target, bool isEnd, long nowMs)
    {
        if (NextIndex <= target.Index)
        {
            _source!.Settled ??= isEnd ? NextIndex : null;
            return isEnd ? Fail(nowMs) : Continue(nowMs);
        }

        _leadsToTarget = _leadsToTarget || target.Hash == _fetched.Take((int)(target.Index - ledger.Count + 1))
            .Aggregate(ledger.Head, (hash, block) => block.HashAfter(hash));
        if (!_leadsToTarget)
        {
            Report("its chain does not lead from the ledger to the checkpoint");
            if (_source!.Checkpoint == target)
            {
                Diverged(_source.Key, target);
            }

            return Fail(nowMs);
        }

        if (Append(isEnd) != Verdict.Accepted)
        {
            return Fail(nowMs);
        }

        if (ledger.Count <= target.Index)
        {
            return Continue(nowMs);
        }

        _source = null;
        _failures.Clear();
        return RecoveryProgress.ReachedCheckpoint;
    }

    private RecoveryProgress AppendUncovered(bool isEnd, long nowMs)
    {
        Verdict verdict = Append(isEnd);
        if (verdict == Verdict.Accepted && (!isEnd || _fetched.Count > 0))
        {
            return Continue(nowMs);
        }

        if (verdict == Verdict.Deferred)
        {
            return Fail(nowMs);
        }

        _source!.IsExhausted = true;
        _source.Settled ??= ledger.Count + _fetched.Count;
        Fail(nowMs, MaxFailures);
        return RecoveryProgress.SourceExhausted;
    }

    // The bank serves nobody meanwhile, so a source must not hold it with a trickle of pages or endless requests.
    private RecoveryProgress Continue(long nowMs)
    {
        _began ??= (nowMs, ledger.Count);
        long allowedMs = _target is { } target && IsBehindCheckpoint
            ? (TimeoutMs + (MsPerBlock * (Math.Min(NextIndex, target.Index) - _began.Value.Index)))
                * Math.Min(FailuresOf(_source!) + 1, MaxFailures)
            : TimeoutMs;
        if (nowMs - _began.Value.Ms <= allowedMs)
        {
            return FetchNext();
        }

        Report("the download timed out");
        return Fail(nowMs, _target is null ? MaxFailures : 1);
    }

    /// <summary>Appends whole groups of the fetched blocks, up to the one that contains the target.</summary>
    private Verdict Append(bool isEnd)
    {
        (long from, long last) = (ledger.Count, Math.Min(NextIndex - 1, _target?.Index ?? long.MaxValue));
        (string? refusal, string? deferral) = (null, null);
        for (int count = 0; ledger.Count <= last && count < GroupsPerPage; count++)
        {
            (int start, long covered) = ((int)(ledger.Count - from), _target?.Index - ledger.Count + 1 ?? 0);
            if (RecoveredGroups.Take(_fetched, start, isEnd) is not { } group)
            {
                bool isOverlong = _fetched.Count - start > 2 * Limits.RequestTransfers;
                refusal = isEnd || isOverlong ? "its request or view change is incomplete" : null;
                break;
            }

            bool isCovered = RecoveredGroups.IsCovered(group, covered);
            refusal = groups.Check(group, isCovered);
            deferral = isCovered ? null : FindDeferral(group);
            if ((refusal ?? deferral) is not null)
            {
                break;
            }

            bool isAppended = group.TrueForAll(block => ledger.TryAppend(block) == LedgerFault.None);
            Invariant.Holds(isAppended, "a group that has passed its checks is appended whole");
        }

        Commit(from);
        if ((refusal ?? deferral) is not { } reason)
        {
            return Verdict.Accepted;
        }

        Report(reason);
        return refusal is null ? Verdict.Deferred : Verdict.Refused;
    }

    // If the target is inside a view change, another client may yet show a checkpoint for the rest of it.
    private string? FindDeferral(List<Block> uncovered) =>
        _target is { } target && (_reportedAt != ledger.Count || Ahead.Any(each => each.Block.Index > target.Index))
            ? "the checkpoint covers only part of this view change"
            : groups.CheckPolicy(uncovered, _source!.Client, Policy(), UnixMs);

    private void Report(string reason)
    {
        BankEvent.BlocksRefused refused = new(_source!.Client, ledger.Count, reason);
        if (_logged.Add(refused))
        {
            emit(new BankOutput.Tell(refused));
        }
    }

    private void Commit(long from)
    {
        int count = (int)(ledger.Count - from);
        if (count > 0)
        {
            Hash[] hashes = [.. Enumerable.Range(0, count).Select(offset => ledger.HashAt(from + offset))];
            persist(from, _fetched.GetRange(0, count), hashes);
            _fetched.RemoveRange(0, count);
            ReviewSuccessors();
            emit(new BankOutput.Tell(new BankEvent.Restored(_source!.Client, from, count)));
        }
    }

    // The ledger now has their keys, so they report on a link, or it has given their accounts to other keys.
    private void ReviewSuccessors()
    {
        foreach (Source source in _sources.Values.Where(
            each => each.Join is { } join && KeyHandover.FindMissing(join, ledger) is null))
        {
            _sources.Remove(source.Slot);
        }
    }

    private sealed record Source(int Client, PublicKey Key, string Endpoint, BlockRef? Checkpoint)
    {
        /// <summary>The length of its chain; null until a fetch has found the end.</summary>
        public long? Settled { get; set; }

        /// <summary>The join that proves its missing key changes; null for a client without any.</summary>
        public JoinRequest? Join { get; init; }

        public bool IsSuccessor => Join is not null;

        public (int, bool) Slot => (Client, IsSuccessor);

        public bool HasFailed { get; set; }

        public bool IsExhausted { get; set; }
    }
}
