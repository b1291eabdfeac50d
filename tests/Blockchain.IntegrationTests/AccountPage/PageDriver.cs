using Blockchain.IntegrationTests.Support;
using Blockchain.WebTests.Support;
using Deque.AxeCore.Commons;
using Microsoft.Playwright;

namespace Blockchain.IntegrationTests.AccountPage;

/// <summary>Uses the account page by keyboard.</summary>
internal abstract class PageDriver
{
    public const int PhoneWidth = 390;
    public const int PhoneHeight = 844;
    public const int DefaultFontSize = 16;

    /// <summary>A folder for a screenshot of every checked screen; null for none.</summary>
    private static readonly string? Screenshots = Environment.GetEnvironmentVariable("BLOCKCHAIN_SCREENSHOTS");

    public IPage Page => Tab.Page;

    protected Tab Tab { get; set; } = null!;

    /// <summary>What else to show when a wait fails.</summary>
    protected virtual string Diagnostics => string.Empty;

    public Task SeeAsync(string text) => WaitForAsync(Page.GetByText(text).Locator("visible=true").First);

    public Task OnAsync(string heading) => WaitForAsync(
        Page.Locator("main:not([inert])").GetByRole(AriaRole.Heading, new() { Name = heading, Level = 1 }));

    /// <summary>Tabs to a button or link, and presses Enter.</summary>
    public Task PressAsync(string name) =>
        ActivateAsync(Page.Locator("a, button, summary").Filter(new() { HasText = name, Visible = true }).First);

    /// <summary>Tabs to a field, and replaces its text.</summary>
    public async Task TypeAsync(string label, string text)
    {
        await TabToAsync(Page.GetByLabel(label).First);
        await Page.Keyboard.PressAsync("Control+A");
        await Page.Keyboard.InsertTextAsync(text);
    }

    public Task SetFileAsync(byte[] csv) => Page.GetByLabel("CSV file")
        .SetInputFilesAsync(new FilePayload { Name = "list.csv", MimeType = "text/csv", Buffer = csv });

    /// <summary>Finds an account in the screen's list, and toggles it.</summary>
    public async Task ChooseAsync(string search)
    {
        await TypeAsync("Search by name", search);
        await Page.Keyboard.PressAsync("Enter");
        await Page.Keyboard.PressAsync("Space");
    }

