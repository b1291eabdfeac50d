using System.Net;
using System.Text.Json;
using System.Text.RegularExpressions;
using Blockchain.Bank.Contracts;
using Blockchain.Benchmarks.Peers;
using Blockchain.Infrastructure.Http;
using Blockchain.IntegrationTests.Support;

namespace Blockchain.IntegrationTests.Faults;

/// <summary>A primary, a streaming replica, two banks and three payers. The primary is lost and the replica promoted.
/// </summary>
public sealed class PromotionTests : IAsyncLifetime
{
    private readonly TempFolder _office = new(), _homes = new(), _servers = new();
    private readonly int[] _bankPorts = [Ports.Free(), Ports.Free()];
    private readonly int[] _serverPorts = [Ports.Free(), Ports.Free()];
    private readonly List<ProcessRunner> _banks = [];
    private readonly Stack<IAsyncDisposable> _started = [];
    private PostgresServer _primary = null!, _replica = null!;
    private CutProxy _replication = null!;

    private string Store => $"postgresql://{PostgresServer.Owner}@127.0.0.1:{_serverPorts[0]},"
        + $"127.0.0.1:{_serverPorts[1]}/postgres?target_session_attrs=read-write";

    private string Banks => $"http://127.0.0.1:{_bankPorts[0]},127.0.0.1:{_bankPorts[1]}";

    [PostgresFact]
    public async Task After_a_synchronous_promotion_payments_go_on_without_the_last_payer()
    {
        await StartAsync(isSynchronous: true);
        await PayAsync("alice", "bob 5");
        await WaitForStandbyAsync(_primary);

        await PromoteAsync();

        await PayAsync("carol", "bob 1");
        await CheckAsync();
        _banks.SelectMany(bank => bank.Output.All).Should().NotContainMatch("*has seen*");
    }

    [PostgresFact]
    public async Task A_standby_refuses_asynchronous_replicas_unless_the_operator_accepts_them()
    {
        await StartAsync(isSynchronous: false);

        $"{await ProcessRunner.RunAsync(_office, "bank", "--listen", "127.0.0.1:0", "--store", Store)}".Should()
            .Match("exit 1*could lose settled transfers*--allow-async-replicas*");
    }

    [PostgresFact]
    public async Task A_payment_that_both_banks_have_seen_survives_a_lagging_promotion()
    {
        await StartAsync(isSynchronous: false);
        _replication.Hold(Direction.Both);
        await PayAsync("alice", "bob 5");
        await WaitForStandbyAsync(_primary);

        await PromoteAsync();

        await Conditions.UntilAsync(
            () => _banks.Exists(bank => bank.Output.Text.Contains("has written the lost blocks")),
            "a bank says what it has done",
            ProcessRunner.Patience);
        await RecoverAsync();
        Log().Should().Contain("[1040 LedgerLost]").And.Contain("[1041 BlocksRewritten]").And.NotContain(" FTL ")
            .And.NotContain("BackgroundService failed");
    }

    [SigstopFact(typeof(PostgresFactAttribute))]
    public async Task A_suspension_survives_a_lagging_promotion_that_loses_no_block()
    {
        await StartAsync(isSynchronous: false);
        _replication.Hold(Direction.Both);
        await AdminAsync("suspend bob");
        _banks.ForEach(bank => bank.Signal(UnixSignal.Stop));
        await PromoteAsync();
        _banks[0].Signal(UnixSignal.Continue);

        await Conditions.UntilAsync(
            async () => Log().Contains("[1042 SettingsRestored]") && await StatusAsync() is not null,
            "the bank restores it",
            ProcessRunner.Patience);

        RunResult refused = await ProcessRunner.RunAsync(_homes, Client("bob", "-c", "t alice 1"));
        refused.Output.Should().NotContain("SUCCESS");
        refused.ToString().Should().Contain("suspended");
        await AdminAsync("resume bob");
        _banks[1].Signal(UnixSignal.Continue);
        await WaitForStandbyAsync(_replica);
        await PayAsync("alice", "bob 1");
        await RunAsync(Client("bob", "-c", "t alice 1"));
        (await StatusAsync())!.Lost.Should().BeEmpty();
    }

