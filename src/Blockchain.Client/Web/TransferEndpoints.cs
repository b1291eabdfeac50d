using Blockchain.Client.Api;
using Blockchain.Client.Application;
using Blockchain.Host.Http;
using Blockchain.Payments;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Routing;

namespace Blockchain.Client.Web;

/// <summary>Creates, finds and cancels transfers, withdrawals and refunds for the owner's programs.</summary>
internal static class TransferEndpoints
{
    /// <summary>Adds the routes.</summary>
    public static void MapTransfers(this IEndpointRouteBuilder routes)
    {
        RouteGroupBuilder group = routes.MapGroup(ClientRoutes.Transfers).RequireOwner().ProducesProblem(400);
        routes.MapOrder<PaymentRequest, Payment>(ClientRoutes.Transfers)
            .WithName("createTransfer").WithTags(ClientOpenApi.CreateTransferTags).WithSummary(
                "Pays from the client's account, at most once per idempotency key, and waits for the outcome.");
        routes.MapOrder<WithdrawalRequest, Payment>("/withdrawals")
            .WithName("createWithdrawal").WithSummary("Takes money out of the ledger.");
        routes.MapOrder<RefundRequest, Payment>("/refunds")
            .WithName("createRefund")
            .WithSummary("Returns a transfer that the account has received or corrects a deposit, wholly or partly.");
        routes.MapOrder<BatchRequest, PaymentBatch>("/batches")
            .WithName("createBatch").WithSummary("Pays up to 1,000 transfers atomically: all or none.");
        routes.MapMandates();
        group.MapGet(string.Empty, FindByKeyAsync).WithName("findTransferByKey")
            .WithSummary("The transfer with an idempotency key.").Produces<Payment>().ProducesProblem(404);
        group.MapGet("/held", HeldAsync).WithName("getHeldTransfers")
            .WithSummary("The transfers that were entered on an earlier history and will not be sent.")
            .Produces<PaymentPage>().ProducesProblem(503);
        group.MapGet("/{txid}", FindAsync).WithName("getTransfer").WithSummary("A transfer and its status.")
            .Produces<Payment>().ProducesProblem(404);
        group.MapDelete("/{txid}", CancelAsync).WithName("cancelTransfer")
            .WithSummary("Cancels a held transfer, or a pending one that has not been sent to the bank.")
            .Produces<Payment>().ProducesProblem(404).ProducesProblem(409);
    }

    public static RouteHandlerBuilder MapOrder<TRequest, TResponse>(this IEndpointRouteBuilder routes, string route)
        where TRequest : notnull => routes.MapGroup(route).RequireOwner()
        .MapPost(string.Empty, (HttpRequest request, ClientApplication app) =>
            OwnerRoutes.PostAsync(route, request.ToApi(), app).ToResultAsync())
        .Accepts<TRequest>("application/json").Produces<TResponse>().Produces<TResponse>(202)
        .ProducesProblem(400).ProducesProblem(409).ProducesProblem(422).ProducesProblem(503);

    // The OpenAPI document takes its tags and parameters from these methods.
    private static Task<IResult> FindByKeyAsync(string? key, HttpRequest request, ClientApplication app) =>
        TransferHandlers.FindByKeyAsync(key, request.ToApi(), app).ToResultAsync();

    private static Task<IResult> FindAsync(string txid, ClientApplication app, CancellationToken cancellation) =>
        TransferHandlers.FindAsync(txid, app, cancellation).ToResultAsync();

    private static Task<IResult> HeldAsync(ClientApplication app, CancellationToken cancellation) =>
        TransferHandlers.HeldAsync(app, cancellation).ToResultAsync();

    private static Task<IResult> CancelAsync(string txid, ClientApplication app) =>
        TransferHandlers.CancelAsync(txid, app).ToResultAsync();
}
