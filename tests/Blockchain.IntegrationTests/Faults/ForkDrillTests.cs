using System.Text.Json;
using System.Text.RegularExpressions;
using Blockchain.Bank;
using Blockchain.Bank.Contracts;
using Blockchain.Bank.Postgres;
using Blockchain.Benchmarks.Peers;
using Blockchain.Client.Files;
using Blockchain.Infrastructure.Http;
using Blockchain.IntegrationTests.Support;
using Blockchain.Tests;

namespace Blockchain.IntegrationTests.Faults;

/// <summary>Follows docs/restore.md over TLS, from a week-old backup through a fork to the next payment. The commands
/// are read from that page.</summary>
public sealed class ForkDrillTests : IAsyncLifetime
{
    private readonly TempFolder _office = new(), _homes = new(), _elsewhere = new();
    private readonly string _address = $"127.0.0.1:{Ports.Free()}";
    private readonly List<ProcessRunner> _started = [];
    private PostgresServer? _database;
    private ProcessRunner _bank = null!;
    private string _invitation = null!;
    private int _disk;

    private string[] Store =>
        _database is null ? [] : ["--store", $"{_database.ConnectionString};Search Path=disk{_disk}"];

    [UnixFact]
    public Task A_fork_after_a_restore_is_resolved_on_SQLite() => DrillAsync();

    [PostgresFact]
    public async Task A_fork_after_a_restore_is_resolved_on_PostgreSQL()
    {
        _database = await PostgresServer.StartAsync(_elsewhere.Sub("database"), default);
        await DrillAsync();
    }

    public ValueTask InitializeAsync() => ValueTask.CompletedTask;

    public async ValueTask DisposeAsync()
    {
        foreach (ProcessRunner process in _started)
        {
            await process.DisposeAsync();
        }

        await (_database?.DisposeAsync() ?? ValueTask.CompletedTask);
        Array.ForEach([_office, _homes, _elsewhere], folder => folder.Dispose());
    }

    private async Task DrillAsync()
    {
        await BackUpLastWeekAsync();
        await SpendTheWeekAsync();

        ProcessRunner[] present = [Follow("alice"), Follow("bob")];
        await RestoreAsync();
        await UntilAsync(status => status is { State: BankStates.Awaiting, Awaited: ["carol"] });
        (await OfficeAsync([.. Guide("admin release"), "--yes"])).Errors.Should().Contain("can cause a fork");
        await ClientAsync("erin", "t bob 4 kept");
        await Task.WhenAll(present.Select(StopAsync));

        await ReturnWithForkAsync("carol");
        await KillBankAsync();
        await StartBankAsync();
        (await OfficeAsync(Guide("admin status"))).Output.Should().Match("state      alarm*admin resolve*");
        RunResult shown = await ProcessRunner.RunAsync(_office, Guide("admin resolve"));
        shown.ExitCode.Should().Be(1, shown.ToString());
        shown.Output.Should().Match("*be kept:*erin pays bob 4.00*given up:*carol pays alice 3.00*dave pays carol 1*");
        string fork = Regex.Match(shown.Output, @"resolve (\w+) --yes").Groups[1].Value;
        (await OfficeAsync([.. Guide("admin resolve"), fork, "--yes"])).Output.Should().Contain("client rejoin");

        await ReturnWithForkAsync("dave");
        await UntilAsync(status => status.State == BankStates.Serving);
        await RunAsync(_homes, [.. Guide("client rejoin", "carol"), "--yes", "--bank", _invitation]);
        await RunAsync(_homes, [.. Guide("client rejoin", "dave"), "--yes", "--bank", _invitation]);
        await ClientAsync("dave", "t carol 0.50");
        (await ClientAsync("carol", "t alice 1; balance all")).Output.Should()
            .Match("*alice*18.00*bob*32.00*carol* 9.50*erin* 6.00*dave* 9.50*");
        await RunAsync(_homes, ["verify", _invitation, "alice", "bob", "carol", "dave", "erin"]);

        await ForkAgainAsync();
        (await ProcessRunner.RunAsync(_office, "admin", "resolve", fork, "--yes")).ExitCode.Should().Be(1);
        (await StatusAsync()).State.Should().Be(BankStates.Alarm);
    }

    // Only a bank inside the test can have another clock.
    private async Task BackUpLastWeekAsync()
    {
        BankOptions options = new()
        {
            Listen = _address,
            DataDirectory = _office.Path,
            Tls = true,
            Store = Store is [_, var store] ? PostgresAddress.Parse(store) : null,
        };
        await using BankHost bank = BankHost.Build(
            options, time: new LastWeek(),
            taken: _database is null ? null : await BankStandby.TakeAsync(options, _ => { }, default));
        await bank.StartAsync(default);
        _invitation = bank.Invitation!.ToString();
        foreach (string name in (string[])["alice", "bob", "carol"])
        {
            await ClientAsync(name, "b");
        }

        await OfficeAsync("admin", "deposit", "alice", "5");
        await OfficeAsync("backup", _elsewhere.Sub("monday"));
        await bank.StopAsync();
    }

