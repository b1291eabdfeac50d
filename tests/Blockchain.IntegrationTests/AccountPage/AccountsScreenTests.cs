using System.Globalization;
using System.Text.Json.Nodes;
using Blockchain.IntegrationTests.Support;
using Blockchain.WebTests.Support;
using Microsoft.Playwright;

namespace Blockchain.IntegrationTests.AccountPage;

[Collection(BrowserTests.Name)]
public sealed class AccountsScreenTests(Chromium browser)
{
    private static readonly DateOnly Earlier = DateOnly.FromDateTime(DateTime.UtcNow).AddDays(-40);

    [BrowserFact]
    public async Task The_page_gives_the_numbers_and_warnings_of_report_and_reconcile()
    {
        await using Club club = await Club.StartAsync();
        await club.RunAsync("admin", "deposit", "bob", "30", "<b>Wire</b>", "--date", $"{Earlier:O}", "--yes");
        await club.ActAsAsync("club", "withdraw 7.50 Rent; t cy 2");
        await using Visit page = await Visit.AsAsync(browser, club, "maria");
        string zone = await page.Page.EvaluateAsync<string>("Intl.DateTimeFormat().resolvedOptions().timeZone");
        string[] report = ["report", club.Address, "--tz", zone];
        JsonNode expected = JsonNode.Parse(await club.RunAsync([.. report, "--format", "json"]))!;

        await LoseOneReplyAsync(page, "**/page/balances");
        await page.GoAsync("Accounts", "Accounts");
        await Assertions.Expect(page.Page.Locator(".figure")).ToHaveTextAsync($"{expected["closingBalance"]}");
        (await page.Page.Locator(".sum").AllInnerTextsAsync())
            .Should().Equal(expected["accounts"]!.AsArray().Select(each => $"{each!["closingBalance"]}"));
        await page.CheckAsync("accounts");

        await page.PressAsync("Download the report");
        await page.Page.GetByLabel("Format").SelectOptionAsync("text");
        await LoseOneReplyAsync(page, "**/page/report?*");
        await page.Page.GetByRole(AriaRole.Button, new() { Name = "Download" }).ClickAsync();
        await page.SeeAsync("did not answer");
        await page.Page.ReloadAsync();
        await page.OnAsync("Download the report");
        string file = await page.DownloadAsync("Download", page.Home);
        (await File.ReadAllTextAsync(file)).TrimEnd().Should().Be((await club.RunAsync(report)).TrimEnd());
        await page.Page.GetByLabel("Last day").FillAsync($"{Earlier:O}");
        await page.DownloadAsync("Download", page.Home);
        RunResult late = await ProcessRunner.RunAsync(club.Office, [.. report, "--to", $"{Earlier:O}"]);
        string warning = $"report leaves out 30.00 in 1 deposit dated by {Earlier:O} but booked later.";
        late.ToString().Should().Contain(warning);
        await page.SeeAsync(warning);
        await page.CheckAsync("report");

        RunResult different = await ProcessRunner.RunAsync(club.Office, "reconcile", club.Address, "685", "--json");
        JsonNode.DeepEquals(
            JsonNode.Parse((await page.SendAsync("GET /page/reconcile?amount=685")).Body)!["result"]!["entries"],
            JsonNode.Parse(different.Output)!["entries"]).Should().BeTrue(different.Output);
        await page.PressAsync("All accounts");
        await page.PressAsync("Reconcile");
        await page.TypeAsync("Real money", "685,00");
        await page.PressAsync("Compare");
        await page.SeeAsync($"the ledger has {JsonNode.Parse(different.Output)!["difference"]} more than the real 685");
        await Assertions.Expect(page.Page.Locator("li", new() { HasText = "Exactly" })).ToContainTextAsync("<b>Wire");
        await page.CheckAsync("reconcile");
        await page.Page.ReloadAsync();
        await page.PressAsync("Compare");
        await page.SeeAsync("than the real 685.00");

        await page.PressAsync("All accounts");
        await page.PressAsync("Bob Stone");
        await page.SeeAsync($"Value date {Earlier.ToString("MMM d, yyyy", CultureInfo.InvariantCulture)}");
        await page.CheckAsync("account-history");
        await page.PressAsync("+30.00");
        await page.SeeAsync("Download receipt");
        (await page.Page.InnerTextAsync("main")).Should().Contain("Value date").And.NotContain("Give back");

        await page.GoAsync("Accounts", "Accounts");
        await page.SeeAsync("Total of all balances");
        await club.StopBankAsync();
        await page.SeeAsync("so there is no total");
        page.ExpectNoErrors();
    }

