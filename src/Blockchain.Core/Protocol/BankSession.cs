using Blockchain.Core.Messages;

namespace Blockchain.Core.Protocol;

/// <summary>A client's side of its link to the bank: the hello, the heartbeats, and redialing a silent bank (rule 16).
/// </summary>
internal sealed class BankSession(ClientContext context, BankMonitor monitor, Replica replica, Enrollment enrollment)
{
    public bool IsUp => monitor.IsUp;

    public void OnConnected()
    {
        monitor.Connected();
        replica.CatchUp.Forget();
        enrollment.OnBankConnected();
        context.SendToBank(new ToBank.Hello(
            context.State.Incarnation, context.State.Endpoint, replica.Chain.SettledCount, replica.Checkpoint));
        SendHeartbeat();
        enrollment.Session?.AskBank();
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
        context.SendToBank(new ToBank.Heartbeat(enrollment.View?.Epoch ?? 0, replica.Chain.SettledCount));
        if (enrollment.Phase == ClientPhase.Leaving)
        {
            context.SendToBank(new ToBank.Leave());
        }
    }
}
