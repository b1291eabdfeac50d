using Blockchain.Client.Application;
using Blockchain.Host.Http;
using Blockchain.Payments;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Routing;

namespace Blockchain.Client.Web;

/// <summary>The HTTP forms of <c>owed</c> and <c>collect --owed</c>.</summary>
internal static class OwedEndpoints
{
    public static void MapOwed(this IEndpointRouteBuilder routes)
    {
        RouteGroupBuilder group = routes.MapGroup("/owed").RequireOwner();
        group.MapGet(string.Empty, ReadAsync).WithName("getOwed")
            .WithSummary("The unpaid collections by and from this account.").Produces<OwedAnswer>();
        group.MapDelete("/notices", DismissAsync).WithName("dismissOwedNotices")
            .WithSummary("Ends the current notices about collections from this account.").Produces(204);
        routes.MapOrder<OwedRequest, OwedAnswer>("/owed/forgive", ForgiveAsync).WithName("forgiveOwed")
            .WithSummary("Drops an unpaid collection.");
        routes.MapOrder<OwedRequest, PaymentBatch>("/owed/collect", CollectAsync).WithName("collectOwed")
            .WithSummary("Retries the unpaid collections, or one even if it is held.");
    }

    private static async Task<IResult> ReadAsync(ClientApplication app, CancellationToken cancellation)
    {
        await app.Wait().ReadyAsync(Needs.Chain, cancellation);
        return TypedResults.Ok(await app.Owed.ReadAsync());
    }

    private static async Task<IResult> DismissAsync(ClientApplication app)
    {
        await app.Owed.DismissAsync();
        return TypedResults.NoContent();
    }

    private static async Task<IResult> ForgiveAsync(HttpContext http, ClientApplication app)
    {
        RequestFields fields = await RequestFields.ReadAsync(http.Request, "row");
        if (FindError(fields) is not null || fields.DryRun || fields["row"] is not { } key)
        {
            return Problems.BadRequest(FindError(fields) ?? "'row' is required, and there is no dry run.");
        }

        await app.Wait().ReadyAsync(Needs.Chain, http.RequestAborted);
        return (await app.Owed.ForgiveAsync(key))?.ToProblem() ?? TypedResults.Ok(await app.Owed.ReadAsync());
    }

    private static async Task<IResult> CollectAsync(HttpContext http, ClientApplication app)
    {
        RequestFields fields = await RequestFields.ReadAsync(http.Request, "row");
        if (FindError(fields) is { } error)
        {
            return Problems.BadRequest(error);
        }

        if (await TransferEndpoints.PrepareAsync(fields, http, app) is { } notReady)
        {
            return notReady;
        }

        return await app.Owed.PlanRetryAsync(fields["row"], fields.DryRun) is { } order
            ? await BatchEndpoint.SubmitAsync(order, http, app, holdsRefused: true)
            : OwedOperations.NotOwed(fields["row"]!).ToProblem();
    }

    private static string? FindError(RequestFields fields) => fields["key"] is null
        ? fields.StrictError
        : "this request has no idempotency key of its own. Give a collection's key as 'row'.";
}
