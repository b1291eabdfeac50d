using System.Globalization;
using System.Text;
using ADRaffy.ENSNormalize;

namespace Blockchain.Infrastructure.Text;

/// <summary>
/// Reduces idempotency keys to forms in which lookalikes are equal. The forms only detect mistakes: the ledger stores
/// and compares every key exactly as it was given.
/// </summary>
public static class KeyForms
{
    private const int SpreadsheetDigits = 15;

    // Cyrillic and Greek letters that are drawn like the Latin letter at the same position.
    private const string Homoglyphs = "аеіјорсѕухАВЕІЈКМНОРСЅТХοΑΒΕΖΗΙΚΜΝΟΡΤΥΧ";
    private const string Latin = "aeijopcsyxABEIJKMHOPCSTXoABEZHIKMNOPTYX";

    /// <summary>Equal for keys that a reader cannot tell apart.</summary>
    public static string Visible(string key)
    {
        string folded = Ascii.IsValid(key) ? key : string.Concat(ENSNormalize.NF.NFD(key).Select(Fold));
        return folded.Contains(' ')
            ? string.Join(' ', folded.Split(' ', StringSplitOptions.RemoveEmptyEntries))
            : folded;
    }

    /// <summary>Also equal for numbers that a spreadsheet has reformatted: 0017, 17 and 17.00.</summary>
    public static string Resaved(string key)
    {
        string visible = Visible(key).TrimStart('\'');
        const NumberStyles Styles = NumberStyles.AllowDecimalPoint | NumberStyles.AllowThousands;
        return visible.Length <= 28
            && decimal.TryParse(visible, Styles, CultureInfo.InvariantCulture, out decimal value)
            ? value.ToString("G29", CultureInfo.InvariantCulture)
            : visible;
    }

    /// <summary>Equal for keys that differ only invisibly, in letter case or in quotation marks.</summary>
    public static string Retyped(string key) => Visible(key).Replace("'", null).Replace("\"", null).ToLowerInvariant();

    /// <summary>Equal for memos that differ only invisibly or in letter case.</summary>
    public static string OfMemo(string memo) => Visible(memo.ToUpperInvariant());

    /// <summary>Equal for keys that were retyped, or resaved by a spreadsheet.</summary>
    public static string Similar(string key) => Retyped(Resaved(key));

    /// <summary>A long number as a spreadsheet saves it, with 15 significant digits; null for other keys.</summary>
    public static string? Truncated(string key) => key.Length > SpreadsheetDigits && key.All(char.IsAsciiDigit)
        ? key[..SpreadsheetDigits].PadRight(key.Length, '0')
        : null;

    /// <summary>Whether a spreadsheet may have made this key of the original.</summary>
    public static bool IsResaved(string original, string key) =>
        Resaved(original) == Resaved(key) || Truncated(original) == key;

    private static string Fold(char c) => c switch
    {
        _ when char.IsWhiteSpace(c) => " ",
        _ when char.GetUnicodeCategory(c) == UnicodeCategory.Format || c is >= '\ufe00' and <= '\ufe0f' => string.Empty,
        _ when char.GetUnicodeCategory(c) == UnicodeCategory.DashPunctuation || c == '\u2212' => "-",
        '\u201c' or '\u201d' or '\u201e' => "\"",
        '\u2018' or '\u2019' => "'",
        >= '\uff01' and <= '\uff5e' => ((char)(c - '\uff01' + '!')).ToString(),
        _ => (Homoglyphs.IndexOf(c) is >= 0 and var at ? Latin[at] : c).ToString(),
    };
}
