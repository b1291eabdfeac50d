using System.Text.Json.Nodes;
using Blockchain.Bank.Postgres;
using Blockchain.Bank.Store;
using Blockchain.Core.Protocol;
using Blockchain.Infrastructure.Files;
using Blockchain.Tests.Bank;
using Blockchain.Tests.Scenarios.Operations;

namespace Blockchain.Tests.Releases;

/// <summary>State that 0.5.0 would ignore is stored in formats that it refuses.</summary>
[Collection(PostgresFixture.Name)]
public sealed class PolicyFormatTests(PostgresFixture postgres)
{
    private static readonly Release Release = new("0.6.0");

    [Slow]
    [Theory]
    [InlineData("0.7.0", "alarm.tar.gz", 5, 2)]
    [InlineData("0.7.0", "successor.tar.gz", 5, 2)]
    [InlineData("0.6.0", "clean.tar.gz", 5, 2)]
    [InlineData("0.6.0", "alarm.tar.gz", 5, 2)]
    [InlineData("0.6.0", "fork.tar.gz", 5, 2)]
    [InlineData("0.5.0", "clean.tar.gz", 4, 1)]
    public async Task A_start_or_backup_raises_the_formats_only_if_needed(
        string version, string archive, long store, int policy)
    {
        await using Site site = new();
        new Release(version).Unpack(archive, site.Data);

        await site.BackupAsync("offline");
        await site.StartBankAsync();
        await site.BackupAsync("online");
        await site.StopBankAsync();

        foreach (string folder in (string[])["offline", "online", "bank"])
        {
            using SqliteLedger ledger = SqliteLedger.OpenStopped(new(site.PathOf(folder)));
            ((long)ledger.ReadMeta("format")!, VersionOf(ledger.ReadPolicy())).Should().Be((store, policy), folder);
        }
    }

    [Fact]
    public void Each_kind_of_newer_state_raises_the_version_by_itself()
    {
        using TemporaryFolder data = new();
        Release.Unpack("alarm.tar.gz", data.Path);
        using SqliteLedger ledger = SqliteLedger.OpenStopped(new(data.File("bank")));
        HeldCheckpoint held = StoredPolicy.Parse(ledger.ReadPolicy()).Fork!;
        BankPolicy plain = BankPolicy.Default;
        BankPolicy[] policies =
        [
            plain with { Revoked = ["dave"] }, plain with { RevokedInvitations = ["00"] }, plain with { Fork = held },
            plain with { Missing = [held] }, plain with { Abandoned = [held.Block] },
        ];

        foreach (string text in policies.Select(StoredPolicy.Serialize))
        {
            VersionOf(text).Should().Be(2, text);
            StoredPolicy.Serialize(StoredPolicy.Parse(text)).Should().Be(text);
        }
    }

    [Fact]
    public void A_newer_policy_is_refused() => FluentActions.Invoking(() => StoredPolicy.Parse("""{"version":3}"""))
        .Should().Throw<StoreFaultException>().WithMessage("*Upgrade the program*");

    [PostgresFact]
    public async Task A_waiting_standby_stops_as_soon_as_the_format_is_too_new_for_it()
    {
        await using Site site = await Site.StartAsync(store: postgres.NewLedger());
        using CancellationTokenSource timeout = new(Client.SmallNetwork.Patience);
        PostgresStandby standby = new(
            site.Store!, "standby", _ => postgres.Query($"UPDATE {site.Store!.Schema}.writer SET format = 99"),
            _ => { });

        await standby.Awaiting(it => it.TakeAsync(isBackup: false, timeout.Token)).Should()
            .ThrowAsync<StoreFaultException>().WithMessage("*written by a newer version*");
    }

    private static int VersionOf(string? policy) => (int)JsonNode.Parse(policy!)!["version"]!;
}
