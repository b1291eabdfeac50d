using System.Net;
using System.Text;
using System.Text.Json.Nodes;
using Blockchain.IntegrationTests.Support;
using Blockchain.WebTests.Support;
using Deque.AxeCore.Commons;
using Deque.AxeCore.Playwright;
using Microsoft.Playwright;

namespace Blockchain.IntegrationTests.AccountPage;

/// <summary>A member's machine: an empty data folder, <c>client --web</c> and a browser, used by keyboard.</summary>
internal sealed class Visit : IAsyncDisposable
{
    /// <summary>A folder for a screenshot of every checked screen; null for none.</summary>
    private static readonly string? Screenshots = Environment.GetEnvironmentVariable("BLOCKCHAIN_SCREENSHOTS");

    private readonly int _port = Ports.Free();
    private Tab _tab = null!;

    public TempFolder Home { get; } = new();

    public ProcessRunner Process { get; private set; } = null!;

    /// <summary>The URL that the running client has printed.</summary>
    public Uri Url { get; private set; } = null!;

    public IPage Page => _tab.Page;

    public static async Task<Visit> StartAsync(Chromium browser, params string[] options)
    {
        Visit visit = new();
        await visit.StartClientAsync(options);
        visit._tab = await browser.OpenAsync(visit.Url, 1280, 800);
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

    public Task SeeAsync(string text) => WaitForAsync(Page.GetByText(text).Locator("visible=true").First);

    public Task OnAsync(string heading) => WaitForAsync(
        Page.Locator("main:not([inert])").GetByRole(AriaRole.Heading, new() { Name = heading, Level = 1 }));

    /// <summary>Tabs to a button or link, and presses Enter.</summary>
    public async Task PressAsync(string name)
    {
        await TabToAsync(Page.Locator("a, button, summary").Filter(new() { HasText = name, Visible = true }).First);
        await Page.Keyboard.PressAsync("Enter");
    }

    /// <summary>Tabs to a field, and replaces its text.</summary>
    public async Task TypeAsync(string label, string text)
    {
        await TabToAsync(Page.GetByLabel(label).First);
        await Page.Keyboard.PressAsync("Control+A");
        await Page.Keyboard.InsertTextAsync(text);
    }

    /// <summary>Finds an account in the screen's list, and toggles it.</summary>
    public async Task ChooseAsync(string search)
    {
        await TypeAsync("Search by name", search);
        await Page.Keyboard.PressAsync("Enter");
        await Page.Keyboard.PressAsync("Space");
    }

    public async Task GoAsync(string link, string heading)
    {
        await TabToAsync(Page.Locator("nav").GetByText(link));
        await Page.Keyboard.PressAsync("Enter");
        await OnAsync(heading);
    }

    public async Task ReviewPaymentAsync(string payee, string amount, string memo)
    {
        await GoAsync("Pay", "Pay");
        await ChooseAsync(payee);
        await TypeAsync("Amount", amount);
        await TypeAsync("Memo", memo);
        await Page.Keyboard.PressAsync("Enter");
        await WaitForAsync(Page.Locator("main:not([inert]) h1:not(:text-is('Pay'))"));
    }

    /// <summary>Confirms the order under review, and waits for the heading of its result.</summary>
    public async Task ConfirmAsync(string result)
    {
        await OnAsync("Review this");
        await PressAsync("Confirm");
        await OnAsync(result);
    }

    /// <returns>The path of the downloaded file, in <paramref name="folder"/>.</returns>
    public async Task<string> DownloadAsync(string button, TempFolder folder)
    {
        IDownload download = await Page.RunAndWaitForDownloadAsync(() => PressAsync(button));
        await download.SaveAsAsync(folder.Sub(download.SuggestedFilename));
        return folder.Sub(download.SuggestedFilename);
    }

    /// <summary>Checks the screen with axe and for overflow: narrow and dark, then wide and light.</summary>
    public async Task CheckAsync(string screen)
    {
        foreach (int width in (int[])[390, 1280])
        {
            await Page.SetViewportSizeAsync(width, 800);
            await Page.EmulateMediaAsync(new() { ColorScheme = width == 390 ? ColorScheme.Dark : ColorScheme.Light });
            if (Screenshots is not null)
            {
                string path = Path.Combine(Screenshots, $"{screen}-{width}.png");
                await Page.ScreenshotAsync(new() { Path = path, FullPage = true });
            }

            AxeResult result = await Page.RunAxe(new AxeRunOptions { ResultTypes = [ResultType.Violations] });
            result.Violations.Select(each => $"{each.Id}: {each.Nodes[0].Html}").Should().BeEmpty($"{screen}, {width}");
            (await Page.EvaluateAsync<int>("document.documentElement.scrollWidth")).Should().Be(width, screen);
        }
    }

    /// <summary>Asserts that no script failed and the content security policy blocked nothing.</summary>
    public void ExpectNoErrors() =>
        _tab.Complaints.Where(each => !each.Contains("Failed to load resource")).Should().BeEmpty();

    public async ValueTask DisposeAsync()
    {
        await _tab.DisposeAsync();
        await Process.DisposeAsync();
        Home.Dispose();
    }

    private async Task WaitForAsync(ILocator locator)
    {
        try
        {
            await locator.WaitForAsync();
        }
        catch (TimeoutException)
        {
            Assert.Fail($"{locator} is not in:\n{await Page.InnerTextAsync("body")}\n{Process.Errors.Text}\n"
                + string.Join('\n', _tab.Complaints));
        }
    }

    // Starts at the control before it, so that a control which Tab skips fails the test.
    private async Task TabToAsync(ILocator control)
    {
        await Page.Locator("main:not([inert])").WaitForAsync();
        await WaitForAsync(control);
        await control.FocusAsync();
        await Page.Keyboard.PressAsync("Shift+Tab");
        await Page.Keyboard.PressAsync("Tab");
        await Assertions.Expect(control).ToBeFocusedAsync();
    }
}
