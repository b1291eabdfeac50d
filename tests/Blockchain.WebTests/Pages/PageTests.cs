using Blockchain.Open.Node.Http;
using Blockchain.Tests;
using Blockchain.WebTests.Support;
using Blockchain.WebUi;
using Deque.AxeCore.Commons;
using Deque.AxeCore.Playwright;
using Microsoft.Playwright;

namespace Blockchain.WebTests.Pages;

[Collection(BrowserTests.Name)]
public sealed class PageTests(Chromium browser)
{
    private const string Steps = "Pages/live.jsonl";

    private static readonly AxeRunOptions Everything = new() { ResultTypes = [ResultType.Violations] };

    /// <summary>Width and darkness of the other looks. A check takes seconds, so the usual run has the one that differs
    /// most from a wide light page.</summary>
    private static readonly (int Width, bool IsDark)[] Looks =
        LongRun.IsWanted ? [(1440, true), (390, true), (390, false)] : [(390, true)];

    /// <summary>What can be right on a wide light page and wrong on another one.</summary>
    private static readonly AxeRunOptions OfTheLook = new()
    {
        ResultTypes = [ResultType.Violations],
        RunOnly = new RunOnlyOptions { Type = "rule", Values = ["color-contrast", "scrollable-region-focusable"] },
    };

    [BrowserTheory]
    [InlineData("/")]
    [InlineData("/accounts")]
    [InlineData("/chain")]
    [InlineData("/worlds")]
    [InlineData("/work")]
    public async Task A_page_has_no_fault_that_the_browser_or_a_check_for_access_finds(string path)
    {
        await using FakeBank bank = await FakeBank.StartAsync();
        NodeBlockDto first = FakeNode.Block("a0", 0, null, "0x1");
        await using FakeNode node = await FakeNode.StartAsync(
            "0x1", [first, FakeNode.Block("a1", 1, first, "0x1")]);
        await using Site site = await Site.StartAsync(
            new UiOptions { Bank = bank.Address, Node = node.Address, File = Steps, Own = new FakeProcesses() });
        await using Tab tab = await browser.OpenAsync(site.PageOf(path));
        await tab.Page.Locator(path == "/work" ? ".mined" : "h1").First.WaitForAsync();

        List<string> faults = [.. Describe(await tab.Page.RunAxe(Everything), "wide and light")];
        foreach ((int width, bool isDark) in Looks)
        {
            await tab.Page.SetViewportSizeAsync(width, 900);
            await tab.Page.EmulateMediaAsync(
                new PageEmulateMediaOptions { ColorScheme = isDark ? ColorScheme.Dark : ColorScheme.Light });
            faults.AddRange(Describe(await tab.Page.RunAxe(OfTheLook), $"width {width}, dark: {isDark}"));
        }

        faults.Should().BeEmpty();
        tab.Complaints.Should().BeEmpty();
    }

    [BrowserFact]
    public async Task A_page_says_that_its_server_has_ended()
    {
        await using Site site = await Site.StartAsync(new UiOptions());
        await using Tab tab = await browser.OpenAsync(site.PageOf("/worlds?lesson=tie"));
        await tab.Page.Locator(".diagram .turn").First.WaitForAsync(
            new() { State = WaitForSelectorState.Attached });

        await site.DisposeAsync();

        await tab.Page.GetByText("Disconnected from the server.").WaitForAsync();
    }

