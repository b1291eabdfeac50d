using System.Text.Json.Nodes;
using Blockchain.Bank;
using Blockchain.Client.Hosting;
using Blockchain.Client.Service;
using Blockchain.Infrastructure.Http;
using Blockchain.Infrastructure.Keys;
using Blockchain.IntegrationTests.Support;
using Blockchain.Open.Core.Proof;
using Blockchain.Open.Node;
using Blockchain.Open.Node.Web;

namespace Blockchain.IntegrationTests.Reference;

/// <summary>One server of each kind, in this process. The bank uses TLS, so that it requires tokens.</summary>
public sealed class Servers : IAsyncLifetime
{
    private readonly Stack<IAsyncDisposable> _hosts = [];

    public TempFolder Data { get; } = new();

    public Uri Invitation { get; private set; } = null!;

    /// <summary>The addresses by role, without credentials.</summary>
    public Dictionary<string, Uri> Addresses { get; } = [];

    public async ValueTask InitializeAsync()
    {
        const string listen = "127.0.0.1:0";
        BankHost bank = Own(BankHost.Build(new BankOptions { DataDirectory = Data.Path, Listen = listen, Tls = true }));
        await bank.StartAsync(default);
        Invitation = bank.Invitation!;
        ClientHost client = Own(await ClientHost.StartAsync(
            new ClientOptions { Bank = Invitation, Name = "alice", DataDirectory = Data.Path }, null, default));
        NodeHost node = Own(NodeHost.Build(
            new NodeOptions { Parameters = NetworkParameters.Test, Folder = Path.Combine(Data.Path, "node") }));
        await node.StartAsync(default);
        TrackerHost tracker = Own(TrackerHost.Build(new TrackerOptions { Listen = listen }));
        await tracker.StartAsync(default);
        Addresses["bank"] = Invitation.To(Pin.Of(Invitation)!.Value, []);
        Addresses["client"] = client.Address;
        Addresses["node"] = node.Address;
        Addresses["tracker"] = tracker.Address;
        await Conditions.UntilAsync(
            async () => (await GetAsync("client", "/health/ready")).Status == 200, "alice has joined",
            ProcessRunner.Patience);
    }

    public async ValueTask DisposeAsync()
    {
        foreach (IAsyncDisposable host in _hosts)
        {
            await host.DisposeAsync();
        }

        Data.Dispose();
    }

    public async Task<(int Status, string Body)> GetAsync(string role, string route, string? token = null)
    {
        using HttpClient http = new(new DirectHandler(Addresses[role]));
        http.DefaultRequestHeaders.Authorization = token is null ? null : new("Bearer", token);
        using HttpResponseMessage response = await http.GetAsync(new Uri(Addresses[role], route));
        return ((int)response.StatusCode, await response.Content.ReadAsStringAsync());
    }

    public async Task<(string Method, string Path, JsonNode Details)[]> OperationsAsync(string role)
    {
        (_, string body) = await GetAsync(role, "/openapi/v1.json", role == "bank" ? Pin.RightOf(Invitation) : null);
        return [.. JsonNode.Parse(body)!["paths"]!.AsObject().OrderBy(path => path.Key, StringComparer.Ordinal)
            .SelectMany(path => path.Value!.AsObject(), (path, method) => (method.Key, path.Key, method.Value!))];
    }

    private T Own<T>(T host)
        where T : IAsyncDisposable
    {
        _hosts.Push(host);
        return host;
    }
}
