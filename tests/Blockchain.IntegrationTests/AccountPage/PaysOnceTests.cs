using Blockchain.IntegrationTests.Support;
using Blockchain.Tests;
using Blockchain.WebTests.Support;
using Microsoft.Playwright;

namespace Blockchain.IntegrationTests.AccountPage;

/// <summary>A reviewed payment is made once, whatever happens to the page, the request or the client.</summary>
[Collection(BrowserTests.Name)]
public sealed class PaysOnceTests(Chromium browser)
{
    private const string Again = "This was already paid. It has not been paid again.";

    [BrowserFact]
    public async Task A_double_click_a_reload_Back_and_a_second_tab_pay_once()
    {
        await using Club club = await Club.StartAsync();
        await using Visit maria = await Visit.AsAsync(browser, club, "maria");

        await maria.ReviewPaymentAsync("bob", "1", "double click");
        await maria.Page.GetByText("Confirm", new() { Exact = true }).DblClickAsync();
        await maria.OnAsync("Paid");
        await maria.Page.ReloadAsync();
        await maria.SeeAsync(Again);
        await maria.PressAsync("Back to overview");
        await maria.OnAsync("María García");
        await maria.Page.GoBackAsync();
        await maria.SeeAsync(Again);
        await maria.Page.GoBackAsync();
        await Assertions.Expect(maria.Page.GetByLabel("Amount")).ToHaveValueAsync("");

        await maria.GoAsync("Overview", "María García");
        await maria.ReviewPaymentAsync("bob", "1", "two tabs");
        (IPage second, IPage third) = (await DuplicateReviewAsync(maria), await DuplicateReviewAsync(maria));
        await maria.Page.ReloadAsync();
        await maria.ConfirmAsync("Paid");
        await second.GetByText("Confirm", new() { Exact = true }).ClickAsync();
        await second.GetByText(Again).WaitForAsync();
        await third.GetByText("Cancel", new() { Exact = true }).ClickAsync();
        await third.GetByText(Again).WaitForAsync();

        // Both tabs send before either has a result, so only the idempotency key prevents a second payment.
        await maria.ReviewPaymentAsync("bob", "1.00", "two tabs");
        await maria.SeeAsync("You already sent this amount to this account on");
        IPage racing = await DuplicateReviewAsync(maria);
        IRoute held = await ConfirmAndHoldAsync(maria);
        await racing.GetByText("Confirm", new() { Exact = true }).ClickAsync();
        await racing.GetByText("It is recorded in the ledger.").WaitForAsync();
        await held.ContinueAsync();
        await maria.OnAsync("Paid");

        (await club.MemosOfAsync("maria")).Should().Equal("double click", "two tabs", "two tabs");
        maria.ExpectNoErrors();
    }

    [BrowserFact]
    public async Task A_lost_request_a_lost_response_and_a_restart_pay_once()
    {
        await using Club club = await Club.StartAsync();
        await using Visit maria = await Visit.AsAsync(browser, club, "maria");

        await maria.ReviewPaymentAsync("bob", "1", "lost request");
        await ConfirmAndLoseAsync(maria, isDelivered: false);
        await maria.CheckAsync("unknown");
        await maria.Page.UnrouteAllAsync();
        await maria.SeeAsync("Your earlier confirmation did not go through.");
        await (await ConfirmAndHoldAsync(maria)).FulfillAsync(new() { Status = 503 });
        await maria.SeeAsync("The bank is busy or cannot be reached.");
        await Assertions.Expect(maria.Page.Locator(".note")).ToHaveCountAsync(1);
        await maria.CheckAsync("retry");
        await maria.ConfirmAsync("Paid");

        await maria.ReviewPaymentAsync("bob", "2", "lost response");
        await ConfirmAndLoseAsync(maria, isDelivered: true);
        await maria.GoAsync("Overview", "María García");
        await maria.SeeAsync("Check whether your payment of 2.00 to bob went through.");
        await maria.Page.UnrouteAllAsync();
        await maria.ReviewPaymentAsync("bob", "2.0", "lost response");
        await maria.SeeAsync(Again);

        await maria.ReviewPaymentAsync("bob", "3", "restart");
        await ConfirmAndLoseAsync(maria, isDelivered: true);
        await maria.KillClientAsync();
        await maria.Page.UnrouteAllAsync();
        await maria.SeeAsync("The program is not running.");
        await maria.CheckAsync("not-running");
        await maria.StartClientAsync();
        await maria.SeeAsync("This page needs a new link.");
        await (await maria.Page.Context.NewPageAsync()).GotoAsync(maria.Url.ToString());
        await maria.SeeAsync(Again);

        // The client has the payment, but the page has not noticed that it sent it, as after a browser crash.
        await maria.ReviewPaymentAsync("bob", "4", "unnoticed");
        await maria.OnAsync("Review this");
        string storage = await maria.Page.EvaluateAsync<string>("JSON.stringify(localStorage)");
        await maria.ConfirmAsync("Paid");
        await maria.Page.EvaluateAsync("text => Object.assign(localStorage, JSON.parse(text)) && 0", storage);
        await maria.Page.ReloadAsync();
        await maria.SeeAsync(Again);

        await maria.ReviewPaymentAsync("bob", "5", "slow");
        IRoute held = await ConfirmAndHoldAsync(maria);
        await maria.CheckAsync("sending");
        await maria.GoAsync("Overview", "María García");
        await maria.PressAsync("See what happened");
        await maria.OnAsync("Sending");
        await held.ContinueAsync();
        await maria.OnAsync("Paid");

        // A client that is fetching its chain again does not know the transfer yet. That is not a cancellation.
        await maria.Page.RouteAsync("**/transfers?key=*", route => route.FulfillAsync(new() { Status = 404 }));
        await maria.Page.ReloadAsync();
        await maria.OnAsync("Checking what happened");
        await maria.Page.UnrouteAllAsync();
        await maria.SeeAsync(Again);

        await ConfirmAgainWithOldRecordsAsync(club, maria);
        (await club.MemosOfAsync("maria")).Should()
            .Equal("lost request", "lost response", "restart", "unnoticed", "slow", "old records");
        maria.ExpectNoErrors();
    }

