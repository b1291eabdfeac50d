using Blockchain.Client.Service;
using Blockchain.Core.Ledger;
using Blockchain.Core.Protocol;
using Blockchain.Host.Statements;

namespace Blockchain.Client.Application;

/// <summary>Statements from the client's own chain, which it verified as the blocks settled.</summary>
internal sealed class StatementQueries(IClientSession session)
{
    /// <param name="account">A name or number; null for the client's own account.</param>
    /// <returns>Null if there is no such account.</returns>
    public async Task<StatementBuilder?> ReadAsync(string? account, Period period, CancellationToken cancellation)
    {
        StatementBuilder? statement = await session.ReadAsync(process =>
        {
            LedgerState ledger = process.Ledger;
            int id = account is null ? process.LastKnownId : TransferOrder.Resolve(account, ledger) ?? 0;
            return ledger.Find(id) is null
                ? null
                : new StatementBuilder(ledger, ledger.Count, id, period) { SourceCaveat = CaveatOf(process) };
        });
        return statement is null ? null : await FillAsync(statement, cancellation);
    }

    /// <summary>The statements of all accounts.</summary>
    public async Task<StatementBuilder> ReadAllAsync(Period period, CancellationToken cancellation) => await FillAsync(
        await session.ReadAsync(process => new StatementBuilder(
            process.Ledger, process.Ledger.Count, process.Ledger.Accounts.Select(account => account.Id), period)
        {
            SourceCaveat = CaveatOf(process),
        }),
        cancellation);

    private string? CaveatOf(ClientProcess process) =>
        CopyState.FindDownload(session, process)?.Describe(process.Ledger.Count);

    private async Task<StatementBuilder> FillAsync(StatementBuilder statement, CancellationToken cancellation)
    {
        foreach ((long from, int count) in statement.Ranges)
        {
            cancellation.ThrowIfCancellationRequested();
            foreach (StoredBlock stored in await session.ReadBlocksAsync(from, count))
            {
                statement.Add(stored.Block, stored.Index);
            }
        }

        return await session.ReadAsync(process =>
        {
            statement.Complete(process.Ledger);
            return statement;
        });
    }
}