    [BrowserFact]
    public async Task A_lesson_that_comes_late_does_not_replace_the_next_one()
    {
        await using Site site = await Site.StartAsync(new UiOptions());
        await using Tab tab = await browser.OpenAsync(site.PageOf("/worlds?lesson=tie"));
        await tab.Page.Locator("#answer .why").WaitForAsync();
        TaskCompletionSource isAsked = new(), goesOn = new();
        await tab.Page.RouteAsync("**/api/worlds/script?*", async route =>
        {
            isAsked.TrySetResult();
            await goesOn.Task;
            await route.ContinueAsync();
        }, new() { Times = 1 });

        await tab.Page.Keyboard.PressAsync("Control+l"); // the browser's, to copy the address
        await tab.Page.Keyboard.PressAsync("l");
        await isAsked.Task;
        await tab.Page.Keyboard.PressAsync("l");
        await tab.Page.RunAndWaitForRequestFinishedAsync(() => Task.Run(goesOn.SetResult));
        await tab.Page.EvaluateAsync("fetch('api/lessons')"); // the page has done by then what it does with it

        await tab.Page.Locator("#story h1").GetByText("Did one cause the other?").WaitForAsync();
        await tab.Page.Locator("#quiz").GetByText("Lamport clocks alone cannot tell.").WaitForAsync();
    }

    [BrowserFact]
    public async Task A_lesson_shows_what_is_still_to_come_only_after_its_answer()
    {
        await using Site site = await Site.StartAsync(new UiOptions());
        await using Tab tab = await browser.OpenAsync(site.PageOf("/worlds?lesson=spared"));
        await tab.Page.Locator("#answer .why").WaitForAsync();
        (await CountColoursToComeAsync(tab.Page)).Should().Be(1, "nothing but the ground is seen there");

        await tab.Page.GetByText("Answer", new() { Exact = true }).ClickAsync();
        await tab.Page.Locator(".later rect").WaitForAsync();

        (await CountColoursToComeAsync(tab.Page)).Should().BeGreaterThan(20);
    }

    [BrowserFact]
    public async Task The_lab_shows_what_the_verifier_says_of_a_changed_amount()
    {
        await using FakeBank bank = await FakeBank.StartAsync();
        await using Site site = await Site.StartAsync(new UiOptions { Bank = bank.Address });
        await using Tab tab = await browser.OpenAsync(site.PageOf("/chain"));

        await tab.Page.GetByLabel("Amount").FillAsync("1.01");
        await tab.Page.GetByText("The hash catches it.").WaitForAsync();
        await tab.Page.GetByLabel("Recompute the hashes").CheckAsync();
        await tab.Page.GetByText("The signature catches it.").WaitForAsync();

        (await tab.Page.Locator("#verdict").InnerTextAsync()).Should().Contain("did not sign request (8,1)");
    }

    /// <summary>Counts the colours of the picture at the right of the moment that it shows.</summary>
    private static async Task<int> CountColoursToComeAsync(IPage page)
    {
        Clip rest = await page.EvaluateAsync<Clip>(
            """
            () => {
                // The empty lanes, labels of the past and messages in flight may extend past the cursor.
                document.querySelectorAll(".lane, .diagram .top, .ask, .message text, .in-flight")
                    .forEach(part => part.style.display = "none");
                const picture = document.querySelector(".diagram").getBoundingClientRect();
                const x = document.querySelector(".cursor line").getBoundingClientRect().right + 10;
                return { x, y: picture.y, width: picture.right - x, height: picture.height };
            }
            """);
        byte[] png = await page.ScreenshotAsync(new PageScreenshotOptions { Clip = rest });
        IPage alone = await page.Context.NewPageAsync(); // the page itself may load no such image
        return await alone.EvaluateAsync<int>(
            """
            async data => {
                const image = new Image();
                image.src = `data:image/png;base64,${data}`;
                await image.decode();
                const canvas = new OffscreenCanvas(image.width, image.height).getContext("2d");
                canvas.drawImage(image, 0, 0);
                return new Set(new Uint32Array(canvas.getImageData(0, 0, image.width, image.height).data.buffer)).size;
            }
            """,
            Convert.ToBase64String(png));
    }

    private static IEnumerable<string> Describe(AxeResult result, string look) => result.Violations
        .Where(violation => violation.Impact is "serious" or "critical")
        .Select(violation => $"{look}: {violation.Id}: {violation.Nodes[0].Html}");
}
