using System.Text.RegularExpressions;
using Blockchain.IntegrationTests.Support;
using Blockchain.Tests;
using Microsoft.Data.Sqlite;

namespace Blockchain.IntegrationTests.Cli;

/// <summary>The operator follows the advice about a bank's files to the letter. Each test starts with a deposit of
/// 500.00 that is in no backup, and that no client has seen.</summary>
public sealed class BankFileAdviceTests : IAsyncLifetime
{
    private const int NoCheckpointOnClose = 1006;
    private readonly TempFolder _data = new();
    private readonly string _url = $"http://127.0.0.1:{Ports.Free()}";
    private ProcessRunner _bank = null!;

    private string Bank => $"bank --deposit 10 --listen {new Uri(_url).Authority}";

    private string Balance => $"client --name alice --bank {_url} -c balance";

    public async ValueTask InitializeAsync()
    {
        await StartAsync();
        await RunAsync(Balance);
        await RunAsync("backup monday");
        await RunAsync("admin deposit alice 500");
    }

    public async ValueTask DisposeAsync()
    {
        await _bank.DisposeAsync();
        _data.Dispose();
    }

    [FileSwapTheory]
    [InlineData("ledger.db")]
    [InlineData("ledger.db-wal")]
    public async Task A_deposit_into_a_replaced_file_is_unknown_and_ends_up_booked_once(string name)
    {
        FileSwap.Apply(_data.Sub("bank", name));

        // A checkpoint may have stopped the bank first.
        string said = await RunAsync("admin deposit alice 100", exit: 3);
        said.Should().MatchRegex("outcome is unknown.*--key call:|This attempt changed nothing");
        (await _bank.WaitForExitAsync()).ToString().Should().Match("exit 1*replaced*--restored*");
        string retry = $"admin deposit alice 100 {Regex.Match(said, "--key call:[0-9a-f]+")}".TrimEnd();
        (await RunAsync(retry, exit: 3)).Should().Contain("an earlier one may have");
        await RestartAsync(isRestored: true);
        await RunAsync(retry);

        (await RunAsync(Balance)).Should().Contain("610.00");
    }

    [FileSwapTheory]
    [InlineData("copy monday bank", false)]
    [InlineData("copy monday bank", true)]
    [InlineData("restore monday", false)]
    [InlineData("restore monday", true)]
    public async Task A_ledger_that_is_in_the_way_is_stopped_and_kept_whole(string command, bool isKilled)
    {
        (await RunAsync(command, exit: 1)).Should().Contain("Stop it first").And.NotContain("aside");
        await StopAsync(isKilled);

        (await RunAsync(command, exit: 1)).Should().Contain("move the whole folder");
        Directory.Move(_data.Sub("bank"), _data.Sub("aside"));
        await RunAsync(command);
        File.Copy(_data.Sub("aside", "bank.key"), _data.Sub("bank", "bank.key"), overwrite: true);

        (await RestartAsync(isRestored: true)).Should().Contain(" 10.00");
        (await RunAsync("verify ./aside")).Should().Contain("510.00 in all");
    }

