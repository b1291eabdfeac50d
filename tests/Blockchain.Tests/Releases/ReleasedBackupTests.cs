using Blockchain.Client.Backup;
using Blockchain.Client.Hosting;
using Blockchain.Tests.Client;
using Blockchain.Tests.Scenarios.Operations;

namespace Blockchain.Tests.Releases;

[Slow]
public sealed class ReleasedBackupTests
{
    [Theory]
    [InlineData("0.4.0", "alice 62.00, bob 11.90, carol -2.60, dave 0.00, erin 11.20")]
    [InlineData(
        "0.5.0", "alice 94.83, bob 32.12, carol -2.90, dave 0.00, erin 11.20, maria -16.25, omar 18.00, pia 2.00")]
    [InlineData(
        "0.6.0", "alice 97.33, bob 34.92, carol -2.90, dave 0.00, erin 10.40, maria -16.25, omar 18.00, pia 2.00")]
    public async Task Backups_restore_a_bank_and_a_client_that_can_pay(string version, string balances)
    {
        Release release = new(version);
        await using Site site = new();
        release.Unpack("backup-bank.tar.gz", site.PathOf("backup"));
        release.Unpack("backup-client.tar.gz", site.PathOf("saved"));

        await site.RestoreAsync();
        ClientBackup.Restore(site.PathOf("saved"), site.Data, "alice");
        await site.StartBankAsync();
        await site.AdminAsync("release", "--yes");
        ClientHost alice = await site.MemberAsync("alice");
        await SmallNetwork.PayAsync(alice, 2, 10);

        (await alice.ScriptAsync("owed")).Should().NotContain("trip:pia:1", "that row was forgiven");
        site.Bank.Service.Policy.Revoked.Should().Equal(
            release.Expected("backup-bank.tar.gz")["revoked"]?.AsArray().GetValues<string>() ?? []);
        site.Bank.Service.Policy.Suspended.Should().Equal("erin");
        (await site.BalancesAsync()).Should().Be(balances);
    }
}
