using System.Diagnostics.CodeAnalysis;
using System.Globalization;
using System.Text.RegularExpressions;
using Blockchain.Core;
using Blockchain.Core.Bytes;
using Blockchain.Core.Ledger;
using Blockchain.Host.Terminal;

namespace Blockchain.Client.Application;

/// <summary>A well-formed request to pay. The prompt, CSV files and HTTP all validate their input here.</summary>
/// <param name="To">Name or number of the payee's account.</param>
/// <param name="Key">The idempotency key; empty for none.</param>
internal sealed partial record TransferOrder(string To, Money Amount, string Memo, string Key)
{
    /// <summary>The ledger has no currency, so one of these signs next to an amount changes nothing.</summary>
    public const string CurrencySigns = "$€£¥₹";

    /// <param name="key">Null for no key. A blank key is an error: it is usually an unset variable.</param>
    public static bool TryCreate(
        string to, string amount, string memo, string? key,
        [NotNullWhen(true)] out TransferOrder? order, [NotNullWhen(false)] out Rejection? rejection)
    {
        Rejection? badAmount = ParseAmount(amount, out Money money);
        rejection = CheckAccount(to) ?? badAmount ?? CheckText("memo", memo, Limits.MemoCharacters) ?? CheckKey(key);
        order = rejection is null ? new TransferOrder(to, money, memo, key ?? string.Empty) : null;
        return rejection is null;
    }

    /// <summary>The account number in a word. A number means that account even if another has it as its name.</summary>
    public static int? NumberOf(string account) =>
        int.TryParse(account, NumberStyles.None, CultureInfo.InvariantCulture, out int number) ? number : null;

    public static int? Resolve(string account, LedgerState ledger) =>
        NumberOf(account) ?? ledger.FindNamed(account)?.Id;

    public static Rejection? CheckAccount(string account) =>
        NumberOf(account) >= 1 || (ClientName.IsValid(account) && !account.All(char.IsAsciiDigit))
            ? null
            : Rejection.Invalid(
                $"{Rejection.Excerpt(account)} is not a client name or number. 'balance all' shows the clients.");

    /// <summary>Reads <c>12</c>, <c>12.50</c>, <c>$12</c> and <c>1,200.00</c>.</summary>
    public static Rejection? ParseAmount(string text, out Money amount)
    {
        string number = text.Trim() switch
        {
            [var sign, .. var rest] when CurrencySigns.Contains(sign) => rest,
            [.. var rest, var sign] when CurrencySigns.Contains(sign) => rest,
            var plain => plain,
        };
        AmountFault fault = Money.Parse(Grouped().IsMatch(number) ? number.Replace(",", null) : number, out amount);
        return fault == AmountFault.None
            ? null
            : Rejection.Invalid($"{Rejection.Excerpt(text)} is refused: {Money.Describe(fault)}.");
    }

    public static Rejection? CheckKey(string? key) =>
        key is null ? null
        : string.IsNullOrWhiteSpace(key)
            ? Rejection.Invalid("the idempotency key is empty. Use a unique value, such as an invoice number.")
            : CheckText("idempotency key", key, Limits.PaymentKeyCharacters);

    private static Rejection? CheckText(string field, string text, int limit) =>
        PlainText.IsDamaged(text) ? Rejection.Invalid($"the {field} is not valid UTF-8. Convert the input.")
        : !Characters.ArePlain(text)
            ? Rejection.Invalid($"the {field} has a line break or control character; write plain text on one line.")
        : Characters.Count(text) is var count && count > limit
            ? Rejection.Invalid($"the {field} has {count} characters; the limit is {limit}.")
        : null;

    [GeneratedRegex(@"^[1-9][0-9]{0,2}(,[0-9]{3})+\.[0-9]{1,2}\z")]
    private static partial Regex Grouped();
}
