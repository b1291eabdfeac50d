using Blockchain.Bank.Postgres;
using Blockchain.Bank.Store;
using Blockchain.Infrastructure.Files;
using Blockchain.Tests.Releases;
using Blockchain.Tests.Scenarios.Operations;
using Npgsql;

namespace Blockchain.Tests.Bank;

/// <summary>Replication, privileges, TLS and several hosts, as operators configure them.</summary>
[Collection(PostgresFixture.Name)]
public sealed class PostgresSetupTests(PostgresFixture server)
{
    private static readonly TimeSpan Timeout = TimeSpan.FromSeconds(30);

    [PostgresFact]
    public async Task A_commit_whose_wait_for_the_replica_is_cancelled_is_not_durable()
    {
        using PostgresLedgerStore store =
            await TakeAsync($"{server.NewLedger()};Options=-c client_min_messages=error");
        RequireReplica("absent");
        try
        {
            Task writing = Task.Run(() => SpinWait.SpinUntil(
                () =>
                {
                    store.Append(new LedgerBatch(0, [], [], null));
                    return false;
                },
                Timeout));
            const string Cancel = "SELECT pg_cancel_backend(pid) FROM pg_stat_activity WHERE wait_event = 'SyncRep'";
            SpinWait.SpinUntil(() => server.Query(Cancel) is true, Timeout).Should().BeTrue();

            (await Assert.ThrowsAsync<StoreFaultException>(() => writing.WaitAsync(Timeout)))
                .Message.Should().Contain("may not be replicated");
        }
        finally
        {
            RequireReplica(string.Empty);
        }
    }

    [PostgresFact]
    public async Task A_bank_refuses_a_pool_of_one_connection_by_name_and_serves_with_two()
    {
        string ledger = server.NewLedger();
        await using Site one = new() { Store = PostgresAddress.Parse($"{ledger};Maximum Pool Size=1") };
        await using Site two = new() { Store = PostgresAddress.Parse($"{ledger};Maximum Pool Size=2") };

        (await Assert.ThrowsAsync<StoreFaultException>(() => one.StartBankAsync()))
            .Message.Should().Match("Maximum Pool Size=1 is too small*at least 2*");

        new Release("0.4.0").Unpack("backup-bank.tar.gz", one.PathOf("backup"));
        (await Assert.ThrowsAsync<StoreFaultException>(one.RestoreAsync))
            .Message.Should().StartWith("Maximum Pool Size=1 is too small");
        File.Exists(one.Folder.RestoreMarker).Should().BeFalse();

        new Release("0.4.0").Unpack("backup-bank.tar.gz", two.PathOf("backup"));
        await two.RestoreAsync();
        await two.StartBankAsync();
        (await two.BalancesAsync()).Should().Contain("alice 62.10");
    }

    [PostgresFact]
    public async Task A_bank_whose_prepared_statement_vanishes_stops_and_names_the_pooler()
    {
        string ledger = $"{server.Server};Search Path=pooled";
        (await TakeAsync(ledger)).Close();

        // What a pooler in transaction mode does to every commit of a bank that has taken the ledger.
        server.Query(
            """
            CREATE FUNCTION pooled.forget() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN
                RAISE 'prepared statement "_p1" does not exist' USING ERRCODE = '26000';
            END $$;
            CREATE TRIGGER forget BEFORE UPDATE ON pooled.writer
            FOR EACH ROW WHEN (NEW.epoch = OLD.epoch) EXECUTE FUNCTION pooled.forget()
            """);
        using (PostgresLedgerStore store = await TakeAsync(ledger))
        {
            Assert.Throws<StoreFaultException>(() => store.Append(new LedgerBatch(0, [], [], null)))
                .Message.Should().Contain("pooler");
        }

        using TemporaryFolder data = new();
        string[] bank = ["bank", "--store", ledger, "--data", data.Path, "--listen", "127.0.0.1:0", "--json"];
        (await Cli.CommandLine.RunAsync(bank).WaitAsync(Timeout)).Should().Be(1);
    }

