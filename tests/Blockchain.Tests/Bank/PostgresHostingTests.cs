using System.Net;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using Blockchain.Bank;
using Blockchain.Bank.Failover;
using Blockchain.Bank.Postgres;
using Blockchain.Bank.Store;
using Blockchain.Benchmarks.Peers;
using Blockchain.Infrastructure.Files;
using Blockchain.IntegrationTests.Support;
using Blockchain.Tests.Scenarios.Operations;

namespace Blockchain.Tests.Bank;

/// <summary>The limits and settings of hosted databases. Each test has a server of its own to reconfigure.</summary>
[Collection(PostgresFixture.Name)]
public sealed class PostgresHostingTests : IAsyncLifetime
{
    private static readonly TimeSpan Timeout = TimeSpan.FromSeconds(30);
    private readonly TemporaryFolder _folder = new();
    private PostgresServer _server = null!;

    private string Url => $"postgresql://bank@127.0.0.1:{_server.Port}/postgres";

    [PostgresFact]
    public async Task Commits_stay_durable_when_the_server_is_reloaded_with_a_weaker_setting()
    {
        using PostgresLedgerStore store = await TakeAsync(Url);
        await ReloadAsync("synchronous_commit", "off");
        _server.Query(
            """
            CREATE FUNCTION note() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN
                NEW.holder = current_setting('synchronous_commit');
                RETURN NEW;
            END $$;
            CREATE TRIGGER note BEFORE UPDATE ON blockchain.writer FOR EACH ROW EXECUTE FUNCTION note()
            """);

        store.Append(new LedgerBatch(0, [], [], null));

        _server.Query("SELECT holder FROM blockchain.writer").Should().Be("on");
    }

    [PostgresFact]
    public async Task A_crowd_of_readers_shares_a_few_connections_and_leaves_the_writer_alone()
    {
        _server.Query("ALTER ROLE bank CONNECTION LIMIT 10");
        await using Site site = await Site.StartAsync(options => options.Tls = false, Url);
        await site.MemberAsync("alice");
        using HttpClient http = new() { BaseAddress = site.Bank.Address };

        // Readers of the blocks are held up, as by a slow disk. The policy is in another table.
        await using Npgsql.NpgsqlConnection blocker = new(_server.ConnectionString);
        await blocker.OpenAsync();
        await RunAsync("SELECT pg_advisory_lock(1)");
        _server.Query(
            """
            ALTER TABLE blockchain.ledger ENABLE ROW LEVEL SECURITY, FORCE ROW LEVEL SECURITY;
            CREATE POLICY slow ON blockchain.ledger
            USING (pg_advisory_xact_lock_shared(1) IS NOT NULL) WITH CHECK (true)
            """);
        Task<HttpResponseMessage[]> reading =
            Task.WhenAll(Enumerable.Range(0, 60).Select(_ => http.GetAsync("ledger")));
        const string Waiting = "SELECT count(*) >= 4 FROM pg_stat_activity WHERE wait_event = 'advisory'";
        SpinWait.SpinUntil(() => _server.Query(Waiting) is true, Timeout).Should().BeTrue();

        await site.AdminAsync("suspend", "alice").WaitAsync(Timeout);
        await RunAsync("SELECT pg_advisory_unlock(1)");

        (await reading).Should().OnlyContain(response => response.StatusCode == HttpStatusCode.OK);
        using PostgresLedger verifier = PostgresLedger.Open(site.Store!);
        verifier.ReadPolicy().Should().Contain("alice");

        async Task RunAsync(string text)
        {
            await using Npgsql.NpgsqlCommand command = new(text, blocker);
            await command.ExecuteNonQueryAsync();
        }
    }

    [PostgresFact]
    public async Task A_failed_read_is_not_blamed_on_a_stop()
    {
        await using Site site = await Site.StartAsync(options => options.Tls = false, Url);
        _server.Query("REVOKE SELECT ON blockchain.ledger FROM bank");
        using HttpClient http = new() { BaseAddress = site.Bank.Address };

        using HttpResponseMessage response = await http.GetAsync("ledger");

        response.StatusCode.Should().Be(HttpStatusCode.ServiceUnavailable);
        (await response.Content.ReadAsStringAsync()).Should().Contain("cannot access its data").And.NotContain("stop");
    }

    [PostgresFact]
    public async Task A_bank_that_loses_the_ledger_while_it_starts_stands_by_and_still_restores()
    {
        await using Site site = await Site.StartAsync(options => options.Tls = false, Url);
        await site.MemberAsync("alice");
        await site.StopBankAsync();

        // Another bank takes the ledger just as this one first writes its policy.
        _server.Query(
            """
            CREATE SEQUENCE attempts; GRANT ALL ON attempts TO bank;
            CREATE FUNCTION depose() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN
                RETURN CASE WHEN nextval('public.attempts') = 1 THEN NULL ELSE NEW END;
            END $$;
            CREATE TRIGGER depose BEFORE UPDATE ON blockchain.writer
            FOR EACH ROW WHEN (NEW.epoch = OLD.epoch) EXECUTE FUNCTION depose()
            """);
        BankOptions options = new()
        {
            Listen = "127.0.0.1:0",
            DataDirectory = site.Data,
            Store = site.Store,
            Restored = true,
        };
        List<string> told = [];

        (BankHost host, _) = await BankStandby.BuildAsync(
            options, new SeenHistory(told.Add), told.Add, taken => BankHost.Build(options, taken: taken), default);

        await using (host)
        {
            told.Should().ContainMatch("has lost the ledger*");
            host.Service.Policy.AwaitsAllAccounts.Should().BeTrue();
        }
    }

