using Blockchain.Bank.Admin;
using Blockchain.Bank.Treasurer.Sheets;
using Blockchain.Bookkeeping.Lists;
using Blockchain.Core;
using Blockchain.Core.Bytes;
using Blockchain.Core.Ledger;
using Blockchain.Infrastructure.Text;
using static System.FormattableString;

namespace Blockchain.Bank.Treasurer.Downloads;

/// <summary>The amounts of a download, read in its format. It knows nothing of the ledger.</summary>
internal sealed class DownloadFile
{
    private const int MaxCellsLength = 600;

    private readonly ListHeader _header;
    private readonly string _headings;
    private readonly DateStyle _dates;
    private readonly DateOnly _today;
    private readonly int _width;
    private readonly int _outgoing;
    private readonly (int Column, string Value)? _credit;
    private readonly (int Line, string Text)? _cut;
    private readonly Dictionary<string, int> _counts = [];
    private readonly List<CsvRecord> _skipped = [];
    private readonly List<CsvRecord> _incoming = [];
    private string? _currency;
    private bool _isQuoteOpen;

    /// <exception cref="InvalidDataException">The file as a whole is unusable.</exception>
    public DownloadFile(UploadedSheet sheet, DateOnly today)
    {
        (_header, _headings, _today) = (sheet.Header, sheet.Headings, today);
        CsvRecord[] records = sheet.Records;
        if (records.Length > Limits.PendingTransfers)
        {
            throw new InvalidDataException(
                $"it has more than {Limits.PendingTransfers:N0} rows. Download a shorter period.");
        }

        _outgoing = sheet.Find(sheet.Choices.Outgoing);
        _credit = sheet.Choices.Credit is { } mark ? (sheet.Find(mark.Heading), ListHeader.Fold(mark.Value)) : null;
        _width = records.CountBy(row => row.Cells.Length).Append(new(0, 0)).MaxBy(each => (each.Value, -each.Key)).Key;
        _dates = CellDate.StyleOf(sheet.Choices.DateOrder, records.Select(row => row[_header.Date])) with
        {
            IsFromPage = true,
        };
        _cut = records is [.., var last] && CutRow.Check(_header, [.. records]) is { } cut ? (last.Line, cut) : null;
        Choices = Complete(sheet.Choices, records);
        RequireHeadings(sheet.Titles);
        Lines = [.. records.SelectMany(Read)];
        Warnings.AddRange(DownloadSums.Check(Lines, _skipped.Select(row => (row.Line, AmountsOf(row).Amounts))));
        Questions.AddRange(DownloadColumns.FindQuestions(
            _header, records, _incoming, _outgoing >= 0 || _credit is not null || Lines.Any(line => line.Amount < 0)));
        Notes =
        [
            .. new[]
            {
                RowFilter.Note("ignored lines above the headings", sheet.Titles),
                RowFilter.Note("ignored totals, and lines with neither a date nor an amount", _skipped),
            }.OfType<string>(),
        ];
    }

    /// <summary>The treasurer's choices, and what the file shows about those that were left open.</summary>
    public ColumnChoices Choices { get; }

    public DownloadLine[] Lines { get; }

    /// <summary>About the format. With any, the lines may be misread.</summary>
    public List<string> Questions { get; } = [];

    public string[] Notes { get; }

    /// <summary>The signs that amounts are misread or missing.</summary>
    public List<string> Warnings { get; } = [];

    private static bool HasDigits(string cell) => cell.AsSpan().ContainsAnyInRange('0', '9');

    private static bool HasOddQuotes(CsvRecord record) => record.Raw.Count('"') % 2 == 1;

    private ColumnChoices Complete(ColumnChoices choices, CsvRecord[] records)
    {
        IEnumerable<string> amounts = records.SelectMany(row => new[] { row[_header.Amount], row[_outgoing] });
        int[] all =
        [
            .. from row in records
               where HasDigits(row[_header.Date])
               let cell = _outgoing >= 0 ? row[_outgoing] : LacksCredit(row) ? row[_header.Amount] : ""
               select Math.Sign(MemberCells.ValueOf(cell) ?? 0),
        ];
        int signs = all.Sum();
        if ((choices.OutSign, signs) is ("+", < 0) or ("-", > 0))
        {
            Warnings.Add("most amounts of money out are read as money in. Check \"Sign of money out\" under Columns.");
        }

        // Where money out has a minus sign, the other rows are money in, however they are marked.
        if (choices.OutSign is null && _outgoing < 0 && all.Contains(1) && all.Contains(-1))
        {
            Questions.Add("Choose the \"Sign of money out\".");
        }

        if ((choices.DateOrder, _dates.IsDayFirst) is ("dmy", false) or ("mdy", true))
        {
            Questions.Add("The dates of this file have another order. Correct \"Order of dates\".");
        }

        return choices with
        {
            DateOrder = choices.DateOrder ?? _dates.IsDayFirst switch { true => "dmy", false => "mdy", null => null },
            DecimalMark = choices.DecimalMark ?? DecimalMarks.ShownBy(amounts),
            OutSign = choices.OutSign ?? signs switch { > 0 => "+", < 0 => "-", 0 => null },
        };
    }

