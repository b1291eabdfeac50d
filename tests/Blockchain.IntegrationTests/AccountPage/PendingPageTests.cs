using Blockchain.IntegrationTests.Support;
using Blockchain.WebTests.Support;
using Microsoft.Playwright;

namespace Blockchain.IntegrationTests.AccountPage;

/// <summary>A pending payment is paid once, canceled by its owner, or shown to them.</summary>
[Collection(BrowserTests.Name)]
public sealed class PendingPageTests(Chromium browser)
{
    [BrowserFact]
    public async Task A_payment_is_held_with_its_twin_after_another_device_has_paid()
    {
        await using Club club = await Club.StartAsync();
        await using Visit maria = await Visit.AsAsync(browser, club, "maria");
        using TempFolder other = new();
        await RunAsync(maria.Home, "backup", "--name", "maria", other.Sub("key"));
        await using (ProcessRunner blocker = await BlockAsync(club))
        {
            await PayBlockedAsync(maria, "25", "dues");
            await maria.SeeAsync("is sent the next time you open this account here");
            await PayBlockedAsync(maria, "2", "seeds");
            await PayBlockedAsync(maria, "3", "soil");
            await maria.Page.EvaluateAsync("localStorage.removeItem(`draft:${location.hash.split('/')[2]}`)");
            await maria.SendAsync("POST /page/close");
        }

        await RunAsync(other, "restore", "--name", "maria", other.Sub("key"));
        await RunAsync(other, "client", "--name", "maria", "-c", "t club 25 elsewhere");
        await maria.SendAsync("POST /page/open", """{"name":"maria"}""");

        await ReviewHeldAsync(maria, "dues");
        await maria.SeeAsync("You already sent this amount to this account on");
        await maria.CheckOnPhoneAsync("held-twin");
        await maria.PressAsync("Cancel it");
        await maria.SeeAsync("It was canceled.");
        await maria.GoAsync("Overview", "María García");
        await maria.SeeAsync("It is sent only if you send it.");
        await maria.CheckOnPhoneAsync("held");

        await ReviewHeldAsync(maria, "seeds");
        await LoseNextReplyAsync(maria, "**/page/held/*", () => maria.PressAsync("Send it"));
        await maria.OnAsync("Paid");
        await ReviewHeldAsync(maria, "soil");
        await maria.PressAsync("Send it");
        await maria.OnAsync("Paid");

        (await club.MemosOfAsync("maria")).Should().Equal("elsewhere", "seeds", "soil");
        maria.ExpectNoErrors();
    }

    [BrowserFact]
    public async Task A_stopped_account_shows_its_payments_and_only_a_cancellation_is_called_one()
    {
        await using Club club = await Club.StartAsync();
        await using Visit maria = await Visit.AsAsync(browser, club, "maria");
        await using (ProcessRunner blocker = await BlockAsync(club))
        {
            await PayBlockedAsync(maria, "25", "dues");
            await PayBlockedAsync(maria, "2", "seeds");
            await club.RunAsync("admin", "suspend", "maria");
            await maria.OnAsync("Your account is suspended");
        }

        await maria.PressAsync("Show my history");
        await maria.SeeAsync("Opening balance");
        await maria.CheckOnPhoneAsync("suspended");
        string statement = await maria.DownloadAsync("Download a statement", maria.Home);
        (await File.ReadAllTextAsync(statement)).Should().Contain("42.50");
        await maria.Page.Locator("li", new() { HasText = "dues" }).GetByText("Cancel").ClickAsync();
        await maria.SeeAsync("Canceled. It will not be sent from here.");

        File.Delete(maria.Home.Sub("clients", "maria", "intents.log"));
        await club.RunAsync("admin", "resume", "maria");
        await maria.PressAsync("Try again");
        await maria.SeeAsync("it will not be paid");
        await maria.GoAsync("Overview", "María García");
        await maria.SeeAsync("Your payment of 2.00 to club");
        (await maria.Page.InnerTextAsync("main")).Should().Contain("seeds").And.NotContain("25.00");
        await maria.CheckOnPhoneAsync("lost");

        await maria.ReviewPaymentAsync("garden", "2", "seeds");
        await maria.ConfirmAsync("Paid");
        await maria.GoAsync("Overview", "María García");
        await maria.SeeAsync("40.50");
        (await maria.Page.InnerTextAsync("main")).Should().NotContain("is missing");
        (await club.MemosOfAsync("maria")).Should().Equal("seeds");
        maria.ExpectNoErrors();
    }

