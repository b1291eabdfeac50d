using System.Globalization;
using System.Text.RegularExpressions;
using Blockchain.IntegrationTests.Support;
using Blockchain.WebTests.Support;
using Microsoft.Playwright;

namespace Blockchain.IntegrationTests.Terminal;

/// <summary>The interactive demo in a terminal, with its URL open in a browser.</summary>
[Collection(BrowserTests.Name)]
public sealed class DemoPageTests(Chromium browser)
{
    // The label and timestamp of each arrow between clients that is entirely in view and has a visible label.
    private const string LabeledArrows = """
        () => {
            const lane = document.querySelector(".lane").getBoundingClientRect();
            return [...document.querySelectorAll(".messages :is(.request, .reply, .release)")].filter(arrow => {
                const { left, right } = arrow.querySelector(".wire").getBoundingClientRect();
                return left >= lane.left && right <= lane.right && arrow.querySelector("text")
                    ?.checkVisibility({ opacityProperty: true, visibilityProperty: true });
            }).map(arrow => `${arrow.textContent} ${arrow.dataset.token}`).sort().join();
        }
        """;

    [DemoFact]
    public async Task The_page_shows_the_whole_race_and_agrees_with_the_terminal()
    {
        using TempFolder data = new();
        await using PseudoTerminal demo = PseudoTerminal.Start(
            data, "xterm", "demo", "--port", "0", "--data", data.Path);
        await demo.Screen.UntilRowAsync("A bank at");
        await demo.Screen.UntilRowAsync("The race");
        await using Tab tab = await browser.OpenAsync(new Uri(Find(demo, @"http\S+#key=\S+")[0]));
        IPage page = tab.Page;
        await demo.Screen.UntilRowAsync("You are alice");

        string[] arrows =
        [
            .. from kind in (string[])["RELEASE", "REPLY", "REQUEST"]
               from request in Find(demo, @"\(\d+,\d\)(?= +\w+ pays)").Distinct().Order(StringComparer.Ordinal)
               from peer in Enumerable.Range(0, 2)
               select $"{kind} {request}",
        ];
        arrows.Should().HaveCount(18);
        await UntilEqualAsync(() => page.EvaluateAsync<string>(LabeledArrows), () => string.Join(',', arrows));
        int lastBlock = int.Parse(Find(demo, @"\d+(?=\sblocks,)")[0], CultureInfo.InvariantCulture) - 1;
        await AssertAgreementAsync(page, demo, lastBlock);
        (await TextsAsync(page, ".replicas li:last-child > code")).Split(',')
            .Should().AllBe(Find(demo, @"(?<=head\s)\w{8}")[0]);
        (await page.Locator(".gap").CountAsync()).Should().Be(0);
        (await TextsAsync(page, ".now [data-process='1'] button")).Should().Be("Pay");

        await page.GetByText("All pay at once").ClickAsync();
        await demo.Screen.UntilRowAsync("alice pays bob 1.00: SUCCESS");
        await AssertAgreementAsync(page, demo, lastBlock + 3);

        // A restarted client catches up before the UI has reconnected to it.
        await page.Locator(".now [data-process='2']").GetByText("Kill").ClickAsync();
        await page.GetByText($"last block: {lastBlock + 4}").WaitForAsync();
        await page.Locator(".now [data-process='2']").GetByText("Start").ClickAsync();
        await AssertAgreementAsync(page, demo, lastBlock + 5);
        tab.Complaints.Should().BeEmpty();

        string refusal = await page.EvaluateAsync<string>(
            "import('/server.js').then(({ post }) => post('api/processes/alice/kill')).catch(error => error.message)");
        refusal.Should().Contain("cannot be paused or killed");
        await demo.TypeAsync("q\r");
        (await demo.WaitForExitAsync()).Should().Be(0);
    }

    private static async Task AssertAgreementAsync(IPage page, PseudoTerminal demo, int lastBlock)
    {
        await UntilEqualAsync(() => TextsAsync(page, ".now [data-process='0'] p"), () => $"last block: {lastBlock}");
        await UntilEqualAsync(
            () => TextsAsync(page, ".replicas li:last-child b"), () => $"{lastBlock},{lastBlock},{lastBlock}");
        await UntilEqualAsync(
            () => TextsAsync(page, ".heads [data-process='1'] .clock"),
            () => $"clock {Regex.Match(demo.Screen.Line, @"(?<=^alice @)\d+")}");
    }

    private static async Task UntilEqualAsync(Func<Task<string>> actual, Func<string> expected)
    {
        try
        {
            await Conditions.UntilAsync(async () => await actual() == expected(), "a match", ProcessRunner.Patience);
        }
        catch (TimeoutException)
        {
            Assert.Fail($"The page shows '{await actual()}' instead of '{expected()}'.");
        }
    }

    private static async Task<string> TextsAsync(IPage page, string selector) =>
        string.Join(',', await page.Locator(selector).AllTextContentsAsync());

    private static string[] Find(PseudoTerminal demo, string pattern) =>
        [.. Regex.Matches(string.Join('\n', demo.Screen.Rows), pattern).Select(match => match.Value)];

    private sealed class DemoFactAttribute : FactAttribute
    {
        public DemoFactAttribute() => Skip = Chromium.WhyNot ?? new TerminalFactAttribute().Skip;
    }
}
