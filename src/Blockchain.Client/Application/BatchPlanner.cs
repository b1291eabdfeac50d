using Blockchain.Bookkeeping.Lists;
using Blockchain.Client.Service;
using Blockchain.Core;
using Blockchain.Core.Ledger;
using Blockchain.Core.Protocol.Client;
using Blockchain.Infrastructure.Text;

namespace Blockchain.Client.Application;

/// <summary>Checks every row of a list against the ledger and against the other rows.</summary>
internal sealed class BatchPlanner(IdempotencyResolver keys, BatchOrder batch)
{
    /// <summary>Work on the event loop is split, because it must keep sending heartbeats.</summary>
    public const int RowsPerTurn = 8_192;

    private readonly ListChecker _checker =
        new(batch.Lookalikes.FormOf, batch.Lookalikes.Confirmed, batch.Lookalikes.Terms);

    private readonly List<BatchItem> _items = [];

    public static async Task<BatchPlan> PlanAsync(BatchOrder order, IClientSession session, IdempotencyResolver keys)
    {
        BatchPlanner planner = new(keys, order);
        ListChecker checker = planner._checker;
        IReadOnlyList<BatchRow> rows = order.Rows;
        if (order.IsAtomic && rows.Count > Limits.AtomicTransfers)
        {
            checker.Errors.Add((
                rows[Limits.AtomicTransfers].Line,
                $"an atomic batch has at most {Limits.AtomicTransfers} transfers; this one has {rows.Count}."));
        }

        checker.Questions.AddRange(order.Questions);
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
            if (order.IsCollection && checker.Errors.Count == 0)
            {
                CollectionCheck collections = new(process, session.Owed, keys);
                collections.Mark(planner._items, order);
                checker.Notes.AddRange(collections.Notes);
            }

            return planner.Available(process.Ledger, process.Id);
        });

        // An atomic batch cannot leave a row out.
        checker.Errors.AddRange(planner._items.Where(item => order.IsAtomic && item.Status == BatchStatus.Held)
            .Select(item => (item.Line, item.Refusal!)));
        return new BatchPlan(
            planner._items, Findings.Of(checker.Errors), Findings.Of(checker.Questions), Findings.Of(checker.Notes),
            available);
    }

    /// <summary>The accounts that a list can name and, if it derives its keys, the keys in use.</summary>
    public static Task<ListLedger> ReadLedgerAsync(IClientSession session, bool withKeys) =>
        session.ReadAsync(process =>
        {
            LedgerState ledger = process.Ledger;
            IEnumerable<Transfer> paid = (ledger.Find(process.Id)?.KeyedTransfers ?? [])
                .Where(each => ledger.FindPaid(process.Id, each.PaymentKey)?.Id == each.Id);

            // A failed row that moved to another key would be collected although it is owed, paid or forgiven.
            IEnumerable<Transfer> claimed = ledger.Collections.Histories
                .Where(each => each.Collector == process.Id).SelectMany(each => each.Claimed)
                .Where(each => ledger.Collections.FindClaim(process.Id, each.PaymentKey)?.Transfer == each
                    || (ledger.FindPaid(process.Id, each.PaymentKey) is { Terms: Setting.EndClaim } end
                        && FailedCollection.IsMeant(each, end)))
                .DistinctBy(each => each.PaymentKey);
            IEnumerable<Transfer> used =
                paid.Concat(claimed).Concat(process.Pending).Where(each => each.Terms is not Setting.EndClaim);
            return new ListLedger(ledger.Accounts, withKeys ? used : []);
        });

    private static string? CheckOwnAccount(BatchRow row, Transfer transfer, ClientProcess process)
    {
        if (row.From is not { } own || TransferOrder.Resolve(own, process.Ledger) == process.Id)
        {
            return null;
        }

        return transfer.Terms is TransferTerms.Collection
            ? $"'to' is {FieldText.Excerpt(own)}, but a client collects only into its own account."
            : $"'from' is {FieldText.Excerpt(own)}, but a client pays only from its own account.";
    }

    private static BatchItem Repeat(BatchRow row, KeyUse use)
    {
        BatchItem item = new(row.Line, row.Order!, use.First!, BatchStatus.Pending, null) { IsReplay = true };
        if (row.Uncertainty is { } reason)
        {
            return item with { Status = BatchStatus.Held, Refusal = reason };
        }

        return use.Block is null
            ? item
            : item with { Status = BatchStatus.PaidBefore, Index = use.Block, Note = row.KeyUsedOn };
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
            _checker.Errors.Add((row.Line, row.Error!));
            return;
        }

        OrderCheck check = OrderCheck.Of(order, process, keys, batch.Lookalikes);
        _checker.Check(new RowFacts(row.Line, order.Key)
        {
            AccountError = CheckOwnAccount(row, check.Transfer, process),
            Terms = (check.Transfer.From, check.Transfer.To, order.Amount),
            IsRepeat = check.Key.IsRetry || check.Ending is not null,
            Error = process.Ledger.Find(check.Transfer.To) is { IsClosed: true } payee
                ? $"the account of {payee.Name} is closed."
                : row.Error ?? check.Rejection?.Summary,
            Question = row.Question,
            Note = RowReader.Join(row.Note, check.PayeeWarning),
            KeyNote = check.Warning,
        });
        if (check.Key.IsRetry && row.Returned is { } late)
        {
            _checker.Notes.Add((row.Line, $"this row is booked already, but {late}"));
        }

        BatchItem item = new(row.Line, order, check.Transfer, BatchStatus.Ready, null);
        _items.Add(check.Key.IsRetry ? Repeat(row, check.Key)
            : check.Ending is { } end
                ? item with { Status = BatchStatus.Forgiven, Note = end.IsPaid ? "marked as paid" : null }
            : batch.IsStrict && row.Returned is { } reason
                ? item with { Status = BatchStatus.Held, Refusal = reason, AwaitsAnswer = true }
            : item);
    }
}