    [BrowserFact]
    [Trait("Stage", "tabs")]
    public async Task A_search_finds_the_words_on_the_screen_and_Back_returns_to_the_opened_entry()
    {
        await using Club club = await Club.StartAsync();
        string list = club.Office.Sub("dues.csv");
        await File.WriteAllLinesAsync(
            list, ["from,amount,key,memo", .. Enumerable.Range(10, 60).Select(i => $"maria,0.10,k{i},Plot {i}")]);
        await club.ActAsAsync("club", $"collect '{list}'");
        await using Visit page = await Visit.AsAsync(browser, club, "maria");
        string month = await page.Page.Locator(".items h3").First.InnerTextAsync();

        await page.TypeAsync("Search", $"collected by {month} riverside");
        await page.SeeAsync("50 matches so far.");
        await page.PressAsync("Show older");
        await page.SeeAsync("60 matches.");
        ILocator entry = page.Page.Locator(".items a", new() { HasText = "Plot 15" });
        await entry.ScrollIntoViewIfNeededAsync();
        float top = (await entry.BoundingBoxAsync())!.Y;
        await entry.DispatchEventAsync("click");
        await page.SeeAsync("Download receipt");
        await page.Page.GoBackAsync();

        await Assertions.Expect(entry).ToBeFocusedAsync();
        (await entry.BoundingBoxAsync())!.Y.Should().BeApproximately(top, 2);
        await page.SeeAsync("60 matches.");
        await page.TypeAsync("Search", "opening");
        await page.SeeAsync("1 match.");
        page.ExpectNoErrors();
    }

    [BrowserFact]
    [Trait("Stage", "tabs")]
    public async Task The_collector_is_told_of_an_allowance_that_runs_out_and_the_payer_renews_it()
    {
        await using Club club = await Club.StartAsync();
        await club.ActAsAsync("maria", "allow club 40");
        await using Visit page = await Visit.AsAsync(browser, club, "club");
        await page.GoAsync("Lists", "Lists");
        await page.Page.GetByLabel("CSV file").SetInputFilesAsync(new FilePayload
        {
            Name = "dues.csv",
            MimeType = "text/csv",
            Buffer = "from,amount,key\nmaria,25,m-1\nbob,5,b-1\n"u8.ToArray(),
        });
        await page.PressAsync("Check the list");
        await page.PressAsync("Collect 30.00");
        await page.SeeAsync("1 allowance would not cover your last collection again.");
        await page.PressAsync("See whose");
        await Assertions.Expect(page.Page.Locator("li", new() { HasText = "Too little" })).ToContainTextAsync("maria");
        await page.GoAsync("Overview", "Riverside Community Garden");
        await page.SeeAsync("1 allowance would not cover your last collection again.");

        await using Visit maria = await Visit.AsAsync(browser, club, "maria");
        await maria.SeeAsync("is running low");
        await maria.CheckAsync("low-allowance");
        await maria.PressAsync("Renew");
        await maria.OnAsync("Renew an allowance");
        await maria.CheckAsync("renew");
        await maria.PressAsync("Review");
        await maria.ConfirmAsync("Done");
        await maria.GoAsync("Allowances", "Allowances");
        await maria.SeeAsync("40.00 left, 0.00 collected");
        maria.ExpectNoErrors();
        page.ExpectNoErrors();
    }

    private static Task LoseOneReplyAsync(Visit page, string url) => page.Page.RouteAsync(
        url,
        async route =>
        {
            await route.FetchAsync();
            await route.AbortAsync();
        },
        new() { Times = 1 });
}
