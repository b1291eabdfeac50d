using System.Text.RegularExpressions;

namespace Blockchain.Infrastructure.Text;

/// <summary>Recognizes words that would change the scale of an amount, such as cents, k and %.</summary>
public static partial class ScaleWords
{
    private const string Coins = "cents?|centimes?|centavos?|pence|pennies|pais[ae]";
    private const string Units = Coins + "|(hundred|thousand|lakh|crore|[mb]illion|trillion)s?";

    // These scale an amount that they follow. Elsewhere they are as likely to be initials, names or quantities.
    private const string Suffixes = @"[%\u2030\u00a2]|per ?cent|pct|bps|cts?|penny|(dozen|grand)s?|mi[lo]|ml?n|bn";

    // Several countries share each of these, so they are not among the Currencies.
    private static readonly string[] OtherCurrencies =
        ["francs", "pesos", "kroner", "kronor", "crowns", "shillings", "dinars", "dirhams", "rubles"];

    /// <summary>Whether a cell of a list is the name of a unit.</summary>
    public static bool IsUnit(string cell) => Unit().IsMatch(cell);

    /// <summary>The unit at the start of <paramref name="text"/>, or null. A capitalized word that may start a name is
    /// left to <see cref="MayStart"/>.</summary>
    internal static string? AtStart(string text) => Leading().Match(text) is { Success: true } word ? word.Value : null;

    /// <summary>Whether the first word may be a unit, as in Cent Pfand. One capitalized number word starts a name, as
    /// in Hundred club.</summary>
    internal static bool MayStart(string text) => WordsOf($"{text} ") is [var first, var second, ..]
        && IsUnit(first) && (!NumberInName().IsMatch(first) || IsUnit(second));

    /// <summary>The first word if it is a unit before a currency, as in Thousand euros; otherwise null.</summary>
    internal static string? BeforeCurrency(string text)
    {
        if (WordsOf($"{text} ") is not [var unit, var second, var third, ..] || !IsUnit(unit))
        {
            return null;
        }

        // Million Dollar Baby and Million Dollar raffle are names.
        bool isName = second is [>= 'A' and <= 'Z', >= 'a' and <= 'z', ..] && third is not ("" or "for");
        return (IsCurrency(second) && !isName) || IsCurrency($"{second} {third}") ? unit : null;

        static bool IsCurrency(string words) => OtherCurrencies.Contains(words, StringComparer.OrdinalIgnoreCase)
            || (Currencies.Of(words) is { } code && !Currencies.IsWordlike(code));
    }

    private static string[] WordsOf(string text) =>
        Array.ConvertAll(text.Split(), word => word.TrimEnd('.', ',', ':', '!', ')'));

    [GeneratedRegex($@"^({Units})\z", RegexOptions.IgnoreCase | RegexOptions.CultureInvariant)]
    private static partial Regex Unit();

    [GeneratedRegex($@"^(?!(?i:{Coins})\z)[A-Z][a-z]+\z", RegexOptions.CultureInvariant)]
    private static partial Regex NumberInName();

    [GeneratedRegex(
        $@"^(?!K \p{{Lu}}\p{{Ll}})(({Units}|{Suffixes}|(?i:cents|centimes|centavos|pennies))(?=[.,:!)]*(\s|\z))"
            + $@"|(?!Pence )(?i:{Coins})(?=[.,:!)]*\s\p{{Ll}})|(?!Penny)(?i:{Units}|{Suffixes})(?=[.,:!)]*\z)"
            + $@"|(?i:({Units})(?= for\z))|[ckKmp](?=[,:!)]*\s|[.,:!)]*\z))",
        RegexOptions.CultureInvariant)]
    private static partial Regex Leading();
}
