using System.Net;
using System.Text;
using System.Text.Json.Nodes;
using Blockchain.IntegrationTests.Support;
using Blockchain.WebTests.Support;

namespace Blockchain.IntegrationTests.AccountPage;

/// <summary>A member's machine: an empty data folder, <c>client --web</c> and a browser, used by keyboard.</summary>
internal sealed class Visit : PageDriver, IAsyncDisposable
{
    private readonly int _port = Ports.Free();

    public TempFolder Home { get; } = new();

    public ProcessRunner Process { get; private set; } = null!;

    /// <summary>The URL that the running client has printed.</summary>
    public Uri Url { get; private set; } = null!;

    protected override string Diagnostics => Process.Errors.Text;

    public static async Task<Visit> StartAsync(Chromium browser, params string[] options)
    {
        Visit visit = new();
        await visit.StartClientAsync(options);
        visit.Tab = await browser.OpenAsync(visit.Url, 1280, 800);
        return visit;
    }

    /// <summary>Starts with a claimed account, on its overview.</summary>
    public static async Task<Visit> AsAsync(Chromium browser, Club club, string name)
    {
        Visit visit = await StartAsync(browser, "--claim", club.InvitationOf(name), "--yes");
        await visit.SeeAsync("Up to date.");
        return visit;
    }

    public async Task StartClientAsync(params string[] options)
    {
        Process = ProcessRunner.Start(Home, ["client", "--web", "--web-port", $"{_port}", "--no-browser", .. options]);
        Url = new Uri((await Process.WaitForOutputAsync("Your account page: ")).Split(' ')[^1]);
    }

    public ValueTask KillClientAsync() => Process.DisposeAsync();

    /// <summary>Sends a request to the page's server with the access key, as another tab or a program would.</summary>
    /// <param name="request">The method and the path.</param>
    /// <param name="account">The account that it is meant for; null to name none.</param>
    public async Task<(HttpStatusCode Status, string Body)> SendAsync(
        string request, string body = "{}", string? account = null)
    {
        string[] words = request.Split(' ');
        using HttpClient http = new();
        using HttpRequestMessage message = new(new HttpMethod(words[0]), new Uri(Url, words[1]));
        message.Content = new StringContent(body, Encoding.UTF8, "application/json");
        message.Headers.Authorization = new("Bearer", Url.Fragment["#key=".Length..]);
        if (account is not null)
        {
            message.Headers.Add("Expected-Account", account);
        }

        using HttpResponseMessage response = await http.SendAsync(message);
        return (response.StatusCode, await response.Content.ReadAsStringAsync());
    }

    /// <summary>What the server says about the running client.</summary>
    public async Task<JsonNode> RunningAsync() =>
        JsonNode.Parse((await SendAsync("GET /page/state")).Body)!["running"]!;

    public async ValueTask DisposeAsync()
    {
        await Tab.DisposeAsync();
        await Process.DisposeAsync();
        Home.Dispose();
    }
}
