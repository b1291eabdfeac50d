using System.Diagnostics.Metrics;
using Blockchain.Core.Messages;
using Blockchain.Infrastructure.Links;

namespace Blockchain.Client.Links;

/// <summary>Counts what a client sends to other participants.</summary>
internal sealed class PeerMetrics
{
    private long _requests;
    private long _replies;
    private long _releases;
    private long _control;

    public PeerMetrics(Meter meter)
    {
        meter.CreateObservableCounter<long>(
            "blockchain_messages_sent",
            () => [Read(ref _requests, "request"), Read(ref _replies, "reply"), Read(ref _releases, "release")],
            description: "Mutual exclusion messages sent to peers, by kind.");
        meter.CreateObservableCounter(
            "blockchain_control_messages_sent", () => Volatile.Read(ref _control),
            description: "Acknowledgements and heads sent to other participants.");
        meter.CreateObservableCounter(
            "blockchain_peer_writes", () => Written.Writes, description: "Writes on links to other participants.");
    }

    public LinkCounters Written { get; } = new();

    public void Count(PeerMessage message) => _ = message switch
    {
        PeerMessage.Request => Interlocked.Increment(ref _requests),
        PeerMessage.Reply => Interlocked.Increment(ref _replies),
        PeerMessage.Release => Interlocked.Increment(ref _releases),
        _ => Interlocked.Increment(ref _control),
    };

    private static Measurement<long> Read(ref long count, string kind) =>
        new(Volatile.Read(ref count), new KeyValuePair<string, object?>("kind", kind));
}
