using Blockchain.Core.Ledger;
using Blockchain.Core.Messages;

namespace Blockchain.Core.Protocol.Bank;

/// <summary>The bank's side of each client's session: its link, hello, join and heartbeats.</summary>
internal sealed class Reception(
    BankContext context, Roster roster, JoinQueue joins, JoinRules rules, Reconciliation reconciliation, CommitLog log,
    BookingClock clock, JoinCoalescer coalescer, ViewPublisher views, Membership membership, FollowerFeed followers,
    FollowerLine line, SuspensionRules suspensions)
{
    // Well below the timeout of a client's call.
    private const long MaxCallMs = 5_000;

    private LedgerState Ledger => context.Ledger;

    private WriteGate Gate => reconciliation.Gate;

    public bool IsRevoked(int client) => Ledger.Find(client) is { } account && Gate.Policy.IsRevoked(account);

    public void OnConnected(int client, ProgramVersion version)
    {
        if (IsRevoked(client))
        {
            Dismiss(client);
            return;
        }

        Presence presence = roster[client];
        (presence.Version, presence.HelloDueMs) = (version, context.NowMs + FailureDetector.ReconnectMs);
        if (!rules.CanReplay(version))
        {
            membership.Remove(client, "needs an upgrade");
        }

        line.OnLinkChanged(client);

        // A join from the previous link gets no answer: this link may belong to a program that cannot read one.
        joins.Take(join => join.Link == client);
        presence.IsSoleNewLink = !roster.IsConnected(client);
        presence.OnNewLink();
        roster.Detector.Connected(client);
        if (Gate.Policy.Suspended.Count > 0)
        {
            SendSuspended([client]);
        }

        views.Send(client);
        log.SendHead(client);
    }

    public void OnDisconnected(int client)
    {
        roster.Detector.Disconnected(client);
        line.OnLinkChanged(client);
    }

    /// <summary>Any message shows that its client is alive.</summary>
    public void OnHeard(int client)
    {
        followers.Heard(client);
        if (roster.IsFollowing(client))
        {
            // Its slow heartbeats are no sign of overload.
            roster.Detector.Renew(client);
        }
        else
        {
            roster.Detector.Heard(client);
        }
    }

    public void OnFollow(int client, ToBank.Follow follow)
    {
        membership.Retire(client, follow.IsTakingPart);
        bool isAccepted = rules.MayFollow(client) && followers.TryAdd(client);
        if (follow.IsTakingPart)
        {
            return;
        }

        // A join on the link is older than this message, so the follower has given up waiting.
        joins.Take(join => join.Link == client).ForEach(join => context.Refuse(join, JoinRefusal.Repeated));
        line.OnFollow(client);
        coalescer.Arrived(client);
        if (isAccepted)
        {
            followers.SendContact(client);
        }
        else
        {
            Dismiss(client);
        }
    }

    public void OnPolicy(BankPolicy policy)
    {
        bool isChanged = !policy.Suspended.SequenceEqual(Gate.Policy.Suspended);
        membership.OnPolicy(policy);
        joins.Refuse(rules.CheckRevoked);

        // The link's end is not awaited, so nothing more is sent on it.
        foreach (int client in roster.Connected.Where(IsRevoked).ToArray())
        {
            OnDisconnected(client);
            Dismiss(client);
        }

        if (isChanged)
        {
            SendSuspended(roster.Connected);

            // A resumed guardian's approval counts again.
            membership.OnKeyApproved();
        }

        foreach (int client in roster.Connected.Where(client => roster.IsFollowing(client) && !rules.MayFollow(client)))
        {
            Dismiss(client);
        }
    }

    public void OnHello(int client, ToBank.Hello hello)
    {
        Presence presence = roster[client];
        Account? account = Ledger.Find(client);
        Gate.Reports.Add(client, isFollower: presence.Standing.IsPaced);
        if (presence.IsSoleNewLink && hello.Incarnation < presence.Incarnation)
        {
            // Incarnations follow the wall clock, so a client restored from its key can have a lower one than an
            // earlier run with a wrong clock. A link, unlike a join, cannot be replayed: if it is the account's only
            // one, it proves which incarnation is running.
            joins.Refuse(account?.PublicKey ?? default, JoinRefusal.Repeated);
            presence.ForgetIncarnations();
        }

        if (hello.Incarnation < presence.Incarnation && presence.Endpoint.Length == 0)
        {
            // The later incarnation has no address, so no view shows this one that it has been replaced. Outside the
            // view, both must join again, and this one is refused.
            membership.Remove(client, "is running twice");
        }

        (presence.IsSoleNewLink, presence.HelloDueMs, presence.KnownBlocks) = (false, null, hello.Settled);
        OnReport(client, hello.Settled);
        presence.Incarnation = Math.Max(presence.Incarnation, hello.Incarnation);
        if (presence.Endpoint != hello.Endpoint && hello.Incarnation == presence.Incarnation)
        {
            presence.Endpoint = hello.Endpoint;
            views.OnAddressChanged(client);
        }

        reconciliation.OnHello(client, hello);
        membership.OpenGateIfDue();
    }

    public void OnJoin(BankInput.Join join)
    {
        JoinRequest request = reconciliation.Authenticate(join.Request);
        foreach (KeyHandover earlier in request.KeyHandovers.Where(each => !Ledger.HasKey(each.From)))
        {
            // A join from before that key change must not open an account with the old key.
            joins.Refuse(earlier.From, JoinRefusal.Repeated);
        }

        int client = Ledger.FindOwner(request.PublicKey)?.Id ?? LedgerRecovery.UnknownClient;
        bool wantsRound = client != LedgerRecovery.UnknownClient && !request.Follows
            && (request.Pipelines || join.Link is not null || followers.Contains(client));
        join = join with { Request = request, Follower = wantsRound ? client : null };
        if (Screen(join, client) is { } reason)
        {
            context.Refuse(join, reason);
            return;
        }

        if (request.UnixMs is { } clientMs)
        {
            clock.Report(client, clientMs);
        }

        if (client != LedgerRecovery.UnknownClient && TryAnswerAtOnce(join, client))
        {
            return;
        }

        joins.Add(join);
        reconciliation.OnJoin(client, request);
        membership.OpenGateIfDue();
        if (line.TryKeepWaiting(client))
        {
            log.SendDurable(client, log.DurableCount);
        }
    }

    /// <summary>The link has proved the key, and its hello has given the address and the checkpoint.</summary>
    public void OnJoin(int client, ToBank.Join asked)
    {
        Presence presence = roster[client];
        if (Ledger.Find(client) is not { } account || presence.Version is not { } version)
        {
            return;
        }

        presence.OnSettled(asked.Settled);
        JoinRequest request = new(
            account.Name, account.PublicKey, asked.Incarnation, asked.Attempt, presence.Endpoint, Checkpoint: null);
        BankInput.Join join = new(0, request with { Version = version, Pipelines = asked.Pipelines }) { Link = client };
        if (!Gate.MayWrite || presence.HelloDueMs is not null)
        {
            context.Refuse(join, JoinRefusal.Recovering);
        }
        else if (presence.Asked != (asked.Incarnation, asked.Attempt))
        {
            OnReport(client, asked.Settled);
            OnJoin(join);
        }
        else if (joins.Find(client) is null && views.Current is not null && !TryAnswerAgain(join, client))
        {
            context.Refuse(join, JoinRefusal.Repeated);
        }
    }

    public void OnHeartbeat(int client, ToBank.Heartbeat heartbeat)
    {
        roster[client].OnHeartbeat(heartbeat);
        OnReport(client, heartbeat.Settled);
        line.OnHeartbeat(client, heartbeat);
        line.TryKeepWaiting(client);
        if (heartbeat.Epoch < views.View?.Epoch)
        {
            views.Send(client);
        }

        if (heartbeat.Settled < log.DurableCount)
        {
            log.SendHead(client);
        }
        else
        {
            // Nothing new, but an answer: a client leaves a bank that is silent.
            log.SendDurable(client, log.DurableCount);
        }

        CheckProgress(client, heartbeat);
        if (Gate.CanRecover && context.NowMs > roster[client].HelloDueMs)
        {
            // Its hello was lost, and only a new link repeats it.
            Dismiss(client);
        }
    }

    public void OnRelay(int client, Frame frame)
    {
        if (frame.From == client && frame.To != client && roster.IsConnected(frame.To))
        {
            context.Send(frame.To, new FromBank.Relayed(frame));
        }
    }

    /// <summary>Answers overdue joins without admitting their clients, which then ask again.</summary>
    public void AnswerOverdue()
    {
        if (views.Current is not { } view)
        {
            return;
        }

        foreach (BankInput.Join join in joins.Take(join => IsOverdue(join) && !Ledger.IsMember(IdOf(join))))
        {
            views.Answer(join, IdOf(join), view);
        }
    }

    /// <summary>Tells clients without a link their numbers during an explicit restore, which waits for every account's
    /// hello. The answer lists no members, so it admits nobody.</summary>
    public void AnswerAwaited()
    {
        if (Gate.CanRecover && Gate.Policy.AwaitsAllAccounts && log.IsViewDurable)
        {
            foreach (BankInput.Join join in joins.Take(join => IsOverdue(join) && !roster.IsConnected(IdOf(join))))
            {
                views.Answer(join, IdOf(join), views.Describe() with { Members = [] });
            }
        }
    }

    // A client whose account was lost in a fork looks like a newcomer, but must be told the real cause.
    private JoinRefusal? Screen(BankInput.Join join, int client)
    {
        JoinRefusal? reason = rules.Check(join, membership.IsRotatingKey(client));
        bool isHeard = reason is null or JoinRefusal.NameTaken or JoinRefusal.Uninvited or JoinRefusal.AdmissionClosed;
        return isHeard && reconciliation.DetectFork(join.Request) ? JoinRefusal.Forked : reason;
    }

    private void SendSuspended(IEnumerable<int> clients)
    {
        FromBank.Suspended message = suspensions.Describe();
        foreach (int client in clients)
        {
            context.Send(client, message);
        }
    }

    /// <summary>A follower that loses its link joins again, and that refusal tells it why.</summary>
    private void Dismiss(int follower) => context.Emit(new BankOutput.Disconnect(follower));

    private bool IsOverdue(BankInput.Join join)
    {
        if (Ledger.FindOwner(join.Request.PublicKey) is not { Id: var client })
        {
            return false;
        }

        // A client whose chain lacks its key needs an answer to learn its number. Until then it fetches no blocks, and
        // may not even have a link.
        long waitedMs = context.NowMs - roster[client].AskedMs;
        bool isFarBehind = join.Link is null && rules.IsFarBehind(client, join);
        if (!rules.IsResponsive(client) || (isFarBehind && !roster[client].Backlog.HasFinishedLap))
        {
            return waitedMs >= FailureDetector.ReconnectMs;
        }

        // A call that timed out would blame the bank. An answer costs a follower its place in line, so it gets one
        // only during a download, after which it waits on its link.
        return join.Link is null && waitedMs >= MaxCallMs && (join.Follower is null || isFarBehind);
    }

    private void OnReport(int client, long settled) =>
        roster[client].Backlog.Report(settled, log.DurableCount, context.NowMs);

    private int IdOf(BankInput.Join join) => Ledger.FindOwner(join.Request.PublicKey)!.Id;

    /// <summary>Records the join of an existing account, and answers it if it needs no new view.</summary>
    private bool TryAnswerAtOnce(BankInput.Join join, int client)
    {
        Presence presence = roster[client];
        presence.Asked = (join.Request.Incarnation, join.Request.Attempt);
        presence.AskedMs = joins.Find(client) is null ? context.NowMs : presence.AskedMs;
        roster.Detector.Renew(client);
        coalescer.Arrived(client);
        if (join.Request.Follows && !Ledger.IsMember(client))
        {
            AdmitFollower(join, client);
            return true;
        }

        line.OnAskedForLock(client);
        Gate.Reports.Joining(join.Request);
        return TryAnswerAgain(join, client);
    }

    private bool TryAnswerAgain(BankInput.Join join, int client)
    {
        if (join.Request.Incarnation != roster[client].JoinedIncarnation || views.Current is not { } view
            || !Ledger.IsMember(client))
        {
            return false;
        }

        // The first answer was lost: this incarnation is already in the view.
        views.Answer(join, client, view);
        return true;
    }

    private void AdmitFollower(BankInput.Join join, int client)
    {
        JoinRequest request = join.Request;
        joins.Refuse(request.PublicKey, JoinRefusal.Repeated);
        reconciliation.OnJoin(client, request);
        views.AnswerFollower(join, client);
    }

    // Its join may not have arrived yet, or may have been admitted for a checkpoint whose blocks it has lost.
    private bool HasRestartedFarBehind(int member, ToBank.Heartbeat heartbeat) => joins.Find(member) is { } join
        ? rules.IsFarBehind(member, join)
        : heartbeat.Epoch == 0 && roster[member].Backlog.IsFarTooLong(log.DurableCount);

    private void CheckProgress(int client, ToBank.Heartbeat heartbeat)
    {
        InstallProgress progress = roster[client].Progress;
        ViewInfo? toInstall = Gate.MayWrite && membership.IsStaying(client) ? views.View : null;
        progress.Observe(heartbeat, toInstall, context.NowMs, context.State.LeaseMs, roster.Detector.GraceMs);
        if (progress.IsUnchanged && heartbeat.Settled < log.DurableCount)
        {
            // A client on a fork cannot catch up. The hash at the end of its own chain lets it find that out.
            log.SendDurable(client, heartbeat.Settled);
        }

        if (progress.HasTimedOut)
        {
            context.Tell(new BankEvent.Stalled(client, views.View!.Epoch));
            membership.Remove(client, "is not catching up");
        }
        else if (Ledger.IsMember(client) && HasRestartedFarBehind(client, heartbeat))
        {
            membership.Remove(client, "is catching up");
        }
    }
}
