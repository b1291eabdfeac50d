using Blockchain.Core.Messages;

namespace Blockchain.Core.Protocol;

/// <summary>Rule 13: shows this client's checkpoint to other clients, so that a bank cannot keep two ledgers unnoticed.
/// </summary>
internal sealed class CheckpointGossip(ClientContext context, Replica replica, Enrollment enrollment)
{
    private const long PeriodMs = 5_000;

    private long _nextMs;

    public void Tick()
    {
        if (replica.Checkpoint is { } checkpoint && enrollment.Session is { } session && context.NowMs >= _nextMs)
        {
            _nextMs = context.NowMs + PeriodMs;
            session.Links.Gossip(
                session.Mutex.Clock.Time, new PeerMessage.Head(checkpoint), context.Id + (context.NowMs / PeriodMs));
        }
    }
}
