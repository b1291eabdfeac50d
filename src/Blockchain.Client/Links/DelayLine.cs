using Blockchain.Core.Protocol;
using Blockchain.Core.Protocol.Client;

namespace Blockchain.Client.Links;

/// <summary>Holds back messages from peers (<c>--delay</c>). Each peer has a queue of its own, so its link stays FIFO
/// when the delay changes, and other peers do not wait behind it. Only the client's loop changes the state.</summary>
public sealed class DelayLine(PeerDelays delays, Inbox inbox, TimeProvider time) : IDisposable
{
    private const int Capacity = 65_536;

    // No queue in here is empty.
    private readonly Dictionary<int, Queue<(long Since, ClientInput Input)>> _held = [];
    private volatile PeerDelays _delays = delays;
    private ITimer? _timer;
    private int _count;

    public PeerDelays Delays => _delays;

    /// <summary>Takes a relayed message from a peer. Waits for room in the inbox.</summary>
    public ValueTask PostAsync(int peer, ClientInput input, CancellationToken cancellationToken) =>
        inbox.PostAsync(process => Admit(process, peer, input), cancellationToken);

    /// <summary>The same for a direct one (<see cref="Inbox.LendAsync"/>).</summary>
    public ValueTask LendAsync(int peer, ClientInput input, CancellationToken cancellationToken) =>
        inbox.LendAsync(process => Admit(process, peer, input), cancellationToken);

    /// <summary>Changes the delays, also of the messages that are already held.</summary>
    public ValueTask ChangeAsync(PeerDelays change) => inbox.PostAsync(
        process =>
        {
            _delays = _delays.With(change, process.Ledger);
            Schedule(process);
            return new ClientInput.DelayChanged((int)_delays.Longest.TotalMilliseconds);
        },
        CancellationToken.None);

    public Task<(bool IsActive, string Text)> DescribeAsync() =>
        inbox.AskAsync(process => (_delays.Longest > TimeSpan.Zero, _delays.Describe(process.Ledger)));

    public void Dispose() => _timer?.Dispose();

    private ClientInput? Admit(ClientProcess process, int peer, ClientInput input)
    {
        if (!_held.ContainsKey(peer) && _delays.Of(peer, process.Ledger) == TimeSpan.Zero)
        {
            return input;
        }

        // A full line drops the message. Its sender gets no acknowledgement and retransmits it.
        if (_count < Capacity)
        {
            _count++;
            _held.TryAdd(peer, []);
            _held[peer].Enqueue((time.GetTimestamp(), input));
            Schedule(process);
        }

        return null;
    }

    private ClientInput? Release(ClientProcess process)
    {
        ClientInput? due = null;
        if (Next(process) is (var peer, WaitMs: 0))
        {
            _count--;
            due = _held[peer].Dequeue().Input;
            if (_held[peer].Count == 0)
            {
                _held.Remove(peer);
            }
        }

        Schedule(process);
        return due;
    }

    private void Schedule(ClientProcess process)
    {
        if (Next(process) is (_, var waitMs) && (waitMs > 0 || !inbox.TryPost(Release)))
        {
            _timer?.Dispose();
            _timer = time.CreateTimer(
                _ => inbox.PostAsync(Release, CancellationToken.None).AsTask(), null,
                TimeSpan.FromMilliseconds(waitMs), Timeout.InfiniteTimeSpan);
        }
    }

    /// <summary>The peer whose oldest message is due first; null if nothing is held.</summary>
    private (int Peer, long WaitMs)? Next(ClientProcess process)
    {
        if (_held.Count == 0)
        {
            return null;
        }

        long now = time.GetTimestamp();
        (TimeSpan left, int peer) = _held.Min(line =>
            (_delays.Of(line.Key, process.Ledger) - time.GetElapsedTime(line.Value.Peek().Since, now), line.Key));
        return (peer, Math.Max(0, (long)Math.Ceiling(left.TotalMilliseconds)));
    }
}
