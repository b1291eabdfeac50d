using Blockchain.Bookkeeping.Statements;
using Blockchain.Client.Application;
using Blockchain.Infrastructure.Http;
using Blockchain.Payments;

namespace Blockchain.Client.Api;

/// <summary>Reads an account's mandate, statements and history.</summary>
public static class AccountHandlers
{
    public static Task<ApiResponse> MandateAsync(ApiRequest request, ClientApplication app) =>
        app.AnswerAsync(Requirement.Read, request, async op =>
            await op.Mandates.ReadAsync(request.Parameter("account")) is { } mandate
                ? ApiResponse.Ok(mandate)
                : ApiResponse.NotFound("there is no such account."));

    public static Task<ApiResponse> StatementAsync(ApiRequest request, ClientApplication app)
    {
        StatementQuery query = new(
            request.Parameter("from"), request.Parameter("to"), request.Parameter("format"), request.Parameter("tz"));
        return app.AnswerAsync(Requirement.Read, request, op => query.AnswerAsync(
            request, period => op.Statements.ReadAsync(request.Parameter("account"), period, request.Aborted),
            op.Copy.State.Mark));
    }

    public static Task<ApiResponse> HistoryAsync(long from, int limit, ApiRequest request, ClientApplication app) =>
        app.AnswerAsync(Requirement.Lookup, request, async op =>
        {
            List<TransferResult.Recorded> found =
                await op.History.ReadAsync(from, request.Aborted).Take(limit + 1).ToListAsync(request.Aborted);
            return ApiResponse.Ok(new PaymentPage(
                [.. found.Take(limit).Select(each => each.ToPayment())], found.ElementAtOrDefault(limit)?.Index));
        });
}
