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

    private readonly Dictionary<string, ListRow> _visible = [];
    private readonly Dictionary<string, ListRow> _similar = [];
    private readonly List<DepositRowDto> _rows = [];
    private readonly List<(int Line, string Text)> _errors = [];
    private readonly List<(int Line, string Text)> _warnings = [];
    private readonly ILookup<string, Transfer> _earlier;
    private readonly DateOnly? _date;
    private readonly bool _allowSimilar;
    private decimal _total;
    private byte _format;

    private DepositPlanner(Transfer[] earlier, DateOnly? date, bool allowSimilar)
    {
        (_date, _allowSimilar) = (date, allowSimilar);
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
        AmountList list = Errors.Parse(() => AmountList.Parse(body.File, ListLayout.Deposits));
        OrderRunner orders = new(service);
        DepositPlanner planner = new(
            await orders.RunAsync(static bank => bank.Ledger.KeyedDeposits.ToArray(), cancel), date, body.AllowSimilar);
        foreach (ListRow[] chunk in list.Rows.Chunk(RowsPerTurn))
        {
            await orders.RunAsync(bank => planner.Add(bank, chunk), cancel);
        }

        Errors.ThrowIfAny(planner._errors);
        string? objection = await service.ReadAsync(bank => FormatGuard.FindObjection(bank, planner._format), cancel);
        string[] warnings = ListErrors.Lines(planner._warnings.Concat(list.Warnings));
        return new DepositListDto(
            DryRun: true, [.. planner._rows], planner._total.ToString("0.00", CultureInfo.InvariantCulture),
            [.. list.Notes], objection is null ? warnings : [.. warnings, objection]);
    }

    private static ListRow? Earlier(Dictionary<string, ListRow> seen, string form, ListRow row) =>
        seen.TryAdd(form, row) ? null : seen[form];

    private DepositPlanner Add(BankProcess bank, ListRow[] rows)
    {
        foreach (ListRow row in rows)
        {
            if ((row.Entry is { } entry ? Add(bank, row, entry) : row.Error) is { } error)
            {
                _errors.Add((row.Line, error));
            }
        }

        return this;
    }

    /// <summary>Returns an error message, or null.</summary>
    private string? Add(BankProcess bank, ListRow row, ListEntry entry)
    {
        (string key, string form) = (entry.Key, KeyForms.Similar(entry.Key));
        ListRow? twin = Earlier(_visible, KeyForms.Visible(key), row);
        ListRow? similar = Earlier(_similar, form, row);
        if (AccountLookup.Find(bank.Ledger, entry.Party, out ApiException? missing) is not { } account)
        {
            return row.Error ?? missing!.Message;
        }

        OperatorOrder.Deposit order = new(account.Id, entry.Amount, Bookkeeper.NewId(), entry.Memo, key)
        {
            ValueDate = entry.Date ?? _date,
        };
        DepositCheck check = DepositCheck.Of(bank, order, _earlier[form], _ => !_allowSimilar);
        _total += entry.Amount.Minor / 100m;
        _rows.Add(new DepositRowDto(
            row.Line, account.Id, account.Name, entry.Amount.ToString(), key, entry.Memo,
            order.ValueDate?.ToString("O", CultureInfo.InvariantCulture),
            check.Repeats is null ? RowStates.Ready : RowStates.DepositedBefore, check.Repeats?.Block));
        if (check.Repeats is null)
        {
            _format = Math.Max(_format, order.Format);
            string? resembled = _earlier[form].FirstOrDefault() is { } first ? $"'{first.PaymentKey}'"
                : similar is null ? null : $"that of line {similar.Line}";
            Warn(row, row.Warning);
            Warn(row, resembled is null || _allowSimilar
                ? null
                : $"the key '{key}' resembles {resembled}, but counts as a different key.");
        }

        return twin?.Entry?.Key == key ? $"the key {key} repeats that of line {twin.Line}."
            : check.Repeats is not null ? null
            : twin is not null
                ? $"the key '{key}' repeats that of line {twin.Line}, apart from invisible or lookalike characters."
            : row.Error ?? check.Refusal?.Message;
    }

    private void Warn(ListRow row, string? warning)
    {
        if (warning is not null)
        {
            _warnings.Add((row.Line, warning));
        }
    }
}
