using System.Net;
using System.Text.Json.Nodes;
using Blockchain.IntegrationTests.Support;
using Blockchain.WebTests.Support;
using Microsoft.Playwright;

namespace Blockchain.IntegrationTests.AccountPage;

/// <summary>What was meant for one account is never carried out by another.</summary>
[Collection(BrowserTests.Name)]
public sealed class AccountSwitchTests(Chromium browser)
{
    private const string Payment = """{"to": "cy", "amount": "1.00", "memo": "meant for bob"}""";
    private const string Refused = "The account that this was meant for is not open, so nothing was done.";

    [BrowserFact]
    public async Task Every_route_of_an_account_refuses_a_request_for_another_account_or_ledger()
    {
        await using Club club = await Club.StartAsync();
        await using Visit visit = await Visit.AsAsync(browser, club, "bob");
        JsonNode running = await visit.RunningAsync();
        (string ledger, string id) = ($"{running["account"]!["ledger"]}", new string('0', 32));
        string[] requests =
        [
            "POST /transfers", "POST /batches", "POST /withdrawals", "POST /refunds", "POST /allowances",
            "POST /guardians", "POST /display-name", "POST /approvals/key", "POST /approvals/correction",
            "POST /collections", "POST /collections/list", $"DELETE /transfers/{id}", $"GET /transfers/{id}",
            "GET /transfers?key=a", "GET /transfers/stream", "GET /balance", "GET /history", "GET /statement",
            "GET /mandate", "GET /page/parties", "GET /page/entries", $"GET /page/receipts/{id}",
            "POST /page/lists?collect=false&allowSimilar=false&reviewed=1", "POST /page/backup", "POST /page/backed-up",
            $"POST /page/new-key?publicKey={running["publicKey"]}",
        ];

        foreach (string account in (string[])[$"{ledger}/maria", $"{new string('0', 64)}/bob", "bob"])
        {
            foreach (string request in requests)
            {
                (HttpStatusCode status, string body) = await visit.SendAsync(request, Payment, account);
                status.Should().Be(HttpStatusCode.PreconditionFailed, $"{request} names {account}");
                body.Should().Contain("other-account");
            }
        }

        (await club.MemosOfAsync("bob")).Should().BeEmpty();
        (await visit.SendAsync("POST /transfers?key=a", Payment, $"{ledger}/bob")).Status
            .Should().Be(HttpStatusCode.OK);
        (await visit.SendAsync("POST /transfers?key=b", Payment)).Status.Should().Be(HttpStatusCode.OK);
        (await club.MemosOfAsync("bob")).Should().HaveCount(2);
    }

    [BrowserFact]
    public async Task Tabs_that_have_not_noticed_a_switch_do_nothing_as_the_new_account()
    {
        await using Club club = await Club.StartAsync();
        await using Visit maria = await Visit.AsAsync(browser, club, "maria");
        (await ProcessRunner.RunAsync(maria.Home, "client", "--claim", club.InvitationOf("bob"), "--yes", "-c", "b"))
            .ExitCode.Should().Be(0);
        await maria.ReviewPaymentAsync("young", "4", "reviewed as maria");
        await maria.OnAsync("Review this");
        (IPage list, IPage backup, IPage key) = (await TabAsync("lists"), await TabAsync("settings"),
            await TabAsync("new-key"));
        await list.GetByLabel("What do you want to do?").SelectOptionAsync("pay");
        await list.GetByLabel("CSV file").SetInputFilesAsync(
            new FilePayload { Name = "a.csv", MimeType = "text/csv", Buffer = "to,amount,key\ncy,2,a\n"u8.ToArray() });
        await list.GetByText("Check the list").ClickAsync();
        await list.GetByText("Pay 2.00").WaitForAsync();

        // The tabs keep the state that they have, as they do between two polls.
        string stale = (await maria.SendAsync("GET /page/state")).Body;
        await maria.Page.Context.RouteAsync("**/page/state", route => route.FulfillAsync(new() { Body = stale }));
        await OpenAsync("bob");
        await maria.ConfirmAsync("Checking what happened");
        await PressAsync(list, "Pay 2.00", Refused);
        await PressAsync(backup, "Save a backup", Refused);
        await PressAsync(key, "Confirm", Refused);

        await Task.WhenAll(list.CloseAsync(), backup.CloseAsync(), key.CloseAsync());
        await maria.Page.Context.UnrouteAllAsync();
        await maria.OnAsync("Another account is open");
        await maria.CheckAsync("other-account");
        (await club.MemosOfAsync("cy")).Should().BeEmpty();
        await maria.PressAsync("Continue as bob");
        await maria.OnAsync("Bob Stone");
        (await maria.Page.InnerTextAsync("main")).Should().NotContain("went through", "the draft is maria's");

        await maria.GoAsync("Settings", "Settings");
        await maria.PressAsync("Use another account");
        await maria.PressAsync("Open maria");
        await maria.PressAsync("See what happened");
        await maria.SeeAsync("Your earlier confirmation did not go through.");
        await maria.ConfirmAsync("Paid");
        (await club.MemosOfAsync("maria")).Should().Equal("reviewed as maria");
        (await club.MemosOfAsync("bob")).Should().BeEmpty();
        maria.ExpectNoErrors();

        async Task<IPage> TabAsync(string screen)
        {
            IPage tab = await maria.Page.Context.NewPageAsync();
            await tab.GotoAsync(new Uri(maria.Url, $"/#/{screen}").ToString());
            await tab.Locator("main:not([inert]) h1").WaitForAsync();
            return tab;
        }

        async Task OpenAsync(string name)
        {
            (await maria.SendAsync("POST /page/open", $$"""{"name": "{{name}}"}""")).Status.Should()
                .Be(HttpStatusCode.OK);
            (await maria.SendAsync("GET /balance")).Body.Should().Contain(name);
        }
    }

    private static async Task PressAsync(IPage tab, string button, string answer)
    {
        await tab.GetByRole(AriaRole.Button, new() { Name = button }).ClickAsync();
        await tab.GetByText(answer).WaitForAsync();
    }
}
