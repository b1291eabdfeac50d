using Blockchain.Core.Bytes;
using Blockchain.Core.Exclusion;
using Blockchain.Core.Ledger;
using Blockchain.Core.Messages;

namespace Blockchain.Core.Protocol.Client;

/// <summary>Passes peers' frames to the <see cref="LockSession"/> of their view, in order and once each. It holds back
/// those of a later view, and rejects what no correct member sends.</summary>
internal sealed class FrameRouter(
    ClientContext context, LamportClock clock, Replica replica, Enrollment enrollment, BankSession bank)
{
    private readonly Queue<Frame> _early = new();
    private long _earlyBytes;
    private int _askedEpoch;
    private bool _mayHoldLostFrames;
    private Hash _announced;

    /// <summary>The frames that reached the algorithm in the current step, for traces.</summary>
    public List<(Frame Frame, long ClockBefore, long Clock)> Delivered { get; } = [];

    public void Route(Frame frame)
    {
        LockSession? session = enrollment.Session;
        if (frame.To != context.Id || frame.From == context.Id || frame.Epoch < enrollment.View?.Epoch)
        {
            return;
        }

        if (frame.Epoch > (session?.Epoch ?? 0))
        {
            HoldBack(frame);
        }
        else if (frame.Epoch == session?.Epoch && session.Mutex.Others.Contains(frame.From))
        {
            Receive(session, frame);
        }
    }

    /// <summary>Routes the held frames again, after a view has been installed.</summary>
    public void Replay()
    {
        _mayHoldLostFrames = false;
        for (int i = _early.Count; i > 0; i--)
        {
            Frame frame = _early.Dequeue();
            _earlyBytes -= frame.Message.Weight;
            Route(frame);
        }
    }

    public void OnBankConnected() => (_mayHoldLostFrames, _askedEpoch, _announced) = (true, 0, default);

    /// <summary>A restored bank may reuse a view's number, so until a view has been installed on a new link, frames
    /// from before its announcement are dropped. Those that are valid are retransmitted.</summary>
    public void TrackView()
    {
        if (_mayHoldLostFrames && enrollment.Target is { } view && view.Hash != _announced)
        {
            _early.Clear();
            (_earlyBytes, _announced) = (0, view.Hash);
        }
    }

    private void HoldBack(Frame frame)
    {
        int weight = frame.Message.Weight;
        if (_early.Count < Limits.EarlyFrames && _earlyBytes + weight <= Limits.WaitingBytes)
        {
            _early.Enqueue(frame);
            _earlyBytes += weight;
        }

        // Once per view: every member may send such a frame, and the bank answers each heartbeat with the whole view.
        if (bank.IsUp && enrollment.Target is null && frame.Epoch > _askedEpoch)
        {
            _askedEpoch = frame.Epoch;
            bank.SendHeartbeat();
        }
    }

    private void Receive(LockSession session, Frame frame)
    {
        long settledClock = context.Ledger.LastKey.Token.Clock;
        if (frame.Clock > ClockRange.LimitAfter(settledClock))
        {
            session.Mute(frame.From, $"its clock says {frame.Clock}, impossibly far ahead of {settledClock}");
            return;
        }

        if (frame.Message is PeerMessage.Head head)
        {
            replica.OnPeerCheckpoint(frame.From, head.Checkpoint);
        }

        foreach (Frame next in replica.IsAlarmed ? [] : session.Links.Receive(frame, context.NowMs))
        {
            long before = clock.Time;
            Deliver(session, next);
            Delivered.Add((next, before, clock.Time));
        }

        replica.TrySettle();
    }

    private void Deliver(LockSession session, Frame frame)
    {
        if (FindViolation(session, frame) is { } violation)
        {
            session.Mute(frame.From, violation);
            return;
        }

        session.Hear(frame.From, frame.Clock, frame.Message);
        if (frame.Message is PeerMessage.Request request)
        {
            session.OnRequest(frame.From, request);
        }
        else if (frame.Message is PeerMessage.Release release)
        {
            session.OnRelease(frame.From, release);
        }
    }

    private string? FindViolation(LockSession session, Frame frame) => frame.Message switch
    {
        PeerMessage.Request { Token: var token } when token.Client != frame.From || token.Clock > frame.Clock =>
            OnBehalf(frame),
        PeerMessage.Release { Token: var token } when token.Client != frame.From => OnBehalf(frame),
        PeerMessage.Request when context.Rules.HasFlag(ProtocolRules.Fifo)
            && session.Mutex.Queue.HasRequestOf(frame.From) => "it has two open requests",
        PeerMessage.Request or PeerMessage.Reply or PeerMessage.Release => null,
        _ => $"{frame.Message.Name} is not allowed on this link",
    };

    private static string OnBehalf(Frame frame) =>
        $"it sent a message on behalf of another client: {frame.Message.Name}";
}
