using Blockchain.Bank.Postgres;
using Blockchain.Bank.Store;
using Blockchain.Cli.Ledgers;
using Blockchain.Cli.Verbs;
using Blockchain.Core.Audit;
using Blockchain.Infrastructure;
using Blockchain.Infrastructure.Files;
using Blockchain.Tests.Audit;

namespace Blockchain.Tests.Bank;

[Collection(PostgresFixture.Name)]
public sealed class LedgerCopyTests(PostgresFixture server) : IDisposable
{
    private readonly TemporaryFolder _folder = new();
    private readonly SampleLedger _sample = SampleLedger.Create();

    public void Dispose() => _folder.Dispose();

    [PostgresFact]
    public async Task A_ledger_goes_from_a_folder_to_PostgreSQL_and_back_and_is_the_same_everywhere()
    {
        string text = server.NewLedger();
        using (ILedgerStore first = SqliteLedgerStore.Open(new LedgerFolder(_folder.File("a"))))
        using (ILedgerStore second = await TakeAsync(text))
        using (ILedgerStore third = SqliteLedgerStore.Open(new LedgerFolder(_folder.File("b"))))
        {
            first.Append(new LedgerBatch(0, _sample.Blocks, _sample.Hashes(), _sample.CheckpointAt(7)));
            LedgerCopy.Run(first, second, default).Head.Should().Be(_sample.Hashes()[^1]);
            LedgerCopy.Run(second, third, default).Count.Should().Be(_sample.Blocks.Count);
            third.Checkpoint.Should().Be(first.Checkpoint);
            third.ReadAccounts().Should().Equal(first.ReadAccounts());
            ((Action)(() => LedgerCopy.Run(first, second, default)))
                .Should().Throw<CliException>().WithMessage("*already holds 11 blocks*");
            first.Close();
            third.Close();
        }

        // The copies are judged as strangers do, and that in PostgreSQL while a bank might run.
        SourceResult[] results = await Task.WhenAll(((string[])[_folder.File("a"), text, _folder.File("b")]).Select(
            source => Verification.AuditAsync(LedgerSources.Find(source, new(_folder.Path)).Single(), default)));
        results.Should().AllSatisfy(result => result.Report!.Holds.Should().BeTrue());
        results.Select(result => result.Hashes[^1]).Distinct().Should().ContainSingle();
        results[1].Title.Should().StartWith("PostgreSQL at 127.0.0.1");
    }

    [PostgresFact]
    public async Task What_was_changed_or_deleted_in_PostgreSQL_is_found()
    {
        string text = server.NewLedger();
        string schema = PostgresAddress.Parse(text).Schema;
        using (ILedgerStore store = await TakeAsync(text))
        {
            store.Append(new LedgerBatch(0, _sample.Blocks, _sample.Hashes(), null));
        }

        server.Query($"DELETE FROM {schema}.ledger WHERE idx = 10");
        (await AuditAsync(text)).Fault!.Explanation.Should().Contain("11 blocks were written, but 10 are present");
        server.Query($"UPDATE {schema}.accounts SET balance = balance + 1 WHERE id = 2");
        (await AuditAsync(text)).Fault!.Explanation.Should().Contain("account 2");
        server.Query($"UPDATE {schema}.ledger SET hash = '' WHERE idx = 4");
        (await AuditAsync(text)).Fault!.Index.Should().Be(4);
    }

    [PostgresFact]
    public async Task An_empty_ledger_in_PostgreSQL_is_not_good_and_its_copy_leaves_nothing_behind()
    {
        string text = server.NewLedger();
        (await TakeAsync(text)).Close();

        int copied = await CopyVerb.Create().Parse([text, _folder.File("a")]).InvokeAsync();

        (await AuditAsync(text)).Fault!.Explanation.Should().Contain("all blocks are missing");
        copied.Should().Be(ExitCode.Failed);
        Directory.Exists(_folder.File("a")).Should().BeFalse();
    }

    [PostgresFact]
    public async Task A_source_that_contradicts_itself_is_not_copied()
    {
        string text = server.NewLedger();
        using ILedgerStore source = await TakeAsync(text);
        source.Append(new LedgerBatch(0, _sample.Blocks, _sample.Hashes(), null));
        server.Query($"UPDATE {PostgresAddress.Parse(text).Schema}.ledger SET hash = sha256('x') WHERE idx = 4");
        using ILedgerStore target = SqliteLedgerStore.Open(new LedgerFolder(_folder.File("a")));

        ((Action)(() => LedgerCopy.Run(source, target, default)))
            .Should().Throw<IntegrityException>().Which.Index.Should().Be(4);
    }

    private static Task<PostgresLedgerStore> TakeAsync(string text) => new PostgresStandby(
        PostgresAddress.Parse(text), "test:1", static _ => { }, static _ => { }).TakeAsync(isBackup: false, default);

    private async Task<AuditReport> AuditAsync(string text) =>
        (await Verification.AuditAsync(LedgerSources.Find(text, new(_folder.Path)).Single(), default)).Report!;
}