    [BrowserFact]
    public async Task A_review_names_an_equal_payment_that_has_no_answer_and_Overview_says_when_that_is_paid()
    {
        await using Club club = await Club.StartAsync();
        await using Visit maria = await Visit.AsAsync(browser, club, "maria");
        await maria.ReviewPaymentAsync("bob", "2.10", "coffee");
        IRoute first = await ConfirmAndHoldAsync(maria);

        await maria.ReviewPaymentAsync("bob", "2.20", "tea");
        await Assertions.Expect(maria.Page.Locator(".note-bad")).ToHaveCountAsync(0);
        await maria.ReviewPaymentAsync("bob", "2,1", "for the coffee");
        await maria.SeeAsync("That one may still go through. Confirm only if you want to pay again.");
        await maria.PressAsync("Cancel");
        await maria.SeeAsync("Check whether your payment of 2.10 to bob went through.");
        await first.ContinueAsync();

        await maria.SeeAsync("Your payment of 2.10 to bob has gone through.");
        await Assertions.Expect(maria.Page.Locator(".note-bad")).ToHaveCountAsync(0);
        await maria.ReviewPaymentAsync("bob", "2.10", "coffee");
        await maria.SeeAsync(Again);
        (await club.MemosOfAsync("maria")).Should().Equal("coffee");
        maria.ExpectNoErrors();
    }

    [BrowserFact]
    public async Task Cancel_in_a_stale_tab_follows_what_another_tab_did_after_a_lost_request()
    {
        await using Club club = await Club.StartAsync();
        await using Visit maria = await Visit.AsAsync(browser, club, "maria");

        IPage stale = await LoseRequestAsync("canceled");
        await maria.PressAsync("Cancel");
        await maria.OnAsync("María García");
        await stale.GetByText("Cancel", new() { Exact = true }).ClickAsync();
        await stale.GetByText("Pay someone").WaitForAsync();

        stale = await LoseRequestAsync("paid");
        await ConfirmAndLoseAsync(maria, isDelivered: true);
        await stale.GetByText("Cancel", new() { Exact = true }).ClickAsync();
        await stale.GetByText(Again).WaitForAsync();

        (await club.MemosOfAsync("maria")).Should().Equal("paid");
        maria.ExpectNoErrors();

        async Task<IPage> LoseRequestAsync(string memo)
        {
            await maria.ReviewPaymentAsync("bob", "1", memo);
            await (await ConfirmAndHoldAsync(maria)).AbortAsync();
            await maria.SeeAsync("Your earlier confirmation did not go through.");
            return await DuplicateReviewAsync(maria);
        }
    }

