using Blockchain.WebTests.Support;
using Microsoft.Playwright;

namespace Blockchain.IntegrationTests.AccountPage;

[Collection(BrowserTests.Name)]
public sealed class SplitTests(Chromium browser)
{
    private static readonly string[] Flat =
    [
        "name,display name,balance,allowance",
        "ann,Ann Lee,50.00,", "bob,Bob Stone,50.00,ann 100", "cy,Cy Young,50.00,", "dee,Dee Park,50.00,",
        "eli,Eli Novak,50.00,",
    ];

    [BrowserFact]
    public async Task A_bill_is_split_in_three_taps_and_a_share_is_paid_in_two()
    {
        await using Club club = await Club.StartAsync(Flat);
        await using Visit ann = await OnPhoneAsync(club, "ann"), cy = await OnPhoneAsync(club, "cy");

        await ann.PressAsync("Split a bill");
        await FillAsync(ann, "<b>Veg</b> box", "61,77");
        await ann.TypeAsync("Share of dee", "70");
        await ann.PressAsync("Review");
        await ann.SeeAsync("The shares add up to 70.00, not 61.77.");
        await ann.TypeAsync("Share of dee", "5");
        await ann.CheckOnPhoneAsync("split-form");
        await ann.PressAsync("Review");
        await ann.SeeAsync("Pays now, from their allowance");
        (await ann.Page.InnerTextAsync(".facts")).Should().Match("*<b>Veg</b> box*61.77*Your share*14.20");
        await ann.CheckOnPhoneAsync("split-review");
        await ann.ConfirmAsync("<b>Veg</b> box");
        await ann.SeeAsync("3 of 4 still to pay");

        await cy.SeeAsync("ann asks for 14.19: <b>Veg</b> box");
        await cy.CheckOnPhoneAsync("split-claim");
        await cy.Page.GetByRole(AriaRole.Button, new() { Name = "Pay" }).ClickAsync();
        await cy.ConfirmAsync("Paid");

        await ann.SeeAsync("2 of 4 still to pay");
        await ann.CheckOnPhoneAsync("split-status");
        await ann.PressAsync("Who owes what");
        await ann.PressAsync("Decide");
        await ann.CheckOnPhoneAsync("split-owed");
        await ann.PressAsync("Forgive it");
        await ann.SeeAsync("That cannot be undone.");
        (await club.ActAsAsync("dee", "owed")).Should().Contain("5.00", "nothing happens before the confirmation");
        await ann.ConfirmAsync("Who owes what");
        await ann.GoAsync("Overview", "Ann Lee");
        await ann.SeeAsync("You are owed 14.19");
        await ann.SeeAsync("Forgave");
        await ann.CheckOnPhoneAsync("split-overview");
        (await ann.RunningAsync())["account"]!["balance"]!.ToString().Should().Be("78.38");
        ann.ExpectNoErrors();
        cy.ExpectNoErrors();
    }

    [BrowserFact]
    public async Task Shares_add_up_to_the_cent_when_the_asker_has_none()
    {
        await using Club club = await Club.StartAsync(Flat[..4]);
        await using Visit ann = await OnPhoneAsync(club, "ann");
        await ann.PressAsync("Split a bill");
        await FillAsync(ann, "Tea", "10.01");

        await ann.Page.GetByLabel("You", new() { Exact = true }).UncheckAsync();
        await ann.SeeAsync("2 people, 10.01 in all.");
        await ann.TypeAsync("Share of bob", "5");
        await ann.TypeAsync("Share of cy", "5");
        await ann.SeeAsync("The shares add up to 10.00, not 10.01.");
    }

    [BrowserFact]
    public async Task A_split_whose_answer_is_lost_asks_nobody_twice_when_it_is_entered_again()
    {
        await using Club club = await Club.StartAsync(Flat);
        await using Visit ann = await OnPhoneAsync(club, "ann");
        await ann.PressAsync("Split a bill");
        await FillAsync(ann, "Pizza", "10");
        await ann.PressAsync("Review");
        await ann.OnAsync("Review this split");
        string first = ann.Page.Url;
        await ann.PressAsync("Change");
        await ann.TypeAsync("Amount", "15");
        await ann.PressAsync("Review");
        await ann.OnAsync("Review this split");
        await ann.SeeAsync("15.00");
        ann.Page.Url.Should().Be(first, "Back must not lead to a second split");
        await ann.Page.RouteAsync("**/page/split", async route =>
        {
            await route.FetchAsync();
            await route.AbortAsync();
        });
        await ann.PressAsync("Confirm");
        await ann.SeeAsync("may or may not have gone through");
        await ann.GoAsync("Overview", "Ann Lee");
        await ann.Page.UnrouteAllAsync(new() { Behavior = UnrouteBehavior.Wait });
        await ann.Page.ReloadAsync();
        await ann.SeeAsync("Your split Pizza has gone through.");

        await EnterAgainAsync();
        await ann.SeeAsync("Nobody is asked for it twice");
        await ann.SeeAsync("There is nobody left to ask.");
        (await club.MemosOfAsync("bob")).Should().Equal("Pizza");
        await ann.GoAsync("Overview", "Ann Lee");
        await EnterAgainAsync();
        await ann.SeeAsync("you already asked 4 of these members");
        await ann.ConfirmAsync("Pizza");
        (await club.MemosOfAsync("bob")).Should().Equal("Pizza", "Pizza");
        await ann.Page.GoBackAsync();
        await ann.OnAsync("This split is already confirmed");
        await ann.Page.GoForwardAsync();
        await ann.PressAsync("Forgive what is unpaid");
        await ann.SeeAsync("3 unpaid shares, 9.00 in all");
        await ann.ConfirmAsync("Who owes what");
        await ann.SeeAsync("Collect up to 9.00");

        async Task EnterAgainAsync()
        {
            await ann.PressAsync("Split a bill");
            await FillAsync(ann, "Pizza", "15");
            await ann.PressAsync("Review");
        }
    }

