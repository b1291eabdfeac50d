using System.Globalization;
using System.Text.RegularExpressions;
using Blockchain.Infrastructure.Text;

namespace Blockchain.Bookkeeping.Lists;

/// <summary>An amount as a spreadsheet formats it, in any locale.</summary>
/// <param name="Plain">Digits and a decimal point if the meaning is certain; otherwise the cell unchanged.</param>
/// <param name="Currency">Its currency sign or code; empty for none.</param>
/// <param name="IsAmbiguous">Whether its only separator could mark either thousands or decimals.</param>
public readonly partial record struct CellAmount(string Plain, string Currency, bool IsAmbiguous)
{
    public const int MaxLength = 64;

    // The cent signs would change the amount.
    private const string CurrencyPattern =
        @"(?<currency>[A-Z]{0,2}\$|[\p{Sc}-[¢￠]]|(?<code>[A-Z]{3})|zł|[Kk]r\.?|Kč|Ft|lei|Fr\.)";

    /// <summary>Null if the cell is not a number.</summary>
    public decimal? Value =>
        decimal.TryParse(Plain, NumberStyles.AllowDecimalPoint, CultureInfo.InvariantCulture, out decimal value)
            ? value
            : null;

    /// <summary>Whether a cell is just digits, with or without a point and two decimals.</summary>
    public static bool IsPlain(ReadOnlySpan<char> cell) => cell.Length > 0
        && !(cell is [_, .., '.', >= '0' and <= '9', >= '0' and <= '9'] ? cell[..^3] : cell)
            .ContainsAnyExceptInRange('0', '9');

    public static CellAmount Of(string cell)
    {
        if (IsPlain(cell) || cell.Length > MaxLength || Number().Match(cell) is not { Success: true } match
            || match.Groups["currency"].Captures.Count > 1 || HasUnknownCode(match))
        {
            return new CellAmount(cell, string.Empty, false);
        }

        string whole = string.Concat(match.Groups["whole"].Value.Where(char.IsAsciiDigit)).PadLeft(1, '0');
        string decimals = match.Groups["decimals"].Value;
        decimals = decimals.Length > 2 ? decimals.TrimEnd('0') : decimals;
        return new CellAmount(
            decimals.Length == 0 ? whole : $"{whole}.{decimals}",
            match.Groups["currency"].Value,
            Ambiguous().IsMatch(match.Groups["number"].ValueSpan));
    }

    // Before a number, a code such as RON may be a name.
    private static bool HasUnknownCode(Match match) => match.Groups["code"] is { Success: true } code
        && (Currencies.Of(code.Value) != code.Value
            || (Currencies.IsWordlike(code.Value) && code.Index < match.Groups["number"].Index));

    [GeneratedRegex(
        $@"^\s*(\+\s*{CurrencyPattern}?\s*|{CurrencyPattern}?\s*\+?)(?=[.,]?[0-9])(?<number>"
        + @"(?<whole>[0-9]*|[1-9][0-9]{0,2}(?<group>[.,'\u2019\p{Zs}])[0-9]{3}(?:\k<group>[0-9]{3})*)"
        + $@"(?:(?!\k<group>)[.,](?<decimals>[0-9]+))?)\s*{CurrencyPattern}?\s*\z")]
    private static partial Regex Number();

    [GeneratedRegex(@"^[1-9][0-9]*[.,][0-9]{3}\z")]
    private static partial Regex Ambiguous();
}
