using Blockchain.Core.Bytes;
using Blockchain.Core.Ledger;
using Blockchain.Core.Messages;

namespace Blockchain.Core.Protocol.Bank;

/// <summary>The view and silence rules: collects joins, departures, key rotations and the operator's orders, and
/// appends the view that <see cref="ViewPlanner"/> makes of them. One view at a time is on its way to the disk, and
/// changes that arrive meanwhile share the next.</summary>
internal sealed class Membership(
    BankContext context, Roster roster, JoinQueue joins, JoinRules rules, WriteGate gate, CommitLog log,
    BankLedger writer, BookingClock clock, ViewPublisher views, FollowerLine line, Arrivals arrivals)
{
    private const long RetireAfterMs = 1_000;

    // How long the operator's next order waits for a member to install the view, and to have its turn.
    private const long InstallTimeoutMs = 1_000;
    private const long TurnTimeoutMs = 5_000;

    private PendingChanges _pending = PendingChanges.None;

    // Why the next view is wanted, apart from joins; null if it is not.
    private string? _cause;

    // Whether the lock is blocked or the operator is waiting. Otherwise, only followers that have paid want to leave.
    private bool _isUrgent;

    /// <summary>Whether the members that were waiting have had their turn since the operator's last order.</summary>
    public bool IsOrderDue => !gate.MayWrite || !Ledger.ViewHasOrders || Ledger.Members.All(HasHadTurn);

    private LedgerState Ledger => context.Ledger;

    // The newer formats record booking times, which can never be taken back.
    private bool IsUpgradeDue => Ledger.Format < context.State.Format && !clock.IsUnconfirmed;

    private long ViewAgeMs => line.ViewAgeMs;

    /// <summary>Whether the other members must go on waiting for a client: it is a member, and not about to be removed.
    /// </summary>
    public bool IsStaying(int client) => Ledger.IsMember(client) && !(_pending.Leavers.Contains(client) && _isUrgent);

    public bool IsRotatingKey(int account) => _pending.IsRotatingKey(account, Ledger);

    public void Start()
    {
        gate.Start();
        if (Ledger.Count == 0)
        {
            Append(ViewPlan.Empty, "the ledger begins");
        }
        else if (gate.Awaited is { Count: > 0 } awaited)
        {
            context.Tell(new BankEvent.Awaiting(awaited));
        }
    }

    /// <summary>Requests are taken only in a view made after the start.</summary>
    public void OpenGateIfDue()
    {
        if (gate.TryOpen())
        {
            if (gate.Reports.Outstanding.ToArray() is { Length: > 0 } unheard)
            {
                context.Tell(new BankEvent.Unheard(unheard));
            }

            WantView("the bank restarted");
            RemoveSuspended();
        }
    }

    public void OnPolicy(BankPolicy policy)
    {
        if (gate.Policy.Fork is not null && policy.Fork is null)
        {
            WantView("the operator resolved a fork");
        }

        gate.SetPolicy(policy);
        gate.TryRecover();
        OpenGateIfDue();
        if (gate.MayWrite)
        {
            RemoveSuspended();
        }
    }

    public void RemoveSuspects()
    {
        foreach (int member in Ledger.Members)
        {
            if (roster.Detector.Suspect(member, Ledger.Members) is { } cause)
            {
                Remove(member, cause);
            }
        }
    }

    public void RetireFinished()
    {
        foreach (int follower in line.Finished)
        {
            Retire(follower, isTakingPart: true);
        }
    }

    public void Remove(int client, string cause) => Remove(client, cause, isUrgent: true);

    /// <summary>Takes a follower out of the view.</summary>
    /// <param name="isTakingPart">Whether it still answers requests.</param>
    public void Retire(int client, bool isTakingPart) => Remove(client, "is following", isUrgent: !isTakingPart);

    public void RotateKey(NewKey key, ISignatureScheme signatures, bool isReinvitation = false)
    {
        if (Ledger.Find(key.Account) is { } account && key.Signature != default
            && (isReinvitation ? rules.MayReinvite(key) : rules.MayRotate(key))
            && signatures.Verify(
                account.PublicKey, Block.KeyChange.Digest(Ledger.LedgerId, key.Account, key.PublicKey), key.Signature)
            && _pending.TryAdd(key, Ledger) is { } pending)
        {
            _pending = pending;
            gate.Reports.WantWrite();
            RetireKey(account.Id);
        }
    }

    public bool ObstructsRecovery(NewKey key) => ViewPlanner.ObstructsRecovery(Ledger, gate.Policy, key);

    /// <summary>Asks for a view if guardians have now approved a key. The view decides which keys still are.</summary>
    public void OnKeyApproved()
    {
        if (Ledger.Accounts.Any(account => account.Mandate.ApprovedKeys.Any(key => !Ledger.HasKey(key))))
        {
            WantView("guardians approved a key");
        }
    }

    public void Import(IReadOnlyList<ImportedAccount> accounts)
    {
        Invariant.Holds(gate.MayChangeView, "an import gets its view in the same step");
        _pending = _pending with { Imports = accounts };
        WantView($"the operator imported {accounts.Count} account{(accounts.Count == 1 ? "" : "s")}");
    }

    /// <summary>Asks for a view on the operator's behalf.</summary>
    /// <param name="orders">The blocks to record with it.</param>
    public void Record(IReadOnlyList<OperatorBlock> orders, string cause)
    {
        Invariant.Holds(gate.MayChangeView, "an order gets its view in the same step");
        _pending = _pending with { Orders = orders };
        WantView(cause);
    }

    public void ChangeViewIfDue()
    {
        if (!gate.MayChangeView)
        {
            return;
        }

        if (IsUpgradeDue && !_isUrgent)
        {
            WantView("the ledger was upgraded");
        }

        bool isRoundDue = line.IsDue(_pending.Leavers), isPendingDue = IsPendingDue();
        if (!arrivals.AreDue(_pending.Leavers) && !isRoundDue && !isPendingDue)
        {
            return;
        }

        BankInput.Join[] chosen = isRoundDue || _pending.Orders.Count > 0
            ? arrivals.All()
            : arrivals.Choose(isForThem: !isPendingDue, holdMember: id => Remove(id, ViewCauses.Restarted));
        BankInput.Join[] entering = [.. chosen, .. StartRound()];
        foreach (BankInput.Join join in entering.Where(rules.IsAdmissible))
        {
            WantView(arrivals.Describe(join));
        }

        ViewPlan plan = ViewPlanner.Plan(Ledger, gate.Policy, _pending, entering, rules);
        Check(plan);
        foreach ((BankInput.Join join, JoinRefusal reason) in plan.Refused)
        {
            joins.Refuse(join.Request.PublicKey, reason);
        }

        foreach (int account in plan.Recovered)
        {
            RetireKey(account);
        }

        joins.Waiting.Where(plan.Admitted.Contains).ToList().ForEach(Welcome);
        joins.Take(plan.Admitted.Contains);
        Append(plan, _cause ?? string.Empty);
    }

    /// <summary>Any view can start a round, whatever it is made for.</summary>
    private IReadOnlyList<BankInput.Join> StartRound()
    {
        RoundPlan round = line.Plan(_pending.Leavers);
        foreach (int follower in round.Leaving)
        {
            Retire(follower, isTakingPart: true);
        }

        return [.. round.Entering.Where(line.AwaitsRound)];
    }

    private void Check(ViewPlan plan)
    {
        HashSet<PublicKey> joining = [.. plan.Admitted.Select(join => join.Request.PublicKey)];
        foreach (Account member in plan.Members.Select(id => Ledger.Find(id)!))
        {
            bool stays = Ledger.IsMember(member.Id) && !_pending.Leavers.Contains(member.Id);
            Invariant.Holds(stays || joining.Contains(member.PublicKey), "a member of a new view stays or has joined");
            Invariant.Holds(!plan.Changes.IsRotatingKey(member.Id, Ledger), "no member of a new view loses its key");
            Invariant.Holds(!gate.Policy.IsSuspended(member), "no member of a new view is suspended");
        }

        Invariant.Holds(plan.Members.Count <= rules.MaxMembers, "a view is no larger than its readers accept");
        Invariant.Holds(
            !plan.Refused.Any(each => joining.Contains(each.Join.Request.PublicKey)), "a join gets one answer");
    }

    private bool HasHadTurn(int member)
    {
        Presence presence = roster[member];
        bool isInstalling = presence.InstalledEpoch < Ledger.Epoch && roster.HasConnected(member);
        return !(isInstalling && ViewAgeMs < InstallTimeoutMs)
            && !(presence.Standing.AwaitsTurn && ViewAgeMs < TurnTimeoutMs);
    }

    private void RetireKey(int account)
    {
        joins.Refuse(Ledger.Find(account)!.PublicKey, JoinRefusal.InvalidKey);
        context.Emit(new BankOutput.Disconnect(account));
        WantView($"{Ledger.Find(account)!.Name} has a new key");
    }

    /// <summary>Followers leave only when every member that was waiting has had its turn.</summary>
    private bool IsPendingDue() =>
        _cause is not null && (_isUrgent || (ViewAgeMs >= RetireAfterMs && !line.IsTurnAwaited));

    private void Remove(int client, string cause, bool isUrgent)
    {
        if (!Ledger.IsMember(client))
        {
            return;
        }

        if (!_pending.Leavers.Contains(client))
        {
            _pending = _pending with { Leavers = _pending.Leavers.Add(client) };
            WantView($"{Wording.With(Ledger).Client(client)} {cause}", isUrgent);
        }

        _isUrgent |= isUrgent;
    }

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

    private void WantView(string cause, bool isUrgent = true)
    {
        _isUrgent |= isUrgent;
        string causes = _cause is null ? cause : _cause + ViewCauses.Separator + cause;
        _cause = causes.Length <= Limits.CauseCharacters ? causes : _cause ?? string.Empty;
    }

    private void Welcome(BankInput.Join join)
    {
        JoinRequest request = join.Request;
        if (Ledger.FindOwner(request.PublicKey)?.Id is { } client && request.Incarnation >= roster[client].Incarnation)
        {
            Presence presence = roster[client];
            presence.Incarnation = presence.JoinedIncarnation = request.Incarnation;
            presence.Endpoint = request.Endpoint;
            roster.Detector.Renew(client);
            line.OnAdmitted(client, join);
        }
    }

    private void Append(ViewPlan plan, string cause)
    {
        if (IsUpgradeDue)
        {
            writer.Upgrade(context.State.Format);
        }

        (long from, int epoch) = (Ledger.Count, Ledger.Epoch);
        long unixMs = clock.ForView(isAttended: plan.Opened.Count > 0 || roster.Connected.Any());
        NewKey[] keys = [.. plan.Changes.Keys.Select(each => each.Key)];
        (IReadOnlyList<Block> blocks, IReadOnlyList<Hash> hashes) = writer.ChangeView(
            plan.Changes.Orders, plan.Members, keys, plan.Opened, context.State.BankKey, unixMs, plan.Changes.Imports);
        Invariant.Holds(Ledger.Epoch == epoch + 1, "each view change raises the epoch by one");
        (_pending, _cause, _isUrgent) = (PendingChanges.None, null, false);
        line.OnViewMade();

        // Otherwise whoever had the old key could lock the owner out with a high incarnation.
        Array.ForEach(keys, key => roster[key.Account].ForgetIncarnations());
        log.Persist(from, blocks, hashes);
        views.OnViewMade(cause, plan.Admitted);
    }
}
