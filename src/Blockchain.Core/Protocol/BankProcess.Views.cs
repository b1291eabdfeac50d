using Blockchain.Core.Bytes;
using Blockchain.Core.Ledger;
using Blockchain.Core.Messages;

namespace Blockchain.Core.Protocol;

/// <content>Members and views: rules 9 and 12.</content>
public sealed partial class BankProcess
{
    private readonly JoinCoalescer _coalescer = new();
    private readonly List<BankInput.Join> _waitingJoins = [];
    private readonly List<BankInput.Join> _undurableJoins = [];
    private readonly Dictionary<int, string> _leavers = [];
    private readonly List<NewKey> _newKeys = [];
    private bool _viewWanted;
    private bool _isViewUrgent;
    private OperatorBlock? _order;
    private string _cause = string.Empty;
    private string _causeOfLast = string.Empty;

    private void Start()
    {
        _started = true;
        _gate.Start();
        if (Ledger.Count == 0)
        {
            MakeView([], [], [], "the ledger begins");
        }
        else if (Awaited is { Count: > 0 } awaited)
        {
            Tell(new BankEvent.Awaiting(awaited));
        }
    }

    /// <summary>Requests are taken only in a view made after the start.</summary>
    private void OpenGateIfDue()
    {
        if (_gate.TryOpen(DurableCount))
        {
            if (_state.MayBeBackup && _gate.Outstanding.ToArray() is { Length: > 0 } unheard)
            {
                Tell(new BankEvent.Unheard(unheard));
            }

            WantView("the bank restarted");
            RemoveSuspended();
        }
    }

    private void OnPolicy(BankPolicy policy)
    {
        _gate.Policy = policy;
        OpenGateIfDue();
        if (Phase == BankPhase.Serving)
        {
            RemoveSuspended();
        }
    }

    private void RemoveSuspended()
    {
        foreach (Account account in Policy.Suspended.Select(Ledger.FindNamed).OfType<Account>())
        {
            RemoveMember(account.Id, "suspended by the operator");
        }
    }

    private void CheckLeases()
    {
        OpenGateIfDue();
        if (Phase != BankPhase.Serving)
        {
            return;
        }

        foreach (int member in Ledger.Members)
        {
            if (_detector.Suspect(member) is { } cause)
            {
                RemoveMember(member, cause);
            }
        }

        AnswerWhoHasNoLink();
    }

    /// <summary>Answers again to clients that have no link: one that lost the first answer does not know its number,
    /// and cannot open a link without it.</summary>
    private void AnswerWhoHasNoLink()
    {
        if (View is not { } view || view.Epoch != Ledger.Epoch)
        {
            return;
        }

        foreach (BankInput.Join join in _waitingJoins.FindAll(join => !IsAdmissible(join)))
        {
            int id = Ledger.FindOwner(join.Request.PublicKey)!.Id;
            if (!Ledger.IsMember(id) && _nowMs - Of(id).AskedMs >= FailureDetector.ReconnectMs)
            {
                _waitingJoins.Remove(join);
                Answer(join, id, view);
            }
        }
    }

    /// <summary>A client without an account gets one at once. A client with an account becomes a member only when it
    /// has a link, because all members wait to hear from each other.</summary>
    private bool IsAdmissible(BankInput.Join join) =>
        Ledger.FindOwner(join.Request.PublicKey) is not { } account
        || (IsConnected(account.Id) && !Of(account.Id).Progress.IsStalled);

    private void AdmitIfWaiting(int client)
    {
        if (_waitingJoins.Find(join => Ledger.FindOwner(join.Request.PublicKey)?.Id == client) is { } join
            && IsAdmissible(join))
        {
            WantView(join);
        }
    }

    private void RemoveMember(int client, string cause)
    {
        if (Ledger.IsMember(client) && _leavers.TryAdd(client, cause))
        {
            WantView($"{Wording.With(Ledger).Client(client)} {cause}");
        }
    }

