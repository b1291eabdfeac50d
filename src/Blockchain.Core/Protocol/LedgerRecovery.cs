using Blockchain.Core.Bytes;
using Blockchain.Core.Ledger;

namespace Blockchain.Core.Protocol;

/// <summary>What a page of fetched blocks achieved.</summary>
internal enum RecoveryProgress
{
    /// <summary>Another fetch or a retry is pending.</summary>
    Pending,

    /// <summary>The ledger now reaches the highest known checkpoint.</summary>
    ReachedCheckpoint,

    /// <summary>The source has nothing more that can be verified.</summary>
    SourceExhausted,
}

/// <summary>
/// Rule 14: recovers the blocks that a restored ledger lacks from the clients that hold them.
/// </summary>
/// <remarks>
/// Blocks up to the highest checkpoint may come from anyone, because the bank signed their last hash. Later blocks are
/// accepted only after the clients have reported, so that a faulty client cannot get ahead of a checkpoint, and only as
/// whole requests signed by their owners. After an explicit restore, view changes that open no account are accepted
/// too: they move money only with the bank's signature, and the transfers that follow depend on them.
/// </remarks>
/// <param name="persist">Stores the blocks that were appended to the ledger.</param>
internal sealed class LedgerRecovery(
    LedgerState ledger, ISignatureScheme signatures, Action<BankOutput> emit,
    Action<long, IReadOnlyList<Block>, IReadOnlyList<Hash>> persist)
{
    /// <summary>Stands for all clients that this ledger does not know, so that they cannot crowd out others.</summary>
    public const int UnknownClient = 0;

    private const long RetryMs = 500;
    private const int MaxFailures = 4;
    private const long MaxClockSkewMs = 24 * 60 * 60 * 1000;

    private readonly Dictionary<int, Source> _sources = [];

    // Kept apart from the sources, so that repeating a claim does not reset the count.
    private readonly Dictionary<int, int> _failures = [];
    private readonly List<Block> _fetched = [];
    private Checkpoint? _target;
    private Source? _source;

    /// <summary>Whether the operator is waiting for a client's blocks, so it is not given up on.</summary>
    public Func<int, bool> InsistsOn { get; init; } = static _ => false;

    /// <summary>Whether the ledger was put in place by an explicit restore.</summary>
    public bool AcceptsViews { get; init; }

    /// <summary>The bank's wall clock.</summary>
    public long UnixMs { get; set; }

    /// <summary>When to try again after a failed fetch.</summary>
    public long RetryAtMs { get; private set; } = long.MaxValue;

    private bool IsBehindCheckpoint => _target?.Index >= ledger.Count;

    /// <summary>How many blocks a client claims to hold beyond the ledger.</summary>
    public long Surplus(int client) => Math.Max(0, (_sources.GetValueOrDefault(client)?.Settled ?? 0) - ledger.Count);

    /// <summary>Records what a client holds.</summary>
    /// <param name="settled">The length of its chain, reported on its link; null for a join, which counts only as far
    /// as its checkpoint.</param>
    /// <param name="checkpoint">Its checkpoint, already verified; null for none.</param>
    public void Offer(int client, PublicKey key, string endpoint, long? settled, Checkpoint? checkpoint)
    {
        _target = checkpoint?.Index > (_target?.Index ?? -1) ? checkpoint : _target;
        long holds = Math.Max(settled ?? 0, checkpoint?.Index + 1 ?? 0);
        Source? known = _sources.GetValueOrDefault(client);
        bool replaces = known is null || holds >= known.Settled || (client == UnknownClient && known.HasFailed);
        if (settled is not null || (holds > ledger.Count && replaces))
        {
            _sources[client] = new Source(client, key, endpoint, holds);
        }
    }

    /// <summary>Fetches from the most promising client, if blocks are known to be missing.</summary>
    /// <param name="haveClientsReported">Whether blocks after the last checkpoint may be accepted.</param>
    /// <returns>Whether recovery is in progress or waiting for a source.</returns>
    public bool TryStart(bool haveClientsReported)
    {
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
            .ThenByDescending(source => source.Settled)
            .ThenByDescending(source => source.Client)
            .FirstOrDefault();
        _fetched.Clear();
        if (_source is not null)
        {
            FetchNext();
        }

        return _source is not null || IsBehindCheckpoint;
    }

    /// <summary>The source did not deliver; another one, or the same, is asked later.</summary>
    public RecoveryProgress Fail(long nowMs, int failures = 1)
    {
        if (_source is { } source)
        {
            _failures[source.Client] = FailuresOf(source) + failures;
            source.HasFailed = true;
            _source = null;
            RetryAtMs = nowMs + RetryMs;
        }

        return RecoveryProgress.Pending;
    }

    /// <summary>Takes a page of blocks; an empty page ends the source's chain.</summary>
    public RecoveryProgress Receive(BankInput.Fetched page, long nowMs)
    {
        if (_source is null || page.From != ledger.Count + _fetched.Count)
        {
            return RecoveryProgress.Pending;
        }

        _fetched.AddRange(page.Blocks);
        bool isEnd = page.Blocks.Count == 0;
        return IsBehindCheckpoint ? AppendUpTo(_target!, isEnd, nowMs) : AppendSigned(isEnd, nowMs);
    }

    private bool IsUseful(Source source) => source.Settled > ledger.Count
        && (IsBehindCheckpoint || FailuresOf(source) < MaxFailures
            || (InsistsOn(source.Client) && !source.IsExhausted));

    private int FailuresOf(Source source) => _failures.GetValueOrDefault(source.Client);

    private RecoveryProgress FetchNext()
    {
        RetryAtMs = long.MaxValue;
        emit(new BankOutput.Fetch(_source!.Endpoint, _source.Key, ledger.Count + _fetched.Count));
        return RecoveryProgress.Pending;
    }

    private RecoveryProgress AppendUpTo(Checkpoint target, bool isEnd, long nowMs)
    {
        int count = (int)(target.Index - ledger.Count + 1);
        if (_fetched.Count < count)
        {
            return isEnd ? Fail(nowMs) : FetchNext();
        }

        if (_fetched.Take(count).Aggregate(ledger.Head, (hash, block) => block.HashAfter(hash)) != target.Hash)
        {
            return Fail(nowMs);
        }

        long from = ledger.Count;
        bool isValid = TryAppend(_fetched.GetRange(0, count));
        Invariant.Holds(isValid, "blocks that this bank has signed are valid");
        Commit(from);
        _source = null;
        _failures.Clear();
        return RecoveryProgress.ReachedCheckpoint;
    }

    private RecoveryProgress AppendSigned(bool isEnd, long nowMs)
    {
        // The last request of a page may continue on the next page, up to the size limit of a request.
        isEnd |= _fetched.Count > 2 * Limits.RequestTransfers;
        int whole = isEnd ? _fetched.Count : Math.Max(0, _fetched.FindLastIndex(block => block.Key.Seq == 0));
        long from = ledger.Count;
        (bool isValid, bool isTimely) = (true, true);
        for (int start = 0; start < whole && isValid; start = (int)(ledger.Count - from))
        {
            int next = _fetched.FindIndex(start + 1, block => block.Key.Seq == 0);
            List<Block> group = _fetched.GetRange(start, (next < 0 ? whole : next) - start);
            isTimely = IsTimely(group);
            isValid = isTimely && (IsSignedRequest(group) || IsPlainViewChange(group)) && TryAppend(group);
        }

        Commit(from);
        if (isValid && !isEnd)
        {
            return FetchNext();
        }

        if (!isTimely)
        {
            // It may be the bank's clock that is wrong, so the blocks are fetched again.
            return Fail(nowMs);
        }

        _source!.IsExhausted = true;
        Fail(nowMs, MaxFailures);
        return RecoveryProgress.SourceExhausted;
    }

    private bool IsSignedRequest(List<Block> blocks) => blocks[0] is Block.Payment && blocks[0].Epoch == ledger.Epoch
        && BlockGroup.Check(blocks, ledger, signatures) == LedgerFault.None
        && RequestPreview.IsConsistent(blocks, ledger);

    // No signature covers these booking times, and one far in the future would date every later block.
    private bool IsTimely(List<Block> blocks) => blocks.TrueForAll(block => block.BookedMs == blocks[0].BookedMs)
        && !(blocks[0].BookedMs > Math.Max(UnixMs + MaxClockSkewMs, ledger.Bookings.LatestMs));

    private bool IsPlainViewChange(List<Block> blocks) => AcceptsViews && blocks[^1] is Block.View
        && blocks.TrueForAll(block => block.Key.Token == new Token(ledger.LastKey.Token.Clock + 1, Limits.Bank)
            && block.Format == blocks[0].Format)
        && blocks.SkipLast(1).All(IsSignedChange);

    private bool IsSignedChange(Block block) =>
        block is Block.KeyChange or OperatorBlock && BlockGroup.Check([block], ledger, signatures) == LedgerFault.None;

    private bool TryAppend(List<Block> blocks) =>
        blocks.TrueForAll(block => ledger.TryAppend(block) == LedgerFault.None);

    private void Commit(long from)
    {
        int count = (int)(ledger.Count - from);
        if (count > 0)
        {
            Hash[] hashes = [.. Enumerable.Range(0, count).Select(offset => ledger.HashAt(from + offset))];
            persist(from, _fetched.GetRange(0, count), hashes);
            _fetched.RemoveRange(0, count);
            emit(new BankOutput.Tell(new BankEvent.Restored(_source!.Client, from, count)));
        }
    }

    private sealed record Source(int Client, PublicKey Key, string Endpoint, long Settled)
    {
        public bool HasFailed { get; set; }

        public bool IsExhausted { get; set; }
    }
}
