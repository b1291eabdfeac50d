using Blockchain.Client.Application;
using Blockchain.Core;
using Blockchain.Infrastructure.Http;
using Blockchain.Payments;

namespace Blockchain.Client.Api;

/// <summary>The HTTP forms of <c>pay --atomic</c> and <c>collect FILE</c>.</summary>
internal static class BatchEndpoint
{
    private const int MaxBodyBytes = 2 << 20;

    public static Task<ApiResponse> PayAsync(ApiRequest request, ClientApplication app) =>
        RunAsync(request, app, false);

    public static Task<ApiResponse> CollectAsync(ApiRequest request, ClientApplication app) =>
        RunAsync(request, app, true);

    private static async Task<ApiResponse> RunAsync(ApiRequest request, ClientApplication app, bool isCollection)
    {
        (string party, string[] own) = isCollection ? ("payer", []) : ("to", (string[])["from"]);
        RequestFields fields = await RequestFields.ReadAsync(request, ["transfers", .. own], MaxBodyBytes);
        BatchRow[] rows =
        [
            .. fields.ReadRows([party, "amount", "key", "memo", .. own]).Take(Limits.AtomicTransfers + 1)
                .Select((row, index) => ToRow(row, index, party)),
        ];
        if ((fields.StrictError ?? FindError(fields, rows)) is { } error)
        {
            return ApiResponse.BadRequest(error);
        }

        BatchOrder order = new(rows) { IsAtomic = !isCollection, IsCollection = isCollection, DryRun = fields.DryRun };
        return await OrderHandler.WhenReadyAsync(
            Requirement.List, fields, request, app, op => SubmitAsync(order, request, op));
    }

    /// <param name="holdsRefused">Whether a refused row is reported as held, instead of failing the request.</param>
    public static async Task<ApiResponse> SubmitAsync(
        BatchOrder order, ApiRequest request, Operation op, bool holdsRefused = false)
    {
        BatchResult result = await op.Batches.RunAsync(
            order, op.Wait(limit: OrderHandler.WaitLimit(request)), request.Aborted);
        Rejection? rejection = result.FaultOf("the batch") is { } fault
            ? new(RejectionCode.Refused, string.Join('\n', fault.Causes))
            : result.Rejection;
        return rejection?.ToProblem() ?? await RespondAsync(result.Plan, request, op, holdsRefused);
    }

    private static BatchRow ToRow(RequestFields row, int index, string party)
    {
        if (row.StrictError is not null || (row[party], row["amount"], row["key"]) is not ({ } to, { } amount, { } key))
        {
            return new(index + 1, null, row.StrictError ?? $"'{party}', 'amount' and 'key' are required.");
        }

        return TransferOrder.TryCreate(to, amount, row["memo"] ?? "", key, out var order, out var invalid)
            ? new(index + 1, order, From: row["from"])
            : new(index + 1, null, invalid.Message);
    }

    private static string? FindError(RequestFields fields, BatchRow[] rows)
    {
        if (rows.Length is 0 or > Limits.AtomicTransfers)
        {
            return $"'transfers' must be an array of 1 to {Limits.AtomicTransfers} transfers.";
        }

        if (fields["key"] is not null)
        {
            return "a batch has no idempotency key of its own. Give each transfer a 'key'.";
        }

        return Array.Find(rows, row => row.Error is not null) is { } bad ? $"line {bad.Line}: {bad.Error}" : null;
    }

    private static async Task<ApiResponse> RespondAsync(
        BatchPlan plan, ApiRequest request, Operation op, bool holdsRefused)
    {
        List<Payment> transfers = [];
        foreach (BatchItem item in plan.Items)
        {
            if (item.Settled is { } told)
            {
                op.Session.Told(told);
            }

            if (item.Status is BatchStatus.Held or BatchStatus.Forgiven
                || (holdsRefused && item.Status == BatchStatus.Refused))
            {
                string skipped = item.Status == BatchStatus.Forgiven ? "FORGIVEN" : "HELD";
                transfers.Add(TransferResponses.Of(item.Transfer, skipped) with { Note = item.Reason });
                continue;
            }

            TransferResult result = item.Status switch
            {
                BatchStatus.Ready => await op.Transfers.PreviewAsync(item.Order, isListRow: true),
                BatchStatus.Aborted when item is { Index: null, Outcome: { } why } =>
                    new TransferResult.Unrecorded(item.Transfer, why),
                BatchStatus.Refused => new TransferResult.Rejected(new(item.RefusalCode, item.Reason!)),
                _ => await op.Transfers.StateOfAsync(item.Transfer) with { IsReplay = item.IsReplay },
            };
            if (result is TransferResult.Rejected { Reason: { Code: RejectionCode.CollectionHeld } withdrawn })
            {
                // It was still pending when the wait ended.
                transfers.Add(TransferResponses.Of(item.Transfer, "HELD") with { Note = withdrawn.Summary });
                continue;
            }

            if (result.ToProblem(request) is { } problem)
            {
                return problem;
            }

            transfers.Add((result with { Note = item.Note ?? result.Note }).ToPayment());
        }

        // Rows are looked up one by one, so the batch is pending as long as any of them was.
        Payment? deciding = transfers.Find(each => each.Status == "PENDING")
            ?? transfers.Find(each => each.Status == "ABORT")
            ?? transfers.Find(each => each.Status is not ("SUCCESS" or "FORGIVEN"));
        string status = deciding?.Status ?? "SUCCESS";
        PaymentBatch batch = new(status, transfers, plan.Notes.Lines);
        return new ApiResponse(status == "PENDING" ? 202 : 200, batch);
    }
}
