using Blockchain.Bank.Store;
using Blockchain.Bank.Treasurer;
using Blockchain.Benchmarks.Joining;
using Blockchain.Cli.Ledgers;
using Blockchain.Core.Audit;
using Blockchain.Core.Ledger;
using Blockchain.Infrastructure.Audit;
using Blockchain.Infrastructure.Files;
using Blockchain.Infrastructure.Http;

namespace Blockchain.Tests.Bank.Treasurer;

[Slow]
public sealed class LeaverStatementTests
{
    [Fact]
    public async Task Signatures_are_checked_once_unless_the_ledger_is_another()
    {
        await using Desk desk = await Desk.StartAsync("name,balance\nann,12.34\nbob,5\n");
        await desk.ActAsAsync("ann", "withdraw 12.34 farewell");
        await desk.PostAsync<OrderAnswer>("close", new CloseRequest("ann", Reviewed: []));
        LeaverStatement reader = new();
        await desk.Site.StopBankAsync();
        using WatchedSource bank = new(StoredLedgerSource.Of("bank", desk.Site.Folder));

        Statement? first = await reader.ReadAsync(bank, "ann", default);
        long count = bank.Count;
        (await reader.ReadAsync(bank, "ann", default)).Should().NotBeNull().And.BeEquivalentTo(first);
        bank.Skipped.Should().Equal(0, count);

        foreach (int length in (int[])[5, 100])
        {
            using TemporaryFolder data = new();
            using WatchedSource other =
                new(StoredLedgerSource.Of("other", RealisticLedger.Write(data.Path, length, accounts: 2)));
            await reader.ReadAsync(other, "ann", default);
            other.Skipped.Should().Equal(count, 0);
        }

        using TemporaryFolder forged = new();
        LedgerFolder folder = RealisticLedger.Write(forged.Path, 100, accounts: 2, LedgerForgery.BadSignature);
        using StoredLedgerSource source = StoredLedgerSource.Of("forged", folder);
        await reader.Awaiting(it => it.ReadAsync(source, "ann", default)).Should().ThrowAsync<IntegrityException>();
    }

    private sealed class WatchedSource(LedgerSource inner) : LedgerSource(inner.Title)
    {
        public List<long> Skipped { get; } = [];

        public long Count { get; private set; }

        public override string Kind => inner.Kind;

        public override IAsyncEnumerable<RawBlock> ReadAsync(
            Action<AuditFault> fault, CancellationToken cancellation) => inner.ReadAsync(fault, cancellation);

        public override async Task<AuditReport> AuditAsync(ParallelAudit audit, CancellationToken cancellation)
        {
            Skipped.Add(audit.CheckedBlocks);
            AuditReport report = await inner.AuditAsync(audit, cancellation);
            Count = report.Count;
            return report;
        }

        public override Task<Checkpoint?> ReadCheckpointAsync(long? block, CancellationToken cancellation) =>
            throw new NotSupportedException();

        public override void Dispose()
        {
            inner.Dispose();
            base.Dispose();
        }
    }
}