    private void OnHello(int client, ToBank.Hello hello)
    {
        Presence presence = Of(client);
        _gate.Reported(client);
        if (presence.IsSoleNewLink && hello.Incarnation < presence.Incarnation)
        {
            ForgetIncarnation(client);
        }

        presence.IsSoleNewLink = false;
        presence.Incarnation = Math.Max(presence.Incarnation, hello.Incarnation);
        if (presence.Endpoint != hello.Endpoint && hello.Incarnation == presence.Incarnation)
        {
            presence.Endpoint = hello.Endpoint;
            AnnounceAddresses(client);
        }

        Compare(client, Ledger.Find(client)?.PublicKey ?? default, hello.Endpoint, hello.Settled, hello.Checkpoint);
        OpenGateIfDue();
    }

    private void AnnounceAddresses(int changed)
    {
        if (View is { } view && Ledger.IsMember(changed) && view.Epoch == Ledger.Epoch)
        {
            Announce(Describe(view.Epoch, view.Index, view.Hash, view.Clock));
        }
    }

    private void OnChangeKey(NewKey key)
    {
        if (Ledger.Find(key.Account) is { } account && !Ledger.HasKey(key.PublicKey)
            && !_newKeys.Exists(other => other.Account == key.Account || other.PublicKey == key.PublicKey)
            && _signatures.Verify(
                account.PublicKey, Block.KeyChange.Digest(Ledger.LedgerId, key.Account, key.PublicKey), key.Signature))
        {
            _newKeys.Add(key);
            _gate.WantWrite();
            foreach (BankInput.Join join in _waitingJoins.FindAll(join => join.Request.PublicKey == account.PublicKey))
            {
                _waitingJoins.Remove(join);
                Emit(new BankOutput.RefuseJoin(join.Call, JoinRefusal.InvalidKey));
            }

            Emit(new BankOutput.Disconnect(key.Account));
            WantView($"{account.Name} has a new key");
        }
    }

    private void OnBook(OperatorOrder? order)
    {
        bool isDue = order is null ? Ledger.Format < Block.BookkeepingFormat : Ledger.Check(order) == LedgerFault.None;
        if (!isDue || !TryBeginOrder())
        {
            return;
        }

        _rules.Upgrade();
        _rules.UnixMs = _clock.UnixMs;
        _order = order is null
            ? null
            : _rules.Sign(order, _state.SignOrder ?? throw new InvariantException("the host can sign orders"));
        WantView(order is null ? "the ledger moves to format 3" : Wording.With(Ledger).Of(order));
    }

    private void OnRecordTime()
    {
        if (TryBeginOrder())
        {
            WantView("the operator finalized a period");
        }
    }

    /// <summary>Call it only for an order that would change the ledger: it ends the wait of an idle bank.</summary>
    private bool TryBeginOrder()
    {
        if (_clock.IsUnconfirmed)
        {
            return false;
        }

        if (Gate == GateState.Idle)
        {
            _gate.WantWrite();
        }
        else if (IsComplete)
        {
            _clock.Confirm(_clock.UnixMs);
        }

        return IsComplete;
    }

    private void WantView(BankInput.Join join)
    {
        Account? account = Ledger.FindOwner(join.Request.PublicKey);
        bool isMember = account is not null && Ledger.IsMember(account.Id);
        string what = account is null ? "opened an account" : isMember ? "started again" : "joined";

        // A member that has restarted blocks the others until the next view. A newcomer blocks nobody.
        WantView($"{join.Request.Name} {what}", isUrgent: isMember);
    }

    private void WantView(string cause, bool isUrgent = true)
    {
        _isViewUrgent |= isUrgent;
        string causes = _viewWanted ? $"{_cause}; {cause}" : cause;
        _cause = causes.Length <= Limits.CauseCharacters ? causes : _cause;
        _viewWanted = true;
    }

