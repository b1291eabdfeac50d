using System.Text.Json.Nodes;
using Blockchain.Bank.Contracts;
using Blockchain.Bank.Postgres;
using Blockchain.Client.Hosting;
using Blockchain.Infrastructure.Http;
using Blockchain.Tests.Bank;
using Blockchain.Tests.Scenarios.Operations;
using Npgsql;

namespace Blockchain.Tests.Releases;

/// <summary>An ALARM with a revocation, as 0.7.0 stored it in each database.</summary>
[Collection(PostgresFixture.Name)]
public sealed class ReleasedAlarmTests(PostgresFixture postgres)
{
    private static readonly Release Release = new("0.7.0");

    [Fact]
    public async Task An_alarm_in_SQLite_lasts_until_it_is_resolved()
    {
        await using Site site = new();
        Release.Unpack("alarm.tar.gz", site.Data);

        await ShouldResolveAsync(site, site.Folder.Path, Release.Expected("alarm.tar.gz"));
    }

    [PostgresFact]
    public async Task A_standby_finds_the_alarm_and_its_report_in_PostgreSQL()
    {
        postgres.Query("CREATE DATABASE released_alarm");
        string store = $"{postgres.Server};Database=released_alarm";
        await using NpgsqlDataSource source = NpgsqlDataSource.Create(store);
        await source.CreateCommand(File.ReadAllText(Release.PathOf("alarm-postgres.sql"))).ExecuteNonQueryAsync();
        await using Site site = new() { Store = PostgresAddress.Parse(store) };
        Release.Unpack("alarm-postgres.tar.gz", site.Data);
        Directory.Delete(site.PathOf("bank/forks"), recursive: true);

        await ShouldResolveAsync(site, store, Release.Expected("alarm-postgres.sql"));
    }

    private static async Task ShouldResolveAsync(Site site, string store, JsonNode expected)
    {
        await ReleasedLedgerTests.ShouldMatchAsync(store, expected);
        await site.StartBankAsync();
        (await site.StatusAsync()).State.Should().Be(BankStates.Alarm);
        site.Bank.Service.Policy.Revoked.Should().Equal("dave");

        ForkDto fork = await AlarmTests.ResolveAsync(site, $"{expected["fork"]}", "--yes");

        fork.Sides!.OnlyClient.Select(entry => entry.Text).Should().Contain($"{expected["onlyClient"]![0]}");
        ClientHost alice = await ReleasedForkTests.RejoinAsync(site, "alice");
        await alice.ScriptAsync("t bob 1");
        (await site.BalancesAsync()).Should().Be("alice 8.76, bob 11.24, dave 0.00");
    }
}
