using Blockchain.WebTests.Support;
using Blockchain.WebUi;
using Microsoft.Playwright;

namespace Blockchain.WebTests.Pages;

/// <summary>On the page Worlds the reader can be the network.</summary>
[Collection(BrowserTests.Name)]
public sealed class NetworkTests(Chromium browser)
{
    private const string World = "/worlds?script=at%200ms%201%20pays%203%205.00%0Aat%200ms%202%20pays%203%205.00";

    [BrowserFact]
    public async Task Who_lets_a_reply_overtake_a_request_sees_two_inside()
    {
        await using FakeBank bank = await FakeBank.StartAsync();
        await using Site site = await Site.StartAsync(new UiOptions { Bank = bank.Address });
        await using Tab tab = await browser.OpenAsync(site.PageOf(World));
        IPage page = tab.Page;

        // What the reader decides while a world is still on its way must not be lost.
        await page.RouteAsync("**/api/worlds/script*", async route =>
        {
            await Task.Delay(300);
            await route.ContinueAsync();
        });

        // The first arrow is the request of client 1 to client 2.
        await page.Locator(".message .touch").First.DispatchEventAsync("click");
        await page.GetByLabel("Arrives after").FillAsync("200");
        await page.GetByText("Set delay").ClickAsync();
        await page.GetByText("This scenario violates no invariant.").WaitForAsync();
        await page.GetByLabel("out-of-order").CheckAsync();
        await page.GetByText("This scenario violates an invariant.").WaitForAsync();

        (await page.GetByLabel("Scenario source").InputValueAsync()).Split('\n')
            .Should().Equal(
                "without fifo", "at 0ms 1 pays 3 5.00", "at 0ms 2 pays 3 5.00", "REQUEST 1 to 2 takes 200ms",
                string.Empty);
        tab.Complaints.Should().BeEmpty();
    }
}
