using System.Text.RegularExpressions;
using Blockchain.Client.Application;
using Blockchain.Host.Terminal;

namespace Blockchain.Client.Csv;

/// <summary>Turns the data rows of one file into orders, and detects rows that saving or typing has damaged.</summary>
internal sealed partial class RowReader(ListHeader header)
{
    private const string FormatAsText = "Format the key column as text and enter the original keys.";
    private readonly HashSet<int> _splitLines = [];
    private (string Sign, int Line)? _currency;
    private bool _hasTextAfterAmount;

    public BatchRow Read(CsvRecord record)
    {
        CellAmount amount = CellAmount.Of(record[header.Amount]);
        if ((CheckShape(record) ?? CheckAmount(record, amount)) is { } error)
        {
            return new BatchRow(record.Line, null, error);
        }

        string key = record[header.Key];
        if (!TransferOrder.TryCreate(
            record[header.To].Trim(), amount.Plain, record[header.Memo], key, out var order, out var rejection))
        {
            return new BatchRow(record.Line, null, rejection.Message);
        }

        (string? splitError, string? splitWarning) = CheckSplitAmount(record);
        _hasTextAfterAmount |= record[header.Amount + 1].Any(char.IsLetter) && splitWarning is null;
        if (splitWarning is not null)
        {
            _splitLines.Add(record.Line);
        }

        string? keyError = MangledKey().IsMatch(key)
            ? $"the key {key} was rewritten by a spreadsheet. {FormatAsText}"
            : null;
        string? keyWarning = DateKey().IsMatch(key) || KeyForms.Truncated(key) == key
            ? $"the key {key} may be a spreadsheet's date or rounded number, and not the key that was typed."
            : null;
        string from = record[header.From].Trim();
        return new BatchRow(
            record.Line, order, splitError ?? keyError, splitWarning ?? keyWarning, from.Length == 0 ? null : from);
    }

    /// <summary>Once all rows are read: a possibly split amount is an error if other rows show that the next column
    /// does not hold numbers.</summary>
    public BatchRow Review(BatchRow row) =>
        _hasTextAfterAmount && _splitLines.Contains(row.Line) ? row with { Error = row.Warning } : row;

    /// <summary>How many lines of a record have a payee, an amount and a key when read on their own.</summary>
    public int CountTransferLines(CsvRecord record) =>
        record.Raw.Split('\n').Count(line => IsTransfer(line) || IsTransfer(line.Replace("\"", null)));

    private bool IsTransfer(string line) => CsvRecords.Read(line, header.Delimiter)
        .Any(record => TransferOrder.TryCreate(
            record[header.To].Trim(), CellAmount.Of(record[header.Amount]).Plain, string.Empty, record[header.Key],
            out _, out _));

    private string? CheckShape(CsvRecord record)
    {
        if (record.HasBadQuote)
        {
            return "a quote is unclosed or misplaced. Put the whole cell in quotes, and double any quote inside it.";
        }

        for (int column = 0; column < record.Cells.Length; column++)
        {
            if (!header.IsNamed(column) && !string.IsNullOrWhiteSpace(record[column]))
            {
                return $"the row has more cells than headings: '{Rejection.Excerpt(record[column])}' in column "
                    + $"{column + 1} has no heading. Quote cells that contain the delimiter, or name the column.";
            }
        }

        // Two ditto marks in an ignored column form one valid quoted cell around the rows between them.
        return record.Raw.AsSpan().TrimEnd().Contains('\n') && CountTransferLines(record) > 1
                ? "a quoted cell runs over the transfers below it. Remove the stray quotes."
            : header.IsRepeatedBy(record) ? "the headings are repeated. Remove this row."
            : string.IsNullOrWhiteSpace(record[header.Key])
                ? "the row has no key. Each needs a unique one, such as an invoice number. Remove any totals row."
            : null;
    }

    private string? CheckAmount(CsvRecord record, CellAmount amount)
    {
        if (amount.IsAmbiguous)
        {
            return $"the amount {record[header.Amount]} is ambiguous: the separator could mark thousands or "
                + "decimals. Write it with two decimals, such as 1200.00 or 1.20.";
        }

        string currency = record[header.Currency].Trim() is { Length: > 0 } named
            ? Rejection.Excerpt(named.ToUpperInvariant())
            : amount.Currency;
        if (currency.Length == 0)
        {
            return null;
        }

        (string sign, int line) = _currency ??= (currency, record.Line);
        return sign == currency
            ? null
            : $"the amount is in {currency}, but line {line} is in {sign}. A ledger has one currency.";
    }

    /// <summary>An unquoted comma in an amount shifts the later cells right. The row still fits the headings if its
    /// last column was empty.</summary>
    private (string? Error, string? Warning) CheckSplitAmount(CsvRecord record)
    {
        (string amount, string next) = (record[header.Amount], record[header.Amount + 1]);
        bool validIfJoined = (header.Key < header.Amount || record[header.Key + 1].Length > 0)
            && (header.To < header.Amount || record[header.To + 1].Length > 0);
        if (header.Delimiter != ',' || !validIfJoined || next is not [>= '0' and <= '9', ..])
        {
            return default;
        }

        string joined = $"{amount},{next}";
        if (!record.Raw.Contains(joined, StringComparison.Ordinal) || !SplitAmount().IsMatch(joined))
        {
            return default;
        }

        string message = $"the amount {amount} and the next cell {next} read like the single amount {joined}. "
            + "Write the amount with a decimal point and no comma.";
        bool isLikely = next.Contains('.') || next is "00" or "000" || record.Cells.Length > header.Record.Cells.Length;
        return isLikely ? (message, null) : (null, message);
    }

    [GeneratedRegex(@"^[^0-9.,]*([0-9]+,[0-9]{1,2}|[0-9]{1,3},[0-9]{3}(\.[0-9]{1,2})?)\s*(\p{Sc}|[A-Z]{3})?\z")]
    private static partial Regex SplitAmount();

    [GeneratedRegex(@"^([0-9]([.,][0-9]+)?[eE]\+[0-9]+|#{2,}|#[A-Z/0]+[?!]|#N/A|Err:[0-9]{3})\z")]
    private static partial Regex MangledKey();

    [GeneratedRegex(@"^(([0-9]{1,2}-)?(Jan|Feb|Mar|Apr|May|Jun|Jul|Aug|Sep|Oct|Nov|Dec)(?(1)(-[0-9]{2})?|-[0-9]{2})"
        + @"|[0-9]{1,2}[/.][0-9]{1,2}[/.][0-9]{2,4})\z")]
    private static partial Regex DateKey();
}
