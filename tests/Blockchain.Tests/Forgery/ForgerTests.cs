using Blockchain.Cli.Ledgers;
using Blockchain.Core.Audit;
using Blockchain.Core.Bytes;
using Blockchain.Core.Ledger;
using Blockchain.Host;
using Blockchain.Host.Files;
using Blockchain.Host.Statements;
using Blockchain.Tests.Format;
using Blockchain.Tests.Releases;
using Xunit.Abstractions;

namespace Blockchain.Tests.Forgery;

/// <summary>Whatever is accepted with the bank's key must be true of the real ledger.</summary>
public sealed class ForgerTests(ITestOutputHelper output) : IDisposable
{
    private static readonly StatementFormat Json = StatementFormat.Parse("json");
    private readonly TemporaryFolder _folder = new();

    public void Dispose() => _folder.Dispose();

    [Fact]
    public async Task Every_accepted_total_statement_and_receipt_is_true_of_the_real_ledger()
    {
        int first = LongRun.Amount(usual: 0, full: 0, "BLOCKCHAIN_FORGER_SEED");
        int seeds = LongRun.Amount(usual: 48, full: 10_000, "BLOCKCHAIN_FORGER_SEEDS");
        int accepted = 0;
        foreach ((int seed, LedgerFile forged, string story) in Forgeries(first, seeds))
        {
            // Five has no factor in common with the number of honest ledgers.
            string path = seed % 5 == 4
                ? forged.WriteClientFolder(_folder.File("client"))
                : forged.WriteExport(_folder.File("export"));
            accepted += await CheckAsync(HonestLedger.Of(seed), path, new Random(seed), story) ? 1 : 0;
            await CheckReceiptAsync(HonestLedger.Of(seed), forged, path, story);
        }

        output.WriteLine($"{accepted} of {2 * seeds} forgeries had a part that was accepted");
        accepted.Should().BeGreaterThanOrEqualTo(seeds / 5, "refusing every file would pass the checks above");
    }

    [Fact]
    public async Task An_honest_ledger_of_every_format_counts_whole()
    {
        foreach (HonestLedger real in Enumerable.Range(0, 8).Select(HonestLedger.Of))
        {
            string path = new LedgerFile(real.Blocks, real.Checkpoints[^1]).WriteExport(_folder.File("export"));

            AuditReport report = await VerifyAsync(path, real.BankKey);

            (report.Fault, report.Count).Should().Be((null, real.Blocks.Length));
        }
    }

    [Fact]
    [Slow]
    public async Task The_independent_verifier_agrees_about_forgeries()
    {
        foreach ((int seed, LedgerFile forged, string story) in Forgeries(0, LongRun.Amount(usual: 48, full: 1_000)))
        {
            string path = forged.WriteExport(_folder.File("export"));
            foreach (string? key in (string?[])[HonestLedger.Of(seed).BankKey, null])
            {
                AuditReport report = await VerifyAsync(path, key);

                VerifyIndependently(forged, key).Should()
                    .Be(report.Holds ? (report.Count, report.Total.Minor) : null, story);
            }
        }
    }

    [PythonFact]
    public async Task The_verifier_in_Python_agrees_about_forgeries()
    {
        foreach ((int seed, LedgerFile forged, string story) in Forgeries(0, LongRun.Amount(usual: 8, full: 200)))
        {
            string path = forged.WriteExport(_folder.File("export"));
            string? key = seed % 3 == 0 ? null : HonestLedger.Of(seed).BankKey;
            string[] options = key is null ? [] : ["--bank-key", key];
            AuditReport report = await VerifyAsync(path, key);

            (int exit, string line) =
                Python.Run([Repository.PathOf("tests", "models", "verify.py"), .. options], File.ReadAllText(path));

            exit.Should().Be(report.Holds ? 0 : 4, "of {0}: {1}", story, line);
            line.Should().Match(
                report.Holds ? $"{report.Count} blocks hold, * total {report.Total}, head {report.Head}*" : "FAILED *",
                story);
        }
    }

    private static IEnumerable<(int Seed, LedgerFile Forged, string Story)> Forgeries(int first, int count) =>
        from seed in Enumerable.Range(first, count)
        from isMember in (bool[])[false, true]
        let forgery = Forger.Forge(seed, isMember)
        let keys = isMember ? "a member's key" : "no key"
        select (seed, forgery.File, $"seed {seed} (format {HonestLedger.Of(seed).Format}, {keys}): {forgery.Changes}");