    /// <summary>Follows an entry of the menu, through More if the menu has no room for it.</summary>
    public async Task GoAsync(string link, string heading)
    {
        await WaitForAsync(Page.Locator("nav"));
        ILocator entry = Page.Locator("nav").GetByText(link, new() { Exact = true });
        if (link != "More" && !await entry.IsVisibleAsync())
        {
            await GoAsync("More", "More");
            entry = Page.Locator("main").GetByRole(AriaRole.Link, new() { Name = link, Exact = true });
        }

        await ActivateAsync(entry);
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

    public async Task<string> ReadRecoveryTextAsync()
    {
        await PressAsync("Show my recovery text");
        return await Page.GetByLabel("Recovery text").First.InputValueAsync();
    }

    public async Task RestoreFromTextAsync(string text)
    {
        await TypeAsync("Recovery text", text);
        await PressAsync("Use this text");
    }

    /// <summary>Checks the screen with axe and for overflow: narrow and dark, then wide and light.</summary>
    public async Task CheckAsync(string screen)
    {
        await CheckLayoutAsync($"{screen}-390", 390, 800, ColorScheme.Dark);
        await CheckLayoutAsync($"{screen}-1280", 1280, 800, ColorScheme.Light);
    }

    /// <summary>Checks the screen with axe and for overflow at 390 by 844: light, dark, zoomed to 200%, and with the
    /// browser's font size at 200%. Then it restores the window's size.</summary>
    public async Task CheckOnPhoneAsync(string screen)
    {
        PageViewportSizeResult before = Page.ViewportSize!;
        await CheckLayoutAsync($"{screen}-light", PhoneWidth, PhoneHeight, ColorScheme.Light);
        await CheckLayoutAsync($"{screen}-dark", PhoneWidth, PhoneHeight, ColorScheme.Dark);
        await CheckLayoutAsync($"{screen}-zoom", PhoneWidth / 2, PhoneHeight / 2, ColorScheme.Dark);
        await SetFontSizeAsync(2 * DefaultFontSize);
        await CheckLayoutAsync($"{screen}-font", PhoneWidth, PhoneHeight, ColorScheme.Light);
        await SetFontSizeAsync(DefaultFontSize);
        await Page.SetViewportSizeAsync(before.Width, before.Height);
    }

    /// <summary>Changes the font size in the browser's settings.</summary>
    public async Task SetFontSizeAsync(int pixels)
    {
        ICDPSession session = await Page.Context.NewCDPSessionAsync(Page);
        await session.SendAsync("Page.setFontSizes", new() { ["fontSizes"] = new { standard = pixels } });
        await Assertions.Expect(Page.Locator("html")).ToHaveCSSAsync("font-size", $"{pixels}px");
    }

    /// <summary>Asserts that no script failed and the content security policy blocked nothing.</summary>
    public void ExpectNoErrors() =>
        Tab.Complaints.Where(each => !each.Contains("Failed to load resource")).Should().BeEmpty();

    private async Task CheckLayoutAsync(string name, int width, int height, ColorScheme scheme)
    {
        await Page.SetViewportSizeAsync(width, height);
        await Page.EmulateMediaAsync(new() { ColorScheme = scheme });
        if (Screenshots is not null)
        {
            // The FullPage option would reset the browser's font size.
            await Page.SetViewportSizeAsync(
                width, await Page.EvaluateAsync<int>("document.documentElement.scrollHeight"));
            await Page.ScreenshotAsync(new() { Path = Path.Combine(Screenshots, $"{name}.png") });
            await Page.SetViewportSizeAsync(width, height);
        }

        (await FindViolationsAsync()).Should().BeEmpty(name);
        (await Page.EvaluateAsync<int>("document.documentElement.scrollWidth")).Should().Be(width, name);

        // A fixed menu that is cut off does not widen the page.
        string[] cutOff = await Page.Locator("nav a:visible").EvaluateAllAsync<string[]>("""
            links => links.filter(link => {
                const { left, right } = link.getBoundingClientRect();
                return left < 0 || Math.floor(right) > innerWidth || link.scrollWidth > link.clientWidth;
            }).map(link => link.textContent)
            """);
        cutOff.Should().BeEmpty(name);
    }

    // The package's RunAxe opens a second page and loads axe into both, on every call. Only frames need that.
    private async Task<string[]> FindViolationsAsync()
    {
        if (!await Page.EvaluateAsync<bool>("'axe' in globalThis"))
        {
            await Page.EvaluateAsync(new BundledAxeScriptProvider().GetScript());
        }

        return await Page.EvaluateAsync<string[]>("""
            axe.run({ resultTypes: ["violations"] })
                .then(({ violations }) => violations.map(each => `${each.id}: ${each.nodes[0].html}`))
            """);
    }

    private async Task WaitForAsync(ILocator locator)
    {
        try
        {
            await locator.WaitForAsync();
        }
        catch (TimeoutException)
        {
            Assert.Fail($"{locator} is not in:\n{await Page.InnerTextAsync("body")}\n{Diagnostics}\n"
                + string.Join('\n', Tab.Complaints));
        }
    }

    // The page redraws some time after a link is pressed. Until then the old screen is still usable, and it may have
    // the heading or the control that the test looks for next.
    private async Task ActivateAsync(ILocator control)
    {
        await TabToAsync(control);
        bool changesScreen = await control.EvaluateAsync<bool>(
            """control => control.matches("a[href^='#']") && control.hash !== location.hash""");
        IElementHandle? oldScreen = changesScreen ? await Page.QuerySelectorAsync("main > *") : null;
        await Page.Keyboard.PressAsync("Enter");
        if (oldScreen is not null)
        {
            await oldScreen.WaitForElementStateAsync(ElementState.Hidden);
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
