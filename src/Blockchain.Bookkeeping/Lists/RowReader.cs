using System.Text.RegularExpressions;
using Blockchain.Core.Ledger;
using Blockchain.Infrastructure.Text;

namespace Blockchain.Bookkeeping.Lists;

/// <summary>Turns the data rows of one file into entries, and detects rows that saving or typing has damaged.</summary>
/// <param name="records">All rows that are not totals, whether or not a filter keeps them.</param>
public sealed partial class RowReader(ListHeader header, ListLedger ledger, List<CsvRecord> records)
{
    private const string FormatAsText = "Format the key column as text and enter the original keys.";
    private readonly Dictionary<int, string> _splitLines = [];
    private readonly Dictionary<int, string> _keys = DerivedKeys.Assign(header, records, ledger);
    private readonly DateStyle _dates = CellDate.StyleOf(
        header.Options.DateOrder, records.Select(record => record[header.Date])) with
    {
        IsFromPage = header.Options.IsFromPage,
    };

    private readonly bool _expectsNames = ListHeader.Fold(header.Record[header.Party]) != header.Layout.Required[0];

    // Beside the names of accounts, numbers are account numbers too.
    private readonly bool _hasOnlyNumbers = header.IsChosen(header.Party) && records
        .Select(record => record[header.Party].Trim())
        .All(cell => ListLedger.IsNumber(cell) || ledger.NameOf(cell) is null);

    private readonly bool _isNumberHeading = NumberHeading().IsMatch(ListHeader.Fold(header.Record[header.Party]));

    private (string Sign, int Line)? _currency;
    private bool _hasTextAfterAmount;

    /// <summary>The derived key of each line that has one.</summary>
    public Dictionary<int, string> Keys => _keys;

    public ListRow Read(CsvRecord record)
    {
        CellAmount amount = header.AmountOf(record);
        if ((CheckShape(record) ?? CheckAmount(record, amount)) is { } error)
        {
            return new ListRow(record.Line, null, error);
        }

        string party = record[header.Party].Trim();
        string key = _keys.GetValueOrDefault(record.Line) ?? record[header.Key];
        string memo = JoinLines(record[header.Memo]);
        string? dateError = CellDate.Parse(record[header.Date], _dates, out DateOnly? date);
        if ((CheckFields(record, memo, out Money money) ?? dateError) is { } invalid)
        {
            return new ListRow(record.Line, null, invalid);
        }

        (string? splitError, string? splitQuestion) = CheckSplitAmount(record);
        _hasTextAfterAmount |= record[header.Amount + 1].Any(char.IsLetter) && splitQuestion is null;
        if (splitQuestion is not null)
        {
            _splitLines.Add(record.Line, splitQuestion);
        }

        string? keyError = IsMangled(key)
            ? $"the key {key} was rewritten by a spreadsheet. {FormatAsText}"
            : null;
        string? keyNote = DateKey().IsMatch(key) || KeyForms.Truncated(key) == key
            ? $"the key {key} may be a spreadsheet's date or rounded number, and not the key that was typed."
            : null;
        string? displayed = ledger.Displaying(party).FirstOrDefault();
        ListEntry entry = new(displayed ?? party, money, memo, key)
        {
            Own = record[header.Own].Trim() is { Length: > 0 } own ? own : null,
            Date = date,
            DisplayName = displayed is null ? null : party,
        };
        (string? numberQuestion, string? numberNote) = CheckNumber(record, party);
        string? memoNote =
            memo == record[header.Memo] ? null : "each line break or tab in the memo was replaced with a space.";
        return new ListRow(record.Line, entry, splitError ?? keyError, Join(splitQuestion, numberQuestion))
        {
            Note = Join(keyNote, Join(memoNote, numberNote)),
        };
    }

    public DateOnly? DateOf(CsvRecord record) =>
        CellDate.Parse(record[header.Date], _dates, out DateOnly? date) is null ? date : null;

    /// <summary>The amount that each derived key stands for.</summary>
    public Dictionary<string, decimal?> AmountsByKey() => records.Where(record => _keys.ContainsKey(record.Line))
        .ToDictionary(record => _keys[record.Line], record => header.AmountOf(record).Value);

    /// <summary>Whether a row is intact, and its amount is zero or empty.</summary>
    public bool HasNothingToPay(CsvRecord record) => record.Cells.Length > header.Amount
        && !record[header.Amount].AsSpan().ContainsAnyInRange('1', '9')
        && MemberCells.ValueOf(record[header.Amount]) == 0 && CheckCells(record) is null
        && (CheckSplitAmount(record) == default || MemberCells.ValueOf(record[header.Amount + 1]) == 0);

