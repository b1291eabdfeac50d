using System.Text.Json.Nodes;
using Blockchain.WebTests.Support;
using static Microsoft.Playwright.Assertions;

namespace Blockchain.IntegrationTests.AccountPage;

/// <summary>The page on a small screen, and in a browser that withholds some of its features.</summary>
[Collection(BrowserTests.Name)]
public sealed class PhoneTests(Chromium browser)
{
    [BrowserFact]
    public async Task The_header_is_short_and_the_history_has_months_and_balances()
    {
        await using Club club = await Club.StartAsync();
        await club.ActAsAsync("bob", "t maria 1 Seeds; t maria 2 Compost");
        await using Visit maria = await Visit.AsAsync(browser, club, "maria");
        JsonNode page = JsonNode.Parse((await maria.SendAsync("GET /page/entries")).Body)!;
        foreach ((JsonNode? entry, int month) in page["entries"]!.AsArray().Zip([3, 3, 1]))
        {
            entry!["unixMs"] = new DateTimeOffset(2026, month, 15, 12, 0, 0, TimeSpan.Zero).ToUnixTimeMilliseconds();
        }

        await maria.Page.RouteAsync("**/page/entries?", route => route.FulfillAsync(new() { Body = $"{page}" }));
        await maria.Page.SetViewportSizeAsync(390, 800);
        await maria.Page.ReloadAsync();

        await maria.SeeAsync($"Bank: {new Uri(club.Address).Authority}");
        await Expect(maria.Page.Locator("h3:visible")).ToHaveTextAsync(["March 2026", "January 2026"]);
        await Expect(maria.Page.Locator(".amounts .soft"))
            .ToHaveTextAsync(["Balance 45.50", "Balance 43.50", "Balance 42.50"]);
        (await maria.Page.Locator("header").BoundingBoxAsync())!.Height.Should().BeLessThan(70);
        (await maria.Page.Locator("nav").BoundingBoxAsync())!.Height.Should().BeLessThan(70);
        maria.ExpectNoErrors();
    }

    [BrowserFact]
    public async Task The_menu_has_four_entries_and_the_page_fits_at_200_percent()
    {
        await using Club club = await Club.StartAsync();
        await using Visit maria = await Visit.AsAsync(browser, club, "maria");
        await maria.CheckOnPhoneAsync("overview");
        await maria.Page.SetViewportSizeAsync(PageDriver.PhoneWidth, PageDriver.PhoneHeight);

        await Expect(maria.Page.Locator("nav a:visible")).ToHaveTextAsync(["Overview", "Pay", "Accounts", "More"]);
        await maria.GoAsync("Algorithm", "Algorithm");
        await maria.GoAsync("More", "More");
        await Expect(maria.Page.Locator("main a")).ToContainTextAsync(
            ["Withdraw", "Request money", "Allowances", "Guardians", "Lists", "Algorithm", "Settings"]);
        await maria.CheckOnPhoneAsync("more");

        await maria.SetFontSizeAsync(2 * PageDriver.DefaultFontSize);
        await Expect(maria.Page.Locator("main a").First).ToHaveCSSAsync("font-size", "32px");
        await ExpectRoomAsync();
        await maria.SetFontSizeAsync(PageDriver.DefaultFontSize);
        await maria.Page.SetViewportSizeAsync(PageDriver.PhoneWidth / 2, PageDriver.PhoneHeight / 2);
        await ExpectRoomAsync();
        maria.ExpectNoErrors();

        async Task ExpectRoomAsync() => (await maria.Page.Locator("header").BoundingBoxAsync())!.Height
            .Should().BeLessThan(maria.Page.ViewportSize!.Height / 4f);
    }

    [BrowserFact]
    public async Task A_long_list_of_payees_shows_that_it_scrolls()
    {
        await using Club club = await Club.StartAsync();
        await using Visit maria = await Visit.AsAsync(browser, club, "maria");
        await maria.GoAsync("Pay", "Pay");
        await maria.SeeAsync("Scroll the list");
        await maria.CheckOnPhoneAsync("payees");
        await maria.TypeAsync("Search by name", "bob");
        await Expect(maria.Page.GetByText("Scroll the list")).ToHaveCountAsync(0);
    }

