using System.Diagnostics;
using System.Text.Json.Nodes;
using Blockchain.Bank.Contracts;
using Blockchain.Bank.Postgres;
using Blockchain.Core.Messages;
using Blockchain.Tests.Bank;
using Blockchain.Tests.Client;
using Blockchain.Tests.Scenarios.Operations;
using Npgsql;

namespace Blockchain.Tests.Releases;

/// <summary>The loss reports and policy revisions that 0.9.0 stored after a lagging promotion.</summary>
[Collection(PostgresFixture.Name)]
public sealed class ReleasedLossTests(PostgresFixture postgres) : IAsyncLifetime
{
    private const string Losses = "losses-postgres.sql";
    private static readonly Release Release = new("0.9.0");
    private readonly string _database = $"losses_{Guid.NewGuid():N}";
    private readonly Site _site = new();

    private string Store => $"{postgres.Server};Database={_database}";

    public ValueTask InitializeAsync() => ValueTask.CompletedTask;

    public async ValueTask DisposeAsync() => await _site.DisposeAsync();

    [PostgresFact]
    public async Task Losses_are_reported_until_they_are_cleared()
    {
        await LoadAsync(Losses);
        await _site.StartBankAsync(options => options.Tls = false);

        (await ReadLossesAsync()).Select(entry => (entry.Block, entry.Text, entry.Repeated)).Should()
            .BeEquivalentTo(Release.Expected(Losses)["lost"]!.AsArray()
                .Select(entry => ((long?)entry!["block"], $"{entry["text"]}", (bool)entry["repeated"]!)));
        using HttpClient http = new() { BaseAddress = _site.Bank.Address };
        (await http.GetStringAsync("/metrics")).Should().MatchRegex(@"\nblockchain_lost_entries\S* 3\b");

        await _site.AdminAsync("clear-losses");
        (await ReadLossesAsync()).Should().BeEmpty();
    }

    [PostgresFact]
    public async Task Cleared_losses_are_not_reported_again()
    {
        await LoadAsync("cleared-postgres.sql");
        await _site.StartBankAsync();

        (await ReadLossesAsync()).Should().BeEmpty();
        (await QueryAsync("SELECT count(*) FROM blockchain.losses")).Should().Be("3");
    }

    [PostgresFact]
    public async Task The_policy_applies_and_keeps_its_revisions_after_a_change()
    {
        await LoadAsync(Losses);
        string[] stored = await ReadChangesAsync();
        await _site.StartBankAsync();

        await _site.AdminAsync("suspend", "bob");

        (await ReadChangesAsync()).Should().HaveCount(6).And.Contain(stored);
        await SmallNetwork.PayAsync(await _site.MemberAsync("alice"), to: 2, 1_00);
        (await _site.RefusalOfAsync("dave")).Should().Be(JoinRefusal.Suspended);
        (await _site.BalancesAsync()).Should().Be("bob 31.25, carol 21.00, dave 20.00, alice 20.25");
    }

    // These dumps use COPY FROM stdin, which only psql can run.
    private async Task LoadAsync(string dump)
    {
        postgres.Query($"CREATE DATABASE {_database}");
        NpgsqlConnectionStringBuilder server = new(Store);
        using Process psql = Process.Start(
            postgres.Tool("psql"),
            [
                "-Xq", "-v", "ON_ERROR_STOP=1", "-f", Release.PathOf(dump), "-o", _site.PathOf("psql.txt"),
                $"postgresql://{server.Username}@{server.Host}/{_database}",
            ]);
        await psql.WaitForExitAsync();
        psql.ExitCode.Should().Be(0);
        await ReleasedLedgerTests.ShouldMatchAsync(Store, Release.Expected(dump));
        Release.Unpack("losses-postgres.tar.gz", _site.Data);
        _site.Store = PostgresAddress.Parse(Store);
    }

    private async Task<LostEntryDto[]> ReadLossesAsync() =>
        ((BankStatusDto)(await _site.AdminAsync("status")).Json).Lost!;

    private async Task<string[]> ReadChangesAsync() =>
    [
        .. JsonNode.Parse(await QueryAsync("SELECT document FROM blockchain.policy"))!["changes"]!.AsArray()
            .Select(change => change!.ToJsonString()),
    ];

    private async Task<string> QueryAsync(string sql)
    {
        await using NpgsqlDataSource source = NpgsqlDataSource.Create(Store);
        return $"{await source.CreateCommand(sql).ExecuteScalarAsync()}";
    }
}
