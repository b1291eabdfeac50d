using System.Diagnostics.CodeAnalysis;
using System.Globalization;
using Blockchain.Client.Service;
using Blockchain.Core.Ledger;
using Blockchain.Infrastructure;
using Blockchain.Infrastructure.Text;

namespace Blockchain.Client.Application;

/// <summary>A well-formed transfer, from an <see cref="Order"/> or a row of a list.</summary>
/// <param name="To">Name or number of the payee's account, or of the payer's in a collection.</param>
/// <param name="Key">The idempotency key; empty for none.</param>
public sealed record TransferOrder(string To, Money Amount, string Memo, string Key)
{
    /// <summary>Null for a plain transfer.</summary>
    public TransferTerms? Terms { get; init; }

    /// <summary>The account that a guardian's correction debits; otherwise null.</summary>
    public int? Payer { get; init; }

    /// <inheritdoc cref="Order.IsStrict"/>
    public bool IsStrict { get; init; } = true;

    /// <summary>Whether it is a command that moves money, so that it is checked by <see cref="UnreportedTwins"/>.
    /// </summary>
    public bool IsCommand { get; init; }

    /// <inheritdoc cref="Order.Call"/>
    public ScriptCall? Call { get; init; }

    public TransferOrder AsCollection() => this with { Terms = new TransferTerms.Collection() };

    /// <summary>The transfer that an account would sign. It has no id yet.</summary>
    /// <param name="other">The number of <see cref="To"/>.</param>
    public Transfer ToTransfer(int own, int other)
    {
        (int from, int to) = Terms is TransferTerms.Collection ? (other, own) : (Payer ?? own, other);
        return new Transfer(default, from, to, Amount, Memo, 0, Key) { Terms = Terms };
    }

    /// <param name="key">Null for no key. A blank key is an error: it is usually an unset variable.</param>
    public static bool TryCreate(
        string to, string amount, string memo, string? key,
        [NotNullWhen(true)] out TransferOrder? order, [NotNullWhen(false)] out Rejection? rejection)
    {
        MoneyOrder written = new(to, amount) { Memo = memo, Key = key };
        rejection = written.Invalid;
        order = rejection is null ? written.Resolve() : null;
        return rejection is null;
    }

    /// <summary>The account number in a word. A number means that account even if another has it as its name.</summary>
    public static int? NumberOf(string account) =>
        int.TryParse(account, NumberStyles.None, CultureInfo.InvariantCulture, out int number) ? number : null;

    public static int? Resolve(string account, LedgerState ledger) =>
        NumberOf(account) ?? ledger.FindNamed(account)?.Id;

    public static Rejection? CheckAccount(string account) => FieldText.CheckAccount(account) is null
        ? null
        : Rejection.Invalid($"{Rejection.Excerpt(account)} is not an account name or number.", Advice.ListAccounts);
}
