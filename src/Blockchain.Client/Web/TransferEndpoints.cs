using System.Globalization;
using System.Text.RegularExpressions;
using Blockchain.Client.Application;
using Blockchain.Core.Ledger;
using Blockchain.Host.Http;
using Blockchain.Payments;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Routing;

namespace Blockchain.Client.Web;

/// <summary>Creates, finds and cancels transfers for the owner's programs.</summary>
internal static partial class TransferEndpoints
{
    /// <summary>What <see cref="PayAsync"/> takes.</summary>
    public const string Expected = """expected JSON such as {"to": "bob", "amount": "5.00", "memo": "lunch"}""";

    private const string BadId = "a transfer id has 32 hexadecimal digits.";

    /// <summary>Adds the routes.</summary>
    public static void MapTransfers(this IEndpointRouteBuilder routes)
    {
        RouteGroupBuilder group = routes.MapGroup(ClientRoutes.Transfers).RequireOwner().ProducesProblem(400);
        group.MapPost(string.Empty, PayAsync).WithName("createTransfer")
            .WithSummary("Pays from the client's account, at most once per idempotency key, and waits for the outcome.")
            .Accepts<PaymentRequest>("application/json").Produces<Payment>().Produces<Payment>(202)
            .ProducesProblem(409).ProducesProblem(422).ProducesProblem(503);
        group.MapGet(string.Empty, FindByKeyAsync).WithName("findTransferByKey")
            .WithSummary("The transfer with an idempotency key.").Produces<Payment>().ProducesProblem(404);
        group.MapGet("/{txid}", FindAsync).WithName("getTransfer").WithSummary("A transfer and its status.")
            .Produces<Payment>().ProducesProblem(404);
        group.MapDelete("/{txid}", CancelAsync).WithName("cancelTransfer")
            .WithSummary("Cancels a pending transfer that has not been sent to the bank.")
            .Produces<Payment>().ProducesProblem(404).ProducesProblem(409);
    }

    private static async Task<IResult> PayAsync(HttpContext http, ClientApplication app, CancellationToken cancellation)
    {
        if (!http.Request.HasJsonContentType() && http.Request.ContentLength != 0)
        {
            return Problems.NotJson();
        }

        RequestFields fields = await RequestFields.ReadAsync(http.Request, "to", "amount", "memo", "from");
        if (fields.Error is not null || fields["to"] is not { } to || fields["amount"] is not { } amount)
        {
            return Problems.BadRequest(fields.Error ?? $"'to' and 'amount' are required: {Expected}.");
        }

        if (!TransferOrder.TryCreate(to, amount, fields["memo"] ?? "", fields["key"], out var order, out var invalid))
        {
            return invalid.ToProblem();
        }

        BankWait wait = app.Wait(limit: WaitLimit(http.Request));
        if (await wait.ReadyAsync(fields.DryRun ? Needs.Bank : Needs.Membership, cancellation) is { } unreachable)
        {
            return unreachable.ToProblem();
        }

        if (fields["from"] is { } from && await app.Queries.ResolveAsync(from) != (await app.Queries.StatusAsync()).Id)
        {
            return Problems.BadRequest(
                $"'from' is {Rejection.Excerpt(from)}, but this client pays only from {app.Session.Name}'s account.");
        }

        TransferResult result = fields.DryRun
            ? await app.Transfers.PreviewAsync(order)
            : await app.Transfers.PayAsync(order, wait, cancellation);
        return Respond(result, fields, http, app);
    }

    private static IResult Respond(TransferResult result, RequestFields fields, HttpContext http, ClientApplication app)
    {
        if (result is TransferResult.Rejected rejected)
        {
            return rejected.Reason.ToProblem();
        }

        if (result is TransferResult.Settled settled)
        {
            app.Session.Told(settled.Event.Block.Transfer.Id);
        }

        if (result.IsReplay)
        {
            http.Response.Headers["Idempotent-Replayed"] = "true";
        }

        result = result with { Warnings = [.. fields.Warnings, .. result.Warnings] };
        Payment payment = result.ToPayment() with { DryRun = fields.DryRun };
        return result is TransferResult.Pending
            ? TypedResults.Accepted($"{ClientRoutes.Transfers}/{payment.Id}", payment)
            : TypedResults.Ok(payment);
    }

    // RFC 7240, section 4.3.
    private static TimeSpan WaitLimit(HttpRequest request) =>
        PreferredWait().Match(request.Headers["Prefer"].ToString()) is { Success: true } match
            ? TimeSpan.FromSeconds(int.Parse(match.Groups[1].ValueSpan, CultureInfo.InvariantCulture))
            : BankWait.Patience;

    private static async Task<IResult> FindByKeyAsync(string? key, HttpRequest request, ClientApplication app)
    {
        if (string.IsNullOrEmpty(key) || request.Query["key"].Count > 1)
        {
            return Problems.BadRequest("give one idempotency key as ?key=. GET /history lists all transfers.");
        }

        // A client that is still catching up would wrongly report that the key is unused.
        if (await app.Transfers.FindIdAsync(key) is null
            && await app.Wait().ReadyAsync(Needs.Bank, request.HttpContext.RequestAborted) is { } unreachable)
        {
            return unreachable.ToProblem();
        }

        return await app.Transfers.FindIdAsync(key) is { } id && await app.Transfers.FindAsync(id) is { } found
            ? TypedResults.Ok(found.ToPayment())
            : Problems.NotFound($"this account has no transfer with the key {Rejection.Excerpt(key)}.");
    }

    private static async Task<IResult> FindAsync(string txid, ClientApplication app) =>
        !TransferId.TryParse(txid, out TransferId id) ? Problems.BadRequest(BadId)
        : await app.Transfers.FindAsync(id) is { } found ? TypedResults.Ok(found.ToPayment())
        : Problems.NotFound($"this client knows no transfer {id}.");

    private static async Task<IResult> CancelAsync(string txid, ClientApplication app) =>
        !TransferId.TryParse(txid, out TransferId id)
            ? Problems.BadRequest(BadId)
            : await app.Transfers.CancelAsync(id) switch
            {
                TransferResult.Rejected { Reason: { Code: RejectionCode.NotFound } no } =>
                    Problems.NotFound(no.Message),
                TransferResult.Rejected rejected => rejected.Reason.ToProblem(),
                var cancelled => TypedResults.Ok(cancelled.ToPayment()),
            };

    [GeneratedRegex(@"\bwait\s*=\s*""?([0-9]{1,6})\b", RegexOptions.IgnoreCase)]
    private static partial Regex PreferredWait();
}
