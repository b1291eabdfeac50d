using Blockchain.Client.Application;
using Blockchain.Infrastructure;
using Blockchain.Infrastructure.Http;

namespace Blockchain.Client.Api;

/// <summary>Lists, retries and ends unpaid collections.</summary>
internal static class OwedHandlers
{
    public static Task<ApiResponse> ReadAsync(ApiRequest request, ClientApplication app) =>
        app.AnswerAsync(Requirement.Read, request, static async op => ApiResponse.Ok(await op.Owed.ReadAsync()));

    public static Task<ApiResponse> DismissAsync(ApiRequest request, ClientApplication app) =>
        app.AnswerAsync(Requirement.Nothing, request, static async op =>
        {
            await op.Owed.DismissAsync();
            return new ApiResponse(204);
        });

    public static async Task<ApiResponse> EndAsync(ApiRequest request, ClientApplication app, bool isPaid)
    {
        RequestFields fields = await RequestFields.ReadAsync(request, ["row"]);
        if (FindError(fields) is not null || fields.DryRun || fields["row"] is not { } key)
        {
            return ApiResponse.BadRequest(FindError(fields) ?? "'row' is required, and there is no dry run.");
        }

        ClaimOrder.End order = new(key, isPaid);
        return await OrderHandler.WhenReadyAsync(order.Requirement, fields, request, app, async op =>
        {
            BankWait wait = op.Wait(limit: OrderHandler.WaitLimit(request));
            TransferResult result = await op.RunAsync(order, dryRun: false, wait, request.Aborted);
            if (result is TransferResult.Settled settled)
            {
                op.Session.Told(settled.Event.Block.Transfer.Id);
            }

            return result switch
            {
                TransferResult.Rejected rejected => rejected.Reason.ToProblem(),
                { Effect: WriteOutcome.NotApplied } =>
                    Rejection.Refused($"it was not recorded: {result.ToPayment().Reason ?? "canceled"}.").ToProblem(),
                _ => new ApiResponse(result.Effect == WriteOutcome.Applied ? 200 : 202, await op.Owed.ReadAsync()),
            };
        });
    }

    public static async Task<ApiResponse> CollectAsync(ApiRequest request, ClientApplication app)
    {
        RequestFields fields = await RequestFields.ReadAsync(request, ["row", "strict"]);
        if (FindError(fields) is { } error)
        {
            return ApiResponse.BadRequest(error);
        }

        return await OrderHandler.WhenReadyAsync(
            Requirement.Retry, fields, request, app, op => RetryAsync(fields, request, op));
    }

    private static async Task<ApiResponse> RetryAsync(RequestFields fields, ApiRequest request, Operation op) =>
        await op.PlanRetryAsync(fields["row"], fields.DryRun, fields.IsStrict) is { } order
            ? await BatchEndpoint.SubmitAsync(order, request, op, holdsRefused: true)
            : OwedOperations.NotOwed(fields["row"]!).ToProblem();

    private static string? FindError(RequestFields fields) => fields["key"] is null
        ? fields.StrictError
        : "this request has no idempotency key of its own. Give a collection's key as 'row'.";
}
