using Blockchain.Client.Service;
using Blockchain.Core;
using Blockchain.Core.Ledger;
using Blockchain.Core.Protocol;
using Blockchain.Host.Csv;
using Blockchain.Host.Terminal;

namespace Blockchain.Client.Application;

/// <summary>Checks every row of a list against the ledger and against the other rows.</summary>
internal sealed class BatchPlanner(IdempotencyResolver keys, KeyLookalikes lookalikes)
{
    /// <summary>Work on the event loop is split, because it must keep sending heartbeats.</summary>
    public const int RowsPerTurn = 8_192;

    private readonly Dictionary<string, BatchRow> _visible = [];
    private readonly Dictionary<string, BatchRow> _similar = [];
    private readonly List<BatchItem> _items = [];
    private readonly Findings _errors = new();
    private readonly Findings _warnings = new();

    public static async Task<BatchPlan> PlanAsync(BatchOrder order, IClientSession session, IdempotencyResolver keys)
    {
        await session.SyncAsync();
        BatchPlanner planner = new(keys, order.Lookalikes);
        IReadOnlyList<BatchRow> rows = order.Rows;
        if (order.IsAtomic && rows.Count > Limits.AtomicTransfers)
        {
            planner._errors.Add(
                rows[Limits.AtomicTransfers].Line,
                $"an atomic batch has at most {Limits.AtomicTransfers} transfers; this one has {rows.Count}.");
        }

        foreach ((int line, string warning) in order.Warnings)
        {
            planner._warnings.Add(line, warning);
        }

        foreach (BatchRow[] chunk in rows.Chunk(RowsPerTurn))
        {
            await session.ReadAsync(process =>
            {
                keys.Refresh(process);
                Array.ForEach(chunk, row =>
                    planner.Add(order.IsCollection ? row with { Order = row.Order?.AsCollection() } : row, process));
                return true;
            });
        }

        Money available = await session.ReadAsync(process =>
        {
            if (order.IsCollection && planner._errors.Count == 0)
            {
                planner.MarkSuspended(process);
                planner.MarkUncollectable(process.Ledger);
            }

            return planner.Available(process.Ledger, process.Id);
        });
        return new BatchPlan(planner._items, planner._errors, planner._warnings, available);
    }

    private static BatchRow? Earlier(Dictionary<string, BatchRow> seen, string form, BatchRow row) =>
        seen.TryAdd(form, row) ? null : seen[form];

    private void MarkSuspended(ClientProcess process)
    {
        for (int i = 0; i < _items.Count; i++)
        {
            if (_items[i].Status == BatchStatus.Ready && process.HasSuspendedPayer(_items[i].Transfer))
            {
                string reason = Wording.Of(SubmitFault.PayerSuspended);
                _items[i] = _items[i] with { Status = BatchStatus.Refused, Reason = reason };
            }
        }
    }

    private void MarkUncollectable(LedgerState ledger)
    {
        int[] unpaid = [.. Enumerable.Range(0, _items.Count).Where(i => _items[i].Status == BatchStatus.Ready)];
        foreach ((int i, Outcome outcome) in unpaid.Zip(ledger.Preview([.. unpaid.Select(i => _items[i].Transfer)])))
        {
            if (outcome != Outcome.Success)
            {
                _items[i] = _items[i] with { Status = BatchStatus.Aborted, Reason = outcome.Reason() };
            }
        }
    }

    // A row that has settled since it was checked is already deducted.
    private Money Available(LedgerState ledger, int account) => new(_items
        .Where(item => item.Status == BatchStatus.Pending && !ledger.TryFind(item.Transfer.Id, out _, out _))
        .Aggregate(
            ledger.Find(account)?.Available.Minor ?? 0,
            (left, item) => left - Math.Clamp(left, 0, item.Order.Amount.Minor)));

    private void Add(BatchRow row, ClientProcess process)
    {
        if (row.Order is not { } order)
        {
            _errors.Add(row.Line, row.Error);
            return;
        }

        OrderCheck check = OrderCheck.Of(order, process, keys, lookalikes);
        bool isRetry = check.Key.IsRetry;
        BatchRow? twin = Earlier(_visible, KeyForms.Visible(order.Key), row);
        BatchRow? similar = Earlier(_similar, lookalikes.FormOf(order.Key), row);
        string? error = row.From is { } from && TransferOrder.Resolve(from, process.Ledger) != process.Id
                ? order.Terms is TransferTerms.Collection
                    ? $"'to' is {Rejection.Excerpt(from)}, but a client collects only into its own account."
                    : $"'from' is {Rejection.Excerpt(from)}, but a client pays only from its own account."
            : twin?.Order?.Key == order.Key ? $"the key {order.Key} repeats that of line {twin.Line}."
            : isRetry ? null
            : twin is not null
                ? $"the key '{order.Key}' repeats that of line {twin.Line}, apart from invisible or lookalike "
                    + "characters."
            : process.Ledger.Find(check.Transfer.To) is { IsClosed: true } payee
                ? $"the account of {payee.Name} is closed."
            : row.Error ?? check.Rejection?.Message;
        _errors.Add(row.Line, error);
        if (error is null && !isRetry)
        {
            _warnings.Add(row.Line, row.Warning);
            _warnings.Add(row.Line, check.Warning ?? (similar is null || lookalikes.Confirmed
                ? null
                : $"the key '{order.Key}' resembles that of line {similar.Line}, but counts as a different key."));
            _warnings.Add(row.Line, check.PayeeWarning);
        }

        BatchStatus status = check.Key.Block is null ? BatchStatus.Pending : BatchStatus.PaidBefore;
        _items.Add(isRetry
            ? new BatchItem(row.Line, order, check.Key.First!, status, check.Key.Block) { IsReplay = true }
            : new BatchItem(row.Line, order, check.Transfer, BatchStatus.Ready, null));
    }
}
