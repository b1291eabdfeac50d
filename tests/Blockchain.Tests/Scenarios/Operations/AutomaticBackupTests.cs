using Blockchain.Bank.Treasurer;
using Blockchain.Bank.Treasurer.Downloads;
using Blockchain.Cli.Operations;
using Blockchain.Open.Tests.Node;
using Microsoft.Extensions.Time.Testing;

namespace Blockchain.Tests.Scenarios.Operations;

[Slow]
public sealed class AutomaticBackupTests
{
    [Fact]
    public async Task Each_kind_of_change_is_backed_up_and_restored()
    {
        await using BackedUpSite bank = await BackedUpSite.StartAsync();
        Site site = bank.Site;
        string treasurer = Directory.CreateDirectory(site.PathOf("treasurer")).FullName;
        DownloadMemory page = DownloadMemory.Load(treasurer);
        await bank.OpenAsync("alice");
        Func<Task>[] changes =
        [
            () => Task.CompletedTask,
            bank.DepositAsync,
            () => site.AdminAsync("suspend", "alice"),
            () => Task.Run(() => page.Remember(new MemoryChanges(new() { ["DE12"] = "alice" }))),
        ];

        foreach ((int before, Func<Task> change) in changes.Index())
        {
            await change();
            (await bank.CheckAsync()).Should().BeNull();
            (await bank.CheckAsync()).Should().BeNull();
            bank.Names[^1].Should().Be($"0000000{before + 1}-2027-03-01T1200Z");
        }

        Directory.GetFiles(bank.Latest).Append(bank.Latest).Append(bank.Folder).Should()
            .AllSatisfy(BackupTests.ShouldBeOwnerOnly);
        await site.LoseBankAsync();
        Directory.Delete(treasurer, recursive: true);
        DownloadMemory startedEarly = DownloadMemory.Load(treasurer);
        await BankBackup.RestoreAsync(bank.Latest, site.Folder, null, default);

        startedEarly.Read().Choices.Payers.Should().Contain("DE12", "alice");
        await site.StartBankAsync();
        site.Bank.Service.Policy.Suspended.Should().Equal("alice");
        (await site.BalancesAsync()).Should().Be("alice 11.00");
    }

    [Fact]
    public async Task The_backup_command_carries_the_payers_and_a_restore_keeps_newer_ones()
    {
        await using Site site = await Site.StartAsync();
        string payers = Path.Combine(Directory.CreateDirectory(site.PathOf("treasurer")).FullName, "downloads.json");
        File.WriteAllText(payers, "older");
        await site.BackupAsync();
        File.WriteAllText(payers, "newer");
        await site.LoseBankAsync();

        await site.RestoreAsync();

        File.ReadAllText(site.PathOf("backup/downloads.json")).Should().Be("older");
        File.ReadAllText(payers).Should().Be("newer");
    }

    [Fact]
    public async Task A_change_is_backed_up_within_a_minute_and_when_the_bank_stops()
    {
        await using BackedUpSite bank = await BackedUpSite.StartAsync();
        await bank.OpenAsync("alice");
        (await bank.Backup.CheckAsync(default)).Should().Be(TimeSpan.FromSeconds(30));
        (await bank.Backup.CheckAsync(default)).Should().Be(TimeSpan.FromSeconds(5));
        using CancellationTokenSource stop = new();
        await bank.DepositAsync();
        Task serving = bank.Backup.ServeAsync(stop.Token);
        await bank.Site.StatusAsync(_ => bank.Names.Length == 2);

        await bank.DepositAsync();
        await bank.OpenAsync("bob");
        await (await bank.Site.MemberAsync("alice")).Service.SubmitAsync(2, new(1), "", count: 900);
        await stop.CancelAsync();
        await serving;

        (await BackedUpSite.VerifyAsync(bank.Latest)).Should().Be(bank.Site.Bank.Blocks);
    }

