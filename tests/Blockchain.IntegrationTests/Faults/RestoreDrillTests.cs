using System.Text.Json.Nodes;
using Blockchain.Benchmarks.Peers;
using Blockchain.IntegrationTests.Support;

namespace Blockchain.IntegrationTests.Faults;

/// <summary>Loses the bank's disk under load, on three machines with TLS. The operator's commands are read from
/// docs/operations.md and docs/restore.md.</summary>
[Trait("Stage", "faults")]
public sealed class RestoreDrillTests : IAsyncLifetime
{
    private const string Bank = "drill-bank";
    private readonly Dictionary<string, TempFolder> _disks =
        new() { [Bank] = new(), ["drill-alice"] = new(), ["drill-bob"] = new() };

    private readonly TempFolder _elsewhere = new();
    private readonly List<IAsyncDisposable> _started = [];
    private readonly CancellationTokenSource _stopLoad = new();
    private NetworkSpaces _machines = null!;
    private PostgresServer? _database;

    private string Store => _database is null ? "" : $" --store '{_database.ConnectionString}'";

    [NetworkSpacesFact]
    public Task No_settled_transfer_is_lost_on_SQLite() => RunAsync(postgres: false);

    [NetworkSpacesFact]
    public Task No_settled_transfer_is_lost_on_PostgreSQL() => RunAsync(postgres: true);

    public ValueTask InitializeAsync()
    {
        _machines = new NetworkSpaces([.. _disks.Keys]);
        return ValueTask.CompletedTask;
    }

    public async ValueTask DisposeAsync()
    {
        foreach (IAsyncDisposable process in _started)
        {
            await process.DisposeAsync();
        }

        await (_database?.DisposeAsync() ?? ValueTask.CompletedTask);
        _machines.Dispose();
        _disks.Values.Append(_elsewhere).ToList().ForEach(disk => disk.Dispose());
    }

    private async Task RunAsync(bool postgres)
    {
        await ReplaceDatabaseAsync(postgres);
        string[] setUp = Guide("Run on several machines");
        ProcessRunner bank = Start(Bank, setUp[0] + Store);
        await bank.WaitForOutputAsync("blockchain invite");
        string invitation = (await RunAsync(Bank, "blockchain invite")).Output.Split('"')[1];
        string join = setUp[1].Replace("https://10.0.0.5:8000/#...", invitation) + " --json --keep-going";
        ProcessRunner[] clients = [Start("drill-alice", join), Start("drill-bob", join.Replace("e alice", "e bob"))];
        foreach (ProcessRunner client in clients)
        {
            await client.SendLineAsync("b");
            await client.WaitForOutputAsync("10.00");
        }

        Task load = Task.WhenAll(PayAsync(clients[0], "bob"), PayAsync(clients[1], "alice"));
        await MoreTransfersAsync(clients);
        await RunAsync(Bank, Guide("Back up by hand")[0]);
        await RunAsync("drill-alice", Guide("Back up by hand")[1]);
        await MoreTransfersAsync(clients);

        bank.Kill();
        await bank.WaitForExitAsync();
        Directory.Delete(_disks[Bank].Sub("bank"), recursive: true);
        await ReplaceDatabaseAsync(postgres);

        string[] restore = Array.ConvertAll(
            Guide("Restore the bank", "restore.md"),
            line => line.Replace(" --data /var/lib/blockchain", "").Replace("/bank/latest", "/monday"));
        await RunAsync(Bank, restore[0] + Store);
        bank = Start(Bank, setUp[0] + Store);
        await bank.WaitForOutputAsync("blockchain invite");
        await RunAsync(Bank, $"{restore[1]} --yes");
        await bank.WaitForErrorAsync("recovered");
        await MoreTransfersAsync(clients);
        (await RunAsync(Bank, "blockchain admin status")).Lines[0].Should().EndWith("serving");
        invitation = (await RunAsync(Bank, "blockchain invite")).Output.Split('"')[1];
        await _stopLoad.CancelAsync();
        await load;

        RunResult ledger = await RunAsync(Bank, $"blockchain export '{invitation}'");
        Settled(ledger.Lines).Should().OnlyHaveUniqueItems()
            .And.Contain(clients.SelectMany(client => Settled(client.Output.All)));
        await RunAsync("drill-alice", $"blockchain verify '{invitation}' alice");
    }

    private static string[] Guide(string section, string page = "operations.md") =>
    [
        .. File.ReadLines(Path.Combine(AppContext.BaseDirectory, page))
            .SkipWhile(line => line != $"## {section}").Skip(1).TakeWhile(line => !line.StartsWith('#'))
            .Select(line => line.Trim()).Where(line => line.StartsWith("blockchain ", StringComparison.Ordinal)),
    ];

    private static string[] Settled(IEnumerable<string> lines) =>
        [.. lines.Where(line => line.Contains("SUCCESS")).Select(line => (string)JsonNode.Parse(line)!["txid"]!)];

    private static async Task MoreTransfersAsync(ProcessRunner[] clients)
    {
        foreach (ProcessRunner client in clients)
        {
            int goal = Settled(client.Output.All).Length + 20;
            await Conditions.UntilAsync(
                () => Settled(client.Output.All).Length >= goal, "transfers settle", ProcessRunner.Patience);
        }
    }

    private async Task PayAsync(ProcessRunner client, string payee)
    {
        while (!_stopLoad.IsCancellationRequested)
        {
            await client.SendLineAsync($"t {payee} 0.01");
            await client.WaitForOutputAsync("{", 3 * ProcessRunner.Patience);
            await Task.Delay(5);
        }
    }

    private async Task ReplaceDatabaseAsync(bool postgres)
    {
        await (_database?.DisposeAsync() ?? ValueTask.CompletedTask);
        _database = postgres
            ? await PostgresServer.StartAsync(
                _elsewhere.Sub(Path.GetRandomFileName()), default, launcher: _machines.Launcher(Bank))
            : null;
    }

    private ProcessRunner Start(string machine, string line)
    {
        line = $"exec {TestedProgram.ShellCommand}{line["blockchain".Length..]}"
            .Replace("/backups", $"'{_elsewhere.Path}'");
        string[] command = [.. _machines.Launcher(machine), "sh", "-c", line];
        ProcessRunner process =
            ProcessRunner.StartFile(command[0], _disks[machine], new Dictionary<string, string>(), command[1..]);
        _started.Add(process);
        return process;
    }

    private async Task<RunResult> RunAsync(string machine, string line)
    {
        RunResult result = await Start(machine, line).WaitForExitAsync();
        result.ExitCode.Should().Be(0, result.ToString());
        return result;
    }
}
