using System.Globalization;
using System.Text.RegularExpressions;
using Blockchain.Client.Application;
using Blockchain.Infrastructure.Http;
using Blockchain.Payments;

namespace Blockchain.Client.Api;

/// <summary>The steps that every request that writes to the ledger takes.</summary>
internal static partial class OrderHandler
{
    private const string KeyRequired = "an idempotency key is required, so that a retry cannot pay twice. Add the "
        + "member 'key' or the header Idempotency-Key, with a value that names this order, such as an invoice number, "
        + "and send the same value with every attempt.";

    /// <summary>Waits until the client can pay, and checks the account that the caller expects to pay from.</summary>
    public static Task<ApiResponse> WhenReadyAsync(
        Requirement requirement, RequestFields fields, ApiRequest request, ClientApplication app,
        Func<Operation, Task<ApiResponse>> run) =>
        app.AnswerAsync(requirement.OrDryRun(fields.DryRun), request, async op => fields["from"] is { } from
            && await op.Queries.ResolveAsync(from) != (await op.Queries.StatusAsync()).Id
            ? ApiResponse.BadRequest(
                $"'from' is {Rejection.Excerpt(from)}, but this client pays only from {op.Session.Name}'s account.")
            : await run(op));

    /// <summary>The handler of a route that takes one order.</summary>
    /// <param name="names">Its fields besides <c>key</c> and <c>dryRun</c>.</param>
    /// <param name="required">The error if <paramref name="read"/> returns null.</param>
    public static OwnerHandler Create(string[] names, string required, Func<RequestFields, Order?> read) =>
        async (request, app) =>
        {
            RequestFields fields = await RequestFields.ReadAsync(request, names);
            if (fields.StrictError is not null || read(fields) is not { } order)
            {
                return ApiResponse.BadRequest(fields.StrictError ?? required);
            }

            order = order with { Memo = fields["memo"] ?? "", Key = fields["key"], IsStrict = fields.IsStrict };
            if (order is MoneyOrder or RefundOrder && order is { Key: null, Invalid: null } && !fields.DryRun)
            {
                return ApiResponse.BadRequest(KeyRequired);
            }

            BankWait wait = app.Wait(limit: WaitLimit(request));
            return order.Invalid?.ToProblem() ?? await WhenReadyAsync(
                order.Requirement, fields, request, app, async op =>
                    Respond(await op.RunAsync(order, fields.DryRun, wait, request.Aborted), fields, request, app));
        };

    private static ApiResponse Respond(
        TransferResult result, RequestFields fields, ApiRequest request, ClientApplication app)
    {
        if (result.ToProblem(request) is { } problem)
        {
            return problem;
        }

        if (result is TransferResult.Settled settled)
        {
            app.Session.Told(settled.Event.Block.Transfer.Id);
        }

        Payment payment = result.ToPayment() with { DryRun = fields.DryRun };
        ApiResponse response = result is TransferResult.Pending
            ? new ApiResponse(202, payment).WithHeader("Location", $"{ClientRoutes.Transfers}/{payment.Id}")
            : ApiResponse.Ok(payment);
        return result.IsReplay ? response.WithHeader("Idempotent-Replayed", "true") : response;
    }

    // RFC 7240, section 4.3.
    public static TimeSpan WaitLimit(ApiRequest request) =>
        PreferredWait().Match(request.Header("Prefer")) is { Success: true } match
            ? TimeSpan.FromSeconds(int.Parse(match.Groups[1].ValueSpan, CultureInfo.InvariantCulture))
            : BankWait.Patience;

    [GeneratedRegex(@"\bwait\s*=\s*""?([0-9]{1,6})\b", RegexOptions.IgnoreCase)]
    private static partial Regex PreferredWait();
}
