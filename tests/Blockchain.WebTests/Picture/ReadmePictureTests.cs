using Blockchain.Tests;
using Blockchain.WebTests.Support;
using Blockchain.WebUi;
using Microsoft.Playwright;

namespace Blockchain.WebTests.Picture;

[Collection(BrowserTests.Name)]
public sealed class ReadmePictureTests(Chromium browser)
{
    /// <summary>With BLOCKCHAIN_UPDATE=1 in the environment the picture in the README is made anew from the same
    /// run.</summary>
    [BrowserFact]
    public async Task The_README_picture_labels_request_reply_and_release()
    {
        await using Site site = await Site.StartAsync(
            new UiOptions { File = Repository.PathOf(Repository.TestProject, "Picture", "readme.jsonl") });
        await using Tab tab = await browser.OpenAsync(site.PageOf("/"), height: 920);
        await tab.Page.Locator(".replicas li").First.WaitForAsync();

        if (Environment.GetEnvironmentVariable("BLOCKCHAIN_UPDATE") == "1")
        {
            await tab.Page.ScreenshotAsync(new() { Path = Repository.PathOf("docs", "live.png") });
        }

        (await tab.Page.Locator(".message.lit text").AllTextContentsAsync())
            .Should().Contain(["REQUEST", "REPLY", "RELEASE"]);
    }

    [BrowserFact]
    public async Task A_recorded_run_shows_who_is_inside_who_is_next_and_why()
    {
        await using Site site = await Site.StartAsync(new UiOptions { File = "Pages/live.jsonl" });
        await using Tab tab = await browser.OpenAsync(site.PageOf("/"), height: 860);
        ILocator story = tab.Page.Locator("#story");
        await story.GetByText("holds the lock").WaitForAsync();

        (await story.Locator("h1").TextContentAsync()).Should().Be("3carol holds the lock and pays 3.00 to alice.");
        (await story.Locator("p").TextContentAsync()).Should().Be(
            "Next is 1alice: its timestamp (28,1) is the earliest of the pending requests. After alice: 2bob.");
    }
}
