using Blockchain.Client.Api;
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
        routes.MapOrder<OwedRequest, OwedAnswer>("/owed/forgive").WithName("forgiveOwed")
            .WithSummary("Drops an unpaid collection.");
        routes.MapOrder<OwedRequest, PaymentBatch>("/owed/collect").WithName("collectOwed")
            .WithSummary("Retries the unpaid collections, or one even if it is held.");
    }

    private static Task<IResult> ReadAsync(ClientApplication app, CancellationToken cancellation) =>
        OwedHandlers.ReadAsync(app, cancellation).ToResultAsync();

    private static Task<IResult> DismissAsync(ClientApplication app) => OwedHandlers.DismissAsync(app).ToResultAsync();
}
