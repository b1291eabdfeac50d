using Blockchain.Bank.Contracts;
using Blockchain.Bank.Postgres;
using Blockchain.Cli;
using Blockchain.Tests.Bank;
using Blockchain.Tests.Releases;

namespace Blockchain.Tests.Scenarios.Operations;

/// <summary>A bank that takes over during an ALARM has the reports that its predecessor received.</summary>
[Collection(PostgresFixture.Name)]
public sealed class ForkFailoverTests(PostgresFixture postgres)
{
    [PostgresFact]
    public async Task Every_reported_fork_is_shown_and_needs_its_own_confirmation()
    {
        await using Site site = await RestoreTests.LoseATransferAsync();
        await AlarmTests.ContinueFromBackupAsync(site, "bob", payee: 2);
        await site.LoseBankAsync();
        site.Store = PostgresAddress.Parse(postgres.NewLedger());
        await AlarmTests.ContinueFromBackupAsync(site, "carol", payee: 1);
        await site.RefusalOfAsync("alice");
        await site.RefusalOfAsync("bob");
        ForkSidesDto before = (await AlarmTests.ResolveAsync(site)).Sides!;
        File.Exists(before.Evidence).Should().BeTrue();

        await using Site standby = await FailOverAsync(site);

        ForkDto first = await AlarmTests.ResolveAsync(standby, "--yes");
        first.Sides.Should().BeEquivalentTo(before, options => options.Excluding(sides => sides.Evidence));
        first.Sides!.Evidence.Should().Contain($"{site.Store.Schema}.forks");
        first.AnotherFork.Should().BeTrue();
        (await AlarmTests.ResolveAsync(standby, "--yes")).Sides!.Reporter.Should().Be("bob");
    }

    [PostgresFact]
    public async Task A_report_that_was_only_in_a_file_is_shared_and_replaces_a_damaged_row()
    {
        string store = postgres.NewLedger();
        await using Site site = new() { Store = PostgresAddress.Parse(store) };
        new Release("0.6.0").Unpack("alarm.tar.gz", site.Data);
        (await CommandLine.RunAsync(["copy", site.Folder.Path, store])).Should().Be(0);
        await site.StartBankAsync();
        await site.StopBankAsync();
        postgres.Query($"UPDATE {site.Store.Schema}.forks SET document = 'damaged'");
        await site.StartBankAsync();

        await using Site standby = await FailOverAsync(site);

        (await AlarmTests.ResolveAsync(standby)).Sides!.Common.Should().Be(18);
    }

    private static async Task<Site> FailOverAsync(Site active)
    {
        Site standby = new() { Store = active.Store };
        Directory.CreateDirectory(standby.Folder.Path);
        File.Copy(active.Folder.Key, standby.Folder.Key);
        await Task.WhenAll(standby.StartBankAsync(), active.StopBankAsync());
        return standby;
    }
}