    [Theory]
    [InlineData(0.4, 30)]
    [InlineData(6, 120)]
    [InlineData(7_200, 1_800)]
    public void The_pause_grows_with_the_time_of_a_backup(double seconds, int pause) =>
        AutomaticBackup.PauseAfter(TimeSpan.FromSeconds(seconds)).Should().Be(TimeSpan.FromSeconds(pause));

    [Fact]
    public async Task The_last_backup_of_each_day_stays_for_a_month_even_if_the_clock_leaps()
    {
        await using BackedUpSite bank = await BackedUpSite.StartAsync();
        await bank.OpenAsync("alice");
        await bank.CheckAsync();
        string[] others = ["monday", "00000000-2020-01-01T0000Z"];
        Array.ForEach(others, name => Directory.CreateDirectory(Path.Combine(bank.Folder, name)));
        for (int day = 1; day <= 33; day++)
        {
            bank.Clock.Advance(TimeSpan.FromDays(day < 33 ? 1 : 3_650));
            await bank.CheckAsync();
            for (int change = 0; day is 10 or 33 && change < 3; change++)
            {
                await bank.DepositAsync();
                await bank.CheckAsync();
            }
        }

        string[] kept = bank.Names[1..];
        kept[..^2].Select(name => name[9..19]).Should()
            .Equal(Enumerable.Range(0, 31).Select(day => $"{new DateTime(2027, 3, 3).AddDays(day):yyyy-MM-dd}"));
        kept.Should().Contain("00000014-2027-03-11T1200Z");
        kept[^2..].Select(name => name[..11]).Should().Equal("00000039-20", "00000040-20");
        others.Should().OnlyContain(name => Directory.Exists(Path.Combine(bank.Folder, name)));
    }

    [Fact]
    public async Task A_full_or_missing_folder_is_flagged_and_costs_no_backup()
    {
        await using BackedUpSite bank = await BackedUpSite.StartAsync();
        await bank.OpenAsync("alice");
        await bank.CheckAsync();
        string[] before = bank.Names;
        long blocks = bank.Site.Bank.Blocks;

        Directory.Move(bank.Folder, bank.Site.PathOf("unmounted"));
        (await bank.CheckAsync()).Should().Match("*backups is missing. Mount its disk*");
        Directory.Move(bank.Site.PathOf("unmounted"), bank.Folder);
        bank.Backup.ReserveBytes = long.MaxValue;
        await bank.DepositAsync();
        bank.Clock.Advance(TimeSpan.FromDays(40));
        (await bank.CheckAsync()).Should().Match("*is full. Free some space.");

        bank.Names.Should().Equal(before);
        (await BackedUpSite.VerifyAsync(bank.Latest)).Should().Be(blocks);
        bank.Backup.ReserveBytes = 0;
        (await bank.CheckAsync()).Should().BeNull();
        (await BackedUpSite.VerifyAsync(bank.Latest)).Should().Be(bank.Site.Bank.Blocks);
    }

    [Fact]
    public async Task A_folder_that_cannot_be_written_does_not_advise_another_data_folder()
    {
        await using BackedUpSite bank = await BackedUpSite.StartAsync();
        Directory.CreateDirectory(Path.Combine(bank.Folder, "lock", "lock"));

        (await bank.CheckAsync()).Should().Match("*writing to *backups failed*").And.NotContain("data folder");
    }

    [Fact]
    public async Task The_backups_of_another_ledger_are_left_alone()
    {
        await using BackedUpSite bank = await BackedUpSite.StartAsync();
        await bank.CheckAsync();
        string[] before = bank.Names;
        await bank.Site.LoseBankAsync();
        await bank.StartBankAsync();

        (await bank.CheckAsync()).Should().Match($"*{before[0]} has blocks that this bank lacks*subfolder*");

        bank.Names.Should().Equal(before);
        string kept = Path.Combine(Directory.CreateDirectory(Path.Combine(bank.Folder, "old")).FullName, before[0]);
        Directory.Move(Path.Combine(bank.Folder, before[0]), kept);
        (await bank.CheckAsync()).Should().BeNull();
        (await BackedUpSite.VerifyAsync(bank.Latest)).Should().Be(await BackedUpSite.VerifyAsync(kept));
    }

