using Blockchain.Core.Ledger;
using Blockchain.Core.Messages;

namespace Blockchain.Core.Protocol;

/// <summary>
/// Rule 14: decides when a bank that started on a stored ledger may append to it. The ledger may lack blocks that
/// clients have settled, and the first new block would make that a fork.
/// </summary>
/// <remarks>A client has reported once it has said hello on a new link. A join does not count, because it may have been
/// sent before the ledger was lost.</remarks>
/// <param name="joins">The joins that are waiting for a view.</param>
internal sealed class WriteGate(
    BankState start, FailureDetector detector, LedgerRecovery recovery, IReadOnlyList<BankInput.Join> joins)
{
    private readonly HashSet<int> _expected = [];
    private readonly HashSet<int> _reported = [];
    private readonly HashSet<int> _followers = [];
    private long _nowMs;
    private long _startedMs;
    private long _followersMs;
    private long _deadlineMs;
    private long _reconnectedMs;
    private bool _isStarted;
    private bool _isWriteWanted;

    public BankPolicy Policy { get; set; } = start.Policy with { Deposit = start.Deposit };

    public BankPhase Phase { get; private set; } = BankPhase.Gathering;

    public GateState State => Phase switch
    {
        BankPhase.Serving => GateState.Serving,
        BankPhase.Alarmed => GateState.Alarm,
        BankPhase.Restoring => GateState.Recovering,
        _ when Ledger.Count == 0 => GateState.NewLedger,
        _ when _isStarted && !HasDemand && Awaited.Count == 0 => GateState.Idle,
        _ when Policy.AwaitsAllAccounts => GateState.ExplicitRestore,
        _ => start.MayBeBackup ? GateState.PossibleCopy : GateState.Restart,
    };

    /// <summary>Whether the bank has appended nothing of its own, so missing blocks can still be recovered.</summary>
    public bool CanRecover => Phase is BankPhase.Gathering or BankPhase.Restoring;

    /// <summary>The accounts that keep the gate closed even after the deadline.</summary>
    public IReadOnlyList<int> Awaited => !CanRecover ? []
        : Policy.AwaitsAllAccounts ? [.. Outstanding.Where(InsistsOn).Except(Excused)]
        : [.. _expected.Where(IsAboutToReport).Order()];

    /// <summary>The accounts that may hold missing blocks: open ones that have not reported, and those that reported
    /// more than was recovered.</summary>
    public IEnumerable<int> Outstanding => Ledger.Accounts
        .Where(account => !(account.IsClosed || _reported.Contains(account.Id)) || recovery.Surplus(account.Id) > 0)
        .Select(account => account.Id);

    private LedgerState Ledger => start.Ledger;

    // If no account had a client, members may have claimed theirs since. The restore then waits for the first of them.
    private IEnumerable<int> Excused => Ledger.Accounts.All(account => account.IsClosed || HasNoClient(account))
        ? []
        : Ledger.Accounts.Where(HasNoClient).Select(account => account.Id);

    // A hello is demand too: a client that does not know it was evicted joins only when it sees the next view.
    // A follower needs no view, so its hello counts only if there is a restore to finish.
    private bool HasDemand => Ledger.Members.Count + joins.Count + _reported.Count > _followers.Count || _isWriteWanted
        || _followers.Any(follower => Policy.AwaitsAllAccounts || recovery.Surplus(follower) > 0);

    // No view names the followers, so any account that has not reported may be one.
    private bool AreFollowersArriving => _nowMs < _followersMs && (start.MayBeBackup || Ledger.Members.Count == 0)
        && Ledger.Accounts.Any(account => !account.IsClosed && !_reported.Contains(account.Id));

    /// <summary>Whether enough clients have reported to accept blocks that no checkpoint covers, and then to write.
    /// </summary>
    private bool HasEnoughReports
    {
        get
        {
            // Running clients need this long to reconnect, also those whose accounts are newer than the ledger.
            bool hadTime = _nowMs >= _reconnectedMs;
            if (Policy.AwaitsAllAccounts)
            {
                return hadTime && HasDemand
                    && !Ledger.Accounts.ExceptBy(Excused, each => each.Id).Any(each => !IsAccountedFor(each));
            }

            // One member is enough after a crash. With a copy, each may hold blocks that the others lack.
            bool isEnough = _expected.IsSubsetOf(_reported)
                ? hadTime || _reported.Count > 0
                : hadTime && !start.MayBeBackup && _expected.Overlaps(_reported);
            return HasDemand && !AreFollowersArriving && (isEnough || _nowMs >= _deadlineMs);
        }
    }

    /// <summary>Whether an explicit restore waits for this client's blocks however long it takes.</summary>
    public bool InsistsOn(int account) => Policy.AwaitsAllAccounts && !Policy.ReleasedAccounts.Contains(account);

    public void Tick(long nowMs) => _nowMs = nowMs;

    /// <summary>Opens the gate of an empty ledger, or else starts waiting for the members of the last view. Recovered
    /// blocks may name more members, so it is called again after them.</summary>
    public void Start()
    {
        (_isStarted, _startedMs) = (true, _nowMs);
        Phase = Ledger.Count == 0 ? BankPhase.Serving : BankPhase.Gathering;
        _deadlineMs = Ledger.Members.Count + _expected.Count > 0 ? _nowMs + start.LeaseMs : long.MaxValue;
        _reconnectedMs = _nowMs + FailureDetector.ReconnectMs;

        // A payer or the members may overtake the running followers.
        _followersMs = start.MayBeBackup ? _reconnectedMs : _followersMs;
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

    /// <summary>If the last view is empty, an account that asks to join is awaited like a member.</summary>
    public void Joining(JoinRequest request)
    {
        if (CanRecover && Ledger.Members.Count == 0 && Ledger.FindOwner(request.PublicKey) is { } account
            && _expected.Add(account.Id))
        {
            _deadlineMs = Math.Min(_deadlineMs, _nowMs + start.LeaseMs);
        }
    }

    public void Reported(int account, bool isFollower = false)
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
        _followers.Remove(account);
    }

    /// <summary>A valid order or key rotation is waiting, so an idle bank stops waiting for a first client.</summary>
    public void WantWrite() => _isWriteWanted = true;

    /// <summary>Starts or continues fetching missing blocks.</summary>
    /// <returns>False if none are known to be missing.</returns>
    public bool TryRecover()
    {
        Phase = recovery.TryStart(HasEnoughReports) ? BankPhase.Restoring : BankPhase.Gathering;
        return Phase == BankPhase.Restoring;
    }

    /// <param name="durableCount">Blocks on disk. A recovered view must be durable before the next is made.</param>
    /// <returns>Whether this call opened the gate.</returns>
    public bool TryOpen(long durableCount)
    {
        bool opens = Phase == BankPhase.Gathering && HasEnoughReports && !TryRecover()
            && Ledger.ViewIndex < durableCount && Awaited.Count == 0;
        Phase = opens ? BankPhase.Serving : Phase;
        return opens;
    }

    public void Alarm() => Phase = BankPhase.Alarmed;

    // Continuing between a member's handshake and its hello could fork the ledger, so it gets up to one more lease.
    private bool IsAboutToReport(int member) => start.MayBeBackup && detector.IsConnected(member)
        && !_reported.Contains(member) && _nowMs - start.LeaseMs < _deadlineMs;

    // An account whose new key is among the missing blocks can only ask to join until those are recovered.
    private bool IsAccountedFor(Account account) =>
        _reported.Contains(account.Id) || account.IsClosed || !InsistsOn(account.Id) || IsJoiningWithNewKey(account);

    // Nobody holds blocks for an imported account until its member claims it or the treasurer uses it.
    private bool HasNoClient(Account account) => account is { IsManaged: true, HasBeenMember: false }
        && !_reported.Contains(account.Id) && !IsJoiningWithNewKey(account);

    private bool IsJoiningWithNewKey(Account account) =>
        joins.Any(join => join.Request.Name == account.Name && !Ledger.HasKey(join.Request.PublicKey));
}
