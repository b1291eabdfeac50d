using Blockchain.Core.Ledger;
using Blockchain.Core.Messages;

namespace Blockchain.Core.Protocol.Bank;

/// <summary>Keeps the followers informed, at a cost that does not depend on the number of transfers. They get only the
/// latest head, checkpoint and view, a few times a second, and fetch the blocks themselves.</summary>
internal sealed class FollowerFeed(BankContext context, Roster roster, CommitLog log, ViewPublisher views)
{
    private const long MinPeriodMs = 250;
    private const long MaxPeriodMs = 2_000;
    private const long PeriodPerFollowerMs = 10;

    // Several heartbeats. Until then, only a few small messages a second can queue up for a frozen follower.
    private const long TimeoutMs = 30_000;

    // The clients that count toward the limit, whether or not they are in the view at the moment.
    private readonly Dictionary<int, Subscriber> _subscribers = [];
    private (ViewInfo? View, long Count, Checkpoint? Checkpoint) _sent;
    private long _nextMs;

    public bool Contains(int client) => _subscribers.ContainsKey(client);

    public bool HasRoomFor(int client) => Contains(client) || _subscribers.Count < Limits.Followers;

    /// <returns>False if the limit is reached.</returns>
    public bool TryAdd(int client)
    {
        if (!Contains(client) && HasRoomFor(client))
        {
            _subscribers[client] = new Subscriber { HeardMs = context.NowMs, LastContact = client };
        }

        return Contains(client);
    }

    public void Remove(int client) => _subscribers.Remove(client);

    public void Heard(int client) => _subscribers.GetValueOrDefault(client)?.HeardMs = context.NowMs;

    /// <summary>Names the next client that can be dialed, for comparing checkpoints.</summary>
    public void SendContact(int client)
    {
        Subscriber subscriber = _subscribers[client];
        int accounts = context.Ledger.Accounts.Count;
        for (int tried = 0; tried < accounts; tried++)
        {
            int next = subscriber.LastContact = (subscriber.LastContact % accounts) + 1;
            if (next != client && roster.IsConnected(next) && roster[next].Endpoint is { Length: > 0 } endpoint)
            {
                context.Send(client, new FromBank.Contact(new MemberInfo(next, endpoint)));
                return;
            }
        }
    }

    /// <param name="timedOut">Called with each follower that is disconnected for its silence.</param>
    public void Tick(Action<int> timedOut)
    {
        if (context.NowMs < _nextMs)
        {
            return;
        }

        foreach ((int client, Subscriber subscriber) in _subscribers)
        {
            if (context.NowMs - subscriber.HeardMs > TimeoutMs + roster.Detector.GraceMs
                && !context.Ledger.IsMember(client))
            {
                timedOut(client);
                context.Emit(new BankOutput.Disconnect(client));
            }
            else if (roster.IsFollowing(client) && roster[client].Standing.State == FollowerState.Following)
            {
                SendNews(client);
            }
        }

        if (_sent != (views.View, log.DurableCount, log.Checkpoint))
        {
            _sent = (views.View, log.DurableCount, log.Checkpoint);
            _nextMs = context.NowMs + Math.Clamp(PeriodPerFollowerMs * _subscribers.Count, MinPeriodMs, MaxPeriodMs);
        }
    }

    private void SendNews(int client)
    {
        if (_sent.View != views.View)
        {
            views.Send(client);
        }

        if (_sent.Count != log.DurableCount)
        {
            log.SendDurable(client, log.DurableCount);
        }

        if (log.Checkpoint is { } checkpoint && !ReferenceEquals(_sent.Checkpoint, checkpoint))
        {
            context.Send(client, new FromBank.Signed(checkpoint));
        }
    }

    private sealed class Subscriber
    {
        public long HeardMs { get; set; }

        public int LastContact { get; set; }
    }
}
