using System.Text.Json.Nodes;
using Blockchain.Benchmarks.Distance;
using Blockchain.Hosting.Commands.Processes;
using Blockchain.IntegrationTests.Support;

namespace Blockchain.Benchmarks.Joining;

/// <summary>A bank on a copy of a ledger, behind a proxy with a round trip of 100 ms.</summary>
internal sealed class JoinBank(Contender contender, string data, CancellationToken cancel) : IAsyncDisposable
{
    private static readonly TimeSpan StartTimeout = TimeSpan.FromMinutes(3);

    private readonly DelayLine _line = new(TimeSpan.FromMilliseconds(100));
    private ChildProcess? _process;
    private DelayProxy? _proxy;

    public Contender Contender => contender;

    public string Data => data;

    /// <summary>The traffic through the proxy, in both directions.</summary>
    public long Bytes => _proxy!.Bytes;

    /// <returns>The address for the program.</returns>
    public async Task<string> StartAsync()
    {
        _proxy = new DelayProxy(_line, (await ListenAsync()).Port);
        return $"http://127.0.0.1:{_proxy.Port}";
    }

    /// <returns>The link that opens a tab.</returns>
    public async Task<Uri> StartForTabsAsync(string host)
    {
        int port = Ports.Free();
        _proxy = new DelayProxy(_line, port);
        Environment.SetEnvironmentVariable(Contender.SiteVariable, contender.Site);
        await ListenAsync("--web", $"127.0.0.1:{port}", "--web-url", $"http://{host}:{_proxy.Port}");
        await using ChildProcess invite = contender.Program.Start("invite", "invite", "--web", "--data", data);
        return new Uri(await invite.ReadAsync(StartTimeout, cancel));
    }

    public async ValueTask DisposeAsync()
    {
        if (_process is not null)
        {
            await _process.KillAsync();
            await _process.DisposeAsync();
        }

        _proxy?.Dispose();
        _line.Dispose();
    }

    private async Task<Uri> ListenAsync(params string[] options)
    {
        _process = contender.Program.Start(
            "the bank", ["bank", "--with-parent", "--listen", "127.0.0.1:0", "--json", "--data", data, .. options]);
        return new Uri((string)JsonNode.Parse(await _process.ReadAsync(StartTimeout, cancel))!["address"]!);
    }
}
