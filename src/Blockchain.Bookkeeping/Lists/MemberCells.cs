using System.Globalization;
using System.Text.RegularExpressions;
using Blockchain.Core;
using Blockchain.Core.Ledger;
using Blockchain.Infrastructure.Text;

namespace Blockchain.Bookkeeping.Lists;

/// <summary>Reads single cells of a <see cref="MemberList"/>. Each method returns an error message, or null.</summary>
public static partial class MemberCells
{
    /// <summary>Reads <c>12.50</c>, <c>-12.50</c>, <c>12.50-</c> and <c>(12.50)</c>. An empty cell or a dash is 0.
    /// </summary>
    public static string? ReadBalance(string cell, out Money balance)
    {
        (CellAmount amount, bool isNegative) = Signed(cell);
        string? error = ReadMagnitude("balance", cell, amount, out Money magnitude);
        balance = isNegative ? new Money(-magnitude.Minor) : magnitude;
        return error;
    }

    /// <summary>Reads a sum of balances like a balance. It may be larger than any one amount, but not blank.</summary>
    public static string? ReadTotal(string text, out Money total)
    {
        decimal? minor = text.Any(char.IsAsciiDigit) && !Signed(text).Amount.IsAmbiguous ? ValueOf(text) * 100 : null;
        bool isValid = minor is >= -Limits.IssuedMinor and <= Limits.IssuedMinor && minor % 1 == 0;
        total = new Money(isValid ? (long)minor.GetValueOrDefault() : 0);
        return isValid
            ? null
            : $"the total {FieldText.Excerpt(text)} is refused. Write it with two decimals, such as 1200.00 or -12.50.";
    }

    public static string? ReadLimit(string cell, out Money limit) =>
        ReadMagnitude("limit", cell, Signed(cell).Amount, out limit)
            ?? (Signed(cell).IsNegative && limit != Money.Zero
                ? $"the limit {FieldText.Excerpt(cell)} is negative. Write {limit} to let the balance fall to -{limit}."
                : null);

    /// <summary>Reads <c>2 ann bob carl</c>, <c>2 of ann, bob, carl</c>, or one name.</summary>
    public static string? ReadGuardians(string cell, out int threshold, out string[] names)
    {
        Match match = Threshold().Match(cell);
        names = IsNone(cell) ? [] : [.. Separators().Split(cell[match.Length..]).Where(name => name.Length > 0)];
        threshold = match.Success && names.Length > 0
            ? int.Parse(match.Groups["count"].ValueSpan, CultureInfo.InvariantCulture)
            : names.Length;
        return IsNone(cell) ? null
            : names.Length == 0 || !names.All(ClientName.IsValid) || names.Any(name => name.All(char.IsAsciiDigit))
                ? $"the guardians '{FieldText.Excerpt(cell)}' are not account names. Write how many must approve, "
                    + "then their names: 2 ann bob carl."
            : !match.Success && names.Length > 1
                ? $"say how many of the guardians must approve, as in: 2 {FieldText.Excerpt(string.Join(' ', names))}."
            : names.Length > Limits.Guardians ? $"there are {names.Length} guardians; the limit is {Limits.Guardians}."
            : names.CountBy(name => name, StringComparer.OrdinalIgnoreCase).FirstOrDefault(name => name.Value > 1).Key
                is { } twice ? $"the guardian {twice} is named twice."
            : threshold < 1 || threshold > names.Length
                ? $"{threshold} of {names.Length} guardians cannot approve. Write a number from 1 to {names.Length}."
            : null;
    }

    /// <summary>Reads <c>club 300</c> and <c>club: 300</c>.</summary>
    public static string? ReadAllowance(string cell, out (string Collector, Money Amount)? allowance)
    {
        allowance = null;
        if (IsNone(cell) || CellAmount.Of(cell).Value == 0)
        {
            return null;
        }

        if (Allowance().Match(cell) is not { Success: true } match || CellAmount.Of(cell).Value is not null)
        {
            return $"the allowance '{FieldText.Excerpt(cell)}' must say who may collect, then how much: club 300.";
        }

        string text = match.Groups["amount"].Value;
        string? error = ReadMagnitude("allowance", text, CellAmount.Of(text), out Money amount);
        allowance = amount == Money.Zero ? null : (match.Groups["collector"].Value, amount);
        return error;
    }

    /// <summary>A cell without its sign.</summary>
    public static (CellAmount Amount, bool IsNegative) Signed(string cell)
    {
        if (cell.Length > CellAmount.MaxLength)
        {
            return (CellAmount.Of(cell), false);
        }

        string text = KeyForms.Visible(cell);
        return Dash().IsMatch(text) ? (CellAmount.Of("0"), false)
            : Negative().Match(text) is { Success: true } match && !text.Contains('+')
                ? (CellAmount.Of(match.Result("${before}${after}")), true)
            : (CellAmount.Of(text), false);
    }

    /// <summary>A cell with its sign; null if it is not an amount.</summary>
    public static decimal? ValueOf(string cell)
    {
        (CellAmount amount, bool isNegative) = CellAmount.IsPlain(cell) ? (CellAmount.Of(cell), false) : Signed(cell);
        return amount.Value is < long.MaxValue and var value ? value * (isNegative ? -1 : 1) : null;
    }

    private static bool IsNone(string cell) => KeyForms.Visible(cell).ToLowerInvariant() is "" or "-" or "none";

    private static string? ReadMagnitude(string field, string cell, CellAmount amount, out Money money)
    {
        string? error = FieldText.ParseAmount(amount.Plain, out money, allowZero: true);
        return amount.IsAmbiguous
            ? $"the {field} {cell} is ambiguous: the separator could mark thousands or decimals. Write it with two "
                + "decimals, such as 1200.00 or 1.20."
            : amount.Value is null
                ? $"the {field} '{FieldText.Excerpt(cell)}' is not an amount. Write it like 1200.00."
            : error is null ? null
            : $"the {field} {error}";
    }

    [GeneratedRegex(@"^\p{Sc}? ?-{0,2} ?\p{Sc}?\z")]
    private static partial Regex Dash();

    // The minus sign may stand on either side of the number, and of its currency.
    [GeneratedRegex(
        @"^(?<before>[^0-9.,(-]*)(-(?<after>[^-]+)|\((?<after>[^()]+)\))\z|^(?<before>[^-]*[0-9] ?[^-.,]*)-"
            + @"(?<after>[^0-9-]*)\z|^\((?<before>[^()]+)\)(?<after>[^0-9]*)\z")]
    private static partial Regex Negative();

    [GeneratedRegex(@"^(?<count>[0-9]{1,3})(\s+of\b(?![-.]))?([\s:,;]+|\z)", RegexOptions.IgnoreCase)]
    private static partial Regex Threshold();

    [GeneratedRegex(@"[\s,;/|+&]+")]
    private static partial Regex Separators();

    [GeneratedRegex(@"^(?<collector>[A-Za-z0-9][A-Za-z0-9._-]*)(\s*[:=]\s*|\s+)(?<amount>\S.*)\z")]
    private static partial Regex Allowance();
}
