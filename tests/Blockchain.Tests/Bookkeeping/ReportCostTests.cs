using Blockchain.Bookkeeping.Statements;
using Blockchain.Cli.Ledgers;
using Blockchain.Core.Audit;
using Blockchain.Core.Ledger;
using Blockchain.Infrastructure.Audit;
using Blockchain.Infrastructure.Http;

namespace Blockchain.Tests.Bookkeeping;

public sealed class ReportCostTests
{
    [Fact]
    public async Task Ten_times_the_accounts_and_blocks_cost_ten_times_as_much()
    {
        long small = await AllocatedAsync(250);

        (await AllocatedAsync(2_500)).Should().BeLessThan(small * 12);
    }

    private static async Task<long> AllocatedAsync(int accounts)
    {
        ClubLedger club = new("2023-06-01T12:00Z");
        Enumerable.Range(1, accounts).ToList().ForEach(id => club.Import($"m{id}", 10_00));
        club.View();
        club.Now = ZoneTests.Ms("2024-06-01T12:00Z");
        for (int id = 2; id <= accounts; id++)
        {
            club.Deposit(1, 1_00);
            club.Pay(1, id, 1_00);
        }

        (CountingSource source, Period year) = (new(club.Blocks), Period.Parse("2024", "2024", "Asia/Tokyo"));
        StatementFormat csv = StatementFormat.Parse("csv");

        // The source never waits, so all of this stays on one thread.
        long before = GC.GetAllocatedBytesForCurrentThread();
        ReportBuilder reader = new(club.State, club.State.Count, year);
        StatementBuilder statements = new(club.State, club.State.Count, reader.Accounts, year);
        await new VerifiedLedger(source, club.State, club.State.Count).ReadAsync([reader, statements], default);
        Report report = reader.Build();
        string[] files = [csv.Render(report), .. statements.Accounts.Select(statements.Build).Select(csv.Render)];
        long allocated = GC.GetAllocatedBytesForCurrentThread() - before;

        source.BlocksRead.Should().Be(club.Blocks.Count);
        (report.OpeningBalance, report.ClosingBalance).Should().Be(($"{accounts * 10}.00", $"{club.State.Total}"));
        files[2..].Should().HaveCount(accounts - 1).And.OnlyContain(file => file.Contains("closing balance,,,11.00"));
        return allocated;
    }

    private sealed class CountingSource(List<Block> blocks) : LedgerSource("club")
    {
        public int BlocksRead { get; private set; }

        public override string Kind => "file";

        public override IAsyncEnumerable<RawBlock> ReadAsync(
            Action<AuditFault> fault, CancellationToken cancellation) =>
            blocks.Select(Count).ToAsyncEnumerable();

        public override Task<AuditReport> AuditAsync(ParallelAudit audit, CancellationToken cancellation) =>
            throw new NotSupportedException();

        public override Task<Checkpoint?> ReadCheckpointAsync(long? block, CancellationToken cancellation) =>
            throw new NotSupportedException();

        private RawBlock Count(Block block, int index)
        {
            BlocksRead++;
            return new RawBlock(index, block.Canonical, null);
        }
    }
}
