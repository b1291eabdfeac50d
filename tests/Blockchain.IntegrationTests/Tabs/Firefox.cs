using System.Net.WebSockets;
using System.Text.Json;
using System.Text.Json.Nodes;
using Blockchain.IntegrationTests.Support;

namespace Blockchain.IntegrationTests.Tabs;

/// <summary>The installed Firefox, over WebDriver BiDi. Playwright drives only its own build.</summary>
internal sealed class Firefox : IAsyncDisposable
{
    public const string Program = "firefox-esr";

    private readonly TempFolder _profile = new();
    private readonly ClientWebSocket _socket = new() { Options = { Proxy = null } };
    private ProcessRunner? _process;
    private string? _context;
    private int _commands;

    public async Task OpenAsync(string url)
    {
        // Firefox's own requests go to a proxy that does not exist.
        int closed = Ports.Free();
        await File.WriteAllTextAsync(_profile.Sub("user.js"), $"""
            user_pref("network.dns.forceResolve", "127.0.0.1");
            user_pref("network.proxy.type", 1);
            user_pref("network.proxy.socks", "127.0.0.1");
            user_pref("network.proxy.socks_port", {closed});
            user_pref("network.proxy.failover_direct", false);
            user_pref("network.proxy.allow_bypass", false);
            user_pref("network.proxy.no_proxies_on", ".test");
            """);
        _process = ProcessRunner.StartFile(
            TabFactAttribute.Find(Program)!, _profile, new Dictionary<string, string> { ["HOME"] = _profile.Path },
            "--headless", "--no-remote", "--profile", _profile.Path, "--remote-debugging-port", "0");
        string address = (await _process.WaitForErrorAsync("WebDriver BiDi listening")).Split(' ')[^1];
        await _socket.ConnectAsync(new Uri($"{address}/session"), CancellationToken.None);
        await SendAsync("session.new", new { capabilities = new { } });
        _context = $"{(await SendAsync("browsingContext.create", new { type = "tab" }))["context"]}";
        await SendAsync("browsingContext.navigate", new { context = _context, url, wait = "complete" });
    }

    public async Task<string> EvaluateAsync(string expression)
    {
        JsonNode result = await SendAsync(
            "script.evaluate", new { expression, target = new { context = _context }, awaitPromise = true });
        result["exceptionDetails"].Should().BeNull();
        return $"{result["result"]!["value"]}";
    }

    public Task SeeAsync(string text) => Conditions.UntilAsync(
        async () => (await EvaluateAsync("document.body.innerText")).Contains(text), text, ProcessRunner.Patience);

    /// <summary>Waits for a screen, and submits its first field.</summary>
    public async Task SubmitAsync(string screenText, string value)
    {
        await SeeAsync(screenText);
        await EvaluateAsync(
            $"Object.assign(document.querySelector('main input'), {{ value: '{value}' }}).form.requestSubmit()");
    }

    public async ValueTask DisposeAsync()
    {
        _socket.Dispose();
        await (_process?.DisposeAsync() ?? ValueTask.CompletedTask);
        _profile.Dispose();
    }

    private async Task<JsonNode> SendAsync(string method, object parameters)
    {
        using CancellationTokenSource timeout = new(ProcessRunner.Patience);
        byte[] command = JsonSerializer.SerializeToUtf8Bytes(new { id = ++_commands, method, @params = parameters });
        await _socket.SendAsync(command, WebSocketMessageType.Text, endOfMessage: true, timeout.Token);
        await using Stream message = WebSocketStream.CreateReadableMessageStream(_socket);
        JsonNode response = (await JsonNode.ParseAsync(message, cancellationToken: timeout.Token))!;
        return response["result"] ?? throw new InvalidOperationException(response.ToJsonString());
    }
}
