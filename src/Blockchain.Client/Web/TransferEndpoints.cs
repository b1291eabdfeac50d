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

/// <summary>Creates, finds and cancels transfers, withdrawals and refunds for the owner's programs.</summary>
internal static partial class TransferEndpoints
{
    /// <summary>What <c>POST /transfers</c> takes.</summary>
    public const string Expected = """expected JSON such as {"to": "bob", "amount": "5.00", "memo": "lunch"}""";

    private const string BadId = "a transfer id has 32 hexadecimal digits.";

    /// <summary>Adds the routes.</summary>
    public static void MapTransfers(this IEndpointRouteBuilder routes)
    {
        RouteGroupBuilder group = routes.MapGroup(ClientRoutes.Transfers).RequireOwner().ProducesProblem(400);
        routes.MapOrder<PaymentRequest, Payment>(ClientRoutes.Transfers, Handle(
            ["to", "amount", "memo", "from"], $"'to' and 'amount' are required: {Expected}.",
            static fields =>
                (fields["to"], fields["amount"]) is ({ } to, { } amount) ? new MoneyOrder(to, amount) : null,
            ignoresUnknown: true))
            .WithName("createTransfer").WithTags(ClientOpenApi.CreateTransferTags).WithSummary(
                "Pays from the client's account, at most once per idempotency key, and waits for the outcome.");
        routes.MapOrder<WithdrawalRequest, Payment>("/withdrawals", Handle(
            ["amount", "memo", "from"], "'amount' is required.",
            static fields => fields["amount"] is { } amount ? MoneyOrder.Withdrawal(amount) : null))
            .WithName("createWithdrawal").WithSummary("Takes money out of the ledger.");
        routes.MapOrder<RefundRequest, Payment>("/refunds", Handle(
            ["original", "amount", "memo", "from"], "'original' is required: a block index or a transfer id.",
            static fields => fields["original"] is { } original ? new RefundOrder(original, fields["amount"]) : null))
            .WithName("createRefund")
            .WithSummary("Returns a transfer that the account has received or corrects a deposit, wholly or partly.");
        routes.MapOrder<BatchRequest, PaymentBatch>(BatchEndpoint.Route, BatchEndpoint.PayAsync)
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

    /// <summary>Waits until the client can pay, and checks the account that the caller expects to pay from.</summary>
    /// <returns>Null to go ahead; otherwise the response.</returns>
    public static async Task<IResult?> PrepareAsync(RequestFields fields, HttpContext http, ClientApplication app)
    {
        if (await app.Wait().ReadyAsync(fields.DryRun ? Needs.Bank : Needs.Membership, http.RequestAborted) is { } down)
        {
            return down.ToProblem();
        }

        return fields["from"] is { } from
            && await app.Queries.ResolveAsync(from) != (await app.Queries.StatusAsync()).Id
            ? Problems.BadRequest(
                $"'from' is {Rejection.Excerpt(from)}, but this client pays only from {app.Session.Name}'s account.")
            : null;
    }

    public static RouteHandlerBuilder MapOrder<TRequest, TResponse>(
        this IEndpointRouteBuilder routes, string route, Func<HttpContext, ClientApplication, Task<IResult>> handle)
        where TRequest : notnull => routes.MapGroup(route).RequireOwner()
        .MapPost(string.Empty, async (HttpContext http, ClientApplication app) =>
            http.Request.HasJsonContentType() || http.Request.ContentLength == 0
                ? await handle(http, app)
                : Problems.NotJson())
        .Accepts<TRequest>("application/json").Produces<TResponse>().Produces<TResponse>(202)
        .ProducesProblem(400).ProducesProblem(409).ProducesProblem(422).ProducesProblem(503);

    /// <summary>The handler of a route that takes one order.</summary>
    /// <param name="names">Its fields besides <c>key</c> and <c>dryRun</c>.</param>
    /// <param name="required">The error if <paramref name="read"/> returns null.</param>
    public static Func<HttpContext, ClientApplication, Task<IResult>> Handle(
        string[] names, string required, Func<RequestFields, Order?> read, bool ignoresUnknown = false) =>
        async (http, app) =>
        {
            RequestFields fields = await RequestFields.ReadAsync(http.Request, names);
            string? error = ignoresUnknown ? fields.Error : fields.StrictError;
            if (error is not null || read(fields) is not { } order)
            {
                return Problems.BadRequest(error ?? required);
            }

            order = order with { Memo = fields["memo"] ?? string.Empty, Key = fields["key"] };
            BankWait wait = app.Wait(limit: WaitLimit(http.Request));
            return order.Invalid?.ToProblem() ?? await PrepareAsync(fields, http, app)
                ?? Respond(await app.RunAsync(order, fields.DryRun, wait, http.RequestAborted), fields, http, app);
        };

    private static IResult Respond(TransferResult result, RequestFields fields, HttpContext http, ClientApplication app)
    {
        if (result.ToProblem(http.Request) is { } problem)
        {
            return problem;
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
    internal static TimeSpan WaitLimit(HttpRequest request) =>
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

        return await app.Transfers.FindIdAsync(key) is { } id
            && await app.Transfers.FindAsync(id) is { } found and not TransferResult.Rejected
            ? TypedResults.Ok(found.ToPayment())
            : Problems.NotFound($"this account has no transfer with the key {Rejection.Excerpt(key)}.");
    }

    private static async Task<IResult> FindAsync(string txid, ClientApplication app, CancellationToken cancellation)
    {
        if (!TransferId.TryParse(txid, out TransferId id))
        {
            return Problems.BadRequest(BadId);
        }

        TransferResult? found = await app.Transfers.FindAsync(id);
        if (found is null)
        {
            await app.Wait().ReadyAsync(Needs.Chain, cancellation);
            found = await app.Transfers.FindAsync(id);
        }

        return found switch
        {
            null => Problems.NotFound($"this client has no record of transfer {id}."),
            TransferResult.Rejected copied => Problems.NotFound(copied.Reason.Message),
            _ => TypedResults.Ok(found.ToPayment()),
        };
    }

    private static async Task<IResult> HeldAsync(ClientApplication app, CancellationToken cancellation)
    {
        if (await app.Wait().UntilCheckedAsync(cancellation) is { } unreachable)
        {
            return unreachable.ToProblem();
        }

        ForeignTransfer[] held = await app.Queries.ForeignAsync();
        return TypedResults.Ok(
            new PaymentPage([.. held.Select(each => new TransferResult.Foreign(each).ToPayment())], null));
    }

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
