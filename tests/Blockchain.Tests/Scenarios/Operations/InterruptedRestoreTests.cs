using Blockchain.Bank.Postgres;
using Blockchain.Bank.Store;
using Blockchain.Cli;
using Blockchain.Cli.Operations;
using Blockchain.Core.Ledger;
using Blockchain.Infrastructure;
using Blockchain.Infrastructure.Files;
using Blockchain.Tests.Bank;
using Blockchain.Tests.Releases;

namespace Blockchain.Tests.Scenarios.Operations;

[Collection(PostgresFixture.Name)]
public sealed class InterruptedRestoreTests(PostgresFixture server)
{
    [Fact]
    public Task The_bank_asks_for_the_restore_to_be_repeated_and_that_works() => InterruptAndRepeatAsync(null);

    [PostgresFact]
    public Task The_same_holds_in_PostgreSQL() => InterruptAndRepeatAsync(PostgresAddress.Parse(server.NewLedger()));

    [Fact]
    public async Task A_repeated_restore_continues_behind_the_blocks_that_were_written()
    {
        await using Site site = new();
        new Release("0.4.0").Unpack("backup-bank.tar.gz", site.PathOf("backup"));
        LeaveFirstBlocks(site, site.PathOf("backup"));

        string? head = (await site.RestoreAsync()).Head;

        (await site.BackupAsync("again")).Head.Should().Be(head);
    }

    [Fact]
    public async Task A_repeated_restore_copies_again_what_a_damaged_log_has_lost()
    {
        await using Site site = new();
        new Release("0.4.0").Unpack("backup-bank.tar.gz", site.PathOf("backup"));
        LeaveFirstBlocks(site, site.PathOf("backup"));
        using (SqliteLedgerStore store = SqliteLedgerStore.Open(site.Folder))
        {
            store.Query("INSERT INTO meta VALUES ('one', 1); INSERT INTO meta VALUES ('two', 2)");
        }

        byte[] log = File.ReadAllBytes(site.Folder.Log);
        log[100] ^= 1;
        File.WriteAllBytes(site.Folder.Log, log);

        string? head = (await site.RestoreAsync()).Head;

        (await site.BackupAsync("again")).Head.Should().Be(head);
        Directory.GetFiles(site.Folder.Path, "ledger.db-wal.damaged-*").Should().ContainSingle();
    }

    [Fact]
    public async Task A_repeated_restore_keeps_blocks_that_its_backup_lacks()
    {
        await using Site site = await Site.StartAsync();
        await site.BackupAsync();
        await site.LoseBankAsync();
        new Release("0.4.0").Unpack("backup-bank.tar.gz", site.PathOf("other"));
        LeaveFirstBlocks(site, site.PathOf("other"));

        (await Assert.ThrowsAsync<CliException>(site.RestoreAsync)).Message.Should().Contain("another backup");

        (await BankBackup.RestoreAsync(site.PathOf("other"), site.Folder, null, default)).Blocks.Should().Be(45);
    }

    [Fact]
    public async Task A_restore_that_finds_a_running_bank_leaves_no_marker()
    {
        await using Site site = await Site.StartAsync();
        await site.BackupAsync();
        File.Move(site.Folder.Database, site.PathOf("aside.db"));
        File.Move(site.Folder.Log, site.PathOf("aside.db-wal"));

        (await Assert.ThrowsAsync<CliException>(site.RestoreAsync)).Message.Should().Contain("in use");

        File.Exists(site.Folder.RestoreMarker).Should().BeFalse();
        File.Move(site.PathOf("aside.db"), site.Folder.Database);
        File.Move(site.PathOf("aside.db-wal"), site.Folder.Log);
    }

    private static async Task InterruptAndRepeatAsync(PostgresAddress? store)
    {
        await using Site site = new() { Store = store };
        new Release("0.4.0").Unpack("backup-bank.tar.gz", site.PathOf("backup"));

        // The key is written last, through this name.
        DirectoryInfo obstacle = Directory.CreateDirectory($"{site.Folder.Key}.new");
        await Assert.ThrowsAsync<StoreFaultException>(site.RestoreAsync);
        obstacle.Delete();

        (await Assert.ThrowsAsync<StoreFaultException>(() => site.StartBankAsync(bank => bank.NewLedger = true)))
            .Message.Should().Match("a restore *was interrupted*Repeat*");
        (await CommandLine.RunAsync(["verify", site.Folder.Path])).Should().Be(1);

        await site.RestoreAsync();
        await site.StartBankAsync();
        site.Bank.Service.Policy.AwaitsAllAccounts.Should().BeTrue();
        (await site.BalancesAsync()).Should().Contain("alice 62.10");
    }

    // What a killed restore leaves: some blocks in the write-ahead log, and no key.
    private static void LeaveFirstBlocks(Site site, string backup)
    {
        using SqliteLedger source = SqliteLedger.OpenStopped(new LedgerFolder(backup));
        using SqliteLedgerStore target = SqliteLedgerStore.Open(site.Folder);
        IReadOnlyList<StoredRow> rows = source.Read(0, 7);
        target.Append(new LedgerBatch(
            0, [.. rows.Select(row => Block.Decode(row.Bytes.Span))], [.. rows.Select(row => row.Hash)], null));
        File.WriteAllText(Path.Combine(site.Folder.Path, "restore.incomplete"), string.Empty);
    }
}