    [BrowserFact]
    public async Task A_pending_payment_says_whom_it_waits_for_and_can_be_canceled_while_that_is_safe()
    {
        await using Club club = await Club.StartAsync();
        await using Visit maria = await Visit.AsAsync(browser, club, "maria");
        await using ProcessRunner slow = ProcessRunner.Start(
            club.Office, "client", "--manage", club.InvitationOf("club"), "--delay", "60s", "--stay", "--json");
        await slow.WaitForOutputAsync("\"members\":[1]");

        await maria.ReviewPaymentAsync("garden", "1", "first");
        await maria.ConfirmAsync("Waiting");
        await maria.SeeAsync("Waiting for club's device.");
        await maria.ReviewPaymentAsync("garden", "2", "second");
        await maria.ConfirmAsync("Waiting");
        await maria.CheckAsync("waiting");
        await maria.GoAsync("Overview", "María García");
        await maria.SeeAsync("second");
        await maria.SeeAsync("Pending payments are not deducted yet.");
        await maria.CheckAsync("pending");
        await maria.Page.GoBackAsync();
        await maria.PressAsync("Cancel it");
        await maria.SeeAsync("It was canceled.");
        await maria.Page.ReloadAsync();
        await maria.SeeAsync("It was canceled.");

        await maria.ReviewPaymentAsync("garden", "42", "too much");
        await maria.SeeAsync("with your pending payments you will owe the group 0.50.");
        await maria.ReviewPaymentAsync("garden", "3", "third");
        await maria.ConfirmAsync("Waiting");
        await maria.GoAsync("Overview", "María García");
        await maria.Page.Locator("li", new() { HasText = "third" }).GetByText("Cancel").ClickAsync();
        await maria.SeeAsync("It was canceled.");

        await maria.KillClientAsync();
        await maria.StartClientAsync();
        await maria.Page.GotoAsync(maria.Url.ToString());
        await maria.SeeAsync("It is too late to cancel this.");
        await StopWithReplacedLogAsync(maria);
        slow.Kill();
        await maria.SeeAsync("41.50");
        (await club.MemosOfAsync("maria")).Should().Equal("first");
        maria.ExpectNoErrors();
    }

    /// <summary>Closing, replacing the key and quitting each report that a pending payment may be lost.</summary>
    private static async Task StopWithReplacedLogAsync(Visit maria)
    {
        string intents = maria.Home.Sub("clients", "maria", "intents.log");
        string key = $"{(await maria.RunningAsync())["publicKey"]}";
        foreach (string stop in (string[])["close", $"new-key?publicKey={key}"])
        {
            FileSwap.Apply(intents);
            await maria.SendAsync($"POST /page/{stop}");
            await maria.SeeAsync("intents.log was deleted, moved or replaced");
            await maria.PressAsync("Try again");
            await maria.SeeAsync("It is too late to cancel this.");
        }

        FileSwap.Apply(intents);
        maria.Process.Signal(UnixSignal.Terminate);
        (await maria.Process.WaitForExitAsync()).ExitCode.Should().Be(1);
        maria.Process.Errors.Text.Should().Match("*intents.log was*intents.log was*intents.log was*");
        await maria.KillClientAsync();
        await maria.StartClientAsync();
        await maria.Page.GotoAsync(maria.Url.ToString());
    }

    /// <summary>The first confirmation arrives after the page has failed to find it.</summary>
    private static async Task ConfirmAgainWithOldRecordsAsync(Club club, Visit maria)
    {
        await maria.ReviewPaymentAsync("bob", "6", "old records");
        IRoute first = await ConfirmAndHoldAsync(maria);
        await club.StopBankAsync();
        await maria.SeeAsync("Offline.");
        await first.AbortAsync();
        await maria.SeeAsync("which may be out of date. Confirming again cannot carry it out twice.");

        IRoute second = await ConfirmAndHoldAsync(maria);
        await club.StartBankAsync();
        (await maria.Page.APIRequest.FetchAsync(first.Request)).Ok.Should().BeTrue();
        await second.ContinueAsync();
        await maria.OnAsync("Paid");
    }

    private static async Task<IPage> DuplicateReviewAsync(Visit visit)
    {
        IPage tab = await visit.Page.Context.NewPageAsync();
        await tab.GotoAsync(visit.Page.Url);
        await tab.GetByText("Nothing happens until you confirm.").WaitForAsync();
        return tab;
    }

    /// <returns>The request, which has not reached the client.</returns>
    private static async Task<IRoute> ConfirmAndHoldAsync(Visit visit)
    {
        TaskCompletionSource<IRoute> held = new();
        await visit.OnAsync("Review this");
        await visit.Page.RouteAsync("**/transfers", held.SetResult, new() { Times = 1 });
        await visit.ConfirmAsync("Sending");
        return await held.Task;
    }

    private static async Task ConfirmAndLoseAsync(Visit visit, bool isDelivered)
    {
        await visit.OnAsync("Review this");
        await visit.Page.RouteAsync("**/transfers*", async route =>
        {
            if (isDelivered && route.Request.Method == "POST")
            {
                await route.FetchAsync(new() { Headers = route.Request.Headers.Where(each => each.Key != "prefer") });
            }

            await route.AbortAsync();
        });
        await visit.ConfirmAsync("Checking what happened");
    }
}