    /// <summary>Whether the cells of a row may be under the wrong headings.</summary>
    public bool IsDamaged(CsvRecord record) => (CheckCells(record) ?? CheckSplitAmount(record).Error) is not null;

    /// <summary>Once all rows are read: a possibly split amount is an error if other rows show that the next column
    /// does not hold numbers.</summary>
    public ListRow Review(ListRow row) =>
        _hasTextAfterAmount && _splitLines.TryGetValue(row.Line, out string? split) ? row with { Error = split } : row;

    /// <summary>How many lines of a record have a payee, an amount and a key when read on their own.</summary>
    public int CountTransferLines(CsvRecord record) =>
        record.Raw.Split('\n').Count(line => IsTransfer(line) || IsTransfer(line.Replace("\"", null)));

    /// <summary>Checks that a record is one row, whose cells all have headings.</summary>
    public string? CheckCells(CsvRecord record)
    {
        if (header.CheckCells(record) is { } error)
        {
            return error;
        }

        // Two ditto marks form one valid quoted cell around the rows between them.
        return record.Raw.AsSpan().TrimEnd().Contains('\n')
            && (CountTransferLines(record) > 1 || HoldsPartOfRow(record[header.Memo]))
                ? "a quoted cell runs over the transfers below it. Remove the stray quotes."
                : null;
    }

    /// <summary>Whether a cell and the next could be one amount with an unquoted comma.</summary>
    public static bool MayBeSplit(ListHeader header, CsvRecord record, int column) =>
        header.Delimiter == ',' && record[column + 1] is [>= '0' and <= '9', ..]
            && $"{record[column]},{record[column + 1]}" is var joined
            && record.Raw.Contains(joined, StringComparison.Ordinal) && SplitAmount().IsMatch(joined);

    public static string JoinLines(string memo) => Breaks().IsMatch(memo)
        ? string.Join(' ', Breaks().Split(memo).Select(part => part.Trim(' ')).Where(part => part != ""))
        : memo;

    /// <summary>Whether a spreadsheet has rounded or replaced a long number.</summary>
    public static bool IsMangled(string cell) => MangledKey().IsMatch(cell);

    public static string? Join(string? first, string? second) =>
        first is null || second is null ? first ?? second : $"{first} Also, {second}";

    private string? CheckFields(CsvRecord record, string memo, out Money amount)
    {
        string? amountError = FieldText.ParseAmount(header.AmountOf(record).Plain, out amount);
        return CheckParty(record[header.Party].Trim()) ?? amountError ?? FieldText.CheckMemo(memo)
            ?? (header.Key < 0 ? null : FieldText.CheckKey(record[header.Key]));
    }

    // A row with its own key leaves an unknown name to the ledger, which may know more about that key.
    private string? CheckParty(string party) => ledger.NameOf(party) is not null
        || (header.Key >= 0 && FieldText.CheckAccount(party) is null && ledger.Displaying(party) is [])
            ? null
            : ledger.Explain(party);

    // A group's own member numbers are not account numbers.
    private (string? Question, string? Note) CheckNumber(CsvRecord record, string party)
    {
        if (!_expectsNames || !ListLedger.IsNumber(party) || ledger.NameOf(party) is not { } name)
        {
            return default;
        }

        string[] cells =
            [.. record.Cells.Where((cell, at) => header.RoleOf(at) is null && !ListLedger.IsNumber(cell))];
        string[] displayed = [.. cells.SelectMany(ledger.Displaying)];
        string?[] named = _hasOnlyNumbers ? [.. cells.Select(ledger.NameOf)] : [];
        string fact = $"account {FieldText.Excerpt(party)} is {name}";
        if (displayed.Contains(name) || (displayed is [] && named.Contains(name)))
        {
            return default;
        }

        if (displayed is [var other, ..])
        {
            return ($"{fact}, but the row has the display name of {other}.", null);
        }

        if (!_hasOnlyNumbers)
        {
            return default;
        }

        string? rival = named.OfType<string>().FirstOrDefault();
        string text = $"{fact}{rival?.Insert(0, ", but the row names ")}. If the numbers under "
            + $"{header.Quoted(header.Party)} are not account numbers, choose a column of names.";
        return _isNumberHeading && rival is null ? (null, text) : (text, null);
    }

    private bool IsTransfer(string line) => CsvRecords.Read(line, header.Delimiter)
        .Any(record => CheckFields(record, string.Empty, out _) is null);

