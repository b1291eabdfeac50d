using System.Globalization;
using Blockchain.Bank.Contracts;
using Blockchain.Bank.Service;
using Blockchain.Bookkeeping.Lists;
using Blockchain.Core;
using Blockchain.Core.Ledger;
using Blockchain.Core.Protocol.Bank;
using Blockchain.Infrastructure.Http;
using Blockchain.Infrastructure.Text;

namespace Blockchain.Bank.Admin;

/// <summary>Checks every row of a deposit list against the ledger and against the other rows. It books nothing.
/// </summary>
internal sealed class DepositPlanner
{
    // Work on the event loop is split, because payers wait for it.
    private const int RowsPerTurn = 64;

    // Nothing is booked, so all rows can share one unused id.
    private readonly TransferId _trialId = Bookkeeper.NewId();
    private readonly ListChecker _checker;
    private readonly ILookup<string, Transfer> _earlier;
    private readonly DateOnly? _date;
    private readonly bool _allowSimilar;
    private readonly List<DatedRow> _dated = [];
    private readonly List<(int Line, string Text)> _reversals = [];
    private readonly Dictionary<int, string> _closed = [];
    private List<DepositRowDto> _rows = [];

    private DepositPlanner(Transfer[] earlier, DateOnly? date, DepositListBody body)
    {
        (_date, _allowSimilar) = (date, body.AllowSimilar);
        _checker = new ListChecker(KeyForms.Similar, _allowSimilar, ListTerms.Command);
        _earlier = earlier
            .SelectMany(
                deposit => new[] { deposit.PaymentKey, KeyForms.Truncated(deposit.PaymentKey) }.OfType<string>()
                    .Select(KeyForms.Similar).Distinct(),
                (deposit, form) => (deposit, form))
            .ToLookup(each => each.form, each => each.deposit);
    }

    /// <exception cref="ApiException">The list has errors, or would lead to another total.</exception>
    public static async Task<DepositListDto> PlanAsync(
        BankService service, DepositListBody body, CancellationToken cancel)
    {
        OrderRunner.RequireEncryption(service);
        ExpectedTotal? expected = Bookkeeper.ReadTotal(body.ExpectTotal);
        (DateOnly? date, DateOnly? firstDay) = (Bookkeeper.ReadDate(body.Date), Bookkeeper.ReadDate(body.FirstDay));
        string? prefix = body.Options?.KeyPrefix;
        OrderRunner orders = new(service);
        (ListLedger ledger, DepositOverlap overlap, MoneyBook book) = await orders.RunAsync(
            bank => Tuple.Create(
                new ListLedger(bank.Ledger.Accounts, bank.Ledger.KeyedDeposits)
                {
                    Withdrawals = [.. bank.Ledger.Outflows.Where(each => each.Terms is TransferTerms.Withdrawal)],
                },
                new DepositOverlap(bank.Ledger, prefix),
                MoneyBooks.Of(bank, static each => PageKeys.IsFromPage(each.PaymentKey))),
            cancel);
        DepositPlanner planner = new(ledger.Keyed, date, body);
        AmountList list = DepositPlan.Errors.Parse(() => AmountList.Parse(
            body.File, ListLayout.Deposits, body.Options ?? ListOptions.None, ledger, planner._allowSimilar));
        foreach (ListRow[] chunk in list.Rows.Chunk(RowsPerTurn))
        {
            await orders.RunAsync(bank => planner.Add(bank, chunk), cancel);
        }

        (RowHold[] similar, SharedRow[] certain) = planner.Compare(list, overlap, ledger, book);
        HashSet<int> accepted = [.. body.Accepted ?? []];
        Dictionary<int, long> blocks = await service.ReadAsync(
            bank => planner.Locate(bank.Ledger, certain.Where(each => !accepted.Contains(each.Row.Line))), cancel);
        RowHold[] holds =
        [
            .. list.Returned, .. body.AllowSimilar || body.Strict == false ? [] : similar,
            .. OverlapHolds.InOpeningBalances(planner._dated, book, firstDay),
        ];
        planner.Decide(blocks, holds.Where(hold => !accepted.Contains(hold.Line)));
        planner.RefuseClosedAccounts();
        Money balances = await service.ReadAsync(bank => bank.Ledger.Total, cancel);
        DepositPlan plan = new(list, planner._rows, planner._checker, balances)
        {
            Holds = holds,
            Repeats = [.. certain.Select(each => each.Row.Line)],
            Reversals = planner._reversals,
        };
        return plan.ToDto(expected) with { DepositCount = book.DepositCount };
    }

