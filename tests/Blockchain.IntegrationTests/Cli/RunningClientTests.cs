using Blockchain.Bank;
using Blockchain.Client.Prompt;
using Blockchain.Infrastructure.Http;
using Blockchain.IntegrationTests.Support;

namespace Blockchain.IntegrationTests.Cli;

/// <summary>Scripts that find their client already running, or that only read.</summary>
public sealed class RunningClientTests : IAsyncLifetime
{
    private readonly TempFolder _data = new();
    private BankHost _bank = null!;

    public async ValueTask InitializeAsync()
    {
        _bank = BankHost.Build(new BankOptions { Listen = "127.0.0.1:0", DataDirectory = _data.Path });
        await _bank.StartAsync(CancellationToken.None);
        await RunAsync("bob", "b");
    }

    public async ValueTask DisposeAsync()
    {
        await _bank.StopAsync();
        await _bank.DisposeAsync();
        _data.Dispose();
    }

    [UnixFact]
    public async Task Every_command_runs_against_a_real_client_process()
    {
        await using ProcessRunner alice = ProcessRunner.Start(_data, [.. Client("alice"), "--stay"]);
        await alice.WaitForOutputAsync("view ");
        (string Command, string Expected)[] cases =
        [
            ("transfer bob 1 Bob's #12 --key k", "memo \"Bob's #12\""), ("pay bob 1", "9.00 -> 8.00"),
            ("cancel k", "too late"), ("balance", "alice  8.00"), ("print chain", "TRANSFER"), ("block 0", "VIEW"),
            ("queue", "empty"), ("why", "no request"), ("all", "20.00"), ("clock", "Member"), ("peers", "no other"),
            ("history", "Bob's #12"), ("verify", "verified"), ("log", "client.log"), ("help", "cancel"),
            ("statement", "closing balance"), ("clear; b", "8.00"), ("b; exit", "8.00"),
            ("withdraw 1 --dry-run", "READY"), ("refund 0", "exit 1"), ("trace on", "trace is on"),
            ("delay bob 1s", "from bob by 1s"), ("allow bob 5", "SUCCESS"), ("collect bob 1", "ALLOWANCE_EXCEEDED"),
            ("guardians 1 bob", "any 1 of bob"), ("approve correction 0", "not a deposit"),
            ("display-name Alice", "SUCCESS"), ("mandate", "alice (Alice)"), ("display-name ''", "removes"),
            ("owed", "nothing is owed"), ("collect --owed", "nothing is owed"),
        ];
        CommandTable.All.Should().OnlyContain(spec => cases.Any(each => each.Command.Contains(spec.Name)));

        foreach ((string command, string expected) in cases)
        {
            (await RunAsync("alice", command)).ToString().Should().Contain(expected, command);
        }

        (await ProcessRunner.RunAsync(_data, [.. Client("alice"), "--json", "-c", "mandate"]))
            .Output.Should().Contain("\"guardians\":[\"bob\"]");
        RunResult piped = await ProcessRunner.RunAsync(
            _data, "to,amount,key\nbob,2,p\n", [.. Client("alice"), "--json", "-c", "pay /dev/stdin; b 9"]);
        piped.ExitCode.Should().Be(1, piped.ToString());
        piped.Output.Should().Match("{*\"SUCCESS\"*\"total\":\"2.00\"*}\n{*problem:not-found*}");
        alice.HasExited.Should().BeFalse();

        alice.Kill();
        await alice.WaitForExitAsync();
        (await RunAsync("alice", "b")).Output.Should().EndWith("alice  6.00");
    }

    [Fact]
    public async Task Scripts_started_together_under_one_name_each_pay_once()
    {
        RunResult[] results = await Task.WhenAll(
            Enumerable.Range(1, 4).Select(i => RunAsync("alice", string.Concat(Enumerable.Repeat("t bob 0.5;", i)))));

        results.Should().OnlyContain(result => result.ExitCode == 0);
        (await RunAsync("alice", "b")).Output.Should().EndWith("5.00");
    }

    [Fact]
    public async Task A_read_only_script_sees_the_latest_transfer_and_adds_no_block()
    {
        await RunAsync("alice", "t bob 1 lunch");
        using IBankApi bank = Rest.Bank(_bank.Address);
        string head = (await bank.GetLedgerAsync(0, 1, default)).Head;

        RunResult result = await RunAsync("bob", "history; b alice; b all; print; verify; t alice 11 --dry-run");

        result.ExitCode.Should().Be(0, result.ToString());
        result.Output.Should().Match("*lunch*alice  9.00*READY*");
        (await bank.GetLedgerAsync(0, 1, default)).Head.Should().Be(head);
        (await RunAsync("bob", "b; t alice 11")).Output.Should().EndWith("11.00 -> 0.00");
    }

    [Fact]
    public async Task A_script_that_is_suspended_while_it_waits_says_so()
    {
        await using ProcessRunner alice = ProcessRunner.Start(
            _data, [.. Client("alice"), "--hold", "60s", "-c", "t bob 1"]);
        await Conditions.UntilAsync(
            async () => (await InProcess.RunAsync(_data, "admin", "status")).Output.Contains("held by alice"),
            "alice holds the lock", ProcessRunner.Patience);

        await InProcess.RunAsync(_data, "admin", "suspend", "alice");

        RunResult result = await alice.WaitForExitAsync();
        result.ExitCode.Should().Be(1, result.ToString());
        result.Errors.Should().Contain("suspended");
    }

    [Fact]
    public async Task Another_ledgers_bank_is_refused_alike_whether_the_client_is_stopped_or_running()
    {
        using TempFolder elsewhere = new();
        await using BankHost other = BankHost.Build(
            new BankOptions { Listen = "127.0.0.1:0", DataDirectory = elsewhere.Path });
        await other.StartAsync(CancellationToken.None);
        await RunAsync("alice", "b");
        string[] script = ["client", "--name", "alice", "--bank", other.Address.ToString(), "-c", "t bob 7"];
        RunResult stopped = await InProcess.RunAsync(_data, script);
        await using ProcessRunner alice = ProcessRunner.Start(_data, [.. Client("alice"), "--stay"]);
        await alice.WaitForOutputAsync("view ");

        RunResult running = await InProcess.RunAsync(_data, script);

        (running.ExitCode, running.Output, running.Errors).Should().Be((1, stopped.Output, stopped.Errors));
        (await RunAsync("alice", "b")).Output.Should().EndWith("alice  10.00");
    }

    private string[] Client(string name) => ["client", "--name", name, "--bank", _bank.Address.ToString()];

    private Task<RunResult> RunAsync(string name, string commands) =>
        InProcess.RunAsync(_data, [.. Client(name), "-c", commands]);
}
