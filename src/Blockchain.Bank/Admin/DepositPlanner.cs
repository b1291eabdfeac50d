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
    private readonly List<DatedRow> _dated = [];
    private readonly List<string> _remarks = [];
    private readonly Dictionary<int, string> _closed = [];
    private List<DepositRowDto> _rows = [];
    private decimal _total;
    private byte _format;

    private DepositPlanner(Transfer[] earlier, DateOnly? date, bool allowSimilar)
    {
        (_date, _allowSimilar) = (date, allowSimilar);
        _checker = new ListChecker(KeyForms.Similar, allowSimilar);
        _earlier = earlier
            .SelectMany(
                deposit => new[] { deposit.PaymentKey, KeyForms.Truncated(deposit.PaymentKey) }.OfType<string>()
                    .Select(KeyForms.Similar).Distinct(),
                (deposit, form) => (deposit, form))
            .ToLookup(each => each.form, each => each.deposit);
    }

    public static ListErrors Errors { get; } = new("nothing was deposited");

    public static async Task<DepositListDto> PlanAsync(
        BankService service, DepositListBody body, CancellationToken cancel)
    {
        DateOnly? date = Bookkeeper.ReadDate(body.Date);
        ExpectedTotal? expected = Bookkeeper.ReadTotal(body.ExpectTotal);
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
        AmountList list = Errors.Parse(() => AmountList.Parse(
            body.File, ListLayout.Deposits, body.Options ?? ListOptions.None, ledger, body.AllowSimilar));
        DepositPlanner planner = new(ledger.Keyed, date, body.AllowSimilar);
        foreach (ListRow[] chunk in list.Rows.Chunk(RowsPerTurn))
        {
            await orders.RunAsync(bank => planner.Add(bank, chunk), cancel);
        }

        if (body.Strict && prefix is not null
            && list.Rows.FirstOrDefault(row => row.Entry is { Date: null }) is { } undated)
        {
            planner._checker.Errors.Add((
                undated.Line,
                "--strict compares value dates, and needs one in each row, even with --date. If the file has them, "
                    + "add --column date=HEADING."));
        }

        string[] notes = [.. list.Notes, .. DescribeRepeats(list), .. planner.Screen(list, overlap, body.Strict)];
        planner.RefuseClosedAccounts(body.Strict);
        Errors.ThrowIfAny(planner._checker.Errors);
        if (expected is not null)
        {
            Money current = await service.ReadAsync(bank => bank.Ledger.Total, cancel);
            notes = [.. notes, expected.Check(current, planner._rows, list.LeftOut, [.. notes, .. planner._remarks])];
        }

        string? objection = await service.ReadAsync(bank => FormatGuard.FindObjection(bank, planner._format), cancel);

        // The caller books the rows, and every release of it stops at a warning and asks about a remark.
        bool stops = new DoubtPolicy(body.Strict, Attendance.Unattended).Action == DoubtAction.Stop;
        string[]? doubts = stops ? null : ListErrors.Lines(planner._checker.Doubts);
        string[] warnings = ListErrors.Lines(planner._checker.Warnings.Concat(list.Warnings)
            .Concat(stops ? planner._checker.Doubts.Select(doubt => doubt.Message) : []));
        return new DepositListDto(
            DryRun: true, [.. planner._rows], planner._total.ToString("0.00", CultureInfo.InvariantCulture),
            notes, objection is null ? warnings : [.. warnings, objection])
        {
            Remarks = [.. list.Columns.RemarkLines, .. planner._remarks, .. doubts ?? []],
            Doubts = doubts,
        };
    }

    private static string[] DescribeRepeats(AmountList list) =>
        list.Rows.Select(row => row.KeyUsedOn).OfType<string>().Distinct().Order().ToArray() is [_, ..] days
            ? [$"the earlier deposits with these keys were booked on {string.Join(", ", days)}."]
            : [];

    /// <summary>Records the doubts, and under --strict holds the rows that they are about.</summary>
    /// <returns>The notes about those rows.</returns>
    private List<string> Screen(AmountList list, DepositOverlap? overlap, bool isStrict)
    {
        HashSet<string> repeated = [.. _rows.Where(row => row.Status != RowStates.Ready).Select(row => row.Key)];
        HashSet<int> returned = [.. list.Doubts.SelectMany(doubt => doubt.Rows)];
        List<DatedRow> dated =
            _dated.ConvertAll(row => returned.Contains(row.Line) ? row with { IsReturned = true } : row);
        if (isStrict)
        {
            _checker.Doubts.AddRange(overlap!.FindIncomparable(_rows, repeated));
        }

        List<string> notes = [];
        foreach (ListDoubt doubt in list.Doubts.Concat(Review(overlap?.Find(dated, repeated) ?? [], isStrict)))
        {
            if (!isStrict || doubt.Rows is [])
            {
                _checker.Doubts.Add(doubt);
                continue;
            }

            HashSet<int> held = [.. doubt.Rows];
            _rows = _rows.ConvertAll(row =>
                row.Status == RowStates.Ready && held.Contains(row.Line) ? row with { Status = RowStates.Held } : row);
            bool isHeld = _rows.Exists(row => row.Line == doubt.Line && row.Status == RowStates.Held);
            notes.Add($"line {doubt.Line} is {(isHeld ? "held" : "deposited already")}: {doubt.Text}");
        }

        return notes;
    }

    /// <returns>The doubts among some shared rows. The others become a warning or a remark.</returns>
    private IEnumerable<ListDoubt> Review(List<SharedRow> shared, bool isStrict)
    {
        string advice = isStrict
            ? " If a held row is a further payment, deposit it singly, with the key, date and memo in its row."
            : " If they are the same, add --strict, which holds such rows and deposits the rest. If they are further "
                + "deposits, add --allow-similar.";
        if (!_allowSimilar && shared.FindAll(each => each.IsOld) is [var first, ..] old)
        {
            _remarks.Add($"line {first.Row.Line}: {DepositOverlap.Describe(old)} That is weeks after the row's date, "
                + "so the row counts as a further deposit.");
        }

        var byIsWarning = shared.Where(each => !each.IsOld).ToLookup(each => each.IsLikely && !isStrict);
        _checker.Warnings.AddRange(Describe(byIsWarning[true]).Select(each => each.Message));
        return Describe(byIsWarning[false]);

        // A match by booking day is weaker than one by value date, so it gets its own message.
        IEnumerable<ListDoubt> Describe(IEnumerable<SharedRow> rows) =>
            from alike in rows.GroupBy(each => each.IsDated)
            select new ListDoubt(alike.First().Row.Line, DepositOverlap.Describe([.. alike]) + advice)
            {
                Rows = [.. alike.Select(each => each.Row.Line)],
            };
    }

    // A former member's row may repeat an earlier download, so it is an error only if it has not been held.
    private void RefuseClosedAccounts(bool isStrict)
    {
        string advice = isStrict ? "" : " If this row is deposited already, --strict holds it.";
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
            Error = row.Error ?? (mayBeHeld ? null : check.Refusal?.Message),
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

        string repeated = row.IsUncertain ? RowStates.Held : RowStates.DepositedBefore;
        _total += entry.Amount.Minor / 100m;
        _rows.Add(new DepositRowDto(
            row.Line, account.Id, account.Name, entry.Amount.ToString(), entry.Key, entry.Memo,
            order.ValueDate?.ToString("O", CultureInfo.InvariantCulture),
            result == RowResult.Repeated ? repeated : RowStates.Ready, row.IsUncertain ? null : check.Repeats?.Block));
    }
}