    private void RequireHeadings(CsvRecord[] titles)
    {
        if (titles.Append(_header.Record).FirstOrDefault(IsPayment) is { } payment)
        {
            throw new InvalidDataException(
                $"line {payment.Line} is a payment, so the headings cannot be on line {_header.Line}. Correct "
                    + "\"Line of the headings\", or check \"The file has no heading row\".");
        }

        bool IsPayment(CsvRecord row) => row.Cells.Length == _width && row[_header.Party] is not ""
            && CellDate.IsDate(row[_header.Date]) && HeaderSearch.IsAmount(row[_header.Amount]);
    }

    private IEnumerable<DownloadLine> Read(CsvRecord record)
    {
        string day = record[_header.Date];
        bool hasAmount = HasDigits(record[_header.Amount]) || HasDigits(record[_outgoing]);
        if (!CellDate.IsDate(day) && CheckShape(record) is null && (hasAmount
            ? !HasDigits(day) && record.Cells.Any(TotalRows.IsLabel)
            : !record.Cells.Any(CellDate.IsDate)))
        {
            _skipped.Add(record);
            return [];
        }

        string? dateError = CellDate.Parse(day, _dates, out DateOnly? date);
        (decimal[] amounts, string? amountError) = AmountsOf(record);
        string payer = ListHeader.OneLine(record[_header.Party]);
        IGrouping<int, string>? filter = _header.Conditions.FirstOrDefault(values =>
            !values.Contains(ListHeader.Fold(record[values.Key])) && !IsDebit(record, values));
        string? shapeError = CheckShape(record);
        DownloadLine line = new(
            record.Line, date, null, RowReader.IsMangled(payer) ? "" : payer, MemoOf(record), CellsOf(record))
        {
            Filtered = filter is null || shapeError is not null ? null : ListHeader.OneLine(record[filter.Key]),
            Problem = shapeError ?? amountError ?? dateError ?? DepositCheck.CheckDate(date, _today)
                ?? (date is null ? "this row has no date." : null),
            Doubt = record.Line == _cut?.Line ? _cut.Value.Text : FindDoubt(record, amounts),
            FormerId = FormerIdOf(record, payer, date),
        };
        _isQuoteOpen = HasOddQuotes(record);
        if (shapeError is null && filter is null && dateError is not null && Choices.DateOrder is null
            && Questions is [] && CellDate.FittingOrders(day) is not [])
        {
            Questions.Add($"Choose the \"Order of dates\" for {FieldText.Excerpt(day)}.");
        }

        if (line.Filtered is null && amounts is [> 0, ..])
        {
            _incoming.Add(record);
        }

        // Format 1 has no decisions about a payment's fee.
        return
        [
            .. amounts.Cast<decimal?>().DefaultIfEmpty()
                .Select((amount, at) => Identify(at == 0 ? line : line with { FormerId = "" }, amount, record)),
        ];
    }

    // A bank may leave the quotes inside a cell undoubled. The cells are still right if there are as many as usual.
    private string? CheckShape(CsvRecord record) =>
        record.Raw.TrimEnd().Split('\n') is { Length: > 1 } lines
            && lines.Count(line => line.Count(_header.Delimiter) >= _width - 1) > 1
            ? $"a stray quote joins this row with the {RowFilter.Count(lines.Length - 1)} below it."
        : record.Cells.Length > Math.Max(_width, _header.Record.Cells.Length)
            || (record.HasBadQuote && record.Cells.Length != _width)
            || (record.Cells.Length > _width && RowReader.MayBeSplit(_header, record, _header.Amount))
            ? $"this row has {record.Cells.Length} cells instead of {_width}, so they may be in the wrong columns."
        : null;

    private string? FindDoubt(CsvRecord record, decimal[] amounts) =>
        _isQuoteOpen && HasOddQuotes(record) ? "this row may be part of a quoted cell of the row above."
        : Choices.OutSign is "+" && _outgoing < 0 && LacksCredit(record) && amounts is [> 0]
            ? "this row is read as a refund, because of its minus sign. If it is money out, correct \"Sign of money "
                + "out\" under Columns."
        : FindSplitAmount(record);

