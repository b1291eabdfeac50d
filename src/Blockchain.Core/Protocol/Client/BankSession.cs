using Blockchain.Core.Messages;

namespace Blockchain.Core.Protocol.Client;

/// <summary>A client's side of its link to the bank: the hello, the heartbeats, and redialing a silent bank.</summary>
internal sealed class BankSession(ClientContext context, BankMonitor monitor, Replica replica, Enrollment enrollment)
{
    private ToBank.Follow? _declared;
    private bool _mustRepeatRequest;

    // The settled blocks that the bank last heard of, while this client is too far behind to be admitted.
    private long? _reported;

    public bool IsUp => monitor.IsUp;

    public void OnConnected()
    {
        monitor.Connected();
        replica.OnBankConnected();
        enrollment.OnBankConnected();
        DeclareRole();
        context.SendToBank(new ToBank.Hello(
            context.State.Incarnation, context.State.Endpoint, replica.Chain.SettledCount, replica.Checkpoint));
        SendHeartbeat();
        _mustRepeatRequest = true;
    }

    /// <summary>Repeats the own request on a new link, as soon as that is safe.</summary>
    public void TryRepeatRequest()
    {
        if (_mustRepeatRequest && replica.IsConfirmedByBank)
        {
            _mustRepeatRequest = false;
            enrollment.Session?.AskBank();
        }
    }

    /// <summary>Tells the bank at once when a follower no longer wants the lock.</summary>
    public void TrackRole()
    {
        monitor.IsRelaxed = enrollment.Phase == ClientPhase.Following;
        if (IsUp && enrollment.Role != _declared)
        {
            DeclareRole();
        }
    }

    /// <summary>The catch-up-first rule: a client that is far behind downloads the ledger before it is admitted. It
    /// reports its progress at once, so that it does not fall behind again before the next heartbeat.</summary>
    public void TrackDownload()
    {
        long settled = replica.Chain.SettledCount;
        if (enrollment.Phase != ClientPhase.Joining || !IsUp)
        {
            _reported = null;
            return;
        }

        if (settled > _reported)
        {
            SendHeartbeat();
            _reported = replica.IsBehind ? settled : null;
        }

        _reported ??= replica.IsFarBehind ? settled : null;
        if (_reported is not null)
        {
            replica.CatchUp.Hurry();
        }
    }

    public void OnDisconnected()
    {
        monitor.Disconnected();
        enrollment.OnBankDisconnected();
    }

    public void Tick()
    {
        if (!monitor.IsHeartbeatDue)
        {
            return;
        }

        if (monitor.IsSilent)
        {
            monitor.TimedOut();
            context.Emit(new ClientOutput.RedialBank());
        }
        else
        {
            SendHeartbeat();
        }
    }

    /// <summary>Renews the lease. The bank answers with any view or blocks that this client has missed.</summary>
    public void SendHeartbeat()
    {
        monitor.Sent();
        DeclareRole();
        enrollment.Joins.Repeat();
        if (enrollment.Session is { Own: not null, HasHadTurn: false } session)
        {
            context.SendToBank(new ToBank.Blocked(session.Mutex.Blockers));
        }

        context.SendToBank(new ToBank.Heartbeat(enrollment.View?.Epoch ?? 0, replica.Chain.SettledCount)
        {
            AwaitsTurn = enrollment.AwaitsTurn,
        });
        if (enrollment.Phase == ClientPhase.Leaving)
        {
            context.SendToBank(new ToBank.Leave());
        }
    }

    private void DeclareRole()
    {
        _declared = enrollment.Role;
        if (_declared is { } role)
        {
            context.SendToBank(role);
        }
    }
}