    private async Task SpendTheWeekAsync()
    {
        await StartBankAsync();
        await ClientAsync("bob", "t alice 2");
        await OfficeAsync("admin", "deposit", "bob", "20");
        await RunAsync(_homes, ["client", "new-key", "--name", "alice"]);
        await SyncAsync("alice");

        // Only carol and dave see the rest, and they end up with different checkpoints.
        await ClientAsync("carol", "t alice 3 lost");
        await ClientAsync("dave", "t carol 1 lost");
        await RunAsync(_homes, ["client", "new-key", "--name", "carol"]);
        await SyncAsync("carol");
        await OfficeAsync("admin", "deposit", "dave", "7");
        await SyncAsync("dave");
        await KillBankAsync();
    }

    private async Task ForkAgainAsync()
    {
        Directory.Delete(_elsewhere.Sub("monday"), recursive: true);
        await OfficeAsync("backup", _elsewhere.Sub("monday"));
        await ClientAsync("bob", "t alice 1");
        await SyncAsync("bob");
        await KillBankAsync();
        await RestoreAsync();
        await OfficeAsync("admin", "release", "--yes");
        await ClientAsync("alice", "t bob 1");
        await ReturnWithForkAsync("bob");
    }

    private async Task RestoreAsync()
    {
        Directory.Move(_office.Sub("bank"), _office.Sub($"damaged{_disk++}"));
        await OfficeAsync([.. Guide("restore"), .. Store]);
        await StartBankAsync();
    }

    private async Task StartBankAsync()
    {
        // Members who join after the first deposit pay from their opening balance.
        _started.Add(_bank = ProcessRunner.Start(_office, [.. Guide("bank"), "--deposit", "10", .. Store]));
        await _bank.WaitForOutputAsync("blockchain invite");
        _invitation = File.ReadAllText(_office.Sub("bank", "invitation")).Trim();
    }

    private Task<RunResult> KillBankAsync()
    {
        _bank.Kill();
        return _bank.WaitForExitAsync();
    }

    private async Task ReturnWithForkAsync(string name)
    {
        RunResult result = await Follow(name).WaitForExitAsync();
        result.ExitCode.Should().NotBe(0);
        result.ToString().Should().Contain("rejoin");
    }

    private async Task SyncAsync(string name)
    {
        long last = (await StatusAsync()).Blocks - 1;
        string mark = ClientFolder.MarkPath(ClientFolder.PathOf(_homes.Path, name));
        ProcessRunner client = Follow(name);
        await Conditions.UntilAsync(
            () => CheckpointFile.Read(mark)?.Checkpoint?.Index >= last, $"{name} is current", ProcessRunner.Patience);
        await StopAsync(client);
    }

    private ProcessRunner Follow(string name)
    {
        _started.Add(ProcessRunner.Start(_homes, "client", "--name", name, "--stay", "--follow"));
        return _started[^1];
    }

    private static Task<RunResult> StopAsync(ProcessRunner client)
    {
        client.Signal(UnixSignal.Terminate);
        return client.WaitForExitAsync();
    }

    private string[] Guide(string command, string name = "")
    {
        string page = File.ReadAllText(Repository.PathOf("docs", "restore.md"));
        string line = Regex.Match(page, $"blockchain ({command}[^`\r\n]*)").Groups[1].Value.Replace("NAME", name);
        line = line.Replace(" --data /var/lib/blockchain", "").Replace("/bank/latest", "/monday");
        line = Regex.Replace(line, @"--listen \S+", $"--listen {_address}").Replace("--allow-remote", "--tls");
        return [.. line.Split(' ').Select(word => word.Replace("/backups", _elsewhere.Path))];
    }

    private async Task<BankStatusDto> StatusAsync() => JsonSerializer.Deserialize(
        (await OfficeAsync([.. Guide("admin status"), "--json"])).Output, AdminJson.Default.BankStatusDto)!;

    private Task<TimeSpan> UntilAsync(Func<BankStatusDto, bool> holds) =>
        Conditions.UntilAsync(async () => holds(await StatusAsync()), "the bank's status", ProcessRunner.Patience);

    private Task<RunResult> ClientAsync(string name, string script) =>
        RunAsync(_homes, ["client", "--bank", _invitation, "--name", name, "-c", script]);

    private Task<RunResult> OfficeAsync(params string[] arguments) => RunAsync(_office, arguments);

    private static async Task<RunResult> RunAsync(TempFolder data, string[] arguments)
    {
        RunResult result = await ProcessRunner.RunAsync(data, arguments);
        result.ExitCode.Should().Be(0, result.ToString());
        return result;
    }

    private sealed class LastWeek : TimeProvider
    {
        public override DateTimeOffset GetUtcNow() => base.GetUtcNow().AddDays(-7);
    }
}
