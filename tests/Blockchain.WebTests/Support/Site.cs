using System.Net;
using Blockchain.WebUi;

namespace Blockchain.WebTests.Support;

/// <summary>The pages under test, on a free port.</summary>
internal sealed class Site : IAsyncDisposable
{
    /// <summary>Nobody listens there: no test meets a node or a bank that another one has started.</summary>
    private static readonly Uri Nowhere = new("http://127.0.0.1:1");

    private readonly UiHost _host;

    private Site(UiHost host)
    {
        _host = host;
        Http = new HttpClient { BaseAddress = new Uri(host.Address.GetLeftPart(UriPartial.Authority)) };
    }

    /// <summary>Asks the server as a program would.</summary>
    public HttpClient Http { get; }

    public string Key => _host.Address.Fragment["#key=".Length..];

    public Uri? Classroom => _host.ClassroomAddress;

    public string Origin => _host.Address.GetLeftPart(UriPartial.Authority);

    public static async Task<Site> StartAsync(UiOptions options)
    {
        UiOptions usual = new();
        return new Site(await UiHost.StartAsync(
            options with
            {
                Listen = new IPEndPoint(IPAddress.Loopback, 0),
                Bank = options.Bank == usual.Bank ? Nowhere : options.Bank,
                Node = options.Node == usual.Node ? Nowhere : options.Node,
            },
            null,
            CancellationToken.None));
    }

    /// <summary>The address of a page, with the key.</summary>
    public Uri PageOf(string path) => _host.AddressOf(path);

    /// <summary>Posts as the own page does, unless told otherwise.</summary>
    public async Task<HttpResponseMessage> PostAsync(
        string path, string json, string? origin = null, string? key = null)
    {
        using HttpRequestMessage request = new(HttpMethod.Post, path)
        {
            Content = new StringContent(json, System.Text.Encoding.UTF8, "application/json"),
        };
        request.Headers.Add("Origin", origin ?? Origin);
        request.Headers.Add("X-Blockchain-Key", key ?? Key);
        return await Http.SendAsync(request);
    }

    public Task<T?> GetAsync<T>(string path) => Http.GetFromJsonAsync<T>(path);

    public async ValueTask DisposeAsync()
    {
        Http.Dispose();
        await _host.DisposeAsync();
    }
}