    [BrowserFact]
    public async Task An_outage_leaves_Confirm_in_view()
    {
        await using Club club = await Club.StartAsync();
        await using Visit maria = await Visit.AsAsync(browser, club, "maria");

        // What a phone's browser leaves between its own bars.
        await maria.Page.SetViewportSizeAsync(PageDriver.PhoneWidth, 660);
        await maria.ReviewPaymentAsync("bob", "50", "Seeds and compost for the spring");

        await club.StopBankAsync();

        await maria.SeeAsync("Wait until the bank is back");
        await maria.CheckOnPhoneAsync("review-offline");
        await maria.Page.EvaluateAsync("scrollTo(0, 0)");
        var confirm = (await maria.Page.Locator("button.main").BoundingBoxAsync())!;
        (confirm.Y + confirm.Height).Should().BeLessThan((await maria.Page.Locator("nav").BoundingBoxAsync())!.Y);
    }

    [BrowserFact]
    public async Task Full_or_blocked_site_data_is_explained_and_pays_nothing()
    {
        await using Club club = await Club.StartAsync();
        await using Visit maria = await Visit.AsAsync(browser, club, "maria");
        await maria.ReviewPaymentAsync("bob", "1", "no room");

        await maria.Page.EvaluateAsync("void (Storage.prototype.setItem = () => { throw new DOMException(); })");
        await maria.PressAsync("Confirm");
        await maria.SeeAsync("This browser's storage is full.");
        await maria.Page.AddInitScriptAsync(
            "Object.defineProperty(window, 'localStorage', { get() { throw new DOMException(); } })");
        await maria.Page.ReloadAsync();
        await maria.OnAsync("Allow site data");
        await maria.CheckAsync("blocked");

        (await club.MemosOfAsync("maria")).Should().BeEmpty();
        maria.ExpectNoErrors();
    }

    [BrowserFact]
    public async Task As_a_tab_on_plain_HTTP_it_follows_its_link_pays_and_mentions_no_program()
    {
        await using Club club = await Club.StartAsync();
        await using Visit cy = await Visit.StartAsync(browser);
        string host = $$"""
            delete Navigator.prototype.locks;
            delete Crypto.prototype.randomUUID;
            export const host = {
                isTab: true, isInsecure: true,
                invitation: `{{club.InvitationOf("cy")}}`,
                fetch: (path, options) => fetch(path, {
                    ...options,
                    headers: { Authorization: "Bearer {{cy.Url.Fragment["#key=".Length..]}}", ...options.headers },
                }),
            };
            """;
        await club.ActAsAsync("bob", "t cy 5");
        await cy.OnAsync("Welcome");
        await cy.SeeAsync("If your account has guardians");
        await cy.Page.EvaluateAsync("localStorage.clear()");
        await cy.Page.RouteAsync(
            "**/host.js", route => route.FulfillAsync(new() { Body = host, ContentType = "text/javascript" }));
        await cy.Page.ReloadAsync();

        // A tab starts the page once its client runs.
        await cy.Page.EvaluateAsync("import('/member/app.js').then(app => app.start())");

        await cy.OnAsync("Is this your account?");
        await CheckAsync("tab-claim", "take your key");
        await Expect(cy.Page.Locator(".note p:visible, .note li:visible")).ToHaveCountAsync(2);
        await cy.PressAsync("More about these risks");
        await cy.SeeAsync("A personal link works only once.");
        await cy.PressAsync("Accept and claim it");
        await CheckAsync("tab-ready", "A browser can clear its storage");
        await cy.ReviewPaymentAsync("bob", "1", "plain");
        await cy.ConfirmAsync("Paid");
        await cy.GoAsync("Overview", "Cy Young");
        await CheckAsync("tab-overview", "Your key is only in this browser");
        await cy.GoAsync("Settings", "Settings");
        await CheckAsync("tab-settings", "take your key");
        cy.ExpectNoErrors();

        async Task CheckAsync(string screen, string text)
        {
            await cy.SeeAsync(text);
            (await cy.Page.InnerTextAsync("body")).Should().Contain("Not encrypted")
                .And.NotContainAny("program", "computer", "Quit");
            await cy.CheckAsync(screen);
        }
    }
}
