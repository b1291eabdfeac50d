using System.Net;
using Microsoft.AspNetCore.Connections;
using Microsoft.AspNetCore.Http;

namespace Blockchain.Hosting.Http;

/// <summary>
/// Keeps room for new connections, however many a stranger opens. Connections that nothing has been proven on are
/// limited in all; when one more comes, the address that has most of them loses the one that has been idle longest, or
/// else its oldest request. Without <see cref="TrackRequestAsync"/>, every connection counts as idle.
/// </summary>
public sealed class ConnectionRoom(int most)
{
    /// <summary>The connections that a browser opens to one server.</summary>
    internal const int PerBrowser = 6;

    private readonly Lock _gate = new();
    private readonly Dictionary<IPAddress, Caller> _callers = [];
    private int _count;

    /// <summary>Says that the other side of a request has proven who it is: its connection stays.</summary>
    public static void Keep(HttpContext context) => context.Features.Get<Place>()?.Leave();

    /// <summary>Serves a connection.</summary>
    /// <param name="next">Does the rest.</param>
    public async Task ServeAsync(ConnectionContext connection, ConnectionDelegate next)
    {
        Place place = Enter(connection);
        try
        {
            await next(connection);
        }
        finally
        {
            place.Leave();
        }
    }

    /// <summary>Middleware that marks a connection as busy during each request.</summary>
    public static async Task TrackRequestAsync(HttpContext context, RequestDelegate next)
    {
        Place? place = context.Features.Get<Place>();
        place?.Mark(isBusy: true);
        try
        {
            await next(context);
        }
        finally
        {
            place?.Mark(isBusy: false);
        }
    }

    private Place Enter(ConnectionContext connection)
    {
        ConnectionContext? dropped = null;
        IPAddress caller = Callers.GroupOf((connection.RemoteEndPoint as IPEndPoint)?.Address);
        Place place;
        lock (_gate)
        {
            if (_count == most)
            {
                dropped = _callers.Values.MaxBy(static each => each.Weight)!.FirstToDrop;
                dropped.Features.Get<Place>()!.Leave();
            }

            if (!_callers.TryGetValue(caller, out Caller? own))
            {
                _callers[caller] = own = new Caller();
            }

            place = new Place(this, caller, own, own.Idle.AddLast(connection));
            connection.Features.Set(place);
            _count++;
        }

        dropped?.Abort();
        return place;
    }

    /// <summary>The connections of one address, each list in the order of entry.</summary>
    private sealed class Caller
    {
        public LinkedList<ConnectionContext> Idle { get; } = [];

        public LinkedList<ConnectionContext> Busy { get; } = [];

        public int Count => Idle.Count + Busy.Count;

        /// <summary>Any address with an idle connection outweighs one browser that is downloading, but not an address
        /// that holds many slow requests.</summary>
        public int Weight => Count + (CanSpareIdle ? PerBrowser : 0);

        public ConnectionContext FirstToDrop => (CanSpareIdle ? Idle : Busy).First!.Value;

        // A new connection is idle until its request arrives. If slow requests could take every other place, the
        // newcomers behind the same proxy or router would displace each other before that.
        private bool CanSpareIdle => Idle.Count > Count / 16;
    }

    /// <summary>The place of one connection.</summary>
    private sealed class Place(
        ConnectionRoom room, IPAddress caller, Caller own, LinkedListNode<ConnectionContext> node)
    {
        public void Mark(bool isBusy)
        {
            lock (room._gate)
            {
                if (node.List is { } list)
                {
                    list.Remove(node);
                    (isBusy ? own.Busy : own.Idle).AddLast(node);
                }
            }
        }

        public void Leave()
        {
            lock (room._gate)
            {
                if (node.List is not { } list)
                {
                    return;
                }

                list.Remove(node);
                room._count--;
                if (own.Count == 0)
                {
                    room._callers.Remove(caller);
                }
            }
        }
    }
}