    [SigstopFact(typeof(PostgresFactAttribute))]
    public async Task A_replaced_deposit_is_shown_until_the_operator_clears_it_and_payments_go_on()
    {
        await StartAsync(isSynchronous: false);
        _replication.Hold(Direction.Both);
        _banks[1].Signal(UnixSignal.Stop);
        await AdminAsync("deposit alice 500 --key rent");
        _banks[0].Signal(UnixSignal.Stop);
        await PromoteAsync();
        _banks[1].Signal(UnixSignal.Continue);
        await _banks[1].WaitForOutputAsync("bank at http");
        await PayAsync("carol", "bob 1");

        _banks[0].Signal(UnixSignal.Continue);

        await Conditions.UntilAsync(
            () => Log().Contains("[1043 EntriesLost]"), "the active bank logs the report", ProcessRunner.Patience);
        _banks.ForEach(bank => bank.Kill());
        await StartBankAsync(_bankPorts[0], "bank at http");
        await _banks[^1].WaitForErrorAsync("a failover lost");
        (await AdminAsync("status")).Should().Match("*lost *block *500.00*key rent\n*'blockchain admin clear-losses'*");
        (await ReadMetricsAsync()).Should().MatchRegex(@"\nblockchain_lost_entries\S* 1\b");
        await PayAsync("alice", "bob 5");
        await AdminAsync("deposit alice 500 --key rent");
        (await StatusAsync())!.Lost.Should().ContainSingle().Which.Repeated.Should().BeTrue();
        (await AdminAsync("clear-losses")).Should().Match("cleared *500.00*key rent  (already repeated)*");
        (await StatusAsync())!.Lost.Should().BeEmpty();
        await Conditions.UntilAsync(
            async () => Regex.IsMatch(await ReadMetricsAsync(), @"\nblockchain_lost_entries\S* 0\b"),
            "the metric is reset",
            ProcessRunner.Patience);
    }

    [SigstopFact(typeof(PostgresFactAttribute))]
    public async Task A_bank_that_has_seen_the_payment_takes_over_before_one_that_has_not()
    {
        await StartAsync(isSynchronous: false);
        _replication.Hold(Direction.Both);
        _banks[1].Signal(UnixSignal.Stop);
        await PayAsync("alice", "bob 5");
        _banks[0].Signal(UnixSignal.Stop);
        await PromoteAsync();

        // No client is running, so the bank that takes over has nothing to write.
        _banks[1].Signal(UnixSignal.Continue);
        await _banks[1].WaitForOutputAsync("bank at http");
        _banks[0].Signal(UnixSignal.Continue);

        await _banks[0].WaitForOutputAsync("has seen");
        await _banks[1].WaitForOutputAsync("has lost the ledger");
        await RecoverAsync();
    }

    [PostgresFact]
    public async Task What_only_a_restarted_bank_has_seen_survives_a_lagging_promotion()
    {
        await StartAsync(isSynchronous: false);
        _replication.Hold(Direction.Both);
        await PayAsync("dave", "bob 3");
        _banks[1].Kill();
        _banks[0].Signal(UnixSignal.Terminate);
        await _banks[0].WaitForExitAsync();
        await StartBankAsync(_bankPorts[0], "bank at http");
        await AdminAsync("deposit carol 7");
        await AdminAsync("suspend carol");

        await PromoteAsync();

        await Conditions.UntilAsync(
            async () => await StatusAsync() is { State: BankStates.Awaiting, Awaited: [_, _, _, "dave"] },
            "the bank waits for dave too",
            ProcessRunner.Patience);
        await Conditions.UntilAsync(
            () => Balances() is "alice 1000, bob 1100, carol 1900, dave 700", "all is back", ProcessRunner.Patience);
        (await StatusAsync())!.Accounts.Should().ContainSingle(each => each.Suspended).Which.Name.Should().Be("carol");
    }

    public ValueTask InitializeAsync() => ValueTask.CompletedTask;

    public async ValueTask DisposeAsync()
    {
        foreach (IAsyncDisposable each in _started)
        {
            await each.DisposeAsync();
        }

        Array.ForEach([_office, _homes, _servers], folder => folder.Dispose());
    }

    // The standby's session starts a query only after it has finished the one before.
    private static Task<TimeSpan> WaitForStandbyAsync(PostgresServer server)
    {
        object? now = server.Query("SELECT (now() + interval '1 second')::text");
        string later = "SELECT count(*) > 0 FROM pg_stat_activity "
            + $"WHERE application_name LIKE 'blockchain standby%' AND query_start > '{now}'";
        return Conditions.UntilAsync(() => server.Query(later) is true, "a bank stands by", ProcessRunner.Patience);
    }