    [FileSwapTheory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task A_lost_database_is_put_back_or_restored_without_a_fork(bool isKilled)
    {
        await StopAsync(isKilled);
        File.Move(_data.Sub("bank", "ledger.db"), _data.Sub("moved"));
        (await RunAsync(Bank, exit: 1)).Should().Match("*migrated*--store*put it back*");
        if (isKilled)
        {
            await RunAsync("copy monday bank", exit: 1);
        }

        File.Move(_data.Sub("moved"), _data.Sub("bank", "ledger.db"));
        (await RestartAsync()).Should().Contain("510.00");
        await StopAsync(isKilled);

        File.Delete(_data.Sub("bank", "ledger.db"));
        (await RunAsync(Bank, exit: 1)).Should().Match("*move the whole folder*complete copy*--restored*");
        Directory.Move(_data.Sub("bank"), _data.Sub("aside"));
        Directory.Move(_data.Sub("monday"), _data.Sub("bank"));
        (await RestartAsync(isRestored: true)).Should().Contain("510.00");
    }

    [UnixFact]
    public async Task A_start_without_a_log_or_without_the_restored_ledger_warns()
    {
        await StopAsync(isKilled: false);
        await RestartAsync();
        await RunAsync("admin deposit alice 1");
        await RunAsync(Balance);
        await StopAsync(isKilled: true);
        File.Delete(_data.Sub("bank", "ledger.db-wal"));

        await StartAsync();
        await _bank.WaitForErrorAsync("latest blocks may be missing");
        await StopAsync(isKilled: false);
        (await RestartAsync(isRestored: true)).Should().Contain("511.00");

        await StopAsync(isKilled: false);
        Directory.Move(_data.Sub("bank"), _data.Sub("aside"));
        await StartAsync(" --restored");
        await _bank.WaitForErrorAsync("starts a new one");
    }

    [Fact]
    public async Task A_payment_waits_for_a_broken_settings_file_and_then_uses_its_account()
    {
        string[] pay = ["client", "-c", "t alice 1"];
        File.WriteAllText(
            _data.Sub("appsettings.json"), $$"""{ "Blockchain": { "Client": { "Name": "bob", "Bank": "{{_url}}" } }""");

        (await ProcessRunner.RunAsync(_data, pay)).ToString().Should().Match("exit 2*line 1*Fix it. Without that*");
        File.AppendAllText(_data.Sub("appsettings.json"), "}");

        (await ProcessRunner.RunAsync(_data, pay)).ExitCode.Should().Be(0);
        (await RunAsync(Balance)).Should().Contain("511.00");
    }

    [UnixFact]
    public async Task A_vacuumed_ledger_is_kept()
    {
        await StopAsync(isKilled: false);
        Execute("VACUUM");

        (await RunAsync(Bank, exit: 4)).Should().Match("*Every block in it verifies*only*ledger.seal*--restored*");
        File.Move(_data.Sub("bank", "ledger.seal"), _data.Sub("aside"));

        (await RestartAsync(isRestored: true)).Should().Contain("510.00");
    }

    [FileSwapTheory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task A_damaged_ledger_is_restored_and_the_loss_is_announced(bool isKilled)
    {
        await StopAsync(isKilled);
        Execute("UPDATE accounts SET balance = 1");

        (await RunAsync(Bank, exit: 4)).Should().Match("*move the whole folder*restore'*deposits may be lost*");
        Directory.Move(_data.Sub("bank"), _data.Sub("aside"));
        await RunAsync("restore monday");

        (await RestartAsync(isHeld: true)).Should().Contain(" 10.00");
    }

    [FileSwapTheory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task A_damaged_key_costs_no_block(bool isKilled)
    {
        await StopAsync(isKilled);
        File.WriteAllText(_data.Sub("bank", "bank.key"), "damaged");

        (await RunAsync(Bank, exit: 1)).Should().Contain("Move only that file aside, and copy bank.key from");
        File.Move(_data.Sub("bank", "bank.key"), _data.Sub("aside"));
        (await RunAsync(Bank, exit: 1)).Should().Contain("Copy only bank.key from");
        File.Copy(_data.Sub("monday", "bank.key"), _data.Sub("bank", "bank.key"));

        (await RestartAsync()).Should().Contain("510.00");
    }

    [UnixFact]
    public async Task Reconcile_names_the_fork_that_a_hasty_release_causes()
    {
        await RunAsync(Balance);
        (await RunAsync("reconcile alice 510")).Should().NotContain("fork");
        await StopAsync(isKilled: false);
        Directory.Delete(_data.Sub("bank"), recursive: true);
        Directory.Move(_data.Sub("monday"), _data.Sub("bank"));
        await StartAsync();
        await RunAsync("admin release --yes");
        await RunAsync("admin deposit alice 1");
        await RunAsync(Balance, exit: 4);

        (await RunAsync("reconcile alice 510", exit: 4)).Should().Contain("has forked");
        await Conditions.UntilAsync(
            async () => (await ProcessRunner.RunAsync(_data, "reconcile", _url, "11")).ExitCode == 4,
            "the bank is in ALARM", ProcessRunner.Patience);
        await StopAsync(isKilled: false);
        (await RunAsync("reconcile bank 11", exit: 4)).Should().Contain("has forked");
    }

    private void Execute(string sql)
    {
        using SqliteConnection database = new($"Data Source={_data.Sub("bank", "ledger.db")};Pooling=false");
        database.Open();

        // A killed bank's log must stay.
        SQLitePCL.raw.sqlite3_db_config(
            database.Handle, NoCheckpointOnClose, File.Exists(_data.Sub("bank", "ledger.seal")) ? 0 : 1, out _);
        using SqliteCommand command = new(sql, database);
        command.ExecuteNonQuery();
    }

    private async Task StartAsync(string options = "")
    {
        await (_bank?.DisposeAsync() ?? ValueTask.CompletedTask);
        _bank = ProcessRunner.Start(_data, (Bank + options).Split(' '));
        await _bank.WaitForOutputAsync(_url);
    }

    private async Task StopAsync(bool isKilled)
    {
        if (isKilled)
        {
            _bank.Kill();
        }
        else
        {
            _bank.Signal(UnixSignal.Terminate);
        }

        await _bank.WaitForExitAsync();
    }

    /// <returns>The balance that alice then sees.</returns>
    private async Task<string> RestartAsync(bool isRestored = false, bool isHeld = false)
    {
        await StartAsync(isRestored ? " --restored" : "");
        Task released = isRestored || isHeld ? RestoreOperator.ReleaseAsync(_data) : Task.CompletedTask;
        string balance = await RunAsync(Balance);
        await released;
        _bank.Errors.Text.Should().NotContainAny("may be missing", "starts a new one");
        return balance;
    }

    private async Task<string> RunAsync(string line, int exit = 0)
    {
        RunResult result = await ProcessRunner.RunAsync(_data, line.Split(' '));
        result.ExitCode.Should().Be(exit, "{0}: {1}", line, result);
        return result.Output + result.Errors;
    }
}