    [Fact]
    public async Task A_bank_that_was_restored_from_an_older_backup_leaves_the_newer_ones_alone()
    {
        await using BackedUpSite bank = await BackedUpSite.StartAsync();
        await bank.OpenAsync("alice");
        await bank.Site.BackupAsync();
        await bank.DepositAsync();
        await bank.CheckAsync();
        string[] before = bank.Names;
        await RestoreAsync(bank);

        (await bank.CheckAsync()).Should().EndWith("until the bank is serving.");
        using StringWriter review = new();
        await bank.Site.AdminAsync(new Blockchain.Bank.Admin.AdminConsole(review, null), "release", "--yes");
        review.ToString().Should().Contain($"{before[^1]} has later blocks");
        await bank.ServingAsync();
        (await bank.CheckAsync()).Should().Match("*has blocks that this bank lacks*");
        await bank.OpenAsync("bob");
        (await bank.CheckAsync()).Should().Match("*has blocks that this bank lacks*");

        bank.Names.Should().Equal(before);
    }

    [Fact]
    public async Task A_backup_with_settings_that_a_restore_has_lost_stays()
    {
        await using BackedUpSite bank = await BackedUpSite.StartAsync();
        await bank.OpenAsync("alice");
        await bank.Site.BackupAsync();
        await bank.Site.AdminAsync("admission", "closed");
        await bank.CheckAsync();
        await RestoreAsync(bank);
        await bank.Site.AdminAsync("release", "--yes");
        await bank.ServingAsync();

        for (int change = 0; change < 4; change++)
        {
            await bank.DepositAsync();
            (await bank.CheckAsync()).Should().BeNull();
        }

        bank.Names.Select(name => name[7]).Should().Equal('1', '4', '5');
    }

    [Fact]
    public async Task Nothing_is_backed_up_during_an_alarm()
    {
        await using BackedUpSite bank = await BackedUpSite.StartAsync(await AlarmTests.ForkAsync());

        (await bank.CheckAsync()).Should().EndWith("until the bank is serving.");

        Path.Exists(bank.Folder).Should().BeFalse();
    }

    [Fact]
    public async Task Real_books_without_the_option_are_flagged_and_play_money_is_not()
    {
        await using Site site = new();
        await site.StartBankAsync(options => options.Tls = false);
        using HttpClient http = new() { BaseAddress = site.Bank.Address };
        await Site.QuitAsync(await site.MemberAsync("alice"));
        (await site.AdminAsync("status")).Lines.Should().NotContainMatch("*backup*");
        MetricsPage.Read(await http.GetStringAsync("/metrics"), "blockchain_backup_overdue").Should().Be(0);

        await site.AdminAsync("deposit", "alice", "5");

        (await site.AdminAsync("status")).Lines.Should()
            .ContainMatch("warning    there is no current backup*--backup*");
        MetricsPage.Read(await http.GetStringAsync("/metrics"), "blockchain_backup_overdue").Should().Be(1);
    }

    [Fact]
    public async Task A_backup_that_hangs_is_flagged()
    {
        FakeTimeProvider clock = new(DateTimeOffset.UtcNow);
        await using BackedUpSite bank = await BackedUpSite.StartAsync(new Site { BankClock = clock });
        (await bank.StatusAsync()).BackupWarning.Should().Match("*first one*has not finished.");
        await bank.CheckAsync();

        clock.Advance(TimeSpan.FromSeconds(60));
        (await bank.Site.AdminAsync("status")).Lines.Should().Contain("backup     2027-03-01T12:00:00Z")
            .And.NotContainMatch("*no current backup*");
        clock.Advance(TimeSpan.FromSeconds(1));

        (await bank.StatusAsync()).BackupWarning.Should().Match("*overdue*");
    }

    private static async Task RestoreAsync(BackedUpSite bank)
    {
        await bank.Site.LoseBankAsync();
        await bank.Site.RestoreAsync();
        await bank.StartBankAsync();
    }
}