    /// <summary>Makes the view that is wanted, unless the last one is still on its way to the disk.</summary>
    private void ChangeViewIfDue()
    {
        if (!_viewWanted || Phase != BankPhase.Serving || Ledger.ViewIndex >= DurableCount)
        {
            return;
        }

        if (!_isViewUrgent
            && !_coalescer.TryAdmit(Ledger.Members.Count, _waitingJoins.Count, _nowMs, _detector.GraceMs))
        {
            return;
        }

        _viewWanted = _isViewUrgent = false;
        RefuseOutdatedJoins();
        List<NewAccount> opened = [];
        SortedSet<int> members = [.. Ledger.Members.Where(member => !_leavers.ContainsKey(member))];
        ExcludeOldClients(members);
        List<BankInput.Join> admitted = _waitingJoins.FindAll(IsAdmissible);
        _waitingJoins.RemoveAll(admitted.Contains);
        foreach (JoinRequest request in admitted.Select(join => join.Request))
        {
            if (Ledger.FindOwner(request.PublicKey) is { } account)
            {
                members.Add(account.Id);
                Welcome(account.Id, request);
            }
            else if (!opened.Exists(other => other.PublicKey == request.PublicKey))
            {
                opened.Add(new NewAccount(request.Name, request.PublicKey, Policy.Deposit));
            }
        }

        _undurableJoins.AddRange(admitted);
        _leavers.Clear();
        NewKey[] keys = [.. _newKeys];
        _newKeys.Clear();
        members.ExceptWith(keys.Select(key => key.Account));
        MakeView([.. members], keys, opened, _cause);
    }

    /// <summary>Recovered blocks or the operator may have ruled out a join while it waited.</summary>
    private void RefuseOutdatedJoins()
    {
        foreach (BankInput.Join join in _waitingJoins.ToArray())
        {
            if (Forbid(join.Request) is { } reason)
            {
                _waitingJoins.Remove(join);
                Emit(new BankOutput.RefuseJoin(join.Call, reason));
            }
        }
    }

    private void Welcome(int client, JoinRequest request)
    {
        Presence presence = Of(client);
        if (request.Incarnation < presence.Incarnation)
        {
            return;
        }

        presence.Incarnation = request.Incarnation;
        presence.Endpoint = request.Endpoint;
        presence.JoinedIncarnation = request.Incarnation;
        _detector.Renew(client);
    }

    private void MakeView(
        IReadOnlyList<int> members, IReadOnlyList<NewKey> keys, IReadOnlyList<NewAccount> opened, string cause)
    {
        long from = Ledger.Count;
        long unixMs = _clock.ForView(isAttended: opened.Count > 0 || _clients.Keys.Any(IsConnected));
        (IReadOnlyList<Block> blocks, IReadOnlyList<Hash> hashes) =
            _rules.ChangeView(members, keys, opened, _state.BankKey, unixMs, _order);
        _order = null;
        Persist(from, blocks, hashes);
        _causeOfLast = cause;
        Tell(new BankEvent.ViewMade(DescribeLast(), cause));
    }

    private void AnnounceViewIfDurable()
    {
        if (Ledger.ViewIndex >= DurableCount || View?.Epoch == Ledger.Epoch)
        {
            return;
        }

        Announce(DescribeLast());
        _nextSignMs = 0;
        SignIfDue();
        foreach (BankInput.Join join in _undurableJoins)
        {
            int id = Ledger.FindOwner(join.Request.PublicKey)!.Id;
            if (join.Request.Incarnation < Of(id).Incarnation)
            {
                Emit(new BankOutput.RefuseJoin(join.Call, JoinRefusal.Superseded));
                continue;
            }

            if (!Ledger.IsMember(id))
            {
                _coalescer.Expect(id, _nowMs);
            }

            Answer(join, id, View!);
        }

        _undurableJoins.Clear();
    }

    private void Answer(BankInput.Join join, int id, ViewInfo view) => Emit(new BankOutput.AnswerJoin(
        join.Call,
        new JoinAccepted(join.Request.Incarnation, id, Ledger.LedgerId, _state.BankKey, _state.LeaseMs, view)));

    private void Announce(ViewInfo view)
    {
        View = view;
        foreach (int client in _clients.Keys)
        {
            if (IsConnected(client))
            {
                SendView(client, view);
            }
        }
    }

    private void SendView(int client, ViewInfo view) => Send(
        client, new FromBank.NewView(view, view.Epoch == Ledger.Epoch ? _causeOfLast : string.Empty));

    private ViewInfo DescribeLast() =>
        Describe(Ledger.Epoch, Ledger.ViewIndex, Ledger.HashAt(Ledger.ViewIndex), Ledger.ViewToken.Clock);

    private ViewInfo Describe(int epoch, long index, Hash hash, long clock) =>
        new(epoch, index, hash, clock, [.. Ledger.Members.Select(id => new MemberInfo(id, Of(id).Endpoint))]);
}
