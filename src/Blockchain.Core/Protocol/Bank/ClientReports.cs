using Blockchain.Core.Ledger;
using Blockchain.Core.Messages;

namespace Blockchain.Core.Protocol.Bank;

/// <summary>Which clients have reported since the bank started, and how much time the others have had.</summary>
/// <remarks>A client has reported once it has said hello on a new link. A join does not count, because it may have been
/// sent before the ledger was lost.</remarks>
/// <param name="joins">The joins that are waiting for a view.</param>
internal sealed class ClientReports(
    BankState start, FailureDetector detector, LedgerRecovery recovery, IReadOnlyList<BankInput.Join> joins)
{
    private readonly HashSet<int> _expected = [];
    private readonly HashSet<int> _reported = [];
    private readonly HashSet<int> _followers = [];
    private readonly HashSet<int> _beforeRestart = [.. start.Policy.Hold?.Reported ?? []];
    private long _nowMs;
    private long _startedMs;
    private long _followersMs;
    private long _deadlineMs;
    private bool _isWriteWanted;

    public LedgerState Ledger => start.Ledger;

    /// <summary>Whether running clients have had time to reconnect, also those whose accounts are newer than the
    /// ledger.</summary>
    public bool HadTimeToReconnect => _nowMs >= _startedMs + FailureDetector.ReconnectMs;

    /// <summary>Whether the members have had a lease in which to report.</summary>
    public bool IsPastDeadline => _nowMs >= _deadlineMs;

    public bool HasAnyMemberReported => _expected.Overlaps(_reported);

    public bool HaveAllMembersReported =>
        _expected.IsSubsetOf(_reported) && (HadTimeToReconnect || _reported.Count > 0);

    public bool HasAnyFollowerReported => _followers.Count > 0;

    /// <summary>Whether anything needs the bank to write. A hello counts, because a client that does not know it was
    /// evicted joins only when it sees the next view. A follower needs no view, so its hello counts only if it holds
    /// more blocks.</summary>
    public bool HasDemand => Ledger.Members.Count + joins.Count + _reported.Count > _followers.Count || _isWriteWanted
        || _followers.Any(follower => recovery.Surplus(follower) > 0);

    /// <summary>No view names the followers, so any account that has not reported may be one.</summary>
    public bool AreFollowersArriving =>
        _nowMs < _followersMs && Ledger.Accounts.Any(account => !account.IsClosed && !HasReported(account.Id));

    /// <summary>The members that are between their handshake and their hello, for up to a lease past the deadline.
    /// </summary>
    public IEnumerable<int> AboutToReport => _expected.Order().Where(
        member => detector.IsConnected(member) && !HasReported(member) && _nowMs - start.LeaseMs < _deadlineMs);

    /// <summary>The accounts that may hold missing blocks: open ones that have not reported, and those that reported
    /// more than was recovered.</summary>
    public IEnumerable<int> Outstanding => Ledger.Accounts
        .Where(account => !(account.IsClosed || HasEverReported(account.Id)) || recovery.Surplus(account.Id) > 0)
        .Select(account => account.Id);

    /// <summary>The open accounts that are not <see cref="Outstanding"/>.</summary>
    public IEnumerable<int> Complete =>
        Ledger.Accounts.Where(account => !account.IsClosed).Select(account => account.Id).Except(Outstanding);

    /// <summary>A client whose key change is missing can open no link. Recovery asks it what it holds instead.
    /// </summary>
    public bool HasReported(int account) => _reported.Contains(account) || recovery.HasSuccessor(account);

    public bool IsJoiningWithNewKey(Account account) =>
        joins.Any(join => join.Request.Name == account.Name && !Ledger.HasKey(join.Request.PublicKey));

    public void Tick(long nowMs) => _nowMs = nowMs;

    /// <summary>Starts the timeouts, and expects the members of the last view.</summary>
    public void Start()
    {
        _startedMs = _nowMs;
        _deadlineMs = Ledger.Members.Count + _expected.Count > 0 ? _nowMs + start.LeaseMs : long.MaxValue;

        // A payer or the members may overtake the running followers.
        _followersMs = _nowMs + FailureDetector.ReconnectMs;
        foreach (int member in Ledger.Members)
        {
            detector.Await(member);
            _expected.Add(member);
        }

        foreach (BankInput.Join join in joins)
        {
            Joining(join.Request);
        }
    }

    /// <summary>If the last view is empty, an account that asks to join is expected like a member.</summary>
    public void Joining(JoinRequest request)
    {
        if (Ledger.Members.Count == 0 && Ledger.FindOwner(request.PublicKey) is { } account
            && _expected.Add(account.Id))
        {
            _deadlineMs = Math.Min(_deadlineMs, _nowMs + start.LeaseMs);
        }
    }

    public void Add(int account, bool isFollower)
    {
        Forget(account);
        _reported.Add(account);
        if (isFollower)
        {
            _followers.Add(account);
            long latestMs = _startedMs + Math.Max(start.LeaseMs, FailureDetector.ReconnectMs);
            _followersMs = Math.Min(_nowMs + FailureDetector.ReconnectMs, latestMs);
        }
    }

    /// <summary>Discards a report that was made with a key that the account no longer has.</summary>
    public void Forget(int account)
    {
        _reported.Remove(account);
        _beforeRestart.Remove(account);
        _followers.Remove(account);
    }

    /// <summary>A valid order or key rotation is waiting, so an idle bank stops waiting for a first client.</summary>
    public void WantWrite() => _isWriteWanted = true;

    private bool HasEverReported(int account) => HasReported(account) || _beforeRestart.Contains(account);
}
