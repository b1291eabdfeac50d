using Blockchain.Core.Ledger;
using Blockchain.Core.Messages;

namespace Blockchain.Core.Protocol.Client;

/// <summary>The heads rule: shows this client's checkpoint to other clients, so that a bank cannot keep two ledgers
/// unnoticed. A member uses its links. A follower has none, and calls one client at a time.</summary>
internal sealed class CheckpointGossip(ClientContext context, Replica replica, Enrollment enrollment)
{
    private const long PeriodMs = 5_000;
    private const long UnchangedPeriodMs = 60_000;
    private const int MaxContacts = 16;

    // In calling order. They are kept while they answer, so a bank cannot isolate a follower by naming no more.
    private readonly List<MemberInfo> _contacts = [];
    private MemberInfo? _called;
    private Checkpoint? _compared;
    private long _comparedMs;
    private long _nextMs;

    public void Meet(MemberInfo peer)
    {
        if (_contacts.Count < MaxContacts && peer.Id != context.Id && peer.Endpoint.Length > 0
            && !_contacts.Contains(peer))
        {
            _contacts.Add(peer);
        }
    }

    public void OnPeerCheckpoint(int peer, Checkpoint? checkpoint)
    {
        if (checkpoint is null)
        {
            _contacts.RemoveAll(contact => contact == _called);
            _compared = null;
        }
        else if (context.Ledger.Count > 0)
        {
            replica.OnPeerCheckpoint(peer, checkpoint);
        }
    }

    public void Tick()
    {
        if (replica.Checkpoint is not { } checkpoint || context.NowMs < _nextMs)
        {
            return;
        }

        if (enrollment.Session is { } session)
        {
            _nextMs = context.NowMs + PeriodMs;
            session.Links.Gossip(
                session.Mutex.Clock.Time, new PeerMessage.Head(checkpoint), context.Id + (context.NowMs / PeriodMs));
        }
        else if (enrollment.Phase == ClientPhase.Following)
        {
            _nextMs = context.NowMs + PeriodMs;
            Call(checkpoint);
        }
    }

    private void Call(Checkpoint checkpoint)
    {
        foreach (MemberInfo member in _contacts.Count == 0 ? enrollment.View!.Members : [])
        {
            Meet(member);
        }

        if (_contacts is [var next, ..]
            && (checkpoint != _compared || context.NowMs - _comparedMs >= UnchangedPeriodMs))
        {
            (_called, _compared, _comparedMs) = (next, checkpoint, context.NowMs);
            _contacts.RemoveAt(0);
            _contacts.Add(next);
            context.Emit(new ClientOutput.CompareCheckpoints(next, checkpoint));
        }
    }
}
