using Blockchain.Infrastructure.Http;

namespace Blockchain.Open.Node.Http;

/// <summary>Makes clients for the HTTP interface of nodes.</summary>
public static class NodeRest
{
    /// <summary>The node at this address.</summary>
    /// <param name="next">Finds the node to go on with when nobody listens there any more; null for none.</param>
    public static INodeApi Connect(Uri address, Func<CancellationToken, Task<Uri>>? next = null) =>
        Rest.Over<INodeApi>(Rest.Connect(address, self: null, next, new RateLimitHandler()), NodeJson.Default);

    /// <summary>The tracker at this address.</summary>
    public static ITrackerApi Tracker(Uri address) => Rest.Connect<ITrackerApi>(address, TrackerJson.Default);
}
