using System.Diagnostics;
using Blockchain.Bank.Postgres;
using Blockchain.Cli.Operations;
using Blockchain.Core.Ledger;
using Blockchain.Core.Messages;
using Blockchain.Infrastructure;
using Blockchain.Infrastructure.Files;
using Blockchain.Tests.Bank;
using Npgsql;

namespace Blockchain.Tests.Scenarios.Operations;

[Collection(PostgresFixture.Name)]
public sealed class PostgresOperationsTests(PostgresFixture server)
{
    [PostgresFact]
    public Task Keyed_operations_count_once_after_a_restore() =>
        Bookkeeping.BookkeepingHostTests.RestoreAndRetryAsync(server.NewLedger);

    [PostgresFact]
    public Task A_revocation_survives_a_failover_and_a_restore() => RevokeTests.SurvivesAsync(server.NewLedger);

    [PostgresFact]
    public Task A_reinvitation_survives_a_failover_and_a_restore() =>
        Import.ReinviteTests.SurvivesAsync(server.NewLedger);

    [PostgresFact]
    public async Task The_bank_backs_itself_up()
    {
        await using BackedUpSite bank =
            await BackedUpSite.StartAsync(new Site { Store = PostgresAddress.Parse(server.NewLedger()) });
        await bank.OpenAsync("alice");
        await bank.Site.AdminAsync("suspend", "alice");

        (await bank.CheckAsync()).Should().BeNull();

        (await BackedUpSite.VerifyAsync(bank.Latest)).Should().Be(bank.Site.Bank.Blocks);
        BackupEntry.List(bank.Folder).Single().Settings.Should().Contain("alice");
    }

    [PostgresFact]
    public async Task A_live_backup_is_restored_only_to_an_empty_database()
    {
        await using Site site = await RestoreTests.LoseATransferAsync(server.NewLedger());

        await Assert.ThrowsAsync<CliException>(site.RestoreAsync);
        site.Store = PostgresAddress.Parse(server.NewLedger());
        string? head = (await site.RestoreAsync()).Head;
        (await site.BackupAsync("cold")).Head.Should().Be(head);
        await site.StartBankAsync();
        await site.ClientAsync("bob");
        await site.StatusAsync(status => status.Awaited is ["alice"]);
        await site.MemberAsync("alice");

        (await site.BalancesAsync()).Should().Be("bob 13.00, alice 7.00");
    }

    [PostgresFact]
    public async Task A_lost_database_is_restored_from_a_backup_or_a_dump_after_the_bank_refused_an_empty_one()
    {
        string first = server.NewLedger(), schema = new NpgsqlConnectionStringBuilder(first).SearchPath!;
        await using Site site = await Site.StartAsync(store: first);
        await Site.QuitAsync(await site.MemberAsync("bob"));
        await site.BackupAsync();
        await RunToolAsync("pg_dump", first, "--schema", schema, "--file", site.PathOf("dump.sql"));
        await site.AdminAsync("deposit", "bob", "5");
        Blockchain.Client.Hosting.ClientHost bob = await site.MemberAsync("bob");
        await Site.CheckpointedAsync(bob);
        await Site.QuitAsync(bob);
        await site.StopBankAsync();
        site.Store = PostgresAddress.Parse(server.NewLedger());
        (await Assert.ThrowsAsync<StoreFaultException>(() => site.StartBankAsync()))
            .Message.Should().Contain("'blockchain restore' with --store");

        await site.RestoreAsync();
        await site.StartBankAsync();
        await Site.QuitAsync(await site.MemberAsync("bob"));
        (await site.BalancesAsync()).Should().Be("bob 15.00");

        await site.StopBankAsync();
        server.Query($"DROP SCHEMA {schema} CASCADE");
        site.Store = PostgresAddress.Parse(first);
        (await Assert.ThrowsAsync<StoreFaultException>(() => site.StartBankAsync()))
            .Message.Should().Match("*load a dump into a new database*--store*--restored*");

        server.Query($"CREATE DATABASE {schema}");
        string loaded = new NpgsqlConnectionStringBuilder(first) { Database = schema }.ConnectionString;
        site.Store = PostgresAddress.Parse(loaded);
        await RunToolAsync("psql", loaded, "-Xq", "--set=ON_ERROR_STOP=1", "--file", site.PathOf("dump.sql"));
        await site.StartBankAsync(options => options.Restored = true);
        await site.MemberAsync("bob");
        (await site.BalancesAsync()).Should().Be("bob 15.00");
    }

    [PostgresFact]
    public async Task A_bank_on_another_machine_takes_over_the_policy()
    {
        await using Site site = await Site.StartAsync(options => options.Deposit = new Money(5), server.NewLedger());
        await Site.QuitAsync(await site.MemberAsync("bob"));
        await site.AdminAsync("suspend", "bob");
        await site.StopBankAsync();
        Directory.CreateDirectory(site.PathOf("standby/bank"));
        File.Copy(site.Folder.Key, site.PathOf("standby/bank/bank.key"));

        await site.StartBankAsync(options => options.DataDirectory = site.PathOf("standby"));

        (await site.RefusalOfAsync("bob")).Should().Be(JoinRefusal.Suspended);
        site.Bank.Service.Policy.Deposit.Should().Be(new Money(5));
    }

    private async Task RunToolAsync(string name, string database, params string[] arguments)
    {
        NpgsqlConnectionStringBuilder at = new(database);
        string[] connection = ["--dbname", $"postgresql://{at.Username}@{at.Host}/{at.Database}"];
        using Process tool = Process.Start(
            new ProcessStartInfo(server.Tool(name), [.. connection, .. arguments]) { RedirectStandardError = true })!;
        string errors = await tool.StandardError.ReadToEndAsync();
        await tool.WaitForExitAsync();
        tool.ExitCode.Should().Be(0, errors);
    }
}
