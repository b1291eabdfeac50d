using System.Text.Json.Nodes;
using Blockchain.IntegrationTests.AccountPage;
using Blockchain.WebTests.Support;
using Microsoft.Playwright;
using static Microsoft.Playwright.Assertions;

namespace Blockchain.IntegrationTests.Tabs;

/// <summary><c>bank --web-title</c> names the account page, wherever that is served.</summary>
[Collection(BrowserTests.Name)]
public sealed class WebTitleTests(Chromium browser)
{
    private const string Title = "<b>Gärtner</b> & \"Friends\" of the Riverside Garden Club $&";

    [TabFact]
    [Trait("Stage", "tabs")]
    public async Task The_title_names_a_tab_an_export_and_the_programs_page()
    {
        await using WebBank bank = await WebBank.CreateAsync("--web-title", Title);
        await using Phone bob = new(browser);
        await bob.OpenAsync(bank.Link);

        await ExpectTitleAsync(bob.Page, "Are you new here?");
        (await bob.Page.Locator("header").AriaSnapshotAsync()).Should().Contain(new Uri(bank.Link).Authority);
        await bob.CheckOnPhoneAsync("title");
        ExpectTitleIn(await bob.Page.EvaluateAsync<string>(
            "fetch(document.querySelector('link[rel=manifest]').href).then(manifest => manifest.text())"));
        bob.ExpectNoErrors();

        await bank.RunAsync("ui", "--export-client", "site", "--bank", $"http://127.0.0.1:{bank.WebPort}");
        string manifest = Directory.GetFiles(bank.Office.Sub("site"), "manifest.*").Should().ContainSingle().Which;
        ExpectTitleIn(await File.ReadAllTextAsync(manifest));
        $"{JsonNode.Parse(await File.ReadAllTextAsync(bank.Office.Sub("site", "client.json")))!["title"]}"
            .Should().Be(Title);

        await using Visit cy = await Visit.StartAsync(browser, "--bank", bank.Address, "--name", "cy");
        await ExpectTitleAsync(cy.Page, "cy");
        await cy.SeeAsync($"Bank: {new Uri(bank.Address).Authority}");
        await cy.CheckAsync("title-program");
        cy.ExpectNoErrors();
    }

    private static async Task ExpectTitleAsync(IPage page, string heading)
    {
        await page.Locator("main h1").GetByText(heading).WaitForAsync();
        await Expect(page.Locator(".brand")).ToHaveTextAsync(Title);
        await Expect(page).ToHaveTitleAsync($"{heading} · {Title}");
        await Expect(page.Locator("meta[name=apple-mobile-web-app-title]")).ToHaveAttributeAsync("content", Title);
    }

    private static void ExpectTitleIn(string manifest)
    {
        JsonNode named = JsonNode.Parse(manifest)!;
        ((string?)named["name"], (string?)named["short_name"], (string?)named["start_url"])
            .Should().Be((Title, Title, "/"));
    }
}