    private static async Task<AuditReport> VerifyAsync(string path, string? bankKey)
    {
        SourceResult result = await Verification.AuditAsync(ReleasedLedgerTests.Source(path), bankKey, default);
        result.Failure.Should().BeNull();
        return result.Report!;
    }

    private static (long Count, long Total)? VerifyIndependently(LedgerFile file, string? bankKey)
    {
        CanonicalWriter checkpoint = new();
        file.Checkpoint?.Write(checkpoint);
        try
        {
            return IndependentLedger.VerifyExport(
                [.. file.Blocks.Select(block => block.Canonical.ToArray())], checkpoint.Written.ToArray(), bankKey);
        }
        catch (InvalidDataException)
        {
            return null;
        }
    }

    /// <returns>Whether any of the source was accepted.</returns>
    private static async Task<bool> CheckAsync(HonestLedger real, string path, Random random, string story)
    {
        AuditReport report = await VerifyAsync(path, real.BankKey);
        Func<Task<VerifiedLedger>> open =
            () => VerifiedLedger.AuditAsync(ReleasedLedgerTests.Source(path), real.BankKey, default);
        if (!report.Holds)
        {
            await open.Should().ThrowAsync<IntegrityException>(story);
            return false;
        }

        Block[] part = [.. real.Blocks.Take((int)report.Count)];
        LedgerState truth = LedgerFile.Replay(part);
        (report.Total, report.Deposits, report.Withdrawals, report.Accounts).Should()
            .Be((truth.Total, truth.Deposits, truth.Withdrawals, truth.Accounts.Count), story);
        (report.Count, report.Head, report.Transfers).Should()
            .Be((truth.Count, truth.Head, part.OfType<Block.Payment>().Count()), story);

        VerifiedLedger ledger = await open();
        foreach (Period period in (Period[])[default, PeriodOf(random), PeriodOf(random)])
        {
            (string[] documents, bool isFinal) = await ReadAsync(ledger, period);
            documents.Should().Equal(await ReadAsync(isFinal ? real.Blocks : part, period), story);
        }

        return true;
    }

    private static Period PeriodOf(Random random)
    {
        DateOnly from = DateOnly.FromDateTime(Period.TimeOf(Author.StartMs)).AddDays(random.Next(40));
        return new Period(from, from.AddDays(random.Next(30)));
    }

    private static async Task<string[]> ReadAsync(Block[] blocks, Period period)
    {
        VerifiedLedger ledger = new(new ExportTests.BlockSource(blocks), LedgerFile.Replay(blocks), blocks.Length);
        return (await ReadAsync(ledger, period)).Documents;
    }

    // The report and every statement, without the note on how they were verified.
    private static async Task<(string[] Documents, bool IsFinal)> ReadAsync(VerifiedLedger ledger, Period period)
    {
        ReportBuilder report = new(ledger.State, ledger.Count, period);
        StatementBuilder statements = new(ledger.State, ledger.Count, report.Accounts, period);
        await ledger.ReadAsync([report, statements], default);
        IEnumerable<string> each = report.Accounts.Select(id => Json.Render(statements.Build(id) with { Note = null }));
        return ([Json.Render(report.Build() with { Note = null }), .. each], report.Build().Final);
    }

    // A receipt for the last movement of the forgery is refused, or else that of a real block.
    private async Task CheckReceiptAsync(HonestLedger real, LedgerFile forged, string path, string story)
    {
        if (forged.Blocks.LastOrDefault(block => block.Movement is not null)?.Movement is not var (transfer, _))
        {
            return;
        }

        Receipt receipt;
        try
        {
            receipt = await Receipt.MakeAsync(ReleasedLedgerTests.Source(path), transfer.Id, default);
        }
        catch (Exception refusal) when (refusal is CliException or IntegrityException)
        {
            return;
        }

        File.WriteAllBytes(_folder.File("receipt"), receipt.ToBytes());
        bool isReal = real.Hashes.ElementAtOrDefault((int)receipt.Index) == receipt.Payment.HashAfter(receipt.Previous);
        (await VerifyAsync(_folder.File("receipt"), real.BankKey)).Holds.Should().Be(isReal, story);
    }
}
