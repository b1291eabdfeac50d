using Blockchain.Core.Bytes;
using Blockchain.Core.Exclusion;
using Blockchain.Core.Messages;
using static Blockchain.Core.Protocol.Client.EnrollmentState;

namespace Blockchain.Core.Protocol.Client;

/// <summary>Takes a client into and out of the lock group (the view, install and rejoin rules). It joins, installs each
/// view with a new <see cref="LockSession"/>, and leaves. A follower is in the group only while it has something to
/// pay, and for a short time after, because every join costs a view.</summary>
internal sealed class Enrollment(
    ClientContext context, LamportClock clock, IntentBook intents, Replica replica, BankMonitor bank,
    Pipelining pipelining)
{
    private const long JoinRetryMs = 500;

    private EnrollmentState _state =
        new Joining(!context.Rules.HasFlag(ProtocolRules.Rejoin) && context.Id > 0 ? 0 : null);

    // A client that is leaving joins no more, but still installs views and answers requests until one drops it.
    private bool _isLeaving;
    private ViewInfo? _viewBeforeLink;
    private bool _saidUnreachable;
    private long _nextJoinMs;
    private long _lingerUntilMs = long.MinValue;

    public ClientPhase Phase => (replica.IsAlarmed, _isLeaving) switch
    {
        (true, _) => ClientPhase.Stopped,
        (_, true) => ClientPhase.Leaving,
        _ => _state.Phase,
    };

    public JoinSender Joins { get; } = new(context, replica, bank, pipelining);

    /// <summary>The bank's latest word on this follower's wait for a round; null unless it is waiting for one.
    /// </summary>
    public FromBank.InLine? Line => Phase == ClientPhase.Joining && bank.IsUp ? ((Joining)_state).Line : null;

    /// <summary>The lock in the installed view; null unless the client is a member of it.</summary>
    public LockSession? Session => replica.IsAlarmed ? null : (_state as Member)?.Session;

    /// <summary>The installed view, or the one that excluded this client; null before the first.</summary>
    public ViewInfo? View { get; private set; }

    /// <summary>The view to install once the replica has caught up with it.</summary>
    public ViewInfo? Target => (_state as Installing)?.Target;

    /// <summary>The latest view that the client knows.</summary>
    public ViewInfo? Latest => Target ?? View;

    /// <summary>Peers with a direct connection. Connections outlive views.</summary>
    public HashSet<int> ConnectedPeers { get; } = [];

    /// <summary>What a follower that does not want the lock tells the bank; null for every other client.</summary>
    public ToBank.Follow? Role => WantsLock || context.IsQuitting
        ? null
        : new(IsTakingPart: Phase is ClientPhase.Member or ClientPhase.Installing);

    /// <summary>Whether it has transfers to pay and has not held the lock in its latest view.</summary>
    public bool AwaitsTurn => intents.Count > 0 && Session is not { HasHadTurn: true };

    private bool WantsLock => !context.State.Follows || intents.Count > 0 || context.NowMs < _lingerUntilMs;

    /// <summary>Without the rejoin rule, a restarted client waits for the view that its earlier incarnation was in.
    /// </summary>
    private bool StaysInView => !context.Rules.HasFlag(ProtocolRules.Rejoin) && context.Id > 0 && View is null
        && !context.State.Follows;

    /// <summary>Keeps a follower in the lock group for a while, or takes it there.</summary>
    public void Enroll()
    {
        if (Phase == ClientPhase.Following && _state is Following { DroppedBy: { } view } && !replica.Holds(view))
        {
            // Its transfers are probably among the blocks that it lacks.
            return;
        }

        _lingerUntilMs = context.NowMs + context.State.LingerMs;
        if (Phase == ClientPhase.Following)
        {
            JoinAgain();
            TryJoin();
        }
    }

    public void TryJoin()
    {
        if (Phase == ClientPhase.Joining && !Joins.IsInFlight && context.NowMs >= _nextJoinMs && !StaysInView)
        {
            Joins.Send(WantsLock);
        }
    }

    public void OnJoined(JoinAccepted answer)
    {
        if (Phase != ClientPhase.Joining || answer.Incarnation != context.State.Incarnation)
        {
            return;
        }

        if (!replica.Expect(answer))
        {
            return;
        }

        if (answer.View.Epoch < Latest?.Epoch)
        {
            // Evicted again before the answer came.
            _nextJoinMs = context.NowMs + JoinRetryMs;
            return;
        }

        context.Id = answer.Id;
        bank.SetLease(answer.LeaseMs);
        if (!IsIn(answer.View) && !WantsLock)
        {
            Follow(answer.View);
            return;
        }

        if (!IsIn(answer.View))
        {
            // The account is open. Its number lets this client open a link, which it needs to become a member.
            Joins.Send(wantsLock: true);
            return;
        }

        _saidUnreachable = false;
        Become(new Installing(answer.View.Epoch, answer.View, string.Empty));
        OnView(answer.View, string.Empty);
    }

    /// <param name="reason">Null if the bank could not be reached.</param>
    public void OnJoinFailed(JoinRefusal? reason)
    {
        _nextJoinMs = context.NowMs + JoinRetryMs;
        if (Phase != ClientPhase.Joining)
        {
            return;
        }

        switch (reason)
        {
            case null when !_saidUnreachable:
                _saidUnreachable = true;
                context.Tell(new ClientEvent.BankUnreachable());
                break;
            case null or JoinRefusal.Repeated or JoinRefusal.Recovering or JoinRefusal.Full:
                break;
            default:
                Become(new Refused());
                context.Tell(new ClientEvent.JoinRefused(reason.Value));
                break;
        }
    }

    public void OnView(ViewInfo view, string cause)
    {
        if (Phase == ClientPhase.Following)
        {
            OnViewFromOutside(view);
            return;
        }

        // The rejoin rule: a view from before this incarnation's join is ignored.
        if (_state.JoinedEpoch is null || view.Epoch < _state.JoinedEpoch || view.Epoch < Latest?.Epoch)
        {
            return;
        }

        if (HasOtherIncarnation(view))
        {
            if (Phase != ClientPhase.Joining)
            {
                OnEvicted(view);
            }
        }
        else if (view.Epoch == View?.Epoch && Phase != ClientPhase.Installing)
        {
            // A member may have a new address.
            View = view;
            ConnectToMembers();
        }
        else
        {
            OnNewView(view, cause);
        }
    }

    /// <summary>The install rule: a view is installed once its block is settled here.</summary>
    /// <returns>Whether this call installed one.</returns>
    public bool TryInstall()
    {
        if (_state is not Installing(_, var view, var cause))
        {
            return false;
        }

        if (!replica.Holds(view) && context.Rules.HasFlag(ProtocolRules.Catchup))
        {
            replica.CatchUp.Hurry();
            return false;
        }

        if (replica.Holds(view) && !replica.VerifyView(view))
        {
            return false;
        }

        Install(view, cause);
        return true;
    }

    /// <summary>Leaves outside the critical section, so that the receipt of an own request still arrives.</summary>
    public void TryLeave()
    {
        if (context.IsQuitting && Phase is ClientPhase.Member or ClientPhase.Installing
            && Session?.Own is not { AwaitsBank: true })
        {
            _isLeaving = true;
            context.SendToBank(new ToBank.Leave());
        }
    }

    public void OnQuit() => _isLeaving |= _state is Joining or Following;

    /// <param name="line">Null if the bank's last report no longer holds.</param>
    public void OnLine(FromBank.InLine? line)
    {
        if (_state is Joining joining)
        {
            Become(joining with { Line = line });
        }
    }

    public void OnBankConnected() => _saidUnreachable = false;

    public void OnBankDisconnected()
    {
        _viewBeforeLink = Latest;
        OnLine(null);
        Joins.OnBankDisconnected();
        if (Phase == ClientPhase.Following)
        {
            // The bank may have cut the link on purpose. The answer to a join says why.
            JoinAgain();
        }
    }

    /// <summary>A bank that has lost this account asks those who join for its missing blocks.</summary>
    public void OnForgotten()
    {
        // It has lost the views since then too, and no link will come up to show that.
        _viewBeforeLink = Latest;
        ForgetLostView(durableIndex: -1);
        if (Phase is ClientPhase.Member or ClientPhase.Installing or ClientPhase.Following)
        {
            JoinAgain();
        }
    }

    /// <summary>A view that was announced but never settled here may have been lost in a restore. The bank then uses
    /// its number again, so remembering it would make this client ignore the new views.</summary>
    public void ForgetLostView(long durableIndex)
    {
        if (_viewBeforeLink is { } view && view == Latest && view.Index > durableIndex && !replica.Holds(view))
        {
            JoinAgain();
            View = View is { } earlier && replica.Holds(earlier) ? earlier : null;
            Become(new Joining(JoinedEpoch: null));
        }

        _viewBeforeLink = null;
    }

    private bool IsIn(ViewInfo view) => view.Members.Any(member => member.Id == context.Id);

    /// <summary>The rejoin rule: two incarnations, such as a folder and its copy, cannot both be in a view. The earlier
    /// one sees the other's address in its place, joins again, and is told that it is superseded.</summary>
    private bool HasOtherIncarnation(ViewInfo view) => context.Rules.HasFlag(ProtocolRules.Rejoin) && view.Members.Any(
        member => member.Id == context.Id && member.Endpoint.Length > 0 && member.Endpoint != context.State.Endpoint);

    private void Follow(ViewInfo view, bool wasDropped = false)
    {
        Become(new Following(wasDropped ? view : null));
        View = view;
        replica.CatchUp.Learn(view.Index, view.Hash);
        context.Tell(new ClientEvent.Following(view.Epoch));
    }

    private void OnViewFromOutside(ViewInfo view)
    {
        if (view.Epoch < View!.Epoch)
        {
            return;
        }

        View = view;
        if (IsIn(view))
        {
            // A late join or another incarnation has put this account into the view, where the members wait for it.
            JoinAgain();
        }
    }

    private void OnNewView(ViewInfo view, string cause)
    {
        replica.CatchUp.Learn(view.Index, view.Hash);
        if (!IsIn(view))
        {
            OnEvicted(view);
            return;
        }

        EndSession(new Installing(_state.JoinedEpoch, view, cause));
    }

    private void OnEvicted(ViewInfo view)
    {
        bool isEndOfRound = context.State.Follows && !AwaitsTurn && !IsIn(view) && !context.IsQuitting;
        bool wasInView = _state is not Joining;
        (View, _lingerUntilMs) = (view, long.MinValue);
        JoinAgain();
        if (isEndOfRound)
        {
            Follow(view, wasDropped: true);
            return;
        }

        if (wasInView)
        {
            context.Tell(new ClientEvent.Evicted(view.Epoch));
        }

        if (context.State.Follows && !context.IsQuitting)
        {
            // The rounds that pass while it waits in line do not concern it.
            Become(new Joining(JoinedEpoch: null));
        }
    }

    private void JoinAgain()
    {
        EndSession(new Joining(_state.JoinedEpoch));
        context.Emit(new ClientOutput.Connect([]));
        _nextJoinMs = context.NowMs;
    }

    private void Become(EnrollmentState next) => _state = _state.Become(next);

    /// <summary>A later view voids every request of the old one.</summary>
    private void EndSession(EnrollmentState next)
    {
        Become(next);
        intents.WaitAgain();
    }

    private void Install(ViewInfo view, string cause)
    {
        Invariant.Holds(
            view.Epoch == context.Ledger.Epoch || !context.Rules.HasFlag(ProtocolRules.Catchup),
            "a client installs only the last view of its chain");
        View = view;
        clock.Begin(view.Clock);
        replica.Chain.DropBefore(view.Epoch);
        int[] others = [.. view.Members.Select(member => member.Id).Where(id => id != context.Id)];
        LinkSet links = new(
            view.Epoch, context.Id, others, ConnectedPeers, replica.CatchUp.DelayMs, context.Emit, context.Rules);
        LockSession session = new(
            context, view.Epoch, new LamportMutex(context.Id, others, clock), links, intents, replica, bank,
            pipelining);
        Become(new Member(_state.JoinedEpoch, session));
        ConnectToMembers();
        context.Tell(new ClientEvent.Installed(view, cause));
    }

    private void ConnectToMembers()
    {
        if (Session is { Mutex.Others: var others })
        {
            // A repeated announcement can change addresses, but not the members that were verified.
            context.Emit(new ClientOutput.Connect([.. View!.Members.IntersectBy(others, member => member.Id)]));
        }
    }
}
