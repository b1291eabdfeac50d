using Blockchain.Bookkeeping.Statements;
using Blockchain.Client.Links;
using Blockchain.Client.Service;
using Blockchain.Core.Ledger;
using Blockchain.Core.Protocol.Client;

namespace Blockchain.Client.Application;

/// <summary>How many of a period's blocks have been read.</summary>
public readonly record struct ReadProgress(long Done, long Total);

/// <summary>Statements and reports from the client's own chain, which it verified as the blocks settled.</summary>
public sealed class StatementQueries(IClientSession session)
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
        return statement is null ? null : await FillAsync(statement, null, cancellation);
    }

    /// <summary>The statements of all accounts.</summary>
    public async Task<StatementBuilder> ReadAllAsync(Period period, CancellationToken cancellation) => await FillAsync(
        await session.ReadAsync(process => new StatementBuilder(
            process.Ledger, process.Ledger.Count, process.Ledger.Accounts.Select(account => account.Id), period)
        {
            SourceCaveat = CaveatOf(process),
        }),
        null, cancellation);

    public async Task<ReportBuilder> ReadReportAsync(
        Period period, Action<ReadProgress> progress, CancellationToken cancellationToken)
    {
        ReportBuilder report = await session.ReadAsync(process =>
            new ReportBuilder(process.Ledger, process.Ledger.Count, period) { SourceCaveat = CaveatOf(process) });
        return await FillAsync(report, progress, cancellationToken);
    }

    private string? CaveatOf(ClientProcess process) =>
        CopyState.FindDownload(session, process)?.Describe(process.Ledger.Count);

    private async Task<T> FillAsync<T>(T reader, Action<ReadProgress>? progress, CancellationToken cancellationToken)
        where T : PeriodReader
    {
        (long done, long total) = (0, reader.Ranges.Sum(range => (long)range.Count));
        foreach ((long from, int count) in reader.Ranges)
        {
            cancellationToken.ThrowIfCancellationRequested();
            foreach (StoredBlock stored in await session.ReadBlocksAsync(from, count))
            {
                reader.Add(stored.Block, stored.Index);
            }

            done += count;
            progress?.Invoke(new ReadProgress(done, total));
            await TabSteps.YieldAsync();
        }

        return await session.ReadAsync(process =>
        {
            reader.Complete(process.Ledger);
            return reader;
        });
    }
}
