using System.Text.Json.Nodes;
using Blockchain.IntegrationTests.Support;

namespace Blockchain.IntegrationTests.Outcomes;

/// <summary>A bank or node in a process and data folder of its own.</summary>
internal sealed class Server : IAsyncDisposable
{
    private static readonly HttpClient Http = new(new SocketsHttpHandler { UseProxy = false });
    private readonly Stack<ProcessRunner> _processes = [];

    public TempFolder Data { get; } = new();

    public string Url { get; private set; } = "";

    public string ClientFolder => Data.Sub("clients", "alice");

    public string ClientUrl { get; private set; } = "";

    public async Task StartAsync(string command)
    {
        _processes.Push(ProcessRunner.Start(Data, $"{command} --listen 127.0.0.1:0 --json".Split(' ')));
        Url = $"{JsonNode.Parse(await _processes.Peek().WaitForOutputAsync("listening"))!["address"]}";
    }

    /// <summary>Starts a node whose rewards go to the default wallet.</summary>
    public async Task StartNodeAsync()
    {
        JsonNode wallet = await RunAsync("wallet new --plain");
        await StartAsync($"node --alone --tcp 0 --network test --mine --reward {wallet["address"]} "
            + "--start-bits 207fffff --window 0 --maturity 1 --slow 200ms");
    }

    /// <summary>Starts the client alice beside a bank.</summary>
    public async Task StartClientAsync(params string[] options)
    {
        await RunAsync($"client --name alice --bank {Url} -c balance");
        string listen = $"127.0.0.1:{Ports.Free()}";
        _processes.Push(
            ProcessRunner.Start(Data, ["client", "--name", "alice", "--stay", "--listen", listen, .. options]));
        ClientUrl = $"http://{listen}";
        await Conditions.UntilAsync(
            () => File.ReadAllText(Path.Combine(ClientFolder, "running.json")).Contains(listen),
            "alice listens", ProcessRunner.Patience);
        await RunAsync("client --name alice -c balance");
    }

    /// <summary>Starts a bank on a copy of a stopped bank's folder, which it takes for the original.</summary>
    public Task StartCopyAsync(Server original, string command = "bank")
    {
        Directory.CreateDirectory(Data.Sub("bank"));
        foreach (string file in Directory.GetFiles(original.Data.Sub("bank")))
        {
            File.Copy(file, Data.Sub("bank", Path.GetFileName(file)));
        }

        File.Delete(Data.Sub("bank", "origin"));
        return StartAsync(command);
    }

    public Task<JsonNode> RunAsync(string command) => Data.RunAsync(command);

    public Task<JsonNode> GetAsync(string route) => Http.ReadAsync(Data, Url + route);

    public async Task StopAsync()
    {
        while (_processes.TryPop(out ProcessRunner? process))
        {
            await process.DisposeAsync();
        }
    }

    public async ValueTask DisposeAsync()
    {
        await StopAsync();
        Data.Dispose();
    }
}

internal static class CommandText
{
    /// <summary>The words of a command, and <c>--json</c>. Everything after <c>-c</c> is one word.</summary>
    public static string[] Words(string command) => command.Split(" -c ") is [var options, var script]
        ? [.. Words(options), "-c", script]
        : [.. command.Split(' '), "--json"];

    /// <summary>Runs a command that must succeed, and returns the last object that it prints.</summary>
    public static async Task<JsonNode> RunAsync(this TempFolder data, string command)
    {
        RunResult result = await data.TryAsync(command);
        result.ExitCode.Should().Be(0, "'{0}' must succeed: {1}", command, result);
        return LastObject(result.Output);
    }

    public static Task<RunResult> TryAsync(this TempFolder data, string command) =>
        InProcess.RunAsync(data, Words(data, command));

    /// <summary>The words of a command in which <c>~</c> stands for the data folder.</summary>
    public static string[] Words(TempFolder data, string command) =>
        [.. Words(command).Select(word => word.Replace("~", data.Path))];

    public static JsonNode LastObject(string text) =>
        JsonNode.Parse(text.Split('\n').LastOrDefault(line => line.StartsWith('{')) ?? "{}")!;
}
