using Blockchain.WebTests.Support;
using static Microsoft.Playwright.Assertions;

namespace Blockchain.IntegrationTests.AccountPage;

[Collection(BrowserTests.Name)]
public sealed class AlgorithmScreenTests(Chromium browser)
{
    [BrowserFact]
    public async Task The_tutorials_race_ends_with_22_5_3_and_a_late_block_moves_into_place()
    {
        await using Club club = await Club.StartAsync(["name,balance", "alice,10", "bob,10", "carol,10"]);
        await using Visit alice = await OpenAsync(club, "alice");
        await using Visit bob = await OpenAsync(club, "bob");
        await using Visit carol = await OpenAsync(club, "carol");
        await Task.WhenAll(new[] { alice, bob, carol }.Select(each => each.SeeAsync("alice, bob and carol (view")));

        await RunAsync(bob, "delay carol 60s");
        await RunAsync(carol, "t alice 12");
        await RunAsync(carol, "t alice 11");
        await RunAsync(bob, "t carol 5");
        await bob.Page.Locator("#missing:text-is('carol')").WaitForAsync();
        await Expect(alice.Page.Locator(".requests bdi"))
            .ToHaveTextAsync(["bob pays carol 5.00", "carol pays alice 12.00"]);
        await carol.CheckAsync("algorithm-race");
        await RunAsync(bob, "delay off");
        await bob.SeeAsync("enter the critical section");
        await carol.SeeAsync("carol pays alice 11.00: ABORT");
        await RunAsync(carol, "balance all");
        await carol.SeeAsync("1 alice 22.00 2 bob 5.00 3 carol 3.00");

        // Each step waits for the one before, so that only bob's RELEASE is late.
        await RunAsync(bob, "delay carol 60s; t alice 1");
        await bob.Page.Locator("#missing:text-is('carol')").WaitForAsync();
        await RunAsync(alice, "delay bob 60s");
        await RunAsync(carol, "t alice 2");
        await RunAsync(bob, "delay off");
        await alice.SeeAsync("provisional");
        await alice.Page.EvaluateAsync("""
            () => {
                const animate = Element.prototype.animate;
                window.moves = [];
                Element.prototype.animate = function (frames, timing) {
                    const way = frames.translate[0].includes("-") ? "down" : "up";
                    moves.push(`${this.querySelector("bdi").textContent} ${way}`);
                    return animate.call(this, frames, timing);
                };
            }
            """);
        await RunAsync(alice, "delay off");
        await alice.SeeAsync("rehashed, was");
        (await alice.Page.EvaluateAsync<string[]>("moves"))
            .Should().Equal("bob pays alice 1.00 up", "carol pays alice 2.00 down");
        await alice.Page.EvaluateAsync("document.getAnimations().forEach(each => each.finish())");
        await Expect(alice.Page.Locator(".links > code"))
            .ToHaveTextAsync(await carol.Page.Locator(".links > code").AllInnerTextsAsync());
        await alice.CheckAsync("algorithm-late");
        alice.ExpectNoErrors();
    }

    [BrowserFact]
    public async Task A_closed_or_hidden_screen_leaves_the_lock_group_and_ends_its_delay()
    {
        await using Club club = await Club.StartAsync();
        await using Visit maria = await OpenAsync(club, "maria");
        await using Visit bob = await OpenAsync(club, "bob");
        await maria.SeeAsync("maria and bob (view");
        await RunAsync(bob, "delay 60s");

        await bob.GoAsync("Overview", "Bob Stone");
        await maria.SeeAsync("maria (view");
        await bob.ReviewPaymentAsync("garcia", "1", "not delayed");
        await bob.ConfirmAsync("Paid");
        await bob.GoAsync("Algorithm", "Algorithm");
        await maria.SeeAsync("maria and bob (view");
        await bob.Page.EvaluateAsync("void Object.defineProperty(document, 'hidden', { value: true })");
        await maria.SeeAsync("maria (view");
    }

    [BrowserFact]
    public async Task A_transfer_whose_answer_was_lost_is_paid_once_after_a_reload_and_a_restart()
    {
        await using Club club = await Club.StartAsync();
        await using Visit maria = await OpenAsync(club, "maria");
        await maria.Page.RouteAsync("**/page/algorithm", async route =>
        {
            if (route.Request.Method != "POST")
            {
                await route.ContinueAsync();
                return;
            }

            await route.FetchAsync();
            await route.AbortAsync();
        });
        await maria.TypeAsync("Command", "t bob 1 <b>lost");
        await maria.PressAsync("Run");
        await maria.SeeAsync("There was no answer to t bob 1 <b>lost");
        await maria.SeeAsync("balance 42.50 -> 41.50");
        await maria.CheckAsync("algorithm-unanswered");
        await maria.Page.UnrouteAllAsync();

        await maria.KillClientAsync();
        await maria.StartClientAsync();
        await maria.Page.GotoAsync("about:blank");
        await maria.Page.GotoAsync(maria.Url.ToString());
        await maria.GoAsync("Algorithm", "Algorithm");
        await maria.PressAsync("Run");
        await maria.SeeAsync("paid before");
        await Expect(maria.Page.GetByLabel("Command")).ToHaveValueAsync("");
        (await club.MemosOfAsync("maria")).Should().Equal("<b>lost");

        await RunAsync(maria, "t bob 1 <b>lost");
        await maria.SeeAsync("balance 41.50 -> 40.50");
        maria.ExpectNoErrors();
    }

    private static async Task RunAsync(Visit visit, string line)
    {
        await visit.TypeAsync("Command", line);
        await visit.Page.Keyboard.PressAsync("Enter");
        await visit.Page.Locator(".command input:placeholder-shown").WaitForAsync();
    }

    private async Task<Visit> OpenAsync(Club club, string name)
    {
        Visit visit = await Visit.AsAsync(browser, club, name);
        await visit.GoAsync("Algorithm", "Algorithm");
        return visit;
    }
}