    private async Task StartAsync(bool isSynchronous)
    {
        _primary = Keep(await PostgresServer.StartAsync(_servers.Sub("primary"), default, _serverPorts[0]));
        _replication = Keep(new CutProxy(
            new IPEndPoint(IPAddress.Loopback, 0), new IPEndPoint(IPAddress.Loopback, _primary.Port), _primary.Port));
        _replica = Keep(await _primary.CopyAsync(
            _servers.Sub("replica"), _serverPorts[1], _replication.EndPoint.Port, default, isSynchronous));
        await StartBankAsync(_bankPorts[0], "bank at http");
        await StartBankAsync(_bankPorts[1], "stands by");
        foreach (string name in (string[])["alice", "bob", "carol"])
        {
            await RunAsync(Client(name, "-c", "balance"));
        }

        await PayAsync("bob", "carol 2");
        string replayed = $"SELECT pg_last_wal_replay_lsn() >= '{_primary.Query("SELECT pg_current_wal_lsn()::text")}'";
        await Conditions.UntilAsync(() => _replica.Query(replayed) is true, "it is replicated", ProcessRunner.Patience);
    }

    private async Task StartBankAsync(int port, string sign)
    {
        _banks.Add(Keep(ProcessRunner.Start(
            _office, "bank", "--listen", $"127.0.0.1:{port}", "--store", Store, "--allow-async-replicas")));
        await _banks[^1].WaitForOutputAsync(sign);
    }

    private async Task PromoteAsync()
    {
        await _primary.KillAsync();
        await _replica.PromoteAsync(default);
    }

    private async Task RecoverAsync()
    {
        Keep(ProcessRunner.Start(_homes, Client("bob", "--stay")));
        ProcessRunner carol = Keep(ProcessRunner.Start(_homes, Client("carol", "-c", "t bob 1 --key carol")));
        await Conditions.UntilAsync(
            async () => await StatusAsync() is { State: BankStates.Awaiting, Awaited: ["alice"] },
            "the bank waits for alice",
            ProcessRunner.Patience);
        carol.Output.All.Should().NotContainMatch("*SUCCESS*");

        Keep(ProcessRunner.Start(_homes, Client("alice", "--stay")));
        await carol.WaitForOutputAsync("SUCCESS");
        await carol.WaitForExitAsync();
        await CheckAsync();
    }

    // Retries pay nothing, and the bank that stands by has followed well enough to take over.
    private async Task CheckAsync()
    {
        await WaitForStandbyAsync(_replica);
        _banks.Should().NotContain(bank => bank.HasExited);
        string holder = (string)_replica.Query("SELECT holder FROM blockchain.writer")!;
        _banks[holder.EndsWith($":{_bankPorts[0]}", StringComparison.Ordinal) ? 0 : 1].Kill();

        await PayAsync("alice", "bob 5");
        await PayAsync("carol", "bob 1");
        await RunAsync(Client("carol", "-c", "t alice 0.50"));

        Balances().Should().Be("alice 550, bob 1400, carol 1050");
        await RunAsync(["verify", Store, "alice", "bob", "carol"]);
    }

    private object? Balances() =>
        _replica.Query("SELECT string_agg(name || ' ' || balance, ', ' ORDER BY id) FROM blockchain.accounts");

    private async Task<BankStatusDto?> StatusAsync() =>
        await ProcessRunner.RunAsync(_office, "admin", "status", "--json") is { ExitCode: 0 } status
            ? JsonSerializer.Deserialize(status.Output, AdminJson.Default.BankStatusDto)
            : null;

    private async Task<string> AdminAsync(string command)
    {
        RunResult result = await ProcessRunner.RunAsync(_office, ["admin", .. command.Split(' ')]);
        result.ExitCode.Should().Be(0, $"{result}");
        return result.Output;
    }

    private string Log() =>
        string.Concat(Directory.GetFiles(_office.Sub("bank"), "bank*.log").Select(File.ReadAllText));

    private async Task<string> ReadMetricsAsync()
    {
        using HttpClient http = new(new SocketsHttpHandler { UseProxy = false });
        return await http.GetStringAsync(new Uri($"http://127.0.0.1:{_bankPorts[0]}/metrics"));
    }

    private async Task PayAsync(string payer, string order) =>
        (await RunAsync(Client(payer, "-c", $"t {order} --key {payer}"))).Output.Should().Contain("SUCCESS");

    private string[] Client(string name, params string[] options) =>
        ["client", "--bank", Banks, "--name", name, "--follow", .. options];

    private async Task<RunResult> RunAsync(string[] arguments)
    {
        RunResult result = await ProcessRunner.RunAsync(_homes, arguments);
        result.ExitCode.Should().Be(0, $"{result}\n{string.Join('\n', _banks.SelectMany(bank => bank.Output.All))}");
        return result;
    }

    private T Keep<T>(T started)
        where T : IAsyncDisposable
    {
        _started.Push(started);
        return started;
    }
}
