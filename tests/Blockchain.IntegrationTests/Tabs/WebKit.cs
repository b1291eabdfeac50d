using System.Text;
using System.Text.Json;
using System.Text.Json.Nodes;
using Blockchain.IntegrationTests.Support;

namespace Blockchain.IntegrationTests.Tabs;

/// <summary>WebKitGTK under Xvfb, over WebDriver. Each instance starts with empty storage. It does not resolve *.test,
/// so it needs <see cref="WebBank.CreateOnLoopbackAsync"/>.</summary>
internal sealed class WebKit : IAsyncDisposable
{
    public const string Program = "WebKitWebDriver";

    private const string Screen = "//main[not(@inert)]";

    private readonly TempFolder _home = new();
    private readonly HttpClient _http = new(new SocketsHttpHandler { UseProxy = false });
    private readonly Stack<ProcessRunner> _processes = [];
    private string _session = "session";

    public async Task OpenAsync(string url)
    {
        if (_processes.Count == 0)
        {
            await StartAsync();
        }

        await SendAsync("/url", new { url });
    }

    public Task ReloadAsync() => SendAsync("/refresh", new { });

    /// <summary>Awaits the expression if it is a promise.</summary>
    public async Task<string> EvaluateAsync(string expression) =>
        $"{await SendAsync("/execute/sync", new { script = $"return ({expression})", args = Array.Empty<int>() })}";

    public Task SeeAsync(string text) => FindAsync($"//body[contains(., \"{text}\")]");

    /// <summary>Clicks the button, link or label that has this text.</summary>
    public async Task PressAsync(string text)
    {
        string control = $"{Screen}//*[self::button or self::a or self::label][normalize-space()=\"{text}\"]";
        string element = await FindAsync(control);

        // The driver does not scroll to a control that is partly in view, and then cannot click it.
        await EvaluateAsync(
            $"document.evaluate(`{control}`, document).iterateNext().scrollIntoView({{ block: 'center' }})");
        await SendAsync($"{element}/click", new { });
    }

    /// <summary>Types into the field with this label. A file field takes a path.</summary>
    public async Task TypeAsync(string label, string text) => await SendAsync(
        await FindAsync($"{Screen}//*[@id=//label[starts-with(., \"{label}\")]/@for]") + "/value", new { text });

    /// <summary>Presses a button, and saves the file that the page offers. The browser would ask where.</summary>
    public async Task DownloadAsync(string button, string path)
    {
        await EvaluateAsync("""
            void (globalThis.offered = new Promise(done => {
                URL.createObjectURL = blob => (done(blob), "");
                HTMLAnchorElement.prototype.click = () => {};
            }))
            """);
        await PressAsync(button);
        await File.WriteAllBytesAsync(path, Convert.FromBase64String(await EvaluateAsync(
            "offered.then(blob => blob.arrayBuffer()).then(b => btoa(String.fromCharCode(...new Uint8Array(b))))")));
    }

    public async ValueTask DisposeAsync()
    {
        _http.Dispose();
        while (_processes.TryPop(out ProcessRunner? process))
        {
            await process.DisposeAsync();
        }

        _home.Dispose();
    }

    private async Task StartAsync()
    {
        Dictionary<string, string> environment = new() { ["HOME"] = _home.Path, ["NO_AT_BRIDGE"] = "1" };

        // WebKit's optimizing compiler takes more CPU time than the client itself, and emulating a GPU is costly too.
        // With both off, these tests do not show how long a default WebKit takes to load the page.
        environment["JSC_useOMGJIT"] = "0";
        environment["WEBKIT_DISABLE_COMPOSITING_MODE"] = "1";
        Start("Xvfb", "-displayfd", "1", "-nolisten", "tcp", "-screen", "0", "1024x768x24");
        environment["DISPLAY"] = $":{await _processes.Peek().WaitForOutputAsync(line => line.Length > 0)}";
        int port = Ports.Free();
        Start(Program, $"--port={port}", "--host=127.0.0.1");
        _http.BaseAddress = new Uri($"http://127.0.0.1:{port}");
        await Conditions.UntilAsync(IsListeningAsync, "the driver listens", ProcessRunner.Patience);
        _session += $"/{(await SendAsync(string.Empty, new { capabilities = new { } }))!["sessionId"]}";

        void Start(string program, params string[] arguments) =>
            _processes.Push(ProcessRunner.StartFile(TabFactAttribute.Find(program)!, _home, environment, arguments));
    }

    private async Task<bool> IsListeningAsync()
    {
        try
        {
            return await _http.GetFromJsonAsync<JsonNode>("status") is not null;
        }
        catch (HttpRequestException)
        {
            return false;
        }
    }

    /// <returns>The element's route.</returns>
    private async Task<string> FindAsync(string xpath)
    {
        JsonArray found = [];
        try
        {
            await Conditions.UntilAsync(IsFoundAsync, xpath, ProcessRunner.Patience);
        }
        catch (TimeoutException)
        {
            Assert.Fail($"{xpath} is not in:\n{await EvaluateAsync("document.body.innerText")}");
        }

        return $"/element/{found[0]!.AsObject().Single().Value}";

        async Task<bool> IsFoundAsync() =>
            (found = (await SendAsync("/elements", new { @using = "xpath", value = xpath }))!.AsArray()).Count > 0;
    }

    private async Task<JsonNode?> SendAsync(string route, object parameters)
    {
        // The driver does not read a chunked body.
        using StringContent body = new(JsonSerializer.Serialize(parameters), Encoding.UTF8, "application/json");
        using HttpResponseMessage response = await _http.PostAsync(_session + route, body);
        string text = await response.Content.ReadAsStringAsync();
        response.IsSuccessStatusCode.Should().BeTrue("{0} answered {1}", route, text);
        return JsonNode.Parse(text)!["value"];
    }
}
