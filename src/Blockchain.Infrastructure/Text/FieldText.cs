using System.Globalization;
using System.Text.RegularExpressions;
using Blockchain.Core;
using Blockchain.Core.Bytes;
using Blockchain.Core.Ledger;
using Blockchain.Core.Protocol;

namespace Blockchain.Infrastructure.Text;

/// <summary>Validates the amounts, memos and idempotency keys that users and operators enter. Each check returns an
/// error message, or null.</summary>
public static partial class FieldText
{
    /// <summary>The ledger has no currency, so one of these signs next to an amount changes nothing.</summary>
    public const string CurrencySigns = "$€£¥₹";

    /// <summary>Reads <c>12</c>, <c>12.50</c>, <c>$12</c> and <c>1,200.00</c>.</summary>
    public static string? ParseAmount(string text, out Money amount, bool allowZero = false)
    {
        string number = text.Trim() switch
        {
            [var sign, .. var rest] when CurrencySigns.Contains(sign) => rest,
            [.. var rest, var sign] when CurrencySigns.Contains(sign) => rest,
            var plain => plain,
        };
        return Money.Parse(Grouped().IsMatch(number) ? number.Replace(",", null) : number, out amount) switch
        {
            AmountFault.None => null,
            AmountFault.NotPositive when allowZero =>
                number.Contains('-') ? $"{Excerpt(text)} is refused: the amount must be 0 or more." : null,
            AmountFault.NotPositive => $"the amount must be positive, not {Excerpt(text)}.",
            AmountFault.NotANumber when Grouped().IsMatch($"{number}.0") =>
                $"{Excerpt(text)} is refused: the comma is ambiguous. If it separates thousands, write "
                    + $"{Excerpt(number.Replace(",", null))}.",
            var fault => $"{Excerpt(text)} is refused: {Money.Describe(fault)}.",
        };
    }

    /// <summary>Checks the name or number of an account.</summary>
    public static string? CheckAccount(string account) =>
        (int.TryParse(account, NumberStyles.None, CultureInfo.InvariantCulture, out int number) && number >= 1)
            || (ClientName.IsValid(account) && !account.All(char.IsAsciiDigit))
            ? null
            : $"{Excerpt(account)} is not a client name or number. 'balance all' shows the clients.";

    /// <summary>Checks a memo.</summary>
    public static string? CheckMemo(string memo) => CheckText("memo", memo, Limits.MemoCharacters);

    /// <summary>Checks a display name.</summary>
    public static string? CheckDisplayName(string name) =>
        CheckText("display name", name, Limits.DisplayNameCharacters);

    /// <summary>Checks a key; null means none. A blank key is an error: it is usually an unset variable.</summary>
    public static string? CheckKey(string? key) =>
        key is null ? null
        : string.IsNullOrWhiteSpace(key)
            ? "the idempotency key is empty. Use a unique value, such as an invoice number."
            : CheckText("idempotency key", key, Limits.PaymentKeyCharacters);

    /// <summary>User input as a message shows it: without secrets, shortened, on one line, and with directional marks
    /// spelled out.</summary>
    public static string Excerpt(string text)
    {
        const int Shown = 40;

        // The text may be a file's heading. A command's own words are masked later, unless they are shortened here.
        text = text.Length <= Shown ? Secrets.Hide(text) : Secrets.HideInValue(text);
        string shortened = text.Length <= Shown ? text : $"{text[..Shown]}...";
        return text.Length == 0
            ? "\"\""
            : Wording.Plain(string.Concat(shortened.Select(c => IsDirectional(c) ? $"<U+{(int)c:X4}>" : $"{c}")));
    }

    public static string? CheckText(string field, string text, int limit) =>
        PlainText.IsDamaged(text) ? $"the {field} is not valid UTF-8. Convert the input."
        : !Characters.ArePlain(text) ? $"the {field} has {DescribeUnwanted(text)}"
        : Characters.Count(text) is var count && count > limit
            ? $"the {field} has {count} characters; the limit is {limit}."
        : null;

    private static string DescribeUnwanted(string text)
    {
        int index = text.TakeWhile(Characters.IsPlain).Count();
        if (index == text.Length)
        {
            return "an unpaired surrogate; write valid Unicode.";
        }

        string place = $"U+{(int)text[index]:X4} at position {Characters.Count(text[..index]) + 1}";
        return IsDirectional(text[index])
            ? $"the invisible directional mark {place}; remove it."
            : $"a line break or control character ({place}); write plain text on one line.";
    }

    private static bool IsDirectional(char character) =>
        !Characters.IsPlain(character) && char.GetUnicodeCategory(character) == UnicodeCategory.Format;

    [GeneratedRegex(@"^[1-9][0-9]{0,2}(,[0-9]{3})+\.[0-9]{1,2}\z")]
    private static partial Regex Grouped();
}
