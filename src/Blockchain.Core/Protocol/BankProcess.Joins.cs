using Blockchain.Core.Ledger;
using Blockchain.Core.Messages;

namespace Blockchain.Core.Protocol;

/// <content>Who asks to join, and who is refused.</content>
public sealed partial class BankProcess
{
    /// <summary>What a client declared on its latest link; null if it has had none since the bank started.</summary>
    public ProgramVersion? VersionOf(int client) => _clients.GetValueOrDefault(client)?.Version;

    private bool CanReplay(ProgramVersion version) =>
        version.Reads(Ledger.FirstFormat) && version.Reads(_rules.NextFormat);

    // A member that cannot replay the ledger would never install a view, and all others would wait for its replies.
    private void OnVersion(int client, ProgramVersion version)
    {
        Of(client).Version = version;
        if (!CanReplay(version))
        {
            RemoveMember(client, "needs an upgrade");
        }
    }

    /// <summary>Keeps out of the next view all clients that cannot replay it. The format may have risen since they
    /// connected or asked to join.</summary>
    private void ExcludeOldClients(SortedSet<int> members)
    {
        members.RemoveWhere(member => VersionOf(member) is { } version && !CanReplay(version));
        foreach (BankInput.Join join in _waitingJoins.FindAll(join => !CanReplay(join.Request.Version)))
        {
            _waitingJoins.Remove(join);
            Emit(new BankOutput.RefuseJoin(join.Call, JoinRefusal.UpgradeRequired));
        }
    }

    private void OnJoin(BankInput.Join join)
    {
        if (Reject(join.Request) is { } reason)
        {
            Emit(new BankOutput.RefuseJoin(join.Call, reason));
            return;
        }

        Account? owner = Ledger.FindOwner(join.Request.PublicKey);
        if (join.Request.UnixMs is { } clientMs)
        {
            _clock.Report(owner?.Id ?? LedgerRecovery.UnknownClient, clientMs);
        }

        if (owner is { } account)
        {
            Presence presence = Of(account.Id);
            presence.Asked = (join.Request.Incarnation, join.Request.Attempt);
            _detector.Renew(account.Id);
            _coalescer.Arrived(account.Id);
            presence.AskedMs =
                _waitingJoins.Exists(other => other.Request.PublicKey == account.PublicKey) ? presence.AskedMs : _nowMs;
            _gate.Joining(join.Request);
            if (join.Request.Incarnation == presence.JoinedIncarnation
                && View is { } view && view.Epoch == Ledger.Epoch && Ledger.IsMember(account.Id))
            {
                // The answer was lost: this life is in the view already.
                Answer(join, account.Id, view);
                return;
            }
        }

        ReplaceEarlier(join);
        Compare(
            owner?.Id ?? LedgerRecovery.UnknownClient, join.Request.PublicKey, join.Request.Endpoint, settled: null,
            join.Request.Checkpoint);
        OpenGateIfDue();
        if (IsAdmissible(join))
        {
            WantView(join);
        }
    }

    /// <summary>A client waits once, however often it asks.</summary>
    private void ReplaceEarlier(BankInput.Join join)
    {
        if (_waitingJoins.Find(other => other.Request.PublicKey == join.Request.PublicKey) is { } earlier)
        {
            _waitingJoins.Remove(earlier);
            Emit(new BankOutput.RefuseJoin(earlier.Call, JoinRefusal.Repeated));
        }

        _waitingJoins.Add(join);
    }

    private JoinRefusal? Reject(JoinRequest request)
    {
        if (!CanReplay(request.Version))
        {
            return JoinRefusal.UpgradeRequired;
        }

        Account? account = Ledger.FindOwner(request.PublicKey);
        if (account is null && !ClientName.IsFree(request.Name))
        {
            return JoinRefusal.InvalidName;
        }

        // A key that was given up, or is being given up, opens nothing.
        bool isGivenUp = account is null
            ? Ledger.HasKey(request.PublicKey)
            : _newKeys.Exists(key => key.Account == account.Id);
        if (isGivenUp)
        {
            return JoinRefusal.InvalidKey;
        }

        if (Phase == BankPhase.Alarmed)
        {
            return JoinRefusal.Forked;
        }

        bool nameIsTaken = _waitingJoins.Exists(other => other.Request.PublicKey != request.PublicKey
            && string.Equals(other.Request.Name, request.Name, StringComparison.OrdinalIgnoreCase));
        if (account is null && nameIsTaken)
        {
            return JoinRefusal.NameTaken;
        }

        // Missing blocks may contain the client's account or its current key.
        bool isDeferred = Gate is GateState.PossibleCopy or GateState.Recovering
            || (_gate.CanRecover && (Policy.AwaitsAllAccounts || request.Checkpoint?.Index >= Ledger.Count));
        if (!isDeferred && Forbid(request) is { } forbidden)
        {
            return forbidden;
        }

        if (account is not null && request.Incarnation < Of(account.Id).Incarnation)
        {
            // If the later incarnation is gone, this one may try again after its hello.
            bool isLaterRunning = IsConnected(account.Id) && !Of(account.Id).IsSoleNewLink;
            return isLaterRunning ? JoinRefusal.Superseded : JoinRefusal.Repeated;
        }

        if (IsRepeated(request, account))
        {
            return JoinRefusal.Repeated;
        }

        bool isFull = Ledger.Members.Count + _waitingJoins.Count >= Limits.Members
            && !(account is not null && Ledger.IsMember(account.Id));
        return isFull || _waitingJoins.Count >= Limits.WaitingJoins ? JoinRefusal.Full : null;
    }

    private JoinRefusal? Forbid(JoinRequest request) => Ledger.FindOwner(request.PublicKey) switch
    {
        { } account => Policy.Suspended.Contains(account.Name) ? JoinRefusal.Suspended : null,
        _ when Ledger.HasKey(request.PublicKey) => JoinRefusal.InvalidKey,
        _ when Ledger.HasName(request.Name) => JoinRefusal.NameTaken,
        _ => Policy.IsAdmissionOpen ? null : JoinRefusal.AdmissionClosed,
    };

    /// <summary>Incarnation numbers follow the wall clock, so a client restored from its key can have a lower one than
    /// an earlier run with a wrong clock. A link, unlike a join, cannot be replayed: if it is the account's only one,
    /// it proves which incarnation is running.</summary>
    private void ForgetIncarnation(int client)
    {
        Presence presence = Of(client);
        if (_waitingJoins.Find(join => Ledger.FindOwner(join.Request.PublicKey)?.Id == client) is { } stale)
        {
            _waitingJoins.Remove(stale);
            Emit(new BankOutput.RefuseJoin(stale.Call, JoinRefusal.Repeated));
        }

        (presence.Incarnation, presence.JoinedIncarnation, presence.Asked) = (0, 0, default);
    }

    private bool IsRepeated(JoinRequest request, Account? account)
    {
        if (account is null)
        {
            return _waitingJoins.Exists(other => other.Request.PublicKey == request.PublicKey
                && !request.IsLaterThan(other.Request.Incarnation, other.Request.Attempt));
        }

        (long incarnation, long attempt) = Of(account.Id).Asked;
        return !request.IsLaterThan(incarnation, attempt);
    }
}
