using Blockchain.Client.Application;
using Blockchain.Core;
using Blockchain.Core.Ledger;
using Blockchain.Core.Protocol;
using Blockchain.Host.Http;
using Blockchain.Payments;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Http.Features;

namespace Blockchain.Client.Web;

/// <summary><c>POST /batches</c>: the HTTP form of <c>pay --atomic</c>.</summary>
internal static class BatchEndpoint
{
    public const string Route = "/batches";

    private const int MaxBodyBytes = 2 << 20;

    public static async Task<IResult> PayAsync(HttpContext http, ClientApplication app)
    {
        http.Features.GetRequiredFeature<IHttpMaxRequestBodySizeFeature>().MaxRequestBodySize = MaxBodyBytes;
        RequestFields fields = await RequestFields.ReadAsync(http.Request, "transfers", "from");
        BatchRow[] rows =
            [.. fields.ReadRows("to", "amount", "key", "memo", "from").Take(Limits.AtomicTransfers + 1).Select(ToRow)];
        if ((fields.StrictError ?? FindError(fields, rows)) is { } error)
        {
            return Problems.BadRequest(error);
        }

        if (await TransferEndpoints.PrepareAsync(fields, http, app) is { } notReady)
        {
            return notReady;
        }

        BatchPlan plan = await app.Batches.PlanAsync(rows, atomic: true);
        Rejection? rejection = plan.Errors.Count > 0 ? new(RejectionCode.Refused, string.Join('\n', plan.Errors.Lines))
            : !plan.IsCovered ? new(RejectionCode.Refused, $"the batch needs more than the {plan.Available} available.")
            : fields.DryRun ? null
            : await app.Batches.PrepareAsync(plan, http.RequestAborted);
        return rejection?.ToProblem() ?? await RunAsync(plan, fields.DryRun, http, app);
    }

    private static BatchRow ToRow(RequestFields row, int index) =>
        row.StrictError is null && (row["to"], row["amount"], row["key"]) is ({ } to, { } amount, { } key)
            ? TransferOrder.TryCreate(to, amount, row["memo"] ?? "", key, out var order, out var invalid)
                ? new(index + 1, order, From: row["from"])
                : new(index + 1, null, invalid.Message)
            : new(index + 1, null, row.StrictError ?? "'to', 'amount' and 'key' are required.");

    private static string? FindError(RequestFields fields, BatchRow[] rows) =>
        rows.Length is 0 or > Limits.AtomicTransfers
            ? $"'transfers' must be an array of 1 to {Limits.AtomicTransfers} transfers."
        : fields["key"] is not null ? "a batch has no idempotency key of its own. Give each transfer a 'key'."
        : Array.Find(rows, row => row.Error is not null) is { } bad ? $"line {bad.Line}: {bad.Error}"
        : null;

    private static async Task<IResult> RunAsync(BatchPlan plan, bool dryRun, HttpContext http, ClientApplication app)
    {
        BankWait wait = app.Wait(limit: TransferEndpoints.WaitLimit(http.Request));
        IReadOnlyList<BatchItem>? ended = dryRun ? null : await app.Batches.PayAsync(plan, wait, http.RequestAborted);
        List<Payment> transfers = [];
        foreach (BatchItem item in ended ?? plan.Items)
        {
            TransferResult result = dryRun ? await app.Transfers.PreviewAsync(item.Order) : await FindAsync(item, app);
            if (result is TransferResult.Rejected rejected)
            {
                return rejected.Reason.ToProblem();
            }

            transfers.Add(result.ToPayment());
        }

        // Rows are looked up one by one, so the batch is pending as long as any of them was.
        string status = transfers.Exists(each => each.Status == "PENDING") ? "PENDING"
            : transfers.Find(each => each.Status != "SUCCESS")?.Status ?? "SUCCESS";
        PaymentBatch batch = new(status, transfers, plan.Warnings.Lines);
        return status == "PENDING" ? TypedResults.Accepted((string?)null, batch) : TypedResults.Ok(batch);
    }

    private static async Task<TransferResult> FindAsync(BatchItem item, ClientApplication app)
    {
        if (item.Status == BatchStatus.Refused)
        {
            return new TransferResult.Rejected(new Rejection(RejectionCode.Refused, item.Reason!));
        }

        if (item.Id is { } told)
        {
            app.Session.Told(told);
        }

        bool isReplay = item.Status == BatchStatus.PaidBefore;
        TransferId? id = (isReplay ? null : item.Id) ?? await app.Transfers.FindIdAsync(item.Order.Key);
        return id is not null && await app.Transfers.FindAsync(id.Value) is { } found
            ? found with { IsReplay = isReplay }
            : new TransferResult.Rejected(Rejection.Of(SubmitFault.Cancelled));
    }
}
