using System.Net.ServerSentEvents;
using System.Net.WebSockets;
using System.Runtime.CompilerServices;
using Blockchain.Client.Application;
using Blockchain.Client.Links;
using Blockchain.Client.Service;
using Blockchain.Core.Protocol;
using Blockchain.Hosting.Http;
using Blockchain.Infrastructure.Http;
using Blockchain.Infrastructure.Loop;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Routing;

namespace Blockchain.Client.Hosting.Web;

/// <summary>What a client serves over HTTP: its chain for members that catch up and for auditors, and what it is
/// doing.</summary>
internal static class ClientEndpoints
{
    private const int DefaultLimit = 100;

    /// <summary>Adds the routes of a client.</summary>
    public static void MapClient(this IEndpointRouteBuilder routes)
    {
        routes.MapGet(ClientRoutes.Chain, ChainAsync).WithName("getChain")
            .WithSummary($"Blocks of the chain: JSON, or canonical bytes when {BlockStream.ContentType} is accepted.")
            .ProducesBlocks();
        routes.MapGet(ClientRoutes.Queue, QueueAsync).WithName("getQueue").WithTags(ClientOpenApi.StateTags)
            .WithSummary("The request queue.");
        routes.MapGet(ClientRoutes.Clock, ClockAsync).WithName("getClock").WithTags(ClientOpenApi.StateTags)
            .WithSummary("The Lamport clock, and whether the client is a participant.");
        routes.MapGet(ClientRoutes.Checkpoint, CheckpointAsync).WithName("getCheckpoint")
            .WithSummary("The latest checkpoint of the bank that this client has.")
            .Produces<LedgerCheckpointDto>().ProducesProblem(404);
        routes.MapGet(SharedRoutes.Events, Events).WithName("streamEvents")
            .WithSummary("Streams events as server-sent events.").ProducesEvents();
        routes.MapGet(SharedRoutes.Steps, Steps).WithName("streamSteps")
            .WithSummary("Streams each protocol step as server-sent events.").ProducesEvents();
        routes.MapOwnerApi();
    }

    /// <summary>Accepts peer links and followers' checkpoints. This goes before routing, which builds every endpoint on
    /// its first request: most clients never serve anything else.</summary>
    public static void UsePeerLinks(this IApplicationBuilder app, PeerLinks peers, Inbox inbox) => app
        .MapWhen(
            context => context.Request.Path == ClientRoutes.Link || context.Request.Path == $"{ClientRoutes.Link}/",
            link => link.Run(async context => await (await LinkAsync(context, peers)).ExecuteAsync(context)))
        .MapWhen(
            context => context.Request.Path == ClientRoutes.Head && HttpMethods.IsPost(context.Request.Method),
            head => head.Run(async context =>
                await (await ExchangeCheckpointsAsync(context, inbox)).ExecuteAsync(context)));

    private static async Task<IResult> ChainAsync(
        HttpRequest request, ClientApplication app, long from = 0, int limit = DefaultLimit)
    {
        if (from < 0 || limit < 0)
        {
            return Problems.BadRequest("'from' and 'limit' must not be negative.");
        }

        StoredBlock[] blocks = await app.Session.ReadBlocksAsync(from, limit).ConfigureAwait(false);
        if (request.Headers.Accept.Contains(BlockStream.ContentType))
        {
            return TypedResults.Bytes(
                BlockStream.Write([.. blocks.Where(block => block.Settled).Select(block => block.Block)]),
                BlockStream.ContentType);
        }

        ClientStatus status = await app.Queries.StatusAsync().ConfigureAwait(false);
        BlockDto[] page =
        [
            .. blocks.Select(
                block => BlockJson.From(block.Block, block.Index, block.Previous, block.Hash, block.Settled)),
        ];
        return TypedResults.Ok(
            new LedgerPageDto(page, status.Blocks, status.Head.ToString()) { ExpectedCount = status.ExpectedBlocks });
    }

    private static async Task<QueueDto> QueueAsync(ClientApplication app)
    {
        QueueStatus queue = await app.Queries.QueueAsync().ConfigureAwait(false);
        return new QueueDto(queue.Epoch, queue.ToDtos());
    }

    private static async Task<ClockDto> ClockAsync(ClientApplication app)
    {
        ClientStatus status = await app.Queries.StatusAsync().ConfigureAwait(false);
        return new ClockDto(status.Id, status.Clock, status.Phase.ToString());
    }

    private static async Task<IResult> CheckpointAsync(ClientApplication app)
    {
        LedgerCheckpointDto? checkpoint = await app.Queries.CheckpointAsync().ConfigureAwait(false);
        return checkpoint is null
            ? Problems.NotFound("the bank has not signed a checkpoint for this client yet.")
            : TypedResults.Ok(checkpoint);
    }

    private static IResult Steps(ClientService service, StepFeed steps, CancellationToken cancellationToken) =>
        steps.Follow(service.TraceStartAsync, cancellationToken);

    private static IResult Events(ClientApplication app, CancellationToken cancellationToken) =>
        app.Session.Events.Subscribe() is { } listener
            ? EventStream.Of(EventsAsync(app, listener, cancellationToken))
            : Problems.Unavailable(
                $"{Broadcast<ClientEvent>.MaxListeners} subscribers are already connected, which is the limit. Try "
                    + "again later.");

    private static async IAsyncEnumerable<SseItem<string>> EventsAsync(
        ClientApplication app, Broadcast<ClientEvent>.Listener listener,
        [EnumeratorCancellation] CancellationToken cancellationToken)
    {
        using (listener)
        {
            // The first event comes at once, so that a listener knows from where on it hears everything.
            ClientStatus status = await app.Queries.StatusAsync().ConfigureAwait(false);
            yield return ClientEventJson.Listening(status.Settled - 1, status.Clock);
            await foreach (ClientEvent happened in listener.Reader.ReadAllAsync(cancellationToken)
                .ConfigureAwait(false))
            {
                foreach (SseItem<string> item in ClientEventJson.ItemsOf(happened))
                {
                    yield return item;
                }
            }
        }
    }

    private static async Task<IResult> LinkAsync(HttpContext context, PeerLinks peers)
    {
        if (!context.WebSockets.IsWebSocketRequest)
        {
            return Problems.BadRequest("this endpoint requires a WebSocket connection.");
        }

        using WebSocket socket = await context.WebSockets.AcceptWebSocketAsync().ConfigureAwait(false);
        await peers.AcceptAsync(
            socket, context.UsesTls(), () => ConnectionRoom.Keep(context), context.RequestAborted,
            InlineConnection.SwitchOf(context))
            .ConfigureAwait(false);
        return TypedResults.Empty;
    }

    private static async Task<IResult> ExchangeCheckpointsAsync(HttpContext http, Inbox inbox)
    {
        try
        {
            return await CheckpointExchange.AnswerAsync(http.Request.Body, inbox, http.RequestAborted) is { } frame
                ? TypedResults.Bytes(frame)
                : Problems.Unavailable("the bank has not signed a checkpoint for this client yet.");
        }
        catch (Core.Bytes.FormatFaultException fault)
        {
            return Problems.BadRequest($"{fault.Message}.");
        }
    }
}
