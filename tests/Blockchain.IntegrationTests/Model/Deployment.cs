using System.Diagnostics;
using System.Globalization;
using System.Text.Json.Nodes;
using Blockchain.IntegrationTests.Support;

namespace Blockchain.IntegrationTests.Model;

/// <summary>A bank process, and three client processes that each run at a prompt and serve HTTP.</summary>
internal sealed class Deployment : IAsyncDisposable
{
    public const string Bank = "bank";
    public static readonly string[] Clients = ["alice", "bob", "carol"];
    public static readonly string[] Processes = [Bank, .. Clients];

    private readonly Dictionary<string, string> _addresses =
        Processes.ToDictionary(name => name, _ => $"127.0.0.1:{Ports.Free()}");

    private readonly HttpClient _http = new(new SocketsHttpHandler { UseProxy = false });
    private ProcessRunner? _bank;

    public TempFolder Data { get; } = new();

    public Dictionary<string, PseudoTerminal> Terminals { get; } = [];

    public string UrlOf(string name) => $"http://{_addresses[name]}";

    public string FolderOf(string name) => name == Bank ? Data.Sub(Bank) : Data.Sub("clients", name);

    public async Task StartAsync(string name)
    {
        if (name == Bank)
        {
            _bank = ProcessRunner.Start(Data, "bank", "--listen", _addresses[Bank], "--json");
            await _bank.WaitForOutputAsync("listening");
            return;
        }

        Terminals[name] = PseudoTerminal.StartIn(
            Data, "xterm", $"echo $$ >{name}.pid; exec {{0}}",
            "client", "--name", name, "--bank", UrlOf(Bank), "--listen", _addresses[name]);
    }

    public async Task KillAsync(string name)
    {
        if (name == Bank)
        {
            await _bank!.DisposeAsync();
            _bank = null;
            return;
        }

        string id = await File.ReadAllTextAsync(Data.Sub($"{name}.pid"));
        using Process client = Process.GetProcessById(int.Parse(id, CultureInfo.InvariantCulture));
        client.Kill();
        Terminals.Remove(name, out PseudoTerminal? terminal);
        await using (terminal)
        {
            await terminal!.WaitForExitAsync();
        }
    }

    public async Task WaitUntilReadyAsync()
    {
        foreach (string name in Processes)
        {
            await Conditions.UntilAsync(
                async () =>
                {
                    using HttpResponseMessage response = await _http.GetAsync($"{UrlOf(name)}/health/ready");
                    return response.IsSuccessStatusCode;
                },
                $"{name} is ready", ProcessRunner.Patience);
        }
    }

    /// <summary>Waits until a client has every block that the bank has now.</summary>
    public async Task WaitUntilCaughtUpAsync(string name)
    {
        long count = await CountBlocksAsync();
        await Conditions.UntilAsync(
            async () => (await _http.ReadAsync(Data, $"{UrlOf(name)}/chain?from={count - 1}&limit=1"))
                ["blocks"] is JsonArray and [{ } last] && (bool)last["settled"]!,
            $"{name} has {count} blocks", ProcessRunner.Patience);
    }

    /// <summary>Runs a subcommand that must succeed.</summary>
    public async Task<string> RunAsync(params string[] arguments)
    {
        RunResult result = await InProcess.RunAsync(Data, arguments);
        result.ExitCode.Should().Be(0, "{0}", result);
        return result.Output;
    }

    public async Task<Dictionary<string, decimal>> BalancesAsync() =>
        (await GetAsync("/accounts")).AsArray().ToDictionary(
            account => $"{account!["name"]}",
            account => decimal.Parse($"{account!["balance"]}", CultureInfo.InvariantCulture));

    public async Task<long> CountBlocksAsync() => (long)(await GetAsync("/ledger?limit=1"))["count"]!;

    public async Task<JsonNode> PostAsync(string client, string route, object body, int waitSeconds = 30)
    {
        using HttpRequestMessage request = new(HttpMethod.Post, UrlOf(client) + route);
        request.Content = JsonContent.Create(body);
        request.Headers.Authorization = new("Bearer", await RunAsync("token", "--name", client));
        request.Headers.Add("Prefer", $"wait={waitSeconds}");
        using HttpResponseMessage response = await _http.SendAsync(request);
        return JsonNode.Parse(await response.Content.ReadAsStringAsync())!;
    }

    public async ValueTask DisposeAsync()
    {
        foreach (PseudoTerminal terminal in Terminals.Values)
        {
            await terminal.DisposeAsync();
        }

        await (_bank?.DisposeAsync() ?? ValueTask.CompletedTask);
        _http.Dispose();
        Data.Dispose();
    }

    public Task<JsonNode> GetAsync(string route) => _http.ReadAsync(Data, UrlOf(Bank) + route);
}
