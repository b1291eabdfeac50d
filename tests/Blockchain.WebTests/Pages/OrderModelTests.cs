using Blockchain.Tests;
using Blockchain.WebTests.Support;

namespace Blockchain.WebTests.Pages;

[Collection(BrowserTests.Name)]
public sealed class OrderModelTests(Chromium browser)
{
    private const int Seeds = 200;

    private static readonly string[] Folders =
        ["src/Blockchain.Pages/wwwroot", "src/Blockchain.Browser/wwwroot", "tests/Blockchain.WebTests/Pages"];

    [BrowserFact]
    public async Task Nothing_is_paid_twice_and_no_status_is_false_under_seeded_faults()
    {
        await using Tab tab = await browser.OpenAsync(new Uri("about:blank"));
        await tab.Page.RouteAsync("**/*", route => route.FulfillAsync(
            Find(new Uri(route.Request.Url).AbsolutePath) is { } file
                ? new() { Path = file }
                : new() { Body = "", ContentType = "text/html" }));
        await tab.Page.GotoAsync("http://model.test/");

        string[] seen = await tab.Page.EvaluateAsync<string[]>(
            "async seeds => (await import('/order-model.js')).runSeeds(seeds)", Seeds);

        seen.Should().Contain([
            "review READY", "review READY unsure", "sending", "unknown", "pending PENDING", "finished SUCCESS",
            "finished CANCELLED", "finished LOST", "discarded", "current", "catching-up",
        ]);
        tab.Complaints.Should().BeEmpty();
    }

    private static string? Find(string path) =>
        Folders.Select(folder => Path.Join(Repository.Root, folder, path)).FirstOrDefault(File.Exists);
}
