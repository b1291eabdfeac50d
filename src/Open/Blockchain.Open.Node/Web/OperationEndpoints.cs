using System.Net;
using System.Net.ServerSentEvents;
using System.Runtime.CompilerServices;
using System.Text.Json;
using Blockchain.Hosting.Http;
using Blockchain.Infrastructure.Http;
using Blockchain.Infrastructure.Loop;
using Blockchain.Open.Core.Chain;
using Blockchain.Open.Node.Http;
using Blockchain.Open.Node.Peers;
using Blockchain.Open.Node.Service;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Http.HttpResults;

namespace Blockchain.Open.Node.Web;

/// <summary>What operators, monitors and other nodes ask.</summary>
internal sealed class OperationEndpoints(NodeService service, PeerNetwork peers)
{
    /// <summary>Adds the routes.</summary>
    public void Map(WebApplication app)
    {
        app.MapGet(SharedRoutes.Events, Events).WithSummary("Streams events as server-sent events.").ProducesEvents();
        app.MapGet(NodeRoutes.Nodes, () => TypedResults.Ok(new NodesDto(service.Book.List())))
            .WithSummary("Known peer addresses.");
        app.MapGet(NodeRoutes.Peers, PeersAsync).WithSummary("Connected peers.");
        app.Map(NodeRoutes.Peer, context => ServePeerAsync(context, app.Lifetime.ApplicationStopping))
            .ExcludeFromDescription();
    }

    private async Task<Ok<NodePeersDto>> PeersAsync(CancellationToken cancel) => TypedResults.Ok(
        new NodePeersDto(await service.ReadAsync(
            static node => node.Peers.Select(static peer => new NodePeerDto(
                peer.Id.Value,
                peer.Listen.Length > 0 ? peer.Listen : peer.Address,
                peer.IsOutgoing,
                peer.Height)).ToArray(),
            cancel)));

    private async Task ServePeerAsync(HttpContext context, CancellationToken stop)
    {
        if (!context.WebSockets.IsWebSocketRequest)
        {
            await Problems.BadRequest("this endpoint requires a WebSocket connection.").ExecuteAsync(context);
            return;
        }

        IPAddress from = Callers.GroupOf(context.Connection.RemoteIpAddress);
        if (peers.TryAdmit(from) is { } refusal)
        {
            await Problems.Unavailable(refusal).ExecuteAsync(context);
            return;
        }

        // Peers have limits of their own.
        ConnectionRoom.Keep(context);
        using CancellationTokenSource ended =
            CancellationTokenSource.CreateLinkedTokenSource(context.RequestAborted, stop);
        await peers.ServeAsync(context.WebSockets.AcceptWebSocketAsync, from, ended.Token);
    }

    private IResult Events(HttpContext context) => service.Events.Subscribe() is { } listener
        ? EventStream.Of(ReadAsync(listener, context.RequestAborted))
        : Problems.Unavailable(
            $"{Broadcast<NodeEventDto>.MaxListeners} subscribers are already connected, which is the limit. Try again "
                + "later.");

    // The first event comes at once, so that a listener knows from which block on it hears everything.
    private async IAsyncEnumerable<SseItem<string>> ReadAsync(
        Broadcast<NodeEventDto>.Listener listener, [EnumeratorCancellation] CancellationToken cancel)
    {
        using (listener)
        {
            BlockPlace tip = await service.ReadAsync(
                static node => new BlockPlace(node.Chain.Tip, node.Chain.Height), cancel);
            yield return Item(new NodeEventDto("listening") { Hash = tip.Hash.ToString(), Height = tip.Height });
            await foreach (NodeEventDto happened in listener.Reader.ReadAllAsync(cancel))
            {
                yield return Item(happened);
            }
        }
    }

    private static SseItem<string> Item(NodeEventDto happened) =>
        new(JsonSerializer.Serialize(happened, NodeJson.Default.NodeEventDto), happened.Event);
}
