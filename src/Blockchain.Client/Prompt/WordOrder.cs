using Blockchain.Client.Application;
using Blockchain.Core.Ledger;
using Blockchain.Infrastructure.Text;

namespace Blockchain.Client.Prompt;

/// <summary>Tells <c>CLIENT AMOUNT</c> from <c>AMOUNT to CLIENT</c>. Account numbers look like amounts, so some
/// lines can be read both ways.</summary>
/// <param name="HasAmountFirst">Whether it was written as AMOUNT to CLIENT.</param>
/// <param name="Second">See <see cref="SecondAccount"/>.</param>
/// <param name="Other">See <see cref="OtherPayee"/>.</param>
public sealed record WordOrder(bool HasAmountFirst = false, int? Second = null, string? Other = null)
{
    /// <summary>For those who write FROM TO AMOUNT, as course handouts do.</summary>
    public const string Usage = "Usage: transfer TO AMOUNT [MEMO]. The payer is always this client.";

    private const string Preposition = "to";

    public static bool IsAmountFirst(IReadOnlyList<CommandWord> words) => words is [_, var second, ..] && IsTo(second);

    public static bool IsAmount(CommandWord word) => FieldText.ParseAmount(word.Text, out _) is null;

    /// <summary>What is wrong with the order of a transfer's words; null if nothing is.</summary>
    public static string? Check(IReadOnlyList<CommandWord> words) => words switch
    {
        [_, var to] when IsTo(to) => "transfer: the payee is missing. Example: t bob 5",
        [var first, var to, var payee, { IsQuoted: false } last, ..] when IsTo(to) && IsAmount(last) =>
            $"it is ambiguous whether {Rejection.Excerpt(first.Text)} or {Rejection.Excerpt(last.Text)} is the amount. "
                + $"Write: t {Rejection.Excerpt(payee.Text)} AMOUNT [MEMO]",
        [var payee, var to, var amount, ..] when IsTo(to) && IsName(payee) && IsAmount(amount) => Hint(payee, amount),
        [var to, var payee, var amount, ..] when IsTo(to) && IsName(payee) && IsAmount(amount) => Hint(payee, amount),
        [var payer, var payee, var amount, ..] when IsName(payee) && !IsTo(payee) && IsAmount(amount)
            && (IsName(payer) || words.Count == 3) => $"{payee.Text} is not an amount. {Usage}",
        [var amount, var payee, ..] when IsAmount(amount) && IsName(payee) && !IsTo(payee) => Hint(payee, amount),
        _ => null,
    };

    /// <summary>The "bob" of <c>t 1 200 to bob</c>, which pays account 1 but may mean 1,200 for bob.</summary>
    public static string? OtherPayee(IReadOnlyList<CommandWord> words) =>
        words is [var first, _, { IsQuoted: false } to, var payee, ..] && IsAmount(first) && IsTo(to)
            ? payee.Text.TrimEnd(',', '.', ':')
            : null;

    /// <summary>The 3 of <c>t 2 3 5</c>, which is the amount but may be meant as the payee.</summary>
    public static int? SecondAccount(IReadOnlyList<CommandWord> words) =>
        words is [{ IsQuoted: false } first, { IsQuoted: false } second, { IsQuoted: false } third]
            && TransferOrder.NumberOf(first.Text) is not null && IsAmount(third)
                ? TransferOrder.NumberOf(second.Text)
                : null;

    /// <summary>The question if three numbers also make sense as FROM TO AMOUNT; otherwise null.</summary>
    public static async Task<string?> FindPayerFirstAsync(PlaceOrder command, ClientQueries queries) =>
        command is { Words.Second: { } second, Order: MoneyOrder order }
            && Math.Max(TransferOrder.NumberOf(order.Other) ?? 0, second) <= (await queries.StatusAsync()).Accounts
                ? $"this reads as {order.Money} for account {order.Other}, with the memo '{order.Memo}'. {Usage}"
                : null;

    /// <summary>Why the ledger's accounts make a transfer ambiguous; null if they do not.</summary>
    public static async Task<string?> FindAmbiguityAsync(PlaceOrder command, ClientQueries queries) =>
        command is not { Words: { } words, Order: MoneyOrder order } ? null
        : words.HasAmountFirst && await queries.ResolveAsync(Preposition) is not null
            ? $"this is ambiguous, because an account is named '{Preposition}'. Put the payee first: "
                + $"t {order.Other} {order.Money}"
        : words.Other is { } other && await FindMeantAsync(other, order, queries) is { } meant
            ? $"this is ambiguous: it reads as {order.Money} for account {order.Other}, with 'to {other}' in the "
                + $"memo. Put the memo in quotes, or write: t {meant} AMOUNT"
        : null;

    // Three digits may continue a number, as in "1 200". Then even a mistyped name, or any single word, may be a payee.
    private static async Task<string?> FindMeantAsync(string word, MoneyOrder order, ClientQueries queries) =>
        await queries.ResolveAsync(word) <= (await queries.StatusAsync()).Accounts ? word
        : order.Money.Minor is < 100_00 or >= 1000_00 ? null
        : Suggestion.Nearest(word, (await queries.AccountNamesAsync()).Values)
            ?? (order.Memo.Count(char.IsWhiteSpace) == 1 ? "CLIENT" : null);

    private static bool IsTo(CommandWord word) => word.Text.Equals(Preposition, StringComparison.OrdinalIgnoreCase);

    private static bool IsName(CommandWord word) =>
        ClientName.IsValid(word.Text) && char.IsAsciiLetter(word.Text[0]) && !IsAmount(word);

    private static string Hint(CommandWord payee, CommandWord amount) =>
        $"{payee.Text} is not an amount. If it is the payee, write: t {payee.Text} {amount.Raw}";
}
