using Blockchain.Core.Bytes;
using Blockchain.Core.Ledger;
using Blockchain.Core.Messages;

namespace Blockchain.Core.Protocol.Bank;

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
/// The lost-blocks rule: recovers the blocks that a restored ledger lacks from the clients that hold them.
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

    private readonly Dictionary<(int Client, bool IsSuccessor), RecoverySource> _sources = [];

    // Kept apart from the sources, so that repeating a claim does not reset the count.
    private readonly Dictionary<(int Client, bool IsSuccessor), int> _failures = [];
    private readonly HashSet<BankEvent.BlocksRefused> _logged = [];
    private RecoveryAttempt? _attempt;
    private bool _wasBehindCheckpoint;

    // The ledger's length when the clients had reported. Later blocks may add accounts that have not.
    private long? _reportedAt;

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
    public Action<PublicKey> Diverged { get; init; } = static _ => { };

    /// <summary>Whether the operator is waiting for a client's blocks, so it is not given up on.</summary>
    public Func<int, bool> InsistsOn { get; init; } = static _ => false;

    /// <summary>The bank's wall clock.</summary>
    public long UnixMs { get; set; }

    /// <summary>When to try again after a failed fetch.</summary>
    public long RetryAtMs { get; private set; } = long.MaxValue;

    private IEnumerable<HeldCheckpoint> Ahead => Policy().Missing.Where(each => each.Block.Index >= ledger.Count);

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
    public void Offer(int client, PublicKey key, long? settled, BlockRef? checkpoint)
    {
        long holds = Math.Max(settled ?? 0, checkpoint?.Index + 1 ?? 0);
        RecoverySource? known = _sources.GetValueOrDefault((client, false));
        bool replaces = known is null || holds >= known.Settled || (client == UnknownClient && known.HasFailed);
        if (settled is not null || (holds > ledger.Count && replaces))
        {
            _sources[(client, false)] = new(client, key, checkpoint) { Settled = holds };
        }
    }

    /// <summary>Records a client that has proven a key change that the ledger lacks. It counts as holding more blocks
    /// until a fetch shows otherwise.</summary>
    public void OfferSuccessor(int account, JoinRequest join, BlockRef? checkpoint)
    {
        if (FindSuccessor(account) is not { } known || (known.Key, known.Checkpoint) != (join.PublicKey, checkpoint))
        {
            _sources[(account, true)] = new(account, join.PublicKey, checkpoint) { Join = join };
        }
    }

    /// <summary>Stops expecting blocks from the clients whose checkpoints belong to another history.</summary>
    public void Withdraw(Func<BlockRef, bool> isForeign)
    {
        foreach (RecoverySource source in _sources.Values.Where(each => each.Checkpoint is { } held && isForeign(held)))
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
        if (_attempt is not null)
        {
            return true;
        }

        if (!IsBehindCheckpoint && !haveClientsReported)
        {
            return false;
        }

        RecoverySource? best = _sources.Values.Where(IsUseful)
            .OrderBy(FailuresOf)
            .ThenByDescending(Holds)
            .ThenByDescending(source => source.Client)
            .FirstOrDefault();
        if (best is null)
        {
            return IsBehindCheckpoint;
        }

        _attempt = FindTarget(best) is { } target
            ? new RecoveryAttempt.ToCheckpoint(best, ledger, target)
            : new RecoveryAttempt.Uncovered(best, ledger);
        FetchNext(_attempt);
        return true;
    }

    /// <summary>The source did not deliver; another one, or the same, is asked later.</summary>
    public RecoveryProgress Fail(long nowMs, int failures = 1)
    {
        if (_attempt?.Source is { } source)
        {
            _failures[source.Slot] = FailuresOf(source) + failures;
            source.HasFailed = true;
            _attempt = null;
            RetryAtMs = nowMs + RetryMs;
        }

        return RecoveryProgress.Pending;
    }

    /// <summary>Takes a page of blocks; an empty page ends the source's chain.</summary>
    public RecoveryProgress Receive(BankInput.Fetched page, long nowMs) => _attempt switch
    {
        _ when page.From != _attempt?.NextIndex => RecoveryProgress.Pending,
        RecoveryAttempt.ToCheckpoint attempt => Receive(attempt, page.Blocks, nowMs),
        _ => Receive((RecoveryAttempt.Uncovered)_attempt, page.Blocks, nowMs),
    };

    private RecoverySource? FindSuccessor(int account) => _sources.GetValueOrDefault((account, true));

    private long Holds(RecoverySource source) =>
        source.Settled ?? Math.Max(ledger.Count, source.Checkpoint?.Index ?? 0) + 1;

    private long SurplusOf(RecoverySource? source) =>
        source is null || HasMovedOn(source) ? 0 : Math.Max(0, Holds(source) - ledger.Count);

    // A client that has rotated its key since it reported no longer answers to the old one.
    private bool HasMovedOn(RecoverySource source) =>
        source is { IsSuccessor: false, HasFailed: true, IsExhausted: false } && HasSuccessor(source.Client);

    // Its own checkpoint comes first, because another client's may belong to another history.
    private BlockRef? FindTarget(RecoverySource source) => Ahead.Select(each => (BlockRef?)each.Block)
        .OrderByDescending(block => block?.Index).Prepend(source.Checkpoint)
        .FirstOrDefault(block => block?.Index >= ledger.Count && block?.Index < (source.Settled ?? long.MaxValue));

    private bool IsUseful(RecoverySource source) => IsBehindCheckpoint
        ? FindTarget(source) is not null
        : SurplusOf(source) > 0
            && (FailuresOf(source) < MaxFailures || (source is { Client: not UnknownClient, IsExhausted: false }
                && InsistsOn(source.Client)));

    private int FailuresOf(RecoverySource source) => _failures.GetValueOrDefault(source.Slot);

    private RecoveryProgress FetchNext(RecoveryAttempt attempt)
    {
        RetryAtMs = long.MaxValue;
        emit(new BankOutput.Fetch(attempt.Source.Key, attempt.NextIndex));
        return RecoveryProgress.Pending;
    }

    private RecoveryProgress Receive(RecoveryAttempt.ToCheckpoint attempt, IReadOnlyList<Block> page, long nowMs)
    {
        (RecoverySource source, BlockRef target, bool isEnd) = (attempt.Source, attempt.Target, page.Count == 0);
        attempt.Fetched.AddRange(page);
        if (attempt.NextIndex <= target.Index)
        {
            source.Settled ??= isEnd ? attempt.NextIndex : null;
            return isEnd ? Fail(nowMs) : Continue(attempt, nowMs);
        }

        if (!attempt.LeadsToTarget())
        {
            Report(source, "its chain does not lead from the ledger to the checkpoint");
            if (source.Checkpoint == target)
            {
                Diverged(source.Key);
            }

            return Fail(nowMs);
        }

        if (Append(attempt, isEnd) != Verdict.Accepted)
        {
            return Fail(nowMs);
        }

        if (ledger.Count <= target.Index)
        {
            return Continue(attempt, nowMs);
        }

        _attempt = null;
        _failures.Clear();
        return RecoveryProgress.ReachedCheckpoint;
    }

    private RecoveryProgress Receive(RecoveryAttempt.Uncovered attempt, IReadOnlyList<Block> page, long nowMs)
    {
        (RecoverySource source, bool isEnd) = (attempt.Source, page.Count == 0);
        if (!attempt.TryAdd(page))
        {
            // Its requests may name other accounts by this ledger's numbers.
            Report(source, "it continues a different history");
            source.Settled = 0;
            Fail(nowMs);
            return RecoveryProgress.SourceExhausted;
        }

        if (IsBehindCheckpoint)
        {
            return Fail(nowMs, failures: 0);
        }

        Verdict verdict = Append(attempt, isEnd);
        if (verdict == Verdict.Accepted && (!isEnd || attempt.Fetched.Count > 0))
        {
            return Continue(attempt, nowMs);
        }

        if (verdict == Verdict.Deferred)
        {
            return Fail(nowMs);
        }

        source.IsExhausted = true;
        source.Settled ??= attempt.NextIndex;
        Fail(nowMs, MaxFailures);
        return RecoveryProgress.SourceExhausted;
    }

    // The bank serves nobody meanwhile, so a source must not hold it with a trickle of pages or endless requests.
    private RecoveryProgress Continue(RecoveryAttempt attempt, long nowMs)
    {
        (long beganMs, long beganIndex) = attempt.Began ??= (nowMs, ledger.Count);
        long allowedMs = attempt is RecoveryAttempt.ToCheckpoint { Target: var target } && IsBehindCheckpoint
            ? (TimeoutMs + (MsPerBlock * (Math.Min(attempt.NextIndex, target.Index) - beganIndex)))
                * Math.Min(FailuresOf(attempt.Source) + 1, MaxFailures)
            : TimeoutMs;
        if (nowMs - beganMs <= allowedMs)
        {
            return FetchNext(attempt);
        }

        Report(attempt.Source, "the download timed out");
        return Fail(nowMs, attempt is RecoveryAttempt.Uncovered ? MaxFailures : 1);
    }

    /// <summary>Appends whole groups of the fetched blocks, up to the one that contains the last that is needed.
    /// </summary>
    private Verdict Append(RecoveryAttempt attempt, bool isEnd)
    {
        (long from, long last) = (ledger.Count, attempt.LastIndex);
        (string? refusal, string? deferral) = (null, null);
        for (int count = 0; ledger.Count <= last && count < GroupsPerPage; count++)
        {
            int start = (int)(ledger.Count - from);
            if (RecoveredGroups.Take(attempt.Fetched, start, isEnd) is not { } group)
            {
                bool isOverlong = attempt.Fetched.Count - start > 2 * Limits.RequestTransfers;
                refusal = isEnd || isOverlong ? "its request or view change is incomplete" : null;
                break;
            }

            bool isCovered = RecoveredGroups.IsCovered(group, attempt.Covered);
            refusal = groups.Check(group, isCovered);
            deferral = isCovered ? null : FindDeferral(attempt, group);
            if ((refusal ?? deferral) is not null)
            {
                break;
            }

            bool isAppended = group.TrueForAll(block => ledger.TryAppend(block) == LedgerFault.None);
            Invariant.Holds(isAppended, "a group that has passed its checks is appended whole");
        }

        Commit(attempt, from);
        if ((refusal ?? deferral) is not { } reason)
        {
            return Verdict.Accepted;
        }

        Report(attempt.Source, reason);
        return refusal is null ? Verdict.Deferred : Verdict.Refused;
    }

    // If the target is inside a view change, another client may yet show a checkpoint for the rest of it.
    private string? FindDeferral(RecoveryAttempt attempt, List<Block> uncovered) =>
        attempt is RecoveryAttempt.ToCheckpoint { Target: var target }
        && (_reportedAt != ledger.Count || Ahead.Any(each => each.Block.Index > target.Index))
            ? "the checkpoint covers only part of this view change"
            : groups.CheckPolicy(uncovered, attempt.Source.Client, Policy(), UnixMs);

    private void Report(RecoverySource source, string reason)
    {
        BankEvent.BlocksRefused refused = new(source.Client, ledger.Count, reason);
        if (_logged.Add(refused))
        {
            emit(new BankOutput.Tell(refused));
        }
    }

    private void Commit(RecoveryAttempt attempt, long from)
    {
        int count = (int)(ledger.Count - from);
        if (count > 0)
        {
            Hash[] hashes = [.. Enumerable.Range(0, count).Select(offset => ledger.HashAt(from + offset))];
            persist(from, attempt.Fetched.GetRange(0, count), hashes);
            attempt.Fetched.RemoveRange(0, count);
            ReviewSuccessors();
            emit(new BankOutput.Tell(new BankEvent.Restored(attempt.Source.Client, from, count)));
        }
    }

    // The ledger now has their keys, so they report on a link, or it has given their accounts to other keys.
    private void ReviewSuccessors()
    {
        foreach (RecoverySource source in _sources.Values.Where(
            each => each.Join is { } join && KeyHandover.FindMissing(join, ledger) is null))
        {
            _sources.Remove(source.Slot);
        }
    }
}
