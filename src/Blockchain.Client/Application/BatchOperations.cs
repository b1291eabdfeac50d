using Blockchain.Client.Service;
using Blockchain.Core;
using Blockchain.Core.Ledger;
using Blockchain.Core.Protocol;
using Blockchain.Host.Terminal;

namespace Blockchain.Client.Application;

/// <summary>Checks and pays lists of transfers.</summary>
internal sealed class BatchOperations(IClientSession session, KeyIndex keys)
{
    // Checking runs on the event loop, which must keep sending heartbeats.
    private const int RowsPerTurn = 8_192;

    /// <summary>Checks every row against the ledger and against the other rows.</summary>
    public async Task<BatchPlan> PlanAsync(IReadOnlyList<BatchRow> rows, bool atomic = false)
    {
        await session.SyncAsync();
        Planner planner = new(keys);
        if (atomic && rows.Count > Limits.AtomicTransfers)
        {
            planner.Errors.Add(
                rows[Limits.AtomicTransfers].Line,
                $"an atomic batch has at most {Limits.AtomicTransfers} transfers; this one has {rows.Count}.");
        }

        Money available = Money.Zero;
        foreach (BatchRow[] chunk in rows.Chunk(RowsPerTurn))
        {
            available = await session.ReadAsync(process =>
            {
                keys.Refresh(process);
                Array.ForEach(chunk, row => planner.Add(row, process));
                return process.Ledger.Find(process.Id)?.Available ?? Money.Zero;
            });
        }

        return new BatchPlan(planner.Items, planner.Errors, planner.Warnings, available) { IsAtomic = atomic };
    }

    /// <summary>Makes the ledger ready for a plan. Call it before <see cref="PayAsync"/>.</summary>
    /// <returns>Null to go ahead; otherwise why not.</returns>
    public async Task<Rejection?> PrepareAsync(BatchPlan plan, CancellationToken cancellation) =>
        plan.IsAtomic && plan.Unpaid.Any() ? await LedgerUpgrade.EnsureAsync(session, cancellation) : null;

    /// <summary>Pays the unpaid rows of a plan and waits for their outcomes.</summary>
    /// <returns>Every row; null if the bank stayed unreachable, in which case the transfers remain pending.</returns>
    public async Task<IReadOnlyList<BatchItem>?> PayAsync(BatchPlan plan, BankWait wait, CancellationToken cancellation)
    {
        PaymentOrder[] orders =
        [
            .. plan.Unpaid.Select(
                item => new PaymentOrder(item.To, item.Order.Amount, item.Order.Memo, item.Order.Key)),
        ];
        if (orders.Length == 0)
        {
            return plan.Items;
        }

        int before = await CountKeyedAsync();
        Task<ClientEvent[]> paying = plan.IsAtomic ? session.SubmitAtomicAsync(orders) : session.SubmitAllAsync(orders);
        if (!await wait.UntilAsync(paying, cancellation, ProgressAsync))
        {
            return null;
        }

        Queue<ClientEvent> ends = new(await paying);
        return [.. plan.Items.Select(item => item.Status == BatchStatus.Ready ? Finish(item, ends.Dequeue()) : item)];

        async Task<string?> ProgressAsync() =>
            Math.Min(await CountKeyedAsync() - before, orders.Length) is > 0 and var n
                ? $"{n} of {orders.Length} transfers settled"
                : null;
    }

    private static BatchItem Finish(BatchItem item, ClientEvent end)
    {
        if (end is not ClientEvent.Settled { Block.Outcome: var outcome } settled)
        {
            return item with { Status = BatchStatus.Refused, Reason = Wording.Of(((ClientEvent.Rejected)end).Reason) };
        }

        item = item with { Index = settled.Index, Id = settled.Block.Transfer.Id };
        return outcome switch
        {
            Outcome.Success => item with { Status = BatchStatus.Success },
            Outcome.AlreadyPaid => item with { Status = BatchStatus.PaidBefore },
            _ => item with { Status = BatchStatus.Aborted, Reason = outcome.Reason() },
        };
    }

    private Task<int> CountKeyedAsync() =>
        session.ReadAsync(process => process.Ledger.Find(process.Id)?.KeyedTransfers.Count ?? 0);

    private sealed class Planner(KeyIndex keys)
    {
        private readonly Dictionary<string, BatchRow> _visible = [];
        private readonly Dictionary<string, BatchRow> _similar = [];

        public List<BatchItem> Items { get; } = [];

        public Findings Errors { get; } = new();

        public Findings Warnings { get; } = new();

        public void Add(BatchRow row, ClientProcess process)
        {
            if (row.Order is not { } order)
            {
                Errors.Add(row.Line, row.Error);
                return;
            }

            OrderCheck check = OrderCheck.Of(order, process, keys, fromSpreadsheet: true);
            bool isPaid = check.PaidAt is not null;
            BatchRow? twin = Earlier(_visible, KeyForms.Visible(order.Key), row);
            BatchRow? similar = Earlier(_similar, KeyForms.Similar(order.Key), row);
            string? error = row.From is { } from && TransferOrder.Resolve(from, process.Ledger) != process.Id
                    ? $"'from' is {Rejection.Excerpt(from)}, but a client pays only from its own account."
                : twin?.Order?.Key == order.Key ? $"the key {order.Key} repeats that of line {twin.Line}."
                : isPaid ? null
                : twin is not null
                    ? $"the key '{order.Key}' repeats that of line {twin.Line}, apart from invisible or lookalike "
                        + "characters."
                : process.Ledger.Find(check.To) is { IsClosed: true } payee ? $"the account of {payee.Name} is closed."
                : row.Error ?? check.Rejection?.Message;
            Errors.Add(row.Line, error);
            if (error is null && !isPaid)
            {
                Warnings.Add(row.Line, row.Warning);
                Warnings.Add(row.Line, check.Warning ?? (similar is null
                    ? null
                    : $"the key '{order.Key}' resembles that of line {similar.Line}, but counts as a different key."));
                Warnings.Add(row.Line, check.PayeeWarning);
            }

            Items.Add(new BatchItem(
                row.Line, order, check.To, isPaid ? BatchStatus.PaidBefore : BatchStatus.Ready, check.PaidAt));
        }

        private static BatchRow? Earlier(Dictionary<string, BatchRow> seen, string form, BatchRow row) =>
            seen.TryAdd(form, row) ? null : seen[form];
    }
}
