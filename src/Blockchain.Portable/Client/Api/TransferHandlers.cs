using Blockchain.Client.Application;
using Blockchain.Client.Service;
using Blockchain.Core.Ledger;
using Blockchain.Host.Http;
using Blockchain.Payments;

namespace Blockchain.Client.Api;

/// <summary>Finds and cancels transfers.</summary>
internal static class TransferHandlers
{
    public const string BadId = "a transfer id has 32 hexadecimal digits.";

    public static async Task<ApiResponse> FindByKeyAsync(string? key, ApiRequest request, ClientApplication app)
    {
        if (string.IsNullOrEmpty(key) || request.Parameter("key").Count > 1)
        {
            return ApiResponse.BadRequest("give one idempotency key as ?key=. GET /history lists all transfers.");
        }

        // A client that is still catching up would wrongly report that the key is unused.
        if (await app.Transfers.FindIdAsync(key) is null
            && await app.Wait().ReadyAsync(Needs.Bank, request.Aborted) is { } unreachable)
        {
            return unreachable.ToProblem();
        }

        return await app.Transfers.FindIdAsync(key) is { } id
            && await app.Transfers.FindAsync(id) is { } found and not TransferResult.Rejected
            ? Found(found, app)
            : ApiResponse.NotFound($"this account has no transfer with the key {Rejection.Excerpt(key)}.");
    }

    public static async Task<ApiResponse> FindAsync(string txid, ClientApplication app, CancellationToken cancellation)
    {
        if (!TransferId.TryParse(txid, out TransferId id))
        {
            return ApiResponse.BadRequest(BadId);
        }

        TransferResult? found = await app.Transfers.FindAsync(id);
        bool isCurrent = found is not null || await app.Wait().TryCatchUpAsync(BankWait.Patience, cancellation);
        return (found ?? await app.Transfers.FindAsync(id)) switch
        {
            null => NoRecord(id, isCurrent),
            TransferResult.Rejected copied => ApiResponse.NotFound(copied.Reason.Message),
            var result => Found(result, app),
        };
    }

    public static async Task<ApiResponse> HeldAsync(ClientApplication app, CancellationToken cancellation)
    {
        if (await app.Wait().UntilCheckedAsync(cancellation) is { } unreachable)
        {
            return unreachable.ToProblem();
        }

        ForeignTransfer[] held = await app.Queries.ForeignAsync();
        return ApiResponse.Ok(
            new PaymentPage([.. held.Select(each => new TransferResult.Foreign(each).ToPayment())], null));
    }

    public static async Task<ApiResponse> CancelAsync(string txid, ClientApplication app) =>
        !TransferId.TryParse(txid, out TransferId id)
            ? ApiResponse.BadRequest(BadId)
            : await app.Transfers.CancelAsync(id) switch
            {
                TransferResult.Rejected { Reason: { Code: RejectionCode.NotFound } no } =>
                    ApiResponse.NotFound(no.Message),
                TransferResult.Rejected rejected => rejected.Reason.ToProblem(),
                var cancelled => ApiResponse.Ok(cancelled.ToPayment()),
            };

    // A fork may have lost the payment.
    private static ApiResponse Found(TransferResult result, ClientApplication app) =>
        ApiResponse.Ok((result with { IsLocalCopy = app.Session.Internals.HasSeenFork }).ToPayment());

    private static ApiResponse NoRecord(TransferId id, bool isCurrent)
    {
        ApiResponse response = ApiResponse.NotFound(
            $"this client has no record of transfer {id}" + (isCurrent ? "." : $", but {LocalCopy.Warning}"));
        return response with { Body = (ProblemDto)response.Body! with { LocalCopy = !isCurrent } };
    }
}
