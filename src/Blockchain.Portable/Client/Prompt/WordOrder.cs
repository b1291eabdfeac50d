using Blockchain.Client.Application;
using Blockchain.Core.Ledger;
using Blockchain.Host.Terminal;

namespace Blockchain.Client.Prompt;

/// <summary>Tells <c>CLIENT AMOUNT</c> from <c>AMOUNT to CLIENT</c>. Account numbers look like amounts, so some
/// lines can be read both ways.</summary>
internal static class WordOrder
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
    public static async Task<string?> FindPayerFirstAsync(Command command, ClientQueries queries) =>
        command is Command.Transfer { SecondAccount: { } second } transfer
            && Math.Max(transfer.To.Number, second) <= (await queries.StatusAsync()).Accounts
                ? $"this reads as {transfer.Amount} for account {transfer.To}, with the memo '{transfer.Memo}'. {Usage}"
                : null;

    /// <summary>Why the ledger's accounts make a transfer ambiguous; null if they do not.</summary>
    public static async Task<string?> FindAmbiguityAsync(Command.Transfer command, ClientQueries queries) =>
        command.IsAmountFirst && await queries.ResolveAsync(Preposition) is not null
            ? $"this is ambiguous, because an account is named '{Preposition}'. Put the payee first: "
                + $"t {command.To} {command.Amount}"
        : command.OtherPayee is { } other && await FindMeantAsync(other, command, queries) is { } meant
            ? $"this is ambiguous: it reads as {command.Amount} for account {command.To}, with 'to {other}' in the "
                + $"memo. Put the memo in quotes, or write: t {meant} AMOUNT"
        : null;

    // Three digits may continue a number, as in "1 200". Then even a mistyped name, or any single word, may be a payee.
    private static async Task<string?> FindMeantAsync(string word, Command.Transfer command, ClientQueries queries) =>
        await queries.ResolveAsync(word) <= (await queries.StatusAsync()).Accounts ? word
        : command.Amount.Minor is < 100_00 or >= 1000_00 ? null
        : Suggestion.Nearest(word, (await queries.AccountNamesAsync()).Values)
            ?? (command.Memo.Count(char.IsWhiteSpace) == 1 ? "CLIENT" : null);

    private static bool IsTo(CommandWord word) => word.Text.Equals(Preposition, StringComparison.OrdinalIgnoreCase);

    private static bool IsName(CommandWord word) =>
        ClientName.IsValid(word.Text) && char.IsAsciiLetter(word.Text[0]) && !IsAmount(word);

    private static string Hint(CommandWord payee, CommandWord amount) =>
        $"{payee.Text} is not an amount. If it is the payee, write: t {payee.Text} {amount.Raw}";
}
