using Blockchain.Core.Ledger;
using Blockchain.Core.Protocol.Bank;
using Blockchain.Infrastructure.Http;
using Blockchain.Infrastructure.Text;

namespace Blockchain.Bank.Admin;

/// <summary>A deposit whose fields are valid, before the ledger has been consulted.</summary>
internal sealed record DepositRequest(DepositBody Body, TransferId Id, Money Amount, DateOnly? Date)
{
    /// <summary>The type of the refusal of a deposit that may repeat an earlier one.</summary>
    public const string Repeated = "possible-repeat";

    public ExpectedTotal? Total { get; init; }

    public string Key => Body.Key ?? string.Empty;

    public OperatorOrder.Deposit To(Account account) =>
        new(account.Id, Amount, Id, Body.Memo ?? string.Empty, Key) { ValueDate = Date };

    /// <param name="earlier">The keyed deposits whose keys it might resemble.</param>
    public DepositCheck Check(BankProcess bank, Account account, IEnumerable<Transfer> earlier) => DepositCheck.Of(
        bank, To(account), earlier, key => !Body.AllowSimilar && KeyForms.Retyped(key) == KeyForms.Retyped(Key));

    /// <summary>Compares it with earlier deposits as the row of a list would be. Without a date, nothing tells a repeat
    /// from a further payment.</summary>
    public (string Type, string Message)? FindTwin(LedgerState ledger, Account account) =>
        Date is { } day && !Body.AllowSimilar && new DepositOverlap(ledger, prefix: null, withCash: true)
            .Find([new DatedRow(0, account.Id, account.Name, Amount, Body.Memo ?? string.Empty, day)], []) is [var twin]
            ? (Repeated, $"{DepositOverlap.Describe(twin)} If this is a further payment, add "
                + $"{QuestionPolicy.SimilarOption}.")
            : null;
}
