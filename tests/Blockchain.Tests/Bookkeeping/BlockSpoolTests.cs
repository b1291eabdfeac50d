using Blockchain.Benchmarks.Joining;
using Blockchain.Bookkeeping.Statements;
using Blockchain.Cli.Ledgers;
using Blockchain.Core.Ledger;
using Blockchain.Infrastructure.Files;
using Blockchain.Tests.Scenarios.Forgery;

namespace Blockchain.Tests.Bookkeeping;

public sealed class BlockSpoolTests : IDisposable
{
    // More than the spool buffers.
    private const int Length = 1_000;

    private readonly TemporaryFolder _folder = new();

    private string Export => _folder.File("export");

    public void Dispose() => _folder.Dispose();

    [Theory]
    [InlineData(0)]
    [InlineData(3)]
    public async Task An_export_is_read_only_by_the_audit(int unconfirmed)
    {
        using ExportSource source = WriteExport(Length, unconfirmed, out string expected);
        VerifiedLedger ledger = await VerifiedLedger.AuditAsync(source, null, default);
        File.Delete(Export);

        (await ReportAsync(ledger)).Should().Be(expected);
    }

    [Theory]
    [InlineData(10, false)]
    [InlineData(10, true)]
    [InlineData(Length, true)]
    public async Task Without_a_temporary_folder_or_room_in_it_the_source_is_read_again(int length, bool hasFolder)
    {
        using ExportSource source = WriteExport(length, 0, out string expected);
        source.Spool = new BlockSpool(() => hasFolder ? new FullDisk() : throw new UnauthorizedAccessException());

        (await ReportAsync(await VerifiedLedger.AuditAsync(source, null, default))).Should().Be(expected);
    }

    [Fact]
    public async Task A_block_that_changes_in_the_spool_is_refused()
    {
        using ExportSource source = WriteExport(Length, 0, out _);
        using MemoryStream file = new();
        source.Spool = new BlockSpool(() => file);
        VerifiedLedger ledger = await VerifiedLedger.AuditAsync(source, null, default);
        file.GetBuffer()[20] ^= 1;

        await FluentActions.Awaiting(() => ReportAsync(ledger))
            .Should().ThrowAsync<IntegrityException>().WithMessage("*changed after it was verified*");
    }

    private static async Task<string> ReportAsync(VerifiedLedger ledger)
    {
        ReportBuilder report = new(ledger.State, ledger.Count, default);
        await ledger.ReadAsync([report], default);
        return StatementFormat.Parse("csv").Render(report.Build());
    }

    private ExportSource WriteExport(int length, int unconfirmed, out string expected)
    {
        using RealisticLedger ledger = new(length, accounts: 3);
        Block[] blocks = [.. ledger.Generate().SelectMany(batch => batch.Blocks)];
        LedgerState signed = LedgerFile.Replay(blocks[..^unconfirmed]);
        long last = signed.Count - 1;
        Checkpoint checkpoint =
            new(last, signed.Head, ledger.Keys[0].Sign(Checkpoint.Digest(signed.LedgerId, last, signed.Head)));

        ReportBuilder report = new(signed, signed.Count, default);
        for (int index = 0; index <= last; index++)
        {
            report.Add(blocks[index], index);
        }

        report.Complete(signed);
        expected = StatementFormat.Parse("csv").Render(report.Build());
        return new ExportSource("export", new LedgerFile(blocks, checkpoint).WriteExport(Export));
    }

    private sealed class FullDisk : MemoryStream
    {
        public override void Write(byte[] buffer, int offset, int count) => throw new IOException("the disk is full");
    }
}
