using Blockchain.Client.Application;
using Blockchain.Core.Ledger;
using Blockchain.Infrastructure.Http;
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

        // A key that has aborted may have been paid in a later block.
        ApiResponse known = await app.AnswerAsync(Requirement.KnownTransfer, request, LookUpAsync);
        return known.Body switch
        {
            Payment { Status: "ABORT" } => await app.AnswerAsync(Requirement.Lookup, request, LookUpAsync),
            Payment => known,
            _ => await app.AnswerAsync(Requirement.UnknownKey, request, LookUpAsync),
        };

        async Task<ApiResponse> LookUpAsync(Operation op) => await op.Transfers.FindIdAsync(key) is { } id
            && await op.Transfers.FindAsync(id) is { } found and not TransferResult.Rejected
            ? ApiResponse.Ok(found.ToPayment())
            : NoRecord($"this account has no transfer with the key {Rejection.Excerpt(key)}", op.Copy.State);
    }

    public static async Task<ApiResponse> FindAsync(string txid, ApiRequest request, ClientApplication app)
    {
        if (!TransferId.TryParse(txid, out TransferId id))
        {
            return ApiResponse.BadRequest(BadId);
        }

        ApiResponse known = await app.AnswerAsync(Requirement.KnownTransfer, request, LookUpAsync);
        return known.Body is Payment ? known : await app.AnswerAsync(Requirement.Lookup, request, LookUpAsync);

        async Task<ApiResponse> LookUpAsync(Operation op) => await op.Transfers.FindAsync(id) switch
        {
            null => NoRecord($"this client has no record of transfer {id}", op.Copy.State),
            TransferResult.Rejected dropped => ApiResponse.NotFound(dropped.Reason.Message),
            var found => ApiResponse.Ok(found.ToPayment()),
        };
    }

    public static async Task<ApiResponse> HeldAsync(ClientApplication app, CancellationToken cancellation)
    {
        if (await app.Wait().UntilCheckedAsync(cancellation) is { } unreachable)
        {
            return unreachable.ToProblem();
        }

        HeldTransfer[] held = await app.Queries.HeldAsync();
        return ApiResponse.Ok(
            new PaymentPage([.. held.Select(each => new TransferResult.Held(each).ToPayment())], null));
    }

    public static async Task<ApiResponse> CancelAsync(string txid, ApiRequest request, ClientApplication app) =>
        !TransferId.TryParse(txid, out TransferId id)
            ? ApiResponse.BadRequest(BadId)
            : await app.AnswerAsync(Requirement.Nothing, request, async op => await op.Transfers.CancelAsync(id) switch
            {
                TransferResult.Rejected { Reason: { Code: RejectionCode.NotFound } no } =>
                    ApiResponse.NotFound(no.Message),
                TransferResult.Rejected rejected => rejected.Reason.ToProblem(),
                var cancelled => ApiResponse.Ok(cancelled.ToPayment()),
            });

    private static ApiResponse NoRecord(string clause, CopyState copy) =>
        ApiResponse.NotFound(copy.IsCurrent ? $"{clause}." : $"{clause}, but {copy.Warning}");
}