    [BrowserFact]
    public async Task A_held_list_is_canceled_at_once_and_is_named_until_it_has_run_again()
    {
        await using Club club = await Club.StartAsync();
        await using Visit maria = await Visit.AsAsync(browser, club, "maria");
        using TempFolder other = new();
        await RunAsync(maria.Home, "backup", "--name", "maria", other.Sub("key"));
        await File.WriteAllLinesAsync(other.Sub("may.csv"), ["to,amount,key,memo", "bob,1,a,first", "cy,2,b,second"]);
        await using (ProcessRunner blocker = await BlockAsync(club))
        {
            await CheckListAsync();
            await maria.PressAsync("Pay 3.00");
            await maria.GoAsync("Overview", "María García");
            await maria.SeeAsync("second");
            await maria.SendAsync("POST /page/close");
        }

        await RunAsync(other, "restore", "--name", "maria", other.Sub("key"));
        await RunAsync(other, "client", "--name", "maria", "-c", "t club 5 elsewhere");
        await maria.SendAsync("POST /page/open", """{"name":"maria"}""");
        await maria.SeeAsync("It is sent only if you send it.");
        await CheckListAsync();
        await maria.SeeAsync("Overview holds 2 rows of this list");
        await maria.GoAsync("Overview", "María García");
        await maria.PressAsync("Cancel all");
        await maria.PressAsync("Cancel 2 payments");
        await maria.SeeAsync("are neither paid nor pending here");
        await maria.CheckOnPhoneAsync("lost-list");
        await CheckListAsync();
        await maria.PressAsync("Pay 3.00");
        await maria.SeeAsync("2 rows: 2 paid.");
        await maria.GoAsync("Overview", "María García");

        (await maria.Page.InnerTextAsync("main")).Should().NotContain("may.csv");
        (await club.MemosOfAsync("maria")).Should().Equal("elsewhere", "first", "second");
        maria.ExpectNoErrors();

        async Task CheckListAsync()
        {
            await maria.GoAsync("Lists", "Lists");
            await maria.Page.GetByLabel("What do you want to do?").SelectOptionAsync("pay");
            await maria.Page.GetByLabel("CSV file").SetInputFilesAsync(other.Sub("may.csv"));
            await maria.PressAsync("Check the list");
        }
    }

    [BrowserFact]
    public async Task A_withdrawal_is_made_once_after_a_lost_reply_and_a_reload()
    {
        await using Club club = await Club.StartAsync();
        await using Visit maria = await Visit.AsAsync(browser, club, "maria");

        await ReviewWithdrawalAsync();
        await maria.SeeAsync("cannot be refunded");
        await maria.CheckOnPhoneAsync("withdraw-review");
        await LoseNextReplyAsync(maria, "**/withdrawals", () => maria.PressAsync("Confirm"));
        await maria.SeeAsync("This was already withdrawn.");

        await ReviewWithdrawalAsync();
        await maria.SeeAsync("You already withdrew this amount on");
        await maria.PressAsync("Change");
        await maria.OnAsync("Withdraw");
        await Assertions.Expect(maria.Page.GetByLabel("Amount")).ToHaveValueAsync("7.50");
        await maria.CheckOnPhoneAsync("withdraw");
        (await club.MemosOfAsync("maria")).Should().Equal("rent");
        maria.ExpectNoErrors();

        async Task ReviewWithdrawalAsync()
        {
            await maria.GoAsync("Withdraw", "Withdraw");
            await maria.TypeAsync("Amount", "7,5");
            await maria.TypeAsync("Memo", "rent");
            await maria.PressAsync("Review");
            await maria.OnAsync("Review this withdrawal");
        }
    }

    [BrowserFact]
    public async Task A_held_split_that_was_repeated_elsewhere_is_canceled_and_dropped()
    {
        await using Club club = await Club.StartAsync();
        await using Visit maria = await Visit.AsAsync(browser, club, "maria");
        await HoldSplitAsync(club, maria, "collect bob 5 Pizza --key b", "collect cy 5 Pizza --key c");

        await maria.PressAsync("Cancel all");
        await maria.PressAsync("Cancel 2 payments");
        await maria.PressAsync("See what happened");
        await maria.SeeAsync("you already asked 2 of these members");
        (await maria.Page.InnerTextAsync("main")).Should().NotContain("twice", "confirming would ask them twice");
        await maria.PressAsync("Drop it");
        await maria.OnAsync("María García");

        await ExpectOneSplitAsync(maria);
    }

