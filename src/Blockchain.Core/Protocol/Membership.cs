using Blockchain.Core.Bytes;
using Blockchain.Core.Ledger;
using Blockchain.Core.Messages;

namespace Blockchain.Core.Protocol;

/// <summary>Rules 9 and 12: collects joins, departures, key rotations and the operator's orders, and turns them into
/// the next view. One view at a time is on its way to the disk, and changes that arrive meanwhile share the next.
/// </summary>
internal sealed class Membership(
    BankContext context, Roster roster, JoinQueue joins, JoinRules rules, WriteGate gate, CommitLog log,
    BankLedger writer, BookingClock clock, JoinCoalescer coalescer, ViewPublisher views, FollowerFeed followers)
{
    private const long RetireAfterMs = 1_000;

    private readonly HashSet<int> _leavers = [];
    private readonly List<NewKey> _newKeys = [];

    // By account, the key that was current when its rotation was accepted.
    private readonly Dictionary<int, PublicKey> _retiringKeys = [];
    private OperatorBlock? _order;
    private IReadOnlyList<ImportedAccount> _imports = [];
    private Urgency _urgency;
    private long _lastViewMs;

    // Why the next view is wanted; null if none is.
    private string? _cause;

    /// <summary>Every view voids the requests in flight, so a change waits as long as it can.</summary>
    private enum Urgency
    {
        /// <summary>A follower has finished paying, and still answers requests.</summary>
        Retirement,

        /// <summary>A follower wants an account or the lock.</summary>
        FollowerJoin,

        /// <summary>Another client wants to join. It blocks nobody meanwhile.</summary>
        Join,

        /// <summary>The lock is blocked, or the operator is waiting.</summary>
        Immediate,
    }

    private LedgerState Ledger => context.Ledger;

    /// <summary>Whether the other members must go on waiting for a client: it is a member, and not about to be removed.
    /// </summary>
    public bool IsStaying(int client) =>
        Ledger.IsMember(client) && !(_leavers.Contains(client) && _urgency == Urgency.Immediate);

    public bool IsRotatingKey(int account) => _newKeys.Exists(key => key.Account == account && !IsOvertaken(key));

    public void Start()
    {
        gate.Start();
        if (Ledger.Count == 0)
        {
            Append([], [], [], "the ledger begins");
        }
        else if (gate.Awaited is { Count: > 0 } awaited)
        {
            context.Tell(new BankEvent.Awaiting(awaited));
        }
    }

    /// <summary>Requests are taken only in a view made after the start.</summary>
    public void OpenGateIfDue()
    {
        if (gate.TryOpen(log.DurableCount))
        {
            if (context.State.MayBeBackup && gate.Outstanding.ToArray() is { Length: > 0 } unheard)
            {
                context.Tell(new BankEvent.Unheard(unheard));
            }

            WantView("the bank restarted");
            RemoveSuspended();
        }
    }

    public void OnPolicy(BankPolicy policy)
    {
        gate.Policy = policy;
        OpenGateIfDue();
        if (gate.Phase == BankPhase.Serving)
        {
            RemoveSuspended();
        }
    }

    public void RemoveSuspects()
    {
        foreach (int member in Ledger.Members)
        {
            if (roster.Detector.Suspect(member) is { } cause)
            {
                Remove(member, cause);
            }
        }
    }

    public void Remove(int client, string cause) => Remove(client, cause, Urgency.Immediate);

    /// <summary>Takes a follower out of the view.</summary>
    /// <param name="isTakingPart">Whether it still answers requests.</param>
    public void Retire(int client, bool isTakingPart) =>
        Remove(client, "is following", isTakingPart ? Urgency.Retirement : Urgency.Immediate);

    /// <summary>Asks for a view if a waiting join can be admitted now.</summary>
    public void TryAdmit(BankInput.Join? join)
    {
        if (join is null || !rules.IsAdmissible(join))
        {
            return;
        }

        Account? account = Ledger.FindOwner(join.Request.PublicKey);
        bool isMember = account is not null && Ledger.IsMember(account.Id);
        string what = account is null ? "opened an account" : isMember ? "started again" : "joined";
        bool isFollower = join.Request.Follows || (account is not null && followers.Contains(account.Id));
        WantView(
            $"{join.Request.Name} {what}",
            isMember ? Urgency.Immediate : isFollower ? Urgency.FollowerJoin : Urgency.Join);
    }

    public void RotateKey(NewKey key, ISignatureScheme signatures)
    {
        if (Ledger.Find(key.Account) is { } account && key.Signature != default && !ObstructsRecovery(key)
            && !gate.Policy.IsRevoked(account)
            && signatures.Verify(
                account.PublicKey, Block.KeyChange.Digest(Ledger.LedgerId, key.Account, key.PublicKey), key.Signature))
        {
            ReplaceKey(account, key);
        }
    }

    /// <summary>Whether a rotation would void the approvals for a suspended account, whose key may be stolen, or use up
    /// the key that another account is waiting for.</summary>
    public bool ObstructsRecovery(NewKey key) => Ledger.Accounts.Any(account => account.Mandate.Approvals.Exists(open =>
        open.Approval is Setting.ApproveKey approved
        && (account.Id == key.Account ? gate.Policy.Suspended.Contains(account.Name) : approved.Key == key.PublicKey)));

    /// <summary>Asks for a view if guardians have now approved a key. The view decides which keys still are.</summary>
    public void OnKeyApproved()
    {
        if (Ledger.Accounts.Any(account => account.Mandate.ApprovedKeys.Any(key => !Ledger.HasKey(key))))
        {
            WantView("guardians approved a key");
        }
    }

    public void OnCollectionRefused() => WantView("a collection was refused");

    public void OnPayerResumed() => WantView("a payer was resumed");

    public void Import(IReadOnlyList<ImportedAccount> accounts)
    {
        _imports = accounts;
        WantView($"the operator imported {accounts.Count} account{(accounts.Count == 1 ? "" : "s")}");
    }

    /// <summary>Asks for a view on the operator's behalf.</summary>
    /// <param name="order">The block to record with it; null for none.</param>
    public void Record(OperatorBlock? order, string cause)
    {
        _order = order;
        WantView(cause);
    }

    public void ChangeViewIfDue()
    {
        if (_cause is null || gate.Phase != BankPhase.Serving || !log.IsViewDurable || !IsDue())
        {
            return;
        }

        _newKeys.RemoveAll(key => IsOvertaken(key) || ObstructsRecovery(key));
        RecoverAccounts();
        RefuseClashingJoins();

        // Recovered blocks, the operator or a new format may have ruled out a join while it waited.
        joins.Refuse(rules.Forbid);
        joins.Refuse(request => rules.CanReplay(request.Version) ? null : JoinRefusal.UpgradeRequired);
        List<BankInput.Join> admitted = joins.Take(rules.IsAdmissible);
        SortedSet<int> members = [.. Ledger.Members.Where(member => !_leavers.Contains(member) && CanReplay(member))];
        List<NewAccount> opened = [];
        foreach (JoinRequest request in admitted.Select(join => join.Request))
        {
            if (Ledger.FindOwner(request.PublicKey) is { } account)
            {
                members.Add(account.Id);
                Welcome(account.Id, request);
            }
            else
            {
                opened.Add(new NewAccount(request.Name, request.PublicKey, gate.Policy.Deposit));
            }
        }

        members.RemoveWhere(IsRotatingKey);
        Append([.. members], opened, admitted, _cause);
    }

    private void ReplaceKey(Account account, NewKey key)
    {
        if (Ledger.HasKey(key.PublicKey) || IsRotatingKey(key.Account) || IsAboutToBeUsed(key.PublicKey))
        {
            return;
        }

        _newKeys.RemoveAll(IsOvertaken);
        _newKeys.Add(key);
        _retiringKeys[key.Account] = account.PublicKey;
        gate.WantWrite();
        joins.Refuse(account.PublicKey, JoinRefusal.InvalidKey);
        context.Emit(new BankOutput.Disconnect(key.Account));
        WantView($"{account.Name} has a new key");
    }

    // A rotation that waits for the gate may be overtaken by one in the recovered blocks.
    private bool IsOvertaken(NewKey key) =>
        Ledger.HasKey(key.PublicKey) || Ledger.Find(key.Account)!.PublicKey != _retiringKeys[key.Account];

    private bool IsAboutToBeUsed(PublicKey key) =>
        _newKeys.Exists(other => other.PublicKey == key) || _imports.Any(import => import.Account.PublicKey == key);

    // Derived from the ledger at every view, so a crash after the last approval loses nothing.
    private void RecoverAccounts()
    {
        foreach (Account account in Ledger.Accounts.Where(static account => !account.Mandate.Approvals.IsEmpty))
        {
            foreach (PublicKey key in account.Mandate.ApprovedKeys)
            {
                IEnumerable<int> approvers = account.Mandate.Approvers(new Setting.ApproveKey(account.Id, key));
                if (approvers.Count(MayApprove) >= account.Mandate.Guardians.Threshold)
                {
                    ReplaceKey(account, new NewKey(account.Id, key, Signature: default));
                }
            }
        }
    }

    // A guardian's new key earlier in this view change voids its approval. A suspended guardian's key may be stolen.
    private bool MayApprove(int guardian) =>
        !IsRotatingKey(guardian) && !gate.Policy.IsSuspended(Ledger.Find(guardian)!);

    // Such a client joins again, and then finds the account that has its key or its name.
    private void RefuseClashingJoins() => joins.Refuse(request => Ledger.FindOwner(request.PublicKey) is null
        && (IsAboutToBeUsed(request.PublicKey)
            || _imports.Any(import => import.Account.Name.Equals(request.Name, StringComparison.OrdinalIgnoreCase)))
            ? JoinRefusal.Repeated
            : null);

    /// <summary>Rule 18: followers come and go only when every member that was waiting has had its turn.</summary>
    private bool IsDue()
    {
        bool areFollowers = _urgency <= Urgency.FollowerJoin;
        if (areFollowers && Ledger.Members.Any(member => roster[member].AwaitsTurn))
        {
            return false;
        }

        return _urgency switch
        {
            Urgency.Immediate => true,
            Urgency.Retirement => context.NowMs - _lastViewMs >= RetireAfterMs,
            _ => coalescer.TryAdmit(
                Ledger.Members.Count, joins.Waiting.Count, areFollowers, context.NowMs, roster.Detector.GraceMs),
        };
    }

    private void Remove(int client, string cause, Urgency urgency)
    {
        if (!Ledger.IsMember(client))
        {
            return;
        }

        if (_leavers.Add(client))
        {
            WantView($"{Wording.With(Ledger).Client(client)} {cause}", urgency);
        }
        else if (urgency > _urgency)
        {
            _urgency = urgency;
        }
    }

    private bool CanReplay(int member) => roster.VersionOf(member) is not { } version || rules.CanReplay(version);

    private void RemoveSuspended()
    {
        foreach (Account account in gate.Policy.Suspended.Select(Ledger.FindNamed).OfType<Account>())
        {
            Remove(account.Id, "suspended by the operator");
        }

        foreach (int member in Ledger.Members.Where(id => gate.Policy.IsRevoked(Ledger.Find(id)!)))
        {
            Remove(member, "revoked by the operator");
        }
    }

    private void WantView(string cause, Urgency urgency = Urgency.Immediate)
    {
        _urgency = urgency > _urgency ? urgency : _urgency;
        string causes = _cause is null ? cause : $"{_cause}; {cause}";
        _cause = causes.Length <= Limits.CauseCharacters ? causes : _cause ?? string.Empty;
    }

    private void Welcome(int client, JoinRequest request)
    {
        Presence presence = roster[client];
        if (request.Incarnation >= presence.Incarnation)
        {
            presence.Incarnation = presence.JoinedIncarnation = request.Incarnation;
            presence.Endpoint = request.Endpoint;
            roster.Detector.Renew(client);
        }
    }

    private void Append(int[] members, List<NewAccount> opened, List<BankInput.Join> admitted, string cause)
    {
        long from = Ledger.Count;
        long unixMs = clock.ForView(isAttended: opened.Count > 0 || roster.Connected.Any());
        (IReadOnlyList<Block> blocks, IReadOnlyList<Hash> hashes) =
            writer.ChangeView(members, [.. _newKeys], opened, context.State.BankKey, unixMs, _order, _imports);
        (_cause, _urgency, _order, _imports, _lastViewMs) = (null, default, null, [], context.NowMs);
        _leavers.Clear();

        // Otherwise whoever had the old key could lock the owner out with a high incarnation.
        _newKeys.ForEach(key => roster[key.Account].ForgetIncarnations());
        _newKeys.Clear();
        log.Persist(from, blocks, hashes);
        views.OnViewMade(cause, admitted);
    }
}
