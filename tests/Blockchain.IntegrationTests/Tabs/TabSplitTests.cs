using Blockchain.IntegrationTests.AccountPage;
using Blockchain.WebTests.Support;
using Microsoft.Playwright;

namespace Blockchain.IntegrationTests.Tabs;

[Collection(LightTabCollection.Name)]
public sealed class TabSplitTests(Chromium browser)
{
    [TabFact]
    public async Task One_tab_splits_a_bill_and_another_pays_its_share_once()
    {
        await using WebBank bank = await WebBank.CreateAsync();
        await using Phone ann = new(browser), bob = new(browser);
        await ann.JoinAsync(bank, "ann");
        await bob.JoinAsync(bank, "bob");
        await bank.AsAliceAsync("allow ann 5");
        await ann.GoAsync("Overview", "ann");
        await bob.GoAsync("Overview", "bob");

        await ann.PressAsync("Split a bill");
        await SplitTests.FillAsync(ann, "Tea", "10");
        await ann.PressAsync("Review");
        await ann.ConfirmAsync("Tea");
        await ann.SeeAsync("1 of 2 still to pay");
        await bob.SeeAsync("ann asks for 3.33: Tea");
        await bob.Page.GetByRole(AriaRole.Button, new() { Name = "Pay" }).ClickAsync();
        await bob.ConfirmAsync("Paid");

        await ann.SeeAsync("Nobody owes anything");
        (await bank.AsAliceAsync("b all")).Should().Match("*alice*6.67*ann*16.66*bob*6.67*");
        ann.ExpectNoErrors();
        bob.ExpectNoErrors();
    }
}
