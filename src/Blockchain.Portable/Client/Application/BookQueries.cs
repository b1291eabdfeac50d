using Blockchain.Client.Service;
using Blockchain.Core.Ledger;
using Blockchain.Host.Statements;

namespace Blockchain.Client.Application;

/// <summary>Figures about all accounts, from the client's verified chain.</summary>
internal sealed class BookQueries(IClientSession session)
{
    public Task<(Party Party, Money Balance)[]> BalancesAsync() => session.ReadAsync(process =>
        process.Ledger.Accounts.Select(account => (Party.Of(account), account.Balance)).ToArray());

    public Task<Reconciliation> ReconcileAsync(Money amount, Zone zone) =>
        session.ReadAsync(process => Reconciliation.Of(session.Name, process.Ledger, amount, zone));

    /// <inheritdoc cref="LateDeposits.Describe"/>
    public Task<string?> DescribeLateDepositsAsync(Period period) =>
        session.ReadAsync(process => LateDeposits.Describe(process.Ledger, period));
}
