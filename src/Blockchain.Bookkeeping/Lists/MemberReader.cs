using System.Text;
using Blockchain.Core.Ledger;
using Blockchain.Infrastructure.Text;

namespace Blockchain.Bookkeeping.Lists;

/// <summary>Turns the data rows of one file into members, and detects rows that saving or typing has damaged.</summary>
/// <param name="isEscaped">Whether display names are written as in a closing list.</param>
internal sealed class MemberReader(ListHeader header, bool isEscaped)
{
    private readonly Dictionary<string, int> _lines = new(StringComparer.OrdinalIgnoreCase);
    private readonly Dictionary<string, MemberRow> _people = [];
    private readonly int[] _amounts = [header.Amount, header.At("limit")];
    private (string Sign, int Line)? _currency;

    public string NameOf(CsvRecord record) => Trimmed(record[header.Party]);

    public string AccountOf(CsvRecord record) => header.IsFullName ? Plain(NameOf(record)) : NameOf(record);

    public string DisplayNameOf(CsvRecord record) => isEscaped
        ? ClosingTitle.Unescape(record[header.At("display name")])
        : Trimmed(record[header.At("display name")]);

    /// <summary>Returns an error message, or null.</summary>
    public string? Read(CsvRecord record, out MemberRow member)
    {
        (string name, string displayName) = (AccountOf(record), DisplayNameOf(record));
        displayName = header.IsFullName && displayName is "" ? NameOf(record) : displayName;
        string?[] errors =
        [
            CheckShape(record),
            ClientName.IsFree(name) ? null : RefuseName(NameOf(record)),
            _lines.TryAdd(name, record.Line) ? null : $"the name {name} repeats that of line {_lines[name]}.",
            displayName.Length == 0 ? null : FieldText.CheckDisplayName(displayName),
            MemberCells.ReadBalance(record[header.Amount], out Money balance),
            MemberCells.ReadLimit(record[header.At("limit")], out Money limit),
            .. _amounts.Select(column => CheckCurrency(record, column)),
            MemberCells.ReadGuardians(Trimmed(record[header.At("guardians")]), out int threshold, out string[] names),
            MemberCells.ReadAllowance(Trimmed(record[header.At("allowance")]), out var allowance),
        ];
        balance = header.IsDebt ? new Money(-balance.Minor) : balance;
        member = new MemberRow(record.Line, name, displayName, balance, limit, threshold, names, allowance);
        return errors.OfType<string>().FirstOrDefault();
    }

    /// <summary>Whether a line above the headings would be a member with an amount if it were below them.</summary>
    public bool IsMember(CsvRecord record) => ClientName.IsFree(AccountOf(record))
        && _amounts.Any(column => record[column].Any(char.IsAsciiDigit)
            && MemberCells.Signed(record[column]).Amount.Value is not null);

    /// <summary>A question if an earlier row has the same display name.</summary>
    public string? CheckSamePerson(MemberRow member)
    {
        string form = ListHeader.Fold(member.DisplayName);
        return form.Length == 0 || _people.TryAdd(form, member)
            ? null
            : $"{member.Name} and {_people[form].Name} on line {_people[form].Line} have the same display name, "
                + $"'{FieldText.Excerpt(member.DisplayName)}'. If they are one person, remove a row.";
    }

    /// <summary>A question about <c>1,200.00</c>: a balance without decimals, before a limit with them.</summary>
    public string? CheckThousands(CsvRecord record)
    {
        (string balance, string limit) = (record[header.Amount], record[header.Amount + 1]);
        return header.At("limit") == header.Amount + 1 && limit.Contains('.') && MemberCells.ValueOf(balance) != 0
            && RowReader.MayBeSplit(header, record, header.Amount)
                ? $"the balance {balance} and the limit {limit} read like the single amount {balance},{limit}. Write "
                    + "the balance with a decimal point and no comma."
                : null;
    }

    /// <returns>Empty if a letter has no plain form.</returns>
    private static string Plain(string name)
    {
        string latin = string.Concat(ListHeader.Fold(name).Select(c => c switch
        {
            'ß' => "ss",
            'æ' => "ae",
            'œ' => "oe",
            'þ' => "th",
            'ø' => "o",
            'ł' => "l",
            'ı' => "i",
            'đ' or 'ð' => "d",
            _ => char.IsLetterOrDigit(c) ? $"{c}" : c is ' ' or '-' ? " " : "",
        }));

        // Folding takes some Greek and Cyrillic letters for the Latin ones that they resemble.
        return Ascii.IsValid(latin) && !name.AsSpan().ContainsAnyInRange('\u0370', '\u052f')
            ? string.Join('-', latin.Split(' ', StringSplitOptions.RemoveEmptyEntries))
            : "";
    }

    private string RefuseName(string name) => name.Length == 0 ? "the row has no name."
        : $"'{FieldText.Excerpt(name)}' cannot be an account name" + (
            !name.Contains(' ') && Ascii.IsValid(name) ? $": {ClientName.Rule}."
            : ClientName.IsFree(Plain(name))
                ? $". To name the account {Plain(name)}, {header.Terms.FullName(header.ReferenceTo(header.Party))}."
            : ". Put it in a column 'display name', and a name without spaces or accents in 'name'.");

    private static string Trimmed(string cell) => cell.Trim().Trim('\u200b', '\ufeff');

    /// <summary>Checks that a record is one row, whose cells are under their headings.</summary>
    public string? CheckShape(CsvRecord record) => header.CheckCells(record)
        ?? (record.Cells.SequenceEqual(header.Record.Cells, StringComparer.OrdinalIgnoreCase)
                ? "the headings are repeated. Remove this row."
            : SwallowsRows(record) ? "a quoted cell runs over the members below it. Remove the stray quotes."
            : _amounts.Select(column => CheckSplitAmount(record, column)).OfType<string>().FirstOrDefault());

    // Two ditto marks form one valid quoted cell around the rows between them.
    private bool SwallowsRows(CsvRecord record) => record.Raw.TrimEnd().Split('\n')
        .Count(line => line.AsSpan().Count(header.Delimiter) >= header.Width - 1) > 1;

    // An unquoted comma in an amount shifts the later cells right, and they may all still be valid.
    private string? CheckSplitAmount(CsvRecord record, int column)
    {
        (string amount, string next) = (record[column], record[column + 1]);
        bool isShifted = record.Cells.Length > header.Record.Cells.Length || next is ['0', >= '0' and <= '9', ..];
        return column >= 0 && isShifted && RowReader.MayBeSplit(header, record, column)
            ? $"the amount {amount} and the next cell {next} read like the single amount {amount},{next}. Write the "
                + "amount with a decimal point and no comma."
            : null;
    }

    private string? CheckCurrency(CsvRecord record, int column)
    {
        if (Currencies.Of(MemberCells.Signed(record[column]).Amount.Currency) is not { } currency)
        {
            return null;
        }

        (string sign, int line) = _currency ??= (currency, record.Line);
        return Currencies.Agree(sign, currency)
            ? null
            : $"the amount is in {currency}, but line {line} is in {sign}. A ledger has one currency.";
    }
}
