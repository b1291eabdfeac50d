using Blockchain.WebTests.Support;
using Blockchain.WebUi;

namespace Blockchain.WebTests.Pages;

[Collection(BrowserTests.Name)]
public sealed class BookkeepingPageTests(Chromium browser)
{
    [BrowserTheory]
    [InlineData("/accounts", "#history table", "This is the sum|23.00|-2.00|withdrawal")]
    [InlineData("/chain", "#verdict li", "good, 14 blocks|deposit: cash|credit limit 9.00|withdrawal")]
    public async Task A_page_shows_deposits_limits_and_withdrawals(string path, string ready, string expected)
    {
        await using FakeBank bank = await FakeBank.StartAsync();
        bank.Ledger.Overdraw();
        await using Site site = await Site.StartAsync(new UiOptions { Bank = bank.Address });
        await using Tab tab = await browser.OpenAsync(site.PageOf(path));
        await tab.Page.Locator(ready).First.WaitForAsync();

        (await tab.Page.Locator("main").TextContentAsync()).Should().ContainAll(expected.Split('|'));
        tab.Complaints.Should().BeEmpty();
    }
}
