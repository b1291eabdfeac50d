using Blockchain.Core.Ledger;
using Blockchain.Core.Protocol;
using Blockchain.Host.Http;
using Blockchain.Host.Terminal;

namespace Blockchain.Bank.Admin;

/// <summary>A deposit whose fields are valid, before the ledger has been consulted.</summary>
internal sealed record DepositRequest(DepositBody Body, TransferId Id, Money Amount, DateOnly? Date)
{
    public ExpectedTotal? Total { get; init; }

    public string Key => Body.Key ?? string.Empty;

    public OperatorOrder.Deposit To(Account account) =>
        new(account.Id, Amount, Id, Body.Memo ?? string.Empty, Key) { ValueDate = Date };

    /// <param name="earlier">The keyed deposits whose keys it might resemble.</param>
    public DepositCheck Check(BankProcess bank, Account account, IEnumerable<Transfer> earlier) => DepositCheck.Of(
        bank, To(account), earlier, key => !Body.AllowSimilar && KeyForms.Retyped(key) == KeyForms.Retyped(Key));
}
