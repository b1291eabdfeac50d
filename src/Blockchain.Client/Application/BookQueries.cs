using Blockchain.Bookkeeping.Statements;
using Blockchain.Client.Service;
using Blockchain.Core.Ledger;

namespace Blockchain.Client.Application;

/// <summary>Figures about all accounts, from the client's verified chain.</summary>
internal sealed class BookQueries(IClientSession session)
{
    public Task<(Party Party, Money Balance)[]> BalancesAsync() => session.ReadAsync(process =>
        process.Ledger.Accounts.Select(account => (Party.Of(account), account.Balance)).ToArray());

    public Task<Reconciliation> ReconcileAsync(Money amount, Zone zone) =>
        session.ReadAsync(process => Reconciliation.Of(session.Name, process.Ledger, amount, zone));

    /// <inheritdoc cref="LateEntries.Describe"/>
    public Task<string[]> DescribeLateEntriesAsync(Period period) =>
        session.ReadAsync(process => LateEntries.Describe(process.Ledger, period));
}
