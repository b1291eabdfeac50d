using Blockchain.Client.Application;
using Blockchain.Host.Http;

namespace Blockchain.Client.Api;

/// <summary>Lists, retries and forgives unpaid collections.</summary>
internal static class OwedHandlers
{
    public static async Task<ApiResponse> ReadAsync(ClientApplication app, CancellationToken cancellation)
    {
        await app.Wait().ReadyAsync(Needs.Chain, cancellation);
        return ApiResponse.Ok(await app.Owed.ReadAsync());
    }

    public static async Task<ApiResponse> DismissAsync(ClientApplication app)
    {
        await app.Owed.DismissAsync();
        return new ApiResponse(204);
    }

    public static async Task<ApiResponse> ForgiveAsync(ApiRequest request, ClientApplication app)
    {
        RequestFields fields = await RequestFields.ReadAsync(request, ["row"]);
        if (FindError(fields) is not null || fields.DryRun || fields["row"] is not { } key)
        {
            return ApiResponse.BadRequest(FindError(fields) ?? "'row' is required, and there is no dry run.");
        }

        await app.Wait().ReadyAsync(Needs.Chain, request.Aborted);
        return (await app.Owed.ForgiveAsync(key))?.ToProblem() ?? ApiResponse.Ok(await app.Owed.ReadAsync());
    }

    public static async Task<ApiResponse> CollectAsync(ApiRequest request, ClientApplication app)
    {
        RequestFields fields = await RequestFields.ReadAsync(request, ["row", "strict"]);
        if (FindError(fields) is { } error)
        {
            return ApiResponse.BadRequest(error);
        }

        return await OrderHandler.WhenReadyAsync(
            fields, request, app, async ready => ready.Outage?.ToProblem() ?? await RetryAsync(fields, request, app));
    }

    private static async Task<ApiResponse> RetryAsync(
        RequestFields fields, ApiRequest request, ClientApplication app) =>
        await app.Owed.PlanRetryAsync(fields["row"], fields.DryRun, fields.IsStrict) is { } order
            ? await BatchEndpoint.SubmitAsync(order, request, app, holdsRefused: true)
            : OwedOperations.NotOwed(fields["row"]!).ToProblem();

    private static string? FindError(RequestFields fields) => fields["key"] is null
        ? fields.StrictError
        : "this request has no idempotency key of its own. Give a collection's key as 'row'.";
}
