using Blockchain.Client.Service;
using Blockchain.Core.Ledger;
using Blockchain.Core.Protocol;
using Blockchain.Infrastructure;
using Blockchain.Infrastructure.Errors;

namespace Blockchain.Client.Application;

/// <summary>Pays lists of transfers.</summary>
public sealed class BatchOperations(
    IClientSession session, IdempotencyResolver keys, CopyGuard copy, WriteAttempt attempt)
{
    private readonly RetryWatch _retries = new(keys);

    /// <summary>Checks a list, submits the rows whose keys are new, and waits for every row's outcome.</summary>
    public async Task<BatchResult> RunAsync(BatchOrder order, BankWait wait, CancellationToken cancellation)
    {
        (attempt.IsList, attempt.Advice) = (true, OrderAdvice.List);
        IEnumerable<string> rowKeys = order.Rows.Select(row => row.Order?.Key ?? "");
        await PrepareCopyAsync(order, rowKeys);
        using IDisposable held = await keys.Locks.AcquireAsync(rowKeys);
        BatchPlan plan = await BatchPlanner.PlanAsync(order, session, keys);
        if (await FindObstacleAsync(plan) is { } obstacle)
        {
            return new BatchResult(BatchEnd.Rejected, plan, obstacle);
        }

        order.Checked?.Invoke(plan);
        if (FindEarlyEnd(order, plan) is { } end)
        {
            return new BatchResult(end, plan);
        }

        if (copy.Obstacle is not null)
        {
            attempt.Begin();
            return await FinishAsync(plan, []);
        }

        if (order.IsAtomic && FindOverlap(plan) is { } overlap)
        {
            // It may still abort, and then its row must be paid together with the others.
            held.Dispose();
            return await PendingTransfers.AwaitAsync(session, IdsOf(plan.Pending), wait, cancellation)
                ? await RunAsync(order with { Checked = null }, wait, cancellation)
                : new BatchResult(BatchEnd.Rejected, plan, new Rejection(
                    RejectionCode.Unreachable,
                    $"line {overlap.Line}: the key {overlap.Order.Key} is pending outside this batch. The batch was "
                        + "not stored. Repeat it once that transfer has settled or been cancelled."));
        }

        if (BatchPlan.Sum(plan.Unpaid) > order.Reviewed)
        {
            return new BatchResult(BatchEnd.Rejected, plan, new Rejection(
                RejectionCode.Refused, "more rows can be paid now than you reviewed. Check the list again."));
        }

        order.Paying?.Invoke(plan);
        int before = await CountKeyedAsync();
        Transfer[] orders = [.. plan.Submitted.Select(item => item.Transfer)];
        Recheck? recheck = order.IsCollection ? _retries.Of(order) : null;
        attempt.Begin();
        Task<ClientEvent[]> paying = orders.Length == 0 ? Task.FromResult<ClientEvent[]>([])
            : order.IsAtomic ? session.SubmitAtomicAsync(orders)
            : session.SubmitAllAsync(orders, recheck);

        // The rows are in the event loop's inbox, so whoever resolves their keys next finds them pending.
        held.Dispose();
        bool isDone = await wait.UntilAsync(paying, cancellation, ProgressAsync)
            && await PendingTransfers.AwaitAsync(session, IdsOf(plan.Pending), wait, cancellation);
        return await FinishAsync(plan, isDone || paying.IsCompleted ? await paying : null);

        async Task<string?> ProgressAsync() =>
            Math.Min(await CountKeyedAsync() - before, orders.Length) is > 0 and var n
                ? $"{n} of {orders.Length} transfers settled"
                : null;
    }

    private static BatchEnd? FindEarlyEnd(BatchOrder order, BatchPlan plan)
    {
        if (plan.Errors.Count > 0)
        {
            return BatchEnd.Invalid;
        }

        if (!order.IsCollection && !plan.IsCovered)
        {
            return BatchEnd.Uncovered;
        }

        if (order.DryRun)
        {
            return BatchEnd.Done;
        }

        return order.NeedsConfirmation(plan) ? BatchEnd.Unconfirmed : null;
    }

    private static WriteOutcome OutcomeOf(BatchPlan finished)
    {
        bool isReplay = finished.Items is [_, ..] && finished.Items.All(item => item.Status == BatchStatus.PaidBefore);
        if (isReplay || finished.Items.Any(item => item.Status == BatchStatus.Success))
        {
            return WriteOutcome.Applied;
        }

        return finished.Pending.Any() ? WriteOutcome.Unknown : WriteOutcome.NotApplied;
    }

    private static IEnumerable<TransferId> IdsOf(IEnumerable<BatchItem> items) => items.Select(one => one.Transfer.Id);

    /// <summary>A pending row that would not succeed or fail together with all other open rows.</summary>
    private static BatchItem? FindOverlap(BatchPlan plan) => plan.Unpaid.Any() || plan.Pending
        .DistinctBy(item => (item.Transfer.Terms as TransferTerms.Atomic)?.Batch ?? item.Transfer.Id).Count() > 1
            ? plan.Pending.FirstOrDefault()
            : null;

    private static BatchItem Ended(BatchItem item, ClientEvent end) => end switch
    {
        ClientEvent.Settled { Block: var block, Index: var index } =>
            Recorded(item with { Transfer = block.Transfer, Settled = block.Transfer.Id }, index, block.Outcome),
        ClientEvent.Rejected { Id: var id, Reason: var fault } =>
            Dropped(item with { Transfer = item.Transfer with { Id = id } }, fault),
        ClientEvent.Held held => item with { Status = BatchStatus.Held, Refusal = Wording.Numbers.Of(held) },
        _ => throw new ArgumentOutOfRangeException(nameof(end)),
    };

    private static BatchItem Recorded(BatchItem item, long index, Outcome outcome)
    {
        BatchStatus paid = item.IsReplay ? BatchStatus.PaidBefore : BatchStatus.Success;
        return item with
        {
            Status = outcome == Outcome.Success ? paid : BatchStatus.Aborted,
            Index = index,
            Outcome = outcome,
        };
    }

    private static BatchItem Dropped(BatchItem item, SubmitFault fault) => item with
    {
        Status = fault == SubmitFault.Cancelled ? BatchStatus.Cancelled : BatchStatus.Refused,
        Refusal = Wording.Of(fault),
        RefusalCode = Rejection.Of(fault).Code,
    };

    // Any other status is the copy's prediction, which the ledger has not confirmed.
    private static bool IsLeftToLedger(BatchItem item) =>
        item.IsSubmitted || item.Status is BatchStatus.Pending or BatchStatus.PaidBefore;

    private async Task PrepareCopyAsync(BatchOrder order, IEnumerable<string> rowKeys)
    {
        if (order is { IsCollection: true, DryRun: false })
        {
            await copy.AwaitFormatAsync(Block.ClaimFormat);
            await copy.BeforeCollectingAsync(rowKeys, order.IsStrict);
        }
        else if (order is { IsAtomic: true, DryRun: false })
        {
            await copy.AwaitFormatAsync(Block.BookkeepingFormat);
        }
    }

    private async Task<Rejection?> FindObstacleAsync(BatchPlan plan)
    {
        bool isRepeat = plan.Errors.Count == 0
            && plan.Items.All(item => item.Status is BatchStatus.PaidBefore or BatchStatus.Pending);
        if (copy.Obstacle is not null && !isRepeat)
        {
            return copy.Obstacle;
        }

        return plan.Items.Any(item => item.IsReplay) ? await new ClientQueries(session).RefuseIfStoppedAsync() : null;
    }

    /// <param name="ends">What became of each unpaid row; null if the wait ended first.</param>
    private async Task<BatchResult> FinishAsync(BatchPlan plan, ClientEvent[]? ends)
    {
        int next = 0;
        List<BatchItem> items = [];
        foreach (BatchItem[] chunk in plan.Items
            .Select(item => item.RecordsFailure
                ? item with { Status = BatchStatus.Ready, Outcome = null, RecordsFailure = false }
                : item)
            .Select(item => item.Status == BatchStatus.Ready && ends is not null ? Ended(item, ends[next++]) : item)
            .Select(item => _retries.DescribeSent(item.Order.Key) is { } sent && item.Note is null
                ? item with { Note = sent }
                : item)
            .Chunk(BatchPlanner.RowsPerTurn))
        {
            bool isPaid = Array.TrueForAll(chunk, item => item.Status is BatchStatus.Success or BatchStatus.PaidBefore);
            items.AddRange(isPaid ? chunk : await session.ReadAsync(process =>
            {
                keys.Refresh(process);
                return Array.ConvertAll(chunk, item => Update(item, process.Ledger));
            }));
        }

        bool hasOutcome = items.Any(item => item.Settled is not null || item.Status == BatchStatus.Held);
        if (hasOutcome && plan.Items.All(IsLeftToLedger))
        {
            copy.OnOutcome();
        }

        plan = plan with { Items = items };
        attempt.End(OutcomeOf(plan));
        return new BatchResult(plan.Pending.Any() ? BatchEnd.Pending : BatchEnd.Done, plan);
    }

    private BatchItem Update(BatchItem item, LedgerState ledger)
    {
        if (item.Status is BatchStatus.Ready or BatchStatus.Pending or BatchStatus.Cancelled
            && session.Rechecks?.Find(item.Order.Key) is { } withdrawn)
        {
            return new(item.Line, item.Order, item.Transfer with { Id = default }, BatchStatus.Held, null)
            {
                Refusal = withdrawn.Cause,
            };
        }

        if (item.Status == BatchStatus.Ready)
        {
            // The wait ended before the row's id was known, so it is found by its key.
            item = item with
            {
                Status = BatchStatus.Pending,
                Transfer = keys.FindLatest(item.Order.Key) ?? item.Transfer,
            };
        }

        return item.Status switch
        {
            BatchStatus.Pending when session.IsCopied(item.Transfer.Id) =>
                Dropped(item, SubmitFault.DuplicateId),
            BatchStatus.Pending when ledger.TryFind(item.Transfer.Id, out long index, out Outcome outcome) =>
                Recorded(item, index, outcome),
            BatchStatus.Pending when !keys.Matching(item.Order.Key).Contains(item.Transfer) =>
                Dropped(item, SubmitFault.Cancelled),

            // The key was paid in another block, which this client had not fetched yet.
            BatchStatus.Aborted when keys.Resolve(item.Transfer, ledger) is { State: KeyState.Paid } paid => Recorded(
                item with { Transfer = paid.First!, IsReplay = true }, paid.Block!.Value, Outcome.Success),
            _ => item,
        };
    }

    private Task<int> CountKeyedAsync() =>
        session.ReadAsync(process => process.Ledger.Find(process.Id)?.KeyedTransfers.Count ?? 0);
}