    [PostgresFact]
    public async Task A_certificate_is_checked_against_the_root_and_the_name()
    {
        string root = Certify("server"), other = Certify("other");
        _server.Query($"COPY (SELECT unnest(string_to_array('{File.ReadAllText($"{root}.key")}', E'\\n'))) "
            + "TO PROGRAM 'umask 077; cat > server.key'");
        await _server.ConfigureAsync($"ssl_cert_file = '{root}'", default);
        await ReloadAsync("ssl", "on");
        string named = Url.Replace("127.0.0.1", "localhost");
        string rootInUrl = Uri.EscapeDataString(root), otherInUrl = Uri.EscapeDataString(other);

        (await TakeAsync($"{named}?sslmode=verify-full&sslrootcert={rootInUrl}")).Close();
        (await TakeAsync($"{Url}?sslmode=require&sslrootcert={rootInUrl}")).Close();

        Refusal($"{Url}?sslmode=verify-full&sslrootcert={rootInUrl}").Should().Match("*was rejected*host name*");
        Refusal($"{named}?sslmode=require&sslrootcert={otherInUrl}").Should().Match("*was rejected*sslrootcert*");
        Refusal($"{named}?sslmode=require&channel_binding=require").Should().Contain("authentication method");
    }

    [PostgresFact]
    public async Task A_replica_a_missing_right_and_a_read_only_database_each_get_a_remedy_once()
    {
        await using PostgresServer replica = await _server.CopyAsync(
            _folder.File("replica"), Ports.Free(), _server.Port, default, isSynchronous: false);
        Refusal(replica.ConnectionString).Should().Match("*read-only replica*Add the primary*");

        _server.Query("CREATE ROLE guest LOGIN");
        (await Assert.ThrowsAsync<StoreFaultException>(() => TakeAsync(Url.Replace("bank@", "guest@"))))
            .Message.Should().Match("*permission denied*CREATE SCHEMA blockchain AUTHORIZATION*");

        (await TakeAsync(Url)).Close();
        _server.Query("ALTER ROLE bank SET default_transaction_read_only = on");
        List<string> told = [];
        Task<PostgresLedgerStore> waiting = TakeAsync(Url, told.Add);
        const string Failed = "SELECT xact_rollback FROM pg_stat_database WHERE datname = 'postgres'";
        long before = (long)_server.Query(Failed)!;
        SpinWait.SpinUntil(() => (long)_server.Query(Failed)! > before + 3, Timeout).Should().BeTrue();
        _server.Query("ALTER ROLE bank RESET default_transaction_read_only");

        (await waiting).Close();
        told.Should().SatisfyRespectively(
            first => first.Should().Contain("Turn off default_transaction_read_only"),
            second => second.Should().Contain("does not wait for its replicas"));
    }

    public async ValueTask InitializeAsync()
    {
        _server = await PostgresServer.StartAsync(_folder.File("server"), default);
        await _server.ConfigureAsync("fsync = off", default);
        _server.Query("CREATE ROLE bank LOGIN; GRANT CREATE ON DATABASE postgres TO bank");
    }

    public async ValueTask DisposeAsync()
    {
        await _server.DisposeAsync();
        _folder.Dispose();
    }

    private static string Refusal(string text) =>
        Assert.Throws<StoreFaultException>(() => PostgresLedger.Open(PostgresAddress.Parse(text))).Message;

    private static Task<PostgresLedgerStore> TakeAsync(string text, Action<string>? tell = null) => Task.Run(() =>
        new PostgresStandby(PostgresAddress.Parse(text), "test", _ => { }, tell ?? (_ => { }))
            .TakeAsync(false, default).WaitAsync(Timeout));

    private async Task ReloadAsync(string name, string value)
    {
        await _server.ConfigureAsync($"{name} = {value}", default);
        SpinWait.SpinUntil(() => value.Equals(_server.Query($"SHOW {name}")), Timeout).Should().BeTrue();
    }

    private string Certify(string name)
    {
        using ECDsa key = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        using X509Certificate2 certificate = new CertificateRequest("CN=localhost", key, HashAlgorithmName.SHA256)
            .CreateSelfSigned(DateTimeOffset.UtcNow.AddDays(-1), DateTimeOffset.UtcNow.AddDays(1));
        string path = _folder.File($"{name}.crt");
        File.WriteAllText(path, certificate.ExportCertificatePem());
        File.WriteAllText($"{path}.key", key.ExportPkcs8PrivateKeyPem());
        return path;
    }
}
