using Blockchain.Cli.Operations;
using Blockchain.Tests.Client;
using Blockchain.Tests.Operations;

namespace Blockchain.Tests.Releases;

public sealed class ReleasedBackupTests
{
    [Fact]
    public async Task Backups_of_0_4_0_restore_a_bank_and_a_client_that_can_pay()
    {
        Release release = new("0.4.0");
        await using Site site = new();
        release.Unpack("backup-bank.tar.gz", site.PathOf("backup"));
        release.Unpack("backup-client.tar.gz", site.PathOf("saved"));

        await site.RestoreAsync();
        await ClientBackup.RestoreAsync(site.PathOf("saved"), site.Data, "alice");
        await site.StartBankAsync();
        await site.AdminAsync("release");
        await SmallNetwork.PayAsync(await site.MemberAsync("alice"), 2, 10);

        site.Bank.Service.Policy.Suspended.Should().Equal("erin");
        (await site.BalancesAsync()).Should()
            .ContainAll("alice 62.00", "bob 11.90", "carol -2.60", "dave 0.00", "erin 11.20");
    }
}
