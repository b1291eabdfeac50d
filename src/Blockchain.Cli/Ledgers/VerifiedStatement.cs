using Blockchain.Client.Application;
using Blockchain.Core.Audit;
using Blockchain.Core.Bytes;
using Blockchain.Core.Ledger;
using Blockchain.Host;
using Blockchain.Host.Audit;
using Blockchain.Host.Files;
using Blockchain.Host.Statements;

namespace Blockchain.Cli.Ledgers;

/// <summary>Audits a source, then reads the blocks of a statement from it.</summary>
internal static class VerifiedStatement
{
    /// <exception cref="IntegrityException">The ledger does not verify.</exception>
    /// <exception cref="CliException">The source is not a bank ledger, or has no such account.</exception>
    public static async Task<StatementBuilder> ReadAsync(
        LedgerSource source, string name, Period period, CancellationToken cancellation)
    {
        if (source.Kind is not ("bank" or "client" or "file"))
        {
            throw new CliException(ExitCode.Usage, $"{source.Title} is a {source.Kind}, not a bank ledger.");
        }

        ParallelAudit audit = new();
        AuditReport report = await source.AuditAsync(audit, cancellation);
        if (report.Fault is { } fault)
        {
            throw fault.Kind == AuditFaultKind.NewerFormat
                ? new CliException(ExitCode.Failed, fault.Explanation)
                : new IntegrityException(fault.Index, fault.Explanation);
        }

        LedgerState ledger = audit.Ledger.Ledger;
        Account account = ledger.Find(TransferOrder.Resolve(name, ledger) ?? 0)
            ?? throw new CliException(ExitCode.Failed, $"{source.Title} has no account {Rejection.Excerpt(name)}.");
        StatementBuilder statement = new(ledger, report.Count, account.Id, period);
        await using IAsyncEnumerator<RawBlock> blocks =
            source.ReadAsync(LedgerExport.Refuse, cancellation).GetAsyncEnumerator(cancellation);
        foreach ((long from, int count) in statement.Ranges)
        {
            for (long index = from; index < from + count; index++)
            {
                statement.Add(await SeekAsync(blocks, index, ledger), index);
            }
        }

        return statement;
    }

    private static async Task<Block> SeekAsync(IAsyncEnumerator<RawBlock> blocks, long index, LedgerState audited)
    {
        Hash previous = index == 0 ? Hash.Empty : audited.HashAt(index - 1);
        while (await blocks.MoveNextAsync() && blocks.Current is var raw && raw.Index <= index)
        {
            if (raw.Index == index && Hash.Link(previous, raw.Canonical.Span) == audited.HashAt(index))
            {
                return LedgerExport.Decode(raw);
            }
        }

        throw new IntegrityException(index, "the source changed after it was verified");
    }
}
