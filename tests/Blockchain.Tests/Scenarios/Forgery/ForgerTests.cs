using Blockchain.Bookkeeping.Statements;
using Blockchain.Cli.Ledgers;
using Blockchain.Cli.Operations;
using Blockchain.Client.Receipts;
using Blockchain.Core.Audit;
using Blockchain.Core.Bytes;
using Blockchain.Core.Ledger;
using Blockchain.Infrastructure;
using Blockchain.Infrastructure.Files;
using Blockchain.Tests.Format;
using Blockchain.Tests.Releases;

namespace Blockchain.Tests.Scenarios.Forgery;

/// <summary>Whatever is accepted with the bank's key must be true of the real ledger.</summary>
public sealed class ForgerTests(ITestOutputHelper output) : IDisposable
{
    private static readonly StatementFormat Json = StatementFormat.Parse("json");
    private readonly TemporaryFolder _folder = new();

    public void Dispose() => _folder.Dispose();

    [Slow]
    [Fact]
    public async Task Every_accepted_total_statement_and_receipt_is_true_of_the_real_ledger()
    {
        (int first, int seeds) = (Forger.Seeds.First(), Forger.Seeds.Count());
        int accepted = 0;
        foreach ((int seed, LedgerFile forged, string story) in Forgeries(first, seeds))
        {
            // Five has no factor in common with the number of honest ledgers.
            string path = seed % 5 == 4
                ? forged.WriteClientFolder(_folder.File("client"))
                : forged.WriteExport(_folder.File("export"));
            accepted += await CheckAsync(HonestLedger.Of(seed), path, new Random(seed), story) ? 1 : 0;
            await CheckReceiptAsync(HonestLedger.Of(seed), forged, path, story);
            await (seed % 5 == 4 ? CheckDiffAsync(HonestLedger.Of(seed), path, story) : Task.CompletedTask);
        }

        output.WriteLine($"{accepted} of {2 * seeds} forgeries had a part that was accepted");
        accepted.Should().BeGreaterThanOrEqualTo(seeds / 5, "refusing every file would pass the checks above");
    }

    [Fact]
    [Slow]
    public async Task A_cut_or_a_checkpoint_at_any_index_counts_only_whole_requests_and_view_changes()
    {
        foreach ((HonestLedger real, LedgerFile file, string story) in Cuts(LongRun.Amount(4, HonestLedger.Variants)))
        {
            int whole = real.WholePart(file.Checkpoint?.Index + 1 ?? file.Blocks.Count);
            bool cutsRequest = real.Blocks.ElementAtOrDefault(file.Blocks.Count) is Block.Payment { Key.Seq: > 0 };
            string export = file.WriteExport(_folder.File("export"));

            SourceResult result = await Verification.AuditAsync(ReleasedLedgerTests.Source(export), default);
            AuditReport own = await VerifyAsync(file.WriteClientFolder(_folder.File("client")), null);

            CountOf(result.Report!).Should().Be(cutsRequest ? null : whole, story);
            (VerifyIndependently(file, null)?.Count).Should().Be(cutsRequest ? null : whole, story);
            CountOf(own).Should()
                .Be(cutsRequest && file.Checkpoint is not null ? null : real.WholePart(file.Blocks.Count), story);
            await CheckAsync(real, export, new Random(whole), story);
            await CheckReceiptAsync(real, file, export, story);
            if (!cutsRequest)
            {
                using LedgerSource source = ReleasedLedgerTests.Source(export);
                await source.ExportAsync(Stream.Null, default);
                source.ExportCaveat.Should().Be(result.Authentication!.Caveat, story);
            }
        }

        static long? CountOf(AuditReport report) => report.Holds ? report.Count : null;
    }

    [PythonFact]
    public void The_verifier_in_Python_counts_only_whole_view_changes()
    {
        foreach ((HonestLedger real, LedgerFile file, string story) in Cuts(4)
            .DistinctBy(cut => (Last(cut.File).Kind, cut.File.Checkpoint is null, cut.File.Blocks == cut.Real.Blocks))
            .Where(cut => Last(cut.File) is not Block.Payment))
        {
            string text = File.ReadAllText(file.WriteExport(_folder.File("export")));

            Python.Run([Repository.PathOf("tests", "models", "verify.py")], text).Output.Should()
                .StartWith($"{real.WholePart(file.Checkpoint?.Index + 1 ?? file.Blocks.Count)} blocks hold", story);
        }

        static Block Last(LedgerFile file) => file.Blocks[(int?)file.Checkpoint?.Index ?? (file.Blocks.Count - 1)];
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

    private static IEnumerable<(HonestLedger Real, LedgerFile File, string Story)> Cuts(int ledgers) =>
        from seed in Enumerable.Range(0, ledgers)
        let real = HonestLedger.Of(seed)
        from checkpoint in real.Checkpoints
        let cut = real.Blocks[..((int)checkpoint.Index + 1)]
        from file in (LedgerFile[])[new(cut, checkpoint), new(cut, null), new(real.Blocks, checkpoint)]
        select (real, file, $"seed {seed}: {file.Blocks.Count} blocks, checkpoint {file.Checkpoint?.Index}");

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

        report.Count.Should().Be(real.WholePart(report.Count), story);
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

    // The real ledger has every real block, so a member's folder can add only unconfirmed ones.
    private async Task CheckDiffAsync(HonestLedger real, string path, string story)
    {
        string bank = new LedgerFile(real.Blocks, real.Checkpoints[^1]).WriteExport(_folder.File("real"));
        try
        {
            LedgerDifference difference = await LedgerDiff.RunAsync(
                ReleasedLedgerTests.Source(path), ReleasedLedgerTests.Source(bank), null, default);
            difference.Sources[0].Only.Where(entry => !entry.Unconfirmed).Select(entry => entry.Text).Should()
                .BeEmpty(story);
        }
        catch (Exception refusal) when (refusal is CliException or IntegrityException)
        {
            (await VerifyAsync(path, real.BankKey)).Holds.Should().BeFalse(story);
        }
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
        forged.Blocks.Skip((int)receipt.Index).Any(each => each is Block.View or Block.Payment).Should().BeTrue(story);
    }
}
