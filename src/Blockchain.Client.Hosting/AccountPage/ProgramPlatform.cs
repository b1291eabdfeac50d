using System.Collections.Concurrent;
using Blockchain.Client.AccountPage;
using Blockchain.Client.Hosting.Remote;
using Blockchain.Client.Service;
using Blockchain.Hosting.Commands;

namespace Blockchain.Client.Hosting.AccountPage;

/// <summary>Runs the account page's client in this process.</summary>
public sealed class ProgramPlatform(string dataDirectory, Logs logs) : IPagePlatform
{
    private readonly ConcurrentDictionary<string, Lazy<bool>> _moved = new(StringComparer.OrdinalIgnoreCase);

    /// <summary>The page's URL, which the client publishes for a second launch.</summary>
    public Uri? Page { get; set; }

    public async Task<RunningClient> StartAsync(ClientOptions options, CancellationToken cancel)
    {
        ClientHost host = await ClientHost.StartAsync(
            options with { Page = Page }, (logging, path) => logs.Configure(logging, ClientHost.LogPathOf(path)),
            cancel);
        return host.Running;
    }

    // Windows cannot move a folder while its log is open.
    public async ValueTask CloseAsync(RunningClient client)
    {
        await client.DisposeAsync();
        logs.Dispose();
    }

    public string? FindOtherPage(string folder) => RunningAddress.Find(folder)?.Page;

    // The port is recorded only once a browser asks, so that a restart before then does not lose the warning.
    public bool HasPageMoved(string name) => Page is { } page && _moved
        .GetOrAdd(name, _ => new(() => new PagePorts(dataDirectory).Remember(name, page.Port))).Value;
}
