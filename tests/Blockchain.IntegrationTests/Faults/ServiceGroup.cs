using System.Text.Json.Nodes;
using Blockchain.IntegrationTests.Support;

namespace Blockchain.IntegrationTests.Faults;

/// <summary>A bank and clients that run as services. Unlike a <see cref="Member"/>, which always keeps a history, they
/// have only the options that the test gives them.</summary>
internal sealed class ServiceGroup : IAsyncDisposable
{
    public const string Bank = "bank";

    private readonly HttpClient _http = new(new SocketsHttpHandler { UseProxy = false });
    private readonly Dictionary<string, string> _addresses = [];
    private readonly Dictionary<string, ProcessRunner> _latest = [];
    private readonly List<ProcessRunner> _started = [];

    public TempFolder Data { get; } = new();

    public ProcessRunner ProcessOf(string name) => _latest[name];

    /// <summary>Starts the bank or a client, for the first time or again.</summary>
    /// <param name="prefix">A program that runs it, with its options.</param>
    public void Start(string name, string[] prefix, params string[] options)
    {
        _addresses.TryAdd(name, $"127.0.0.1:{Ports.Free()}");

        // Nobody is evicted for being slow under strace.
        string[] verb = name == Bank ? [Bank, "--lease", "30s"] : ["client", "--name", name, "--bank", UrlOf(Bank)];
        string[] words = [.. prefix, .. TestedProgram.Command, .. verb, "--listen", _addresses[name], .. options];
        _started.Add(_latest[name] = ProcessRunner.StartFile(
            words[0], Data, new Dictionary<string, string>(), words[1..]));
    }

    public async Task WaitUntilReadyAsync(params string[] names)
    {
        foreach (string name in names)
        {
            await Conditions.UntilAsync(
                async () =>
                {
                    if (_latest[name].HasExited)
                    {
                        throw new InvalidOperationException($"{name} has ended: {_latest[name].Errors.Text}");
                    }

                    using HttpResponseMessage response = await _http.GetAsync($"{UrlOf(name)}/health/ready");
                    return response.IsSuccessStatusCode;
                },
                $"{name} is ready", FaultNetwork.Patience);
        }
    }

    /// <summary>Sends a request of the account's owner, on the connection of its payments.</summary>
    public async Task<(int Status, string Body)> CallAsync(string name, string path, object? body = null)
    {
        using HttpRequestMessage request = new(body is null ? HttpMethod.Get : HttpMethod.Post, UrlOf(name) + path);
        request.Content = body is null ? null : JsonContent.Create(body);
        request.Headers.Authorization =
            new("Bearer", (await File.ReadAllTextAsync(Data.Sub("clients", name, "token"))).Trim());
        request.Headers.Add("Prefer", "wait=60");
        using HttpResponseMessage response = await _http.SendAsync(request);
        return ((int)response.StatusCode, await response.Content.ReadAsStringAsync());
    }

    /// <summary>Pays 0.01 over HTTP, with the key as its memo.</summary>
    public async Task PayAsync(string from, string to, string key)
    {
        (_, string answer) = await CallAsync(from, "/transfers", new { to, amount = "0.01", key, memo = key });
        $"{JsonNode.Parse(answer)!["status"]}".Should().Be("SUCCESS", "{0}", answer);
    }

    /// <summary>Runs a subcommand that must succeed.</summary>
    public async Task<RunResult> RunAsync(params string[] arguments)
    {
        RunResult result = await InProcess.RunAsync(Data, arguments);
        result.ExitCode.Should().Be(0, "{0}", result);
        return result;
    }

    /// <summary>The number of transfers with this memo in the bank's ledger.</summary>
    public async Task<int> CountAsync(string memo) =>
        (await _http.ReadAsync(Data, $"{UrlOf(Bank)}/ledger"))["blocks"]!.AsArray()
            .Count(block => $"{block!["memo"]}" == memo);

    public async Task KillAsync(string name)
    {
        _latest[name].Kill();
        await _latest[name].WaitForExitAsync();
    }

    public async Task StopAsync(string name)
    {
        _latest[name].Signal(UnixSignal.Terminate);
        await _latest[name].WaitForExitAsync();
    }

    public async ValueTask DisposeAsync()
    {
        foreach (ProcessRunner process in _started)
        {
            await process.DisposeAsync();
        }

        _http.Dispose();
        Data.Dispose();
    }

    private string UrlOf(string name) => $"http://{_addresses[name]}";
}