    // A swallowed row may be invalid itself, so a delimited number is evidence enough.
    private bool HoldsPartOfRow(string memo) => memo.Contains('\n') && memo.Split('\n').Any(line =>
        line.Split(header.Delimiter) is { Length: > 1 } cells
            && (cells.Any(cell => CellAmount.Of(cell.Trim('"')).Value is not null)
                || (cells.Length > 2 && cells.Skip(1).Any(cell => cell is [>= '0' and <= '9', ..]))));

    private string? CheckShape(CsvRecord record)
    {
        if (CheckCells(record) is { } error)
        {
            return error;
        }

        if (header.IsRepeatedBy(record))
        {
            return "the headings are repeated. Remove this row.";
        }

        if (record.Cells.Length <= Math.Max(header.Party, header.Amount)
            && ledger.NameOf(record[header.Party].Trim()) is null)
        {
            return $"the row ends after {record.Cells.Length} of {header.Width} columns. If it is a title or a "
                + "comment, remove it.";
        }

        return header.Key >= 0 && string.IsNullOrWhiteSpace(record[header.Key])
            ? "the row has no key. Each needs a unique one, such as an invoice number."
            : null;
    }

    private string? CheckAmount(CsvRecord record, CellAmount amount)
    {
        if (amount.IsAmbiguous)
        {
            return $"the amount {record[header.Amount]} is ambiguous: the separator could mark thousands or "
                + "decimals. Write it with two decimals, such as 1200.00 or 1.20.";
        }

        if (amount.Value is null && MemberCells.ValueOf(record[header.Amount]) < 0)
        {
            return $"{FieldText.Excerpt(record[header.Amount])} is refused: the amount is negative. Remove the row, "
                + "subtract it from another row of that account, or use only the positive amounts "
                + $"({header.Terms.Positive}) or only the negative ones, without their sign ({header.Terms.Negative}).";
        }

        if (amount.Value == 0 && CheckSplitAmount(record) is var (likely, maybe) && (likely ?? maybe) is { } split)
        {
            return split;
        }

        if (Currencies.Of(amount.Currency) is not { } currency)
        {
            return null;
        }

        (string sign, int line) = _currency ??= (currency, record.Line);
        return Currencies.Agree(sign, currency)
            ? null
            : $"the amount is in {currency}, but line {line} is in {sign}. A ledger has one currency.";
    }

    /// <summary>An unquoted comma in an amount shifts the later cells right. The row still fits the headings if its
    /// last column was empty.</summary>
    private (string? Error, string? Question) CheckSplitAmount(CsvRecord record)
    {
        (string amount, string next) = (record[header.Amount], record[header.Amount + 1]);
        bool validIfJoined = (header.Key < header.Amount || record[header.Key + 1].Length > 0)
            && (header.Party < header.Amount || record[header.Party + 1].Length > 0);
        if (!validIfJoined || !MayBeSplit(header, record, header.Amount))
        {
            return default;
        }

        string message = $"the amount {amount} and the next cell {next} read like the single amount {amount},{next}. "
            + "Write the amount with a decimal point and no comma.";
        bool isLikely = next.Contains('.') || next is "00" or "000" || record.Cells.Length > header.Record.Cells.Length;

        // Whoever filters on the next column says which values it has.
        return isLikely ? (message, null) : (null, header.Conditions.Contains(header.Amount + 1) ? null : message);
    }

    [GeneratedRegex(@"^(account|acct\.?)[ _-]?(numbers?|no\.?|nr\.?|id|#)\z")]
    private static partial Regex NumberHeading();

    [GeneratedRegex(@"[\n\t\v\u0085\u2028\u2029]")]
    private static partial Regex Breaks();

    [GeneratedRegex(@"^[^0-9.,]*([0-9]+,[0-9]{1,2}|[0-9]{1,3},[0-9]{3}(\.[0-9]{1,2})?)\s*(\p{Sc}|[A-Z]{3})?\z")]
    private static partial Regex SplitAmount();

    [GeneratedRegex(@"^([0-9]([.,][0-9]+)?[eE]\+[0-9]+|#{2,}|#[A-Z/0]+[?!]|#N/A|Err:[0-9]{3})\z")]
    private static partial Regex MangledKey();

    [GeneratedRegex(@"^(([0-9]{1,2}-)?(Jan|Feb|Mar|Apr|May|Jun|Jul|Aug|Sep|Oct|Nov|Dec)(?(1)(-[0-9]{2})?|-[0-9]{2})"
        + @"|[0-9]{1,2}[/.][0-9]{1,2}[/.][0-9]{2,4})\z")]
    private static partial Regex DateKey();
}