    /// <returns>The rows that may repeat an earlier deposit, and those that certainly do.</returns>
    private (RowHold[] Similar, SharedRow[] Certain) Compare(
        AmountList list, DepositOverlap overlap, ListLedger ledger, MoneyBook book)
    {
        HashSet<string> repeated = [.. _rows.Where(row => row.Status != RowStates.Ready).Select(row => row.Key)];
        HashSet<int> returned = [.. list.Returned.Select(hold => hold.Line)];
        List<SharedRow> shared = overlap.Find(
            _dated.ConvertAll(row => returned.Contains(row.Line) ? row with { IsReturned = true } : row), repeated);
        HashSet<int> matched = [.. shared.Select(each => each.Row.Line)];
        HashSet<string> explained =
            [.. list.Source!.Value.Keys.Values, .. repeated, .. shared.Select(each => each.Earlier.PaymentKey)];
        List<(DepositRowDto Row, Transfer Deposit)> moved = MovedDeposits.Find(
            _rows.Where(row => row.Status == RowStates.Ready && !matched.Contains(row.Line)),
            Array.FindAll(overlap.Own, each => !explained.Contains(each.Deposit.PaymentKey)));

        // A list without any dates or with its own keys says nothing about earlier deposits by leaving a date out.
        bool expectsDates = list.Source.Value.Header is { Date: >= 0, Key: < 0 };
        List<DatedRow> unmatched = _dated.FindAll(row => !matched.Contains(row.Line));
        RowHold[] similar =
        [
            .. shared.Where(each => !each.IsCertain).Select(OverlapHolds.Shared),
            .. moved.Select(each =>
                OverlapHolds.Moved(each.Row.Line, each.Deposit, ledger.NameOf($"{each.Deposit.To}")!)),
            .. overlap.FindReversed(unmatched, explained).Select(OverlapHolds.Reversed),
            .. OverlapHolds.FromPage(unmatched, book.Deposits.Where(each => !explained.Contains(each.Key))),
            .. expectsDates ? overlap.FindIncomparable(_rows, repeated) : [],
        ];
        return (similar, [.. shared.Where(each => each.IsCertain)]);
    }

    /// <summary>Finds the block of each certain repeat, by line, and notes what has been reversed.</summary>
    private Dictionary<int, long> Locate(LedgerState ledger, IEnumerable<SharedRow> certain)
    {
        Dictionary<int, long> blocks = [];
        foreach ((DatedRow row, Transfer earlier, _) in certain)
        {
            blocks[row.Line] = ledger.TryFind(earlier.Id, out long block, out _) ? block : 0;
            if (DepositCheck.DescribeReversal(ledger, earlier) is { } reversal)
            {
                _reversals.Add((row.Line, reversal));
            }
        }

        return blocks;
    }

    /// <param name="blocks">By line, the blocks in which other lists have deposited rows.</param>
    private void Decide(Dictionary<int, long> blocks, IEnumerable<RowHold> holds)
    {
        ILookup<int, string> reasons = holds.ToLookup(hold => hold.Line, hold => hold.Text);
        _rows = _rows.ConvertAll(row => row.Status != RowStates.Ready ? row
            : blocks.TryGetValue(row.Line, out long block)
                ? row with { Status = RowStates.DepositedBefore, Block = block }
            : reasons.Contains(row.Line)
                ? row with { Status = RowStates.Held, Reason = string.Join(' ', reasons[row.Line]) }
            : row);
    }

    // A former member's row may repeat an earlier download, so it is an error only if it has not been held.
    private void RefuseClosedAccounts() => _checker.Errors.AddRange(
        _rows.Where(row => row.Status == RowStates.Ready && _closed.ContainsKey(row.Line))
            .Select(row => (row.Line, _closed[row.Line])));

    private DepositPlanner Add(BankProcess bank, ListRow[] rows)
    {
        Array.ForEach(rows, row => Add(bank, row));
        return this;
    }

    private void Add(BankProcess bank, ListRow row)
    {
        if (row.Entry is not { } entry)
        {
            _checker.Errors.Add((row.Line, row.Error!));
            return;
        }

        if (AccountLookup.Find(bank.Ledger, entry.Party, out ApiException? missing) is not { } account)
        {
            _checker.Check(new RowFacts(row.Line, entry.Key) { AccountError = row.Error ?? missing!.Message });
            return;
        }

        OperatorOrder.Deposit order = new(account.Id, entry.Amount, _trialId, entry.Memo, entry.Key)
        {
            ValueDate = entry.Date ?? _date,
        };
        IEnumerable<Transfer> similar = _earlier[KeyForms.Similar(entry.Key)];
        DepositCheck check = DepositCheck.Of(bank, order, similar, _ => !_allowSimilar);
        bool mayBeHeld = account.IsClosed && order.ValueDate is not null && check.Refusal?.Type == "refused";
        RowResult result = _checker.Check(new RowFacts(row.Line, entry.Key)
        {
            Terms = (Limits.Bank, account.Id, entry.Amount),
            IsRepeat = check.Repeats is not null,
            Error = row.Error ?? (mayBeHeld ? null : check.Refusal?.Message),
            Question = row.Question,
            Note = row.Note,
            KeyNote = !_allowSimilar && similar.FirstOrDefault() is { } first
                ? $"the key '{entry.Key}' resembles '{first.PaymentKey}', but counts as a different key."
                : null,
        });
        if (result == RowResult.New && mayBeHeld)
        {
            _closed[row.Line] = check.Refusal!.Value.Message;
        }

        if (result == RowResult.New && order.ValueDate is { } day)
        {
            _dated.Add(new DatedRow(row.Line, account.Id, account.Name, entry.Amount, entry.Memo, day)
            {
                IsIdentified = entry.Date is not null && !row.HasTwinLeftOut,
            });
        }

        if (check.Reversal is { } reversal && row.Uncertainty is null)
        {
            _reversals.Add((row.Line, reversal));
        }

        DepositRowDto planned = new(
            row.Line, account.Id, account.Name, entry.Amount.ToString(), entry.Key, entry.Memo,
            order.ValueDate?.ToString("O", CultureInfo.InvariantCulture), RowStates.Ready, Block: null);
        _rows.Add(result != RowResult.Repeated ? planned : planned with
        {
            Status = row.Uncertainty is null ? RowStates.DepositedBefore : RowStates.Held,
            Reason = row.Uncertainty,
            Block = check.Repeats?.Block,
        });
    }
}
