using Blockchain.Client.Backup;
using Blockchain.Infrastructure;
using Blockchain.Infrastructure.Files;

namespace Blockchain.Tests.Scenarios.Operations;

public sealed class BackupTests
{
    [Fact]
    public async Task A_backup_is_the_same_from_a_running_or_stopped_bank_and_is_owner_only()
    {
        await using Site site = await Site.StartAsync();
        await Site.QuitAsync(await site.MemberAsync("alice"));
        await site.AdminAsync("suspend", "alice");

        BackupResult live = await site.BackupAsync();
        await site.StopBankAsync();
        BackupResult cold = await site.BackupAsync("cold");

        (cold.Blocks, cold.Head).Should().Be((live.Blocks, live.Head));
        Directory.GetFiles(live.Path).Select(Path.GetFileName).Should()
            .BeEquivalentTo("backup.json", "bank.key", "invitation", "ledger.db", "ledger.seal");
        Directory.GetFiles(live.Path).Append(live.Path).Should().AllSatisfy(ShouldBeOwnerOnly);
        File.Delete(site.Folder.Database);
        await site.RestoreAsync();
        await site.StartBankAsync();
        site.Bank.Service.Policy.Suspended.Should().Equal("alice");
    }

    [Fact]
    public async Task Nothing_is_overwritten_and_damage_is_refused()
    {
        await using Site site = await Site.StartAsync();
        await site.StopBankAsync();
        await site.BackupAsync();
        byte[] ledger = File.ReadAllBytes(site.Folder.Database);

        await Assert.ThrowsAsync<CliException>(() => site.BackupAsync());
        await Assert.ThrowsAsync<CliException>(site.RestoreAsync);
        File.ReadAllBytes(site.Folder.Database).Should().Equal(ledger);

        File.AppendAllText(site.Folder.Database, "x");
        await Assert.ThrowsAsync<IntegrityException>(() => site.BackupAsync("second"));
        Path.Exists(site.PathOf("second")).Should().BeFalse();

        Directory.Delete(site.Folder.Path, recursive: true);
        foreach (string file in Directory.GetFiles(site.PathOf("backup")))
        {
            byte[] intact = File.ReadAllBytes(file);
            File.WriteAllBytes(file, intact[..^2]);
            await Assert.ThrowsAsync<IntegrityException>(site.RestoreAsync);
            File.WriteAllBytes(file, intact);
        }

        File.WriteAllText(site.PathOf("backup/backup.json"), """{"version":2}""");
        await Assert.ThrowsAsync<StoreFaultException>(site.RestoreAsync);
        Path.Exists(site.Folder.Path).Should().BeFalse();
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task A_client_that_once_ran_with_its_clock_a_day_ahead_can_be_restored(bool hasLeft)
    {
        await using Site site = await Site.StartAsync();
        string folder = Directory.CreateDirectory(site.PathOf("clients/alice")).FullName;
        File.WriteAllText($"{folder}/incarnation", $"{DateTimeOffset.UtcNow.AddDays(1).ToUnixTimeMilliseconds()}");
        Blockchain.Client.Hosting.ClientHost ahead = await site.MemberAsync("alice");
        string backup = (await ClientBackup.CreateAsync(site.Data, "alice", site.PathOf("saved"))).Path;
        await (hasLeft ? Site.QuitAsync(ahead) : ahead.DisposeAsync().AsTask());
        await site.StatusAsync(status => !status.Accounts[0].Connected);

        File.WriteAllText($"{folder}/key.pem", "another key");
        Assert.Throws<CliException>(() => ClientBackup.Restore(backup, site.Data, "alice"));
        Assert.Throws<CliException>(() => ClientBackup.Restore(backup, site.Data, "bob"));
        Directory.Delete(folder, recursive: true);
        ClientBackup.Restore(backup, site.Data, "alice");

        await site.MemberAsync("alice");
        (await site.BalancesAsync()).Should().Be("alice 10.00");
    }

    internal static void ShouldBeOwnerOnly(string path)
    {
        if (!OperatingSystem.IsWindows())
        {
            ((int)File.GetUnixFileMode(path) & 0b000_111_111).Should().Be(0, path);
        }
    }
}
