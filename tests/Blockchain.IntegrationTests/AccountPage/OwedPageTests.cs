using Blockchain.WebTests.Support;
using Microsoft.Playwright;

namespace Blockchain.IntegrationTests.AccountPage;

[Collection(BrowserTests.Name)]
public sealed class OwedPageTests(Chromium browser)
{
    [BrowserFact]
    public async Task The_payer_is_told_and_the_collector_retries_only_what_was_not_paid_by_hand()
    {
        await using Club club = await Club.StartAsync();
        await using Visit page = await Visit.AsAsync(browser, club, "club");
        await page.GoAsync("Lists", "Lists");
        await page.Page.GetByLabel("CSV file").SetInputFilesAsync(new FilePayload
        {
            Name = "dues.csv",
            MimeType = "text/csv",
            Buffer = "from,amount,key,memo\nbob,25,b-1,<b>Dues</b>\ncy,7,c-1,Seeds\n"u8.ToArray(),
        });
        await page.PressAsync("Check the list");
        await page.PressAsync("Record as unpaid");

        await using Visit bob = await Visit.AsAsync(browser, club, "bob");
        await bob.SeeAsync("club asks for 25.00: <b>Dues</b>");
        await bob.CheckAsync("owed-notice");
        await bob.PressAsync("club asks for");
        await bob.SeeAsync("When it was asked for, there was not enough money");
        await bob.PressAsync("Hide these from Overview");
        await bob.SeeAsync("stay in this list");
        await bob.GoAsync("Overview", "Bob Stone");
        await bob.Page.GetByText("asks for").WaitForAsync(new() { State = WaitForSelectorState.Detached });

        await club.RunAsync("admin", "deposit", "bob", "100");
        await club.RunAsync("admin", "deposit", "cy", "100");
        await page.PressAsync("Who owes what");
        await page.SeeAsync("Collect up to 32.00");
        await bob.GoAsync("Allowances", "Allowances");
        await club.ActAsAsync("cy", "t club 7 cash; allow club 50");
        await page.SeeAsync("7.00 was sent since, up to this payment, which may have paid it.");
        await page.Page.GetByText("Decide").Last.ClickAsync();
        await page.CheckAsync("owed");
        await page.PressAsync("Collect up to 25.00");
        await page.SeeAsync("Collected 25.00.");
        await bob.SeeAsync("275.00 left, 25.00 collected");
        await bob.ChooseAsync("riverside");
        await bob.TypeAsync("Up to, in total", "0,00");
        await bob.PressAsync("Review");
        await bob.SeeAsync("Nothing more");
        await page.Page.GetByText("Decide").ClickAsync();
        await page.PressAsync("It was paid");
        await page.CheckAsync("owed-decision");
        await page.ConfirmAsync("Who owes what");
        await page.SeeAsync("cy no longer owes 7.00.");
        (await club.ActAsAsync("cy", "balance")).Should().Contain("93.00");
        page.ExpectNoErrors();
        bob.ExpectNoErrors();
    }
}