    [BrowserFact]
    public async Task Dues_of_500_members_are_collected_once_a_month_and_repeated_from_the_ledger()
    {
        await using Club club = await Club.StartAsync(
        [
            "name,balance,allowance", "club,0,",
            .. Enumerable.Range(1, 500).Select(i => $"m{i},50.00,{(i % 100 == 0 ? "" : "club 100")}"),
        ]);
        await using Visit page = await OnPhoneAsync(club, "club");
        string month = $"{DateTime.Now:yyyy-MM}", next = $"{DateTime.Now.AddMonths(1):yyyy-MM}";

        await AskAsync("2");
        await page.ConfirmAsync($"Dues {month}");
        await page.SeeAsync("5 of 500 still to pay");
        await page.PressAsync("Repeat");
        await page.SeeAsync("500 people, 1\u202f000.00 in all.");
        await page.TypeAsync("Search by name", "m499");
        await page.TypeAsync("Share of m499", "3");
        await page.CheckOnPhoneAsync("dues-form");
        await page.PressAsync("Review");
        await page.ConfirmAsync($"Dues {next}");
        await page.GoAsync("Overview", "club");
        await AskAsync("9", "Hall");
        await page.SeeAsync($"already asked for this month's dues, as \"Dues {month}\"");
        await page.GoAsync("Overview", "club");
        await AskAsync("2.50");
        await page.SeeAsync("There is nobody left to ask.");
        await page.PressAsync("See who has paid");
        await page.PressAsync("Your requests");
        await page.CheckOnPhoneAsync("requests");

        (await page.RunningAsync())["account"]!["balance"]!.ToString().Should().Be("1981.00");
        page.ExpectNoErrors();

        async Task AskAsync(string each, string memo = "Dues")
        {
            await page.PressAsync("Split a bill");
            await page.Page.GetByLabel("These are monthly dues").CheckAsync();
            await FillAsync(page, memo, each);
            await page.PressAsync("Review");
        }
    }

    [BrowserFact]
    public async Task A_split_that_fails_after_its_screen_was_left_stays_on_Overview()
    {
        await using Club club = await Club.StartAsync(Flat);
        await using Visit ann = await OnPhoneAsync(club, "ann");
        await ann.PressAsync("Split a bill");
        await FillAsync(ann, "Gas", "50");
        await ann.Page.GetByLabel("These are monthly dues").CheckAsync();
        await ann.SeeAsync("5 people, 50.00 in all.");
        await ann.PressAsync("Review");
        await ann.OnAsync("Review this split");
        TaskCompletionSource<IRoute> sent = new();
        await ann.Page.RouteAsync("**/page/split", sent.SetResult, new() { Times = 1 });
        await ann.PressAsync("Confirm");
        await ann.GoAsync("Overview", "Ann Lee");

        await (await sent.Task).FulfillAsync(new()
        {
            Status = 503,
            Json = new { type = "urn:blockchain:problem:unavailable", outcome = "not-applied" },
        });

        await ann.GoAsync("Pay", "Pay");
        await ann.GoAsync("Overview", "Ann Lee");
        await ann.PressAsync("See what happened");
        await ann.ConfirmAsync("Gas");
        (await club.MemosOfAsync("bob")).Should().ContainSingle();
    }

    internal static async Task FillAsync(PageDriver page, string memo, string amount)
    {
        await page.TypeAsync("What is it for?", memo);
        await page.TypeAsync("Amount", amount);
        await page.Page.GetByLabel("Everyone else").CheckAsync();
    }

    private async Task<Visit> OnPhoneAsync(Club club, string name)
    {
        Visit visit = await Visit.AsAsync(browser, club, name);
        await visit.Page.SetViewportSizeAsync(PageDriver.PhoneWidth, PageDriver.PhoneHeight);
        return visit;
    }
}
