using System.Net;
using System.Text.Json.Nodes;
using Blockchain.IntegrationTests.Support;

namespace Blockchain.IntegrationTests.Tabs;

/// <summary><c>bank --web</c>, with the account alice. Unless the options name another URL, tabs reach it as in a
/// classroom: over plain HTTP, on a host that is not a secure context.</summary>
internal sealed class WebBank : IAsyncDisposable
{
    /// <summary>In place of an option: tabs use 127.0.0.1, where real books need no HTTPS.</summary>
    public const string RealBooks = "real books";

    private readonly int _port = Ports.Free();
    private readonly string[] _options;
    private readonly Dictionary<string, string> _environment = [];
    private ProcessRunner? _process;

    /// <summary>Creates no ledger, and starts nothing.</summary>
    public WebBank(string[] options)
    {
        Network = new CutProxy(new(IPAddress.Loopback, 0), new(IPAddress.Loopback, WebPort), seed: 1);
        string host = options.Contains(RealBooks) ? "127.0.0.1" : "class.test";
        _options = options.Contains("--web-url")
            ? options
            : [.. options.Where(each => each != RealBooks), "--web-url", $"http://{host}:{Network.EndPoint.Port}"];
    }

    public TempFolder Office { get; } = new();

    public int WebPort { get; } = Ports.Free();

    /// <summary>Between the tabs and the bank.</summary>
    public CutProxy Network { get; }

    public string Link { get; private set; } = null!;

    public string Address { get; private set; } = null!;

    public static async Task<WebBank> CreateAsync(params string[] options)
    {
        WebBank bank = new(options);
        await bank.StartAsync();
        await bank.ReadLinkAsync();
        await bank.RunAsync("client", "--bank", bank.Address, "--name", "alice", "-c", "balance");
        return bank;
    }

    /// <summary>A bank with another address and data folder, which is not started yet.</summary>
    public static WebBank Prepare(params string[] options) => new(options);

    public async Task ReadLinkAsync() => Link = (await RunAsync("invite", "--web")).Trim();

    public async Task StopAsync()
    {
        _process!.Signal(UnixSignal.Terminate);
        await _process.WaitForExitAsync();
    }

    /// <summary>For a browser that cannot be told to resolve *.test.</summary>
    public static async Task<WebBank> CreateOnLoopbackAsync()
    {
        WebBank bank = await CreateAsync();
        bank.Link = bank.Link.Replace("class.test", "127.0.0.1");
        return bank;
    }

    /// <summary>Stops the bank, and starts it with the browser client in this folder.</summary>
    public async Task RestartAsync(string files)
    {
        await StopAsync();
        _environment["BLOCKCHAIN_BROWSER_FILES"] = files;
        await StartAsync();
    }

    public async Task StartAsync()
    {
        _process = ProcessRunner.Start(
            Office, _environment,
            ["bank", "--json", "--listen", $"127.0.0.1:{_port}", "--web", $"127.0.0.1:{WebPort}", .. _options]);
        JsonNode listening = JsonNode.Parse(await _process.WaitForOutputAsync("\"address\""))!;
        Address = _options.Contains("--tls")
            ? (await File.ReadAllTextAsync(Office.Sub("bank", "invitation"))).Trim()
            : $"{listening["address"]}";
    }

    /// <summary>Kills the bank, and starts it from the folder "backup".</summary>
    public async Task RestoreAsync()
    {
        await _process!.DisposeAsync();
        Directory.Delete(Office.Sub("bank"), recursive: true);
        await RunAsync("restore", Office.Sub("backup"));
        await StartAsync();
    }

    /// <summary>Kills the bank, and starts a successor ledger at its address.</summary>
    public async Task StartSuccessorAsync()
    {
        await _process!.DisposeAsync();
        await RunAsync("closing-list", "bank", "--output", Office.Sub("closing.csv"));
        Directory.Move(Office.Sub("bank"), Office.Sub("old-bank"));
        await StartAsync();
        await RunAsync("admin", "import", Office.Sub("closing.csv"));
    }

    public async Task<string> RunAsync(params string[] arguments)
    {
        RunResult result = await ProcessRunner.RunAsync(Office, arguments);
        result.ExitCode.Should().Be(0, result.ToString());
        return result.Output;
    }

    public Task<string> AsAliceAsync(string commands) => RunAsync("client", "--name", "alice", "-c", commands);

    /// <summary>The memos of alice's transfers, from the bank.</summary>
    public async Task<string[]> MemosAsync() =>
    [
        .. JsonNode.Parse(await RunAsync("statement", "alice", Address, "--format", "json"))!["entries"]!.AsArray()
            .Where(entry => (string?)entry!["operation"] != "OPEN").Select(entry => (string)entry!["memo"]!),
    ];

    public async ValueTask DisposeAsync()
    {
        await (_process?.DisposeAsync() ?? ValueTask.CompletedTask);
        await Network.DisposeAsync();
        Office.Dispose();
    }
}
