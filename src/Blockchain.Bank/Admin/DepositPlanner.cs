using System.Globalization;
using Blockchain.Bank.Service;
using Blockchain.Core.Ledger;
using Blockchain.Core.Protocol;
using Blockchain.Host.Csv;
using Blockchain.Host.Http;
using Blockchain.Host.Terminal;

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
    private readonly bool _isStrict;
    private readonly bool _isFromPage;
    private readonly List<DatedRow> _dated = [];
    private readonly List<(int Line, string Text)> _remarks = [];
    private readonly List<(int Line, string Text)> _reversals = [];
    private readonly Dictionary<int, string> _closed = [];
    private List<DepositRowDto> _rows = [];
    private byte _format;

    private DepositPlanner(Transfer[] earlier, DateOnly? date, DepositListBody body)
    {
        (_date, _allowSimilar, _isStrict) = (date, body.AllowSimilar, body.Strict);
        _isFromPage = body.Options?.IsFromPage == true;
        _checker = new ListChecker(KeyForms.Similar, _allowSimilar);
        _earlier = earlier
            .SelectMany(
                deposit => new[] { deposit.PaymentKey, KeyForms.Truncated(deposit.PaymentKey) }.OfType<string>()
                    .Select(KeyForms.Similar).Distinct(),
                (deposit, form) => (deposit, form))
            .ToLookup(each => each.form, each => each.deposit);
    }

    public static async Task<DepositListDto> PlanAsync(
        BankService service, DepositListBody body, CancellationToken cancel)
    {
        ExpectedTotal? expected = Bookkeeper.ReadTotal(body.ExpectTotal);
        return (await CheckAsync(service, body, accepted: [], family: null, cancel)).ToDto(body.Strict, expected);
    }

    /// <param name="accepted">The lines that are to be booked although a strict check would hold them.</param>
    /// <param name="family">What the prefixes of all lists from the same source start with; null if that is unknown.
    /// </param>
    /// <exception cref="ApiException">The file as a whole is unusable.</exception>
    public static async Task<DepositPlan> CheckAsync(
        BankService service, DepositListBody body, int[] accepted, string? family, CancellationToken cancel)
    {
        DateOnly? date = Bookkeeper.ReadDate(body.Date);
        string? prefix = body.Options?.KeyPrefix;
        OrderRunner orders = new(service);
        (ListLedger ledger, DepositOverlap? overlap) = await orders.RunAsync(
            bank => Tuple.Create(
                new ListLedger(bank.Ledger.Accounts, bank.Ledger.KeyedDeposits)
                {
                    Withdrawals = [.. bank.Ledger.Outflows.Where(each => each.Terms is TransferTerms.Withdrawal)],
                },
                body is { AllowSimilar: true, Strict: false } ? null : new DepositOverlap(bank.Ledger, prefix)),
            cancel);
        AmountList list = DepositPlan.Errors.Parse(() => AmountList.Parse(
            body.File, ListLayout.Deposits, body.Options ?? ListOptions.None, ledger, body.AllowSimilar));
        DepositPlanner planner = new(ledger.Keyed, date, body);
        foreach (ListRow[] chunk in list.Rows.Chunk(RowsPerTurn))
        {
            await orders.RunAsync(bank => planner.Add(bank, chunk), cancel);
        }

        if (body.Strict && prefix is not null)
        {
            planner.RequireDates(list);
        }

        List<ListDoubt> repeats = overlap is null ? [] : planner.Compare(list, overlap, ledger, family);
        List<ListDoubt> holds = planner.Hold([.. list.Doubts, .. repeats], accepted);
        planner.RefuseClosedAccounts();
        (Money balances, string? objection) = await service.ReadAsync(
            bank => (bank.Ledger.Total, FormatGuard.FindObjection(bank, planner._format)), cancel);
        return new DepositPlan(list, planner._rows, planner._checker, balances, objection)
        {
            Holds = holds,
            Remarks = planner._remarks,
            Reversals = planner._reversals,
        };
    }

    private void RequireDates(AmountList list)
    {
        if (list.Rows.FirstOrDefault(row => row.Entry is { Date: null }) is { } undated)
        {
            _checker.Errors.Add((undated.Line, _isFromPage
                ? "this row has no date, so it cannot be compared with earlier deposits."
                : "--strict compares value dates, and needs one in each row, even with --date. If the file has them, "
                    + "add --column date=HEADING."));
        }
    }

    /// <returns>The doubts about rows that may repeat an earlier deposit.</returns>
    private List<ListDoubt> Compare(AmountList list, DepositOverlap overlap, ListLedger ledger, string? family)
    {
        HashSet<string> repeated = [.. _rows.Where(row => row.Status != RowStates.Ready).Select(row => row.Key)];
        HashSet<int> returned = [.. list.Doubts.SelectMany(doubt => doubt.Rows)];
        if (_isStrict)
        {
            _checker.Doubts.AddRange(overlap.FindIncomparable(_rows, repeated));
        }

        List<SharedRow> shared = overlap.Find(
            _dated.ConvertAll(row => returned.Contains(row.Line) ? row with { IsReturned = true } : row), repeated);
        HashSet<int> matched = [.. shared.Where(each => !each.IsOld).Select(each => each.Row.Line)];
        HashSet<string> explained =
            [.. list.Source!.Reader.Keys.Values, .. shared.Select(each => each.Earlier.PaymentKey)];
        List<(DepositRowDto Row, Transfer Deposit)> moved = MovedDeposits.Find(
            _rows.Where(row => row.Status == RowStates.Ready && !matched.Contains(row.Line)),
            Array.FindAll(overlap.Own, each => !explained.Contains(each.Deposit.PaymentKey)),
            Array.FindAll(overlap.Others, each => family is not null && !explained.Contains(each.Deposit.PaymentKey)
                && each.Deposit.PaymentKey.StartsWith(family, StringComparison.Ordinal)));
        OverlapDoubts words = new(_isStrict, _isFromPage);
        _remarks.AddRange(_allowSimilar ? [] : words.DescribeOld(shared.FindAll(each => each.IsOld)));
        var byIsWarning = shared.Where(each => !each.IsOld).ToLookup(each => each.IsLikely && !_isStrict);
        _checker.Warnings.AddRange(words.Describe(byIsWarning[true]).Select(each => each.Message));

        // A command books such a row: that is how a script repeats a deposit after reversing it.
        IEnumerable<DatedRow> reversed =
            family is null ? [] : overlap.FindReversed(_dated.Where(row => !matched.Contains(row.Line)), explained);
        return
        [
            .. words.Describe(byIsWarning[false]), .. words.DescribeMoved(moved, ledger),
            .. reversed.Select(OverlapDoubts.DescribeReversed),
        ];
    }

    /// <summary>Under --strict, holds the rows that doubts are about. It records the other doubts.</summary>
    /// <returns>The doubts that are about rows.</returns>
    private List<ListDoubt> Hold(List<ListDoubt> doubts, int[] accepted)
    {
        ILookup<bool, ListDoubt> byHolds = doubts.ToLookup(doubt => _isStrict && doubt.Rows is not []);
        _checker.Doubts.AddRange(byHolds[false]);
        HashSet<int> held = [.. byHolds[true].SelectMany(doubt => doubt.Rows).Except(accepted)];
        _rows = _rows.ConvertAll(row =>
            row.Status == RowStates.Ready && held.Contains(row.Line) ? row with { Status = RowStates.Held } : row);
        return [.. byHolds[true]];
    }

    // A former member's row may repeat an earlier download, so it is an error only if it has not been held.
    private void RefuseClosedAccounts()
    {
        string advice = _isFromPage ? " Choose Change, give the row to the group's own account, and pay the money back."
            : _isStrict ? "" : " If this row is deposited already, --strict skips it.";
        _checker.Errors.AddRange(_rows.Where(row => row.Status == RowStates.Ready && _closed.ContainsKey(row.Line))
            .Select(row => (row.Line, _closed[row.Line] + advice)));
    }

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
            IsRepeat = check.Repeats is not null,
            Error = _isFromPage && check.Refusal?.Type == DepositCheck.KeyUsed
                ? "this row was deposited with another amount, date or memo. Choose the same columns as then."
                : row.Error ?? (mayBeHeld ? null : check.Refusal?.Message),
            Warning = row.Warning,
            Doubt = row.Doubt,
            KeyWarning = !_allowSimilar && similar.FirstOrDefault() is { } first
                ? $"the key '{entry.Key}' resembles '{first.PaymentKey}', but counts as a different key."
                : null,
        });
        if (result == RowResult.New && mayBeHeld)
        {
            _closed[row.Line] = check.Refusal!.Value.Message;
        }
        else if (result == RowResult.New)
        {
            _format = Math.Max(_format, order.Format);
        }

        if (result == RowResult.New && order.ValueDate is { } day)
        {
            _dated.Add(new DatedRow(row.Line, account.Id, account.Name, entry.Amount, entry.Memo, day));
        }

        if (check.Reversal is { } reversal && !row.IsUncertain)
        {
            _reversals.Add((row.Line, reversal));
        }

        string repeated = row.IsUncertain ? RowStates.Held : RowStates.DepositedBefore;
        _rows.Add(new DepositRowDto(
            row.Line, account.Id, account.Name, entry.Amount.ToString(), entry.Key, entry.Memo,
            order.ValueDate?.ToString("O", CultureInfo.InvariantCulture),
            result == RowResult.Repeated ? repeated : RowStates.Ready, row.IsUncertain ? null : check.Repeats?.Block));
    }
}
