using Blockchain.WebTests.Support;
using Blockchain.WebUi;
using Deque.AxeCore.Playwright;
using Microsoft.Playwright;

namespace Blockchain.WebTests.Pages;

/// <summary>The Accounts page of a group with thirty accounts and long names.</summary>
[Collection(BrowserTests.Name)]
public sealed class AccountsPageTests(Chromium browser) : IAsyncLifetime
{
    /// <summary>Finds text that leaves its box or the window, or that touches the text of another column.</summary>
    private const string FindLayoutFaults = """
        () => {
            const inkOf = element => {
                const range = document.createRange();
                range.selectNodeContents(element);
                return range.getBoundingClientRect();
            };
            const touch = (a, b) => a.left < b.right + 4 && b.left < a.right + 4
                && a.top < b.bottom - 2 && b.top < a.bottom - 2;
            return [...document.querySelectorAll(".account, .title, #history tr, #flows tr")].flatMap(row => {
                const cells = [...row.children].filter(cell => cell.checkVisibility() && cell.textContent);
                return cells.filter((cell, i) =>
                    inkOf(cell).right > Math.min(innerWidth, cell.getBoundingClientRect().right) + 1
                    || cells.slice(0, i).some(other => touch(inkOf(cell), inkOf(other))));
            }).map(cell => cell.textContent);
        }
        """;

    private FakeBank _bank = null!;
    private Site _site = null!;

    public async ValueTask InitializeAsync()
    {
        _bank = await FakeBank.StartAsync();
        _bank.Blocks = ClubLedger.Create();
        _site = await Site.StartAsync(new UiOptions { Bank = _bank.Address, Own = new FakeProcesses() });
    }

    public async ValueTask DisposeAsync()
    {
        await _site.DisposeAsync();
        await _bank.DisposeAsync();
    }

    [BrowserTheory]
    [InlineData(1280)]
    [InlineData(390)]
    public async Task A_click_brings_the_history_into_view_and_no_text_is_cut_off(int width)
    {
        await using Tab tab = await browser.OpenAsync(_site.PageOf("/accounts"), width, height: 720);

        foreach (int account in (int[])[ClubLedger.Accounts, 15, 1])
        {
            await tab.Page.Locator($"[data-account='{account}']").ClickAsync();

            (await tab.Page.Locator("#summary h2").InnerTextAsync()).Should().Contain(ClubLedger.Name(account));
            (await IsInViewAsync(tab.Page.Locator("#summary h2"))).Should().BeTrue();
            (await IsInViewAsync(tab.Page.Locator("#history time").First)).Should().BeTrue();
            (await tab.Page.EvaluateAsync<string[]>(FindLayoutFaults)).Should().BeEmpty();
        }

        (await tab.Page.EvaluateAsync<int>("document.documentElement.scrollWidth")).Should().Be(width);
        (await tab.Page.RunAxe()).Violations.Select(one => $"{one.Id}: {one.Nodes[0].Html}").Should().BeEmpty();
        tab.Complaints.Should().BeEmpty();
    }

    [BrowserTheory]
    [InlineData(1280)]
    [InlineData(390)]
    public async Task The_keyboard_selects_an_account_and_opens_its_history(int width)
    {
        await using Tab tab = await browser.OpenAsync(_site.PageOf("/accounts"), width, height: 720);
        await tab.Page.Locator(".account[tabindex='0']").FocusAsync();

        foreach (string key in (string[])["End", "ArrowUp", "Enter", "Tab"])
        {
            await tab.Page.Keyboard.PressAsync(key);
        }

        (await tab.Page.Locator("#summary h2").InnerTextAsync()).Should().Contain(ClubLedger.Name(29));
        (await IsInViewAsync(tab.Page.Locator("#summary h2"))).Should().BeTrue();
        (await tab.Page.Locator("#account :focus").CountAsync()).Should().Be(1);
    }

    [BrowserFact]
    public async Task The_history_has_local_dates_display_names_and_the_values_of_settings()
    {
        await using Tab tab = await browser.OpenAsync(
            _site.PageOf("/accounts?account=30"), timeZone: "America/Los_Angeles");
        ILocator history = tab.Page.Locator("#history");

        (await history.Locator("time").First.InnerTextAsync()).Should().Be("Feb 28, 2026");
        (await history.InnerTextAsync()).Should().ContainAll(
            $"display name “{ClubLedger.DisplayName}”",
            $"allows {ClubLedger.Name(1)} to collect up to 300.00",
            $"guardians: 2 of {ClubLedger.Name(1)}, {ClubLedger.Name(2)} and {ClubLedger.Name(3)}",
            $"… for {ClubLedger.Name(4)}",
            $"… of {ClubLedger.Name(5)} to 4.50");
        await tab.Page.Locator("[data-account='2']").ClickAsync();
        (await history.InnerTextAsync()).Should().ContainAll(
            $"{ClubLedger.Name(30)} ({ClubLedger.DisplayName})", "imported; credit limit 50.00");
        (await tab.Page.Locator("[data-account='2']").InnerTextAsync())
            .Should().Contain($"{ClubLedger.Name(2)} (Ann Lee)");
    }

    [BrowserFact]
    public async Task A_total_beyond_the_precision_of_a_double_is_exact()
    {
        _bank.Blocks = ClubLedger.Create(opening: 999_999_999_999_999);
        await using Tab tab = await browser.OpenAsync(_site.PageOf("/accounts"), width: 390);

        (await tab.Page.Locator("#story h1").InnerTextAsync()).Should().Be("299999999999999.70 in 30 accounts.");
        (await tab.Page.EvaluateAsync<string[]>(FindLayoutFaults)).Should().BeEmpty();
    }

    [BrowserFact]
    public async Task Amounts_are_parsed_and_formatted_exactly()
    {
        (string Expression, string Expected)[] cases =
        [
            ("""parseJson('{"value":90071992547409.93}').value""", "90071992547409.93"),
            ("""typeof parseJson('{"index":7}').index""", "number"),
            ("""coins(parseJson('{"fee":0.00000001}').fee)""", "0.00000001"),
            ("""money(sum(["90071992547409.93", " -0.5 ", "2"].map(cents)))""", "90071992547411.43"),
            ("money(-5n) + signed(-5n) + signed(0n)", "-0.05−0.05+0.00"),
            ("""cents("1.005")""", "RangeError"),
            ("""cents("1,50")""", "RangeError"),
            ("""cents("")""", "RangeError"),
        ];
        await using Tab tab = await browser.OpenAsync(_site.PageOf("/api/about"));

        foreach ((string expression, string expected) in cases)
        {
            string result = await tab.Page.EvaluateAsync<string>($$"""
                () => import("/amounts.js").then(({ cents, coins, money, parseJson, signed, sum }) => {{expression}})
                    .catch(error => error.name)
                """);
            result.Should().Be(expected, "of {0}", expression);
        }
    }

    private static Task<bool> IsInViewAsync(ILocator element) => element.EvaluateAsync<bool>(
        "element => element.getBoundingClientRect().top >= 0 && element.getBoundingClientRect().bottom <= innerHeight");
}
