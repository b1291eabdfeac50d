using Blockchain.Client.Application;
using Blockchain.Host.Http;
using Blockchain.Host.Statements;

namespace Blockchain.Client.Api;

/// <summary>Reads an account's mandate and statements.</summary>
internal static class AccountHandlers
{
    public static async Task<ApiResponse> MandateAsync(
        string? account, ClientApplication app, CancellationToken cancellation)
    {
        await app.Wait().ReadyAsync(Needs.Chain, cancellation);
        return await app.Mandates.ReadAsync(account) is { } mandate
            ? ApiResponse.Ok(mandate)
            : ApiResponse.NotFound("there is no such account.");
    }

    public static Task<ApiResponse> StatementAsync(ApiRequest request, ClientApplication app)
    {
        StatementQuery query = new(
            request.Parameter("from"), request.Parameter("to"), request.Parameter("format"), request.Parameter("tz"));
        return query.AnswerAsync(request, async period =>
        {
            await app.Wait().ReadyAsync(Needs.Chain, request.Aborted);
            return await app.Statements.ReadAsync(request.Parameter("account"), period, request.Aborted);
        });
    }
}