    [PostgresFact]
    public async Task Owning_an_existing_schema_is_enough()
    {
        server.Query("CREATE ROLE tenant LOGIN; CREATE SCHEMA rented AUTHORIZATION tenant");

        using PostgresLedgerStore store = await TakeAsync($"{server.Server};Username=tenant;Search Path=rented");

        server.Query("SELECT epoch FROM rented.writer").Should().Be(1L);
    }

    [PostgresFact]
    public async Task The_error_of_each_host_is_reported_and_the_bank_waits_while_one_may_recover()
    {
        using TemporaryFolder noSocket = new();
        using CancellationTokenSource stop = new(Timeout);
        string host = new NpgsqlConnectionStringBuilder(server.Server).Host!;
        string? report = null;
        PostgresStandby standby = new(
            PostgresAddress.Parse($"Host={noSocket.Path},{host};Username=nobody"), "test", _ => { },
            message =>
            {
                report = message;
                stop.Cancel();
            });

        await Assert.ThrowsAnyAsync<OperationCanceledException>(() => standby.TakeAsync(false, stop.Token));

        report.Should().Contain($"{noSocket.Path}: ").And.Contain($"{host}: 28000");
        await Assert.ThrowsAsync<StoreFaultException>(
            () => TakeAsync($"Host={host},{host.Replace("127.0.0.1", "localhost")};Username=nobody"));
    }

    [PostgresFact]
    public void A_reader_reports_the_error_of_each_host()
    {
        using TemporaryFolder noSocket = new();
        string host = new NpgsqlConnectionStringBuilder(server.Server).Host!;
        PostgresAddress address = PostgresAddress.Parse($"Host={noSocket.Path},{host};Username=nobody");

        Assert.Throws<StoreFaultException>(() => PostgresLedger.Open(address))
            .Message.Should().Contain($"{noSocket.Path}: ").And.Contain($"{host}: 28000");
    }

    [PostgresFact]
    public async Task A_schema_may_be_named_like_an_SQL_keyword()
    {
        await using Scenarios.Operations.Site site =
            await Scenarios.Operations.Site.StartAsync(store: $"{server.Server};Search Path=group").WaitAsync(Timeout);
        await site.MemberAsync("alice");
        await site.AdminAsync("suspend", "alice");

        using PostgresLedger reader = PostgresLedger.Open(site.Store!);

        reader.ReadAccounts().Should().ContainSingle();
        reader.ReadPolicy().Should().Contain("alice");
    }

    [PostgresFact]
    public async Task A_standby_in_another_database_is_not_counted()
    {
        server.Query("CREATE DATABASE neighbor");
        using PostgresLedgerStore store = await TakeAsync($"{server.Server};Search Path=counted");
        string standby = $"{server.Server};Application Name=blockchain {PostgresStandby.Purpose} counted";
        await using NpgsqlConnection here = new(standby);
        await using NpgsqlConnection elsewhere = new($"{standby};Database=neighbor");
        await Task.WhenAll(here.OpenAsync(), elsewhere.OpenAsync());

        // The connection on which this bank stood by may take a moment to close.
        SpinWait.SpinUntil(() => store.Standbys == 1, Timeout).Should().BeTrue();
    }

    [Theory]
    [InlineData("Host=localhost,db2", "VerifyFull")]
    [InlineData("Host=192.0.2.1:5432", "VerifyFull")]
    [InlineData("postgresql://bank@db1/ledger", "VerifyFull")]
    [InlineData("postgresql://bank@db1/ledger?sslmode=prefer", "Prefer")]
    [InlineData("Host=db1;sslmode=prefer", "Prefer")]
    [InlineData("Host=localhost:5433,127.0.0.1,[::1]:5432,/run/postgresql", "Prefer")]
    public void A_remote_server_is_verified_unless_an_SSL_mode_is_given(string text, string mode) =>
        PostgresAddress.Parse(text, new LibpqEnvironment(_ => null)).SslMode.ToString().Should().Be(mode);

    private static Task<PostgresLedgerStore> TakeAsync(string text) =>
        new PostgresStandby(PostgresAddress.Parse(text), "test", _ => { }, _ => { })
            .TakeAsync(false, default).WaitAsync(Timeout);

    private void RequireReplica(string name)
    {
        server.Query($"ALTER SYSTEM SET synchronous_standby_names = '{name}'");
        server.Query("SELECT pg_reload_conf()");
    }
}