    [BrowserFact]
    public async Task A_held_split_that_was_not_repeated_is_sent()
    {
        await using Club club = await Club.StartAsync();
        await using Visit maria = await Visit.AsAsync(browser, club, "maria");
        await HoldSplitAsync(club, maria, "t club 1 elsewhere");

        foreach (string payer in (string[])["bob", "cy"])
        {
            await ReviewHeldAsync(maria, payer);
            await maria.PressAsync("Send it");
            await maria.SeeAsync($"{payer} has been asked to pay this.");
        }

        await maria.CheckOnPhoneAsync("held-share-sent");
        await maria.GoAsync("Overview", "María García");
        await maria.PressAsync("See the result");
        await maria.SeeAsync("There is nobody left to ask.");
        await ExpectOneSplitAsync(maria);
    }

    /// <summary>Strands a split of 15.00 among three, runs commands on another device, and reads the advice.</summary>
    private static async Task HoldSplitAsync(Club club, Visit maria, params string[] elsewhere)
    {
        using TempFolder other = new();
        await RunAsync(maria.Home, "backup", "--name", "maria", other.Sub("key"));
        await using (ProcessRunner blocker = await BlockAsync(club))
        {
            await maria.PressAsync("Split a bill");
            await maria.TypeAsync("What is it for?", "Pizza");
            await maria.TypeAsync("Amount", "15");
            await maria.Page.GetByRole(AriaRole.Checkbox, new() { Name = "Bob Stone" }).CheckAsync();
            await maria.Page.GetByRole(AriaRole.Checkbox, new() { Name = "Cy Young" }).CheckAsync();
            await maria.PressAsync("Review");
            await maria.PressAsync("Confirm");
            await maria.GoAsync("Overview", "María García");
            await maria.SeeAsync("Cy Young");
            await maria.SendAsync("POST /page/close");
        }

        await RunAsync(other, "restore", "--name", "maria", other.Sub("key"));
        foreach (string command in elsewhere)
        {
            RunResult result = await ProcessRunner.RunAsync(other, "client", "--name", "maria", "-c", command);
            result.Output.Should().Contain("   block ", result.ToString());
        }

        await maria.SendAsync("POST /page/open", """{"name":"maria"}""");
        await maria.SeeAsync("It is sent only if you send it.");
        await maria.SeeAsync("Asking Bob Stone");
        await maria.PressAsync("See what happened");
        await maria.SeeAsync("cancel the held ones and drop this split. Otherwise, send them.");
        await maria.CheckOnPhoneAsync("held-split");
        await maria.GoAsync("Overview", "María García");
    }

    private static async Task ExpectOneSplitAsync(Visit maria)
    {
        await maria.GoAsync("Overview", "María García");
        await maria.SeeAsync("You are owed 10.00");
        await Assertions.Expect(maria.Page.Locator(".note-bad")).ToHaveCountAsync(0);
        (await maria.Page.InnerTextAsync("main")).Should().NotContainAny("Held for review", "Pending");
        maria.ExpectNoErrors();
    }

    private static async Task RunAsync(TempFolder home, params string[] arguments)
    {
        RunResult result = await ProcessRunner.RunAsync(home, arguments);
        result.ExitCode.Should().Be(0, result.ToString());
    }

    private static async Task<ProcessRunner> BlockAsync(Club club)
    {
        ProcessRunner slow = ProcessRunner.Start(
            club.Office, "client", "--manage", club.InvitationOf("club"), "--delay", "60s", "--stay", "--json");
        await slow.WaitForOutputAsync("\"members\":[1]");
        return slow;
    }

    private static async Task PayBlockedAsync(Visit visit, string amount, string memo)
    {
        await visit.ReviewPaymentAsync("garden", amount, memo);
        await visit.ConfirmAsync("Waiting");
    }

    private static async Task ReviewHeldAsync(Visit visit, string memo)
    {
        await visit.Page.EvaluateAsync("location.hash = '#/'");
        await visit.Page.Locator("li", new() { HasText = memo }).GetByText("Send", new() { Exact = true }).ClickAsync();
        await visit.Page.GetByRole(AriaRole.Button, new() { Name = "Send it" }).WaitForAsync();
    }

    /// <summary>The request arrives, its reply does not, and the member reloads.</summary>
    private static async Task LoseNextReplyAsync(Visit visit, string url, Func<Task> press)
    {
        TaskCompletionSource<IRoute> sent = new();
        await visit.Page.RouteAsync(url, sent.SetResult, new() { Times = 1 });
        await press();
        IRoute route = await sent.Task;
        await route.FetchAsync(new() { Headers = route.Request.Headers.Where(each => each.Key != "prefer") });
        await route.AbortAsync();
        await visit.Page.ReloadAsync();
    }
}