    // An unquoted comma shifts the later cells, which still fit if the last was empty.
    private string? FindSplitAmount(CsvRecord record) => _header.Amount + 1 is var next
        && RowReader.MayBeSplit(_header, record, _header.Amount)
        && (next == _header.Memo || _header.Unused.Contains(next))
            ? $"the amount and the next cell read like the single amount {record[_header.Amount]},{record[next]}."
            : null;

    /// <returns>The money in and the money out, where there is any.</returns>
    private (decimal[] Amounts, string? Error) AmountsOf(CsvRecord record)
    {
        string? error = null;
        decimal main = Read(record[_header.Amount]), other = Read(record[_outgoing]);
        bool isDebit = _header.Conditions.Any(values => IsDebit(record, values))
            || (_outgoing >= 0 && LacksCredit(record));
        decimal[] signed = _outgoing >= 0 ? [main, Choices.OutSign is "-" ? other : -other]
            : Choices.OutSign is "+" && (_credit is null || LacksCredit(record)) ? [-main]
            : [main];
        IEnumerable<decimal> amounts = signed.Select(amount => isDebit ? -Math.Abs(amount) : amount);
        decimal[] sums = [.. new[] { amounts.Where(a => a > 0).Sum(), amounts.Where(a => a < 0).Sum() }.Except([0m])];
        return error is not null ? ([], error)
            : sums is [] ? ([], "this row has no amount. If another column has it, choose \"Money out\" for that.")
            : (sums, null);

        decimal Read(string cell)
        {
            cell = DecimalMarks.Resolve(cell, Choices.DecimalMark);
            if (Choices.DecimalMark is null && Questions is [] && DecimalMarks.IsAmbiguous(cell))
            {
                Questions.Add($"Choose the \"Decimal mark\" for {FieldText.Excerpt(cell)}.");
            }

            string? currency = Currencies.Of(MemberCells.Signed(cell).Amount.Currency);
            _currency ??= currency;
            if (MemberCells.ReadBalance(cell, out Money amount) is not null)
            {
                error ??= $"'{FieldText.Excerpt(cell)}' is not an amount.";
            }
            else if (currency is not null && !Currencies.Agree(_currency!, currency))
            {
                error ??= $"this amount is in {currency}, but an earlier one is in {_currency}.";
            }

            return MoneyBooks.ValueOf(amount);
        }
    }

    private bool LacksCredit(CsvRecord record) =>
        _credit is var (column, value) && ListHeader.Fold(record[column]) != value;

    // "Only: Credit" leaves the debits in the file, as money out.
    private static bool IsDebit(CsvRecord record, IGrouping<int, string> values) =>
        ColumnWords.Of(record[values.Key].Trim()).HasFlag(Sense.Outgoing)
        && !values.Contains(ListHeader.Fold(record[values.Key]));

    private DownloadLine Identify(DownloadLine line, decimal? amount, CsvRecord record)
    {
        IEnumerable<string> others = record.Cells
            .Where((cell, at) => cell is not "" && (line.Problem is not null
                || (at != _header.Date && at != _header.Amount && at != _outgoing)));
        line = line with { Amount = amount };
        return line with { Id = Number(RowIds.Of(line, _headings, others), '|') };
    }

    private string FormerIdOf(CsvRecord record, string payer, DateOnly? date) =>
        _header.AmountOf(record).Value is not > 0 || !RowFilter.Matches(_header, record) ? ""
        : Number(
            payer is not "" && date is not null
                ? Invariant($"{payer}\n{date:O}\n{_header.AmountOf(record).Value:0.00}")
                : string.Join('\t', record.Cells.Select(ListHeader.OneLine)),
            '\n');

    private string Number(string id, char separator) =>
        $"{id}{separator}{_counts[id] = _counts.GetValueOrDefault(id) + 1}";

    private string MemoOf(CsvRecord record) => string.Concat(
        Characters.Plain(RowReader.JoinLines(record[_header.Memo])).EnumerateRunes().Take(Limits.MemoCharacters));

    private static string CellsOf(CsvRecord record) =>
        string.Join(" · ", record.Cells.Select(ListHeader.OneLine).Where(cell => cell is not "")) is var text
        && text.Length <= MaxCellsLength ? text : $"{string.Concat(text.EnumerateRunes().Take(MaxCellsLength))}...";
}
