using Blockchain.WebTests.Support;
using Microsoft.Playwright;

namespace Blockchain.IntegrationTests.AccountPage;

/// <summary>What the page says about debts, guardians and dates.</summary>
[Collection(BrowserTests.Name)]
public sealed class PlainFactsTests(Chromium browser)
{
    [BrowserFact]
    public async Task A_review_names_the_debt_that_it_leaves()
    {
        await using Club club = await Club.StartAsync();
        await using Visit maria = await Visit.AsAsync(browser, club, "maria");

        await maria.GoAsync("Withdraw", "Withdraw");
        await maria.SeeAsync("Your balance is 42.50. By going into debt, you can withdraw up to 142.50.");
        await maria.TypeAsync("Amount", "50");
        await maria.PressAsync("Review");
        await maria.SeeAsync("Your balance is 42.50, so you will owe the group 7.50.");
        await maria.CheckOnPhoneAsync("withdraw-into-debt");
        await club.RunAsync("admin", "deposit", "maria", "7.50");

        await maria.Page.GetByText("you will owe").WaitForAsync(new() { State = WaitForSelectorState.Detached });
        await maria.ReviewPaymentAsync("bob", "50.01", "");
        await maria.SeeAsync("you will owe the group 0.01.");
        maria.ExpectNoErrors();
    }

    [BrowserFact]
    public async Task A_closed_guardian_is_marked_and_Overview_warns_below_the_balance()
    {
        await using Club club = await Club.StartAsync(
            ["name,balance,guardians", "club,0,", "bob,0,", "maria,5,2 club bob"]);
        await using Visit maria = await Visit.AsAsync(browser, club, "maria");
        await Assertions.Expect(maria.Page.GetByText("Too few of your guardians")).ToHaveCountAsync(0);

        await club.RunAsync("admin", "close", "bob", "--yes");

        await maria.SeeAsync("Too few of your guardians still have an account");
        (await maria.Page.InnerTextAsync("main")).Should().Match("*Balance*Too few*");
        await maria.CheckOnPhoneAsync("guardians-lost");
        await maria.PressAsync("Choose others");
        await maria.SeeAsync("bob (closed)");
        maria.ExpectNoErrors();
    }

    [BrowserFact]
    public async Task A_search_finds_a_day_as_the_history_shows_it()
    {
        await using Club club = await Club.StartAsync();
        await using Visit maria = await Visit.AsAsync(browser, club, "maria");

        int[] days = await maria.Page.EvaluateAsync<int[]>("""
            async () => {
                const { splitSearch } = await import("/member/search.js");
                const entries = [[5, "1.00"], [15, "1.00"], [20, "5.00"]].map(([day, amount]) =>
                    ({ day, unixMs: new Date(2027, 0, day, 5, 5).getTime(), kind: "DEPOSIT", amount, memo: "" }));
                return ["Jan 5", "Jan 15, 2027,", "20. Jan.", "Jan 05", "Feb 5"].flatMap(text => {
                    const { forClient, matches } = splitSearch(text);
                    return forClient ? [-1] : entries.filter(matches).map(entry => entry.day);
                });
            }
            """);

        days.Should().Equal(5, 20, 15, 20, 5);
    }
}
