using Blockchain.WebTests.Support;
using Blockchain.WebUi;
using Microsoft.Playwright;

namespace Blockchain.WebTests.Pages;

[Collection(BrowserTests.Name)]
public sealed class StatementPageTests(Chromium browser)
{
    [BrowserFact]
    public async Task The_accounts_page_shows_and_downloads_a_statement()
    {
        await using FakeBank bank = await FakeBank.StartAsync();
        await using Site site = await Site.StartAsync(new UiOptions { Bank = bank.Address });
        await using Tab tab = await browser.OpenAsync(site.PageOf("/accounts"));
        string balance = await tab.Page.Locator("#summary .sum").InnerTextAsync();

        await tab.Page.Locator("#statement summary").ClickAsync();
        await tab.Page.GetByText("Closing balance").WaitForAsync();
        IDownload file = await tab.Page.RunAndWaitForDownloadAsync(
            () => tab.Page.GetByLabel("Download CSV").ClickAsync());

        (await tab.Page.Locator("#statement td").Last.InnerTextAsync()).Should().Be(balance);
        File.ReadLines(await file.PathAsync()).Last().Should().StartWith($",,closing balance,,,{balance},not final");

        await tab.Page.GetByLabel("Time zone").FillAsync("America/Los_Angeles");
        await tab.Page.GetByLabel("Time zone").PressAsync("Enter");
        await tab.Page.GetByText("Date (America/Los_Angeles)").WaitForAsync();
    }
}
