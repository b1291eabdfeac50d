using System.Collections.Concurrent;
using Blockchain.WebTests.Support;
using Microsoft.Playwright;

namespace Blockchain.IntegrationTests.AccountPage;

/// <summary>What a member does on the account page, from an empty folder on.</summary>
[Collection(BrowserTests.Name)]
public sealed class MemberJourneyTests(Chromium browser)
{
    private const string Markup = "<img src=x onerror=alert(1)> & <b>seeds</b>";

    [BrowserFact]
    public async Task A_member_claims_pays_receives_refunds_and_recovers_a_lost_key()
    {
        await using Club club = await Club.StartAsync();
        await using Visit maria = await Visit.StartAsync(browser, await WithoutKeyAsync(club));
        ConcurrentQueue<string> hosts = [];
        maria.Page.Request += (_, request) => hosts.Enqueue(new Uri(request.Url.Replace("blob:", "")).Authority);

        string backup = await ClaimAsync(club, maria);
        await PayAsync(club, maria);
        await ReceiveAndRefundAsync(club, maria);
        await RestoreAsync(club, maria, backup);
        await RecoverAsync(club, maria);
        await maria.GoAsync("Settings", "Settings");
        await maria.PressAsync("Use another account");
        await maria.Page.GetByLabel("Backup file").SetInputFilesAsync(backup);
        await maria.PressAsync("Restore");
        await maria.SeeAsync("The key in this backup has been replaced since.");
        await maria.PressAsync("Open maria");
        await maria.SeeAsync("51.40");

        (await club.MemosOfAsync("maria")).Should().Equal(Markup, "Tomatoes, très bon", "Too much", "New key");
        hosts.Distinct().Should().Equal(maria.Url.Authority);
        maria.ExpectNoErrors();
    }

    [BrowserFact]
    public async Task A_newcomer_opens_an_account_and_sets_its_name_guardians_and_an_allowance()
    {
        await using Club club = await Club.StartAsync();
        await using Visit dana = await Visit.StartAsync(browser);
        await dana.TypeAsync("Invitation", await club.RunAsync("invite"));
        await dana.PressAsync("Continue");
        await dana.TypeAsync("Choose an account name", "Bob");
        await dana.PressAsync("Open my account");
        await dana.SeeAsync("The name Bob is taken.");
        await dana.TypeAsync("Choose an account name", " dana ");
        await dana.PressAsync("Open my account");
        await dana.OnAsync("Your account is ready");

        await dana.GoAsync("Settings", "Settings");
        await dana.CheckAsync("settings");
        await dana.TypeAsync("Display name", "Dana <i>O'Neil</i>");
        await dana.PressAsync("Review");
        await dana.ConfirmAsync("Done");

        await dana.GoAsync("Guardians", "Guardians");
        await dana.PressAsync("Choose guardians");
        await dana.ChooseAsync("garcia");
        await dana.ChooseAsync(Club.LongName);
        await dana.TypeAsync("Search by name", "a");
        await dana.CheckAsync("guardians");
        await dana.PressAsync("Review");
        await dana.SeeAsync("the treasurer can act as it");
        await dana.CheckAsync("review-guardians");
        await dana.ConfirmAsync("Done");

        await dana.GoAsync("Allowances", "Allowances");
        await dana.ChooseAsync("garden");
        await dana.TypeAsync("Up to", "120");
        await dana.PressAsync("Review");
        await dana.ConfirmAsync("Done");
        await club.RunAsync("admin", "deposit", "dana", "10");
        await club.ActAsAsync("club", "collect dana 3");
        await dana.GoAsync("Overview", "Dana <i>O'Neil</i>");
        await dana.SeeAsync("Collected by");
        await dana.GoAsync("Allowances", "Allowances");
        await dana.SeeAsync("117.00 left, 3.00 collected");
        await dana.CheckAsync("allowances");
        await dana.PressAsync("Stop");
        await dana.ConfirmAsync("Done");

        (await club.ActAsAsync("club", "mandate dana")).Should()
            .Contain("Dana <i>O'Neil</i>").And.Contain(Club.LongName).And.NotContain("117.00");
        await dana.GoAsync("Settings", "Settings");
        await dana.PressAsync("Quit the program");
        (await dana.Process.WaitForExitAsync()).ExitCode.Should().Be(0);
        dana.ExpectNoErrors();
    }

    [BrowserFact]
    public async Task A_screen_that_cannot_go_on_says_why()
    {
        await using Club club = await Club.StartAsync();
        await using Visit maria = await Visit.AsAsync(browser, club, "maria");

        await maria.ReviewPaymentAsync("young", "1", "too late");
        await maria.OnAsync("Review this");
        await club.RunAsync("admin", "close", "cy");
        await maria.ConfirmAsync("Not paid");
        await maria.SeeAsync("The account is closed. No money has moved.");
        await maria.CheckAsync("not-paid");

        await maria.ReviewPaymentAsync("bob", "1", "refused");
        await maria.OnAsync("Review this");
        string problem =
            """{"type": "urn:blockchain:problem:refused", "detail": "the key was used for another payment."}""";
        await maria.Page.RouteAsync("**/transfers", call => call.FulfillAsync(new() { Status = 422, Body = problem }));
        await maria.ConfirmAsync("This payment cannot be made");
        await maria.SeeAsync("The key was used for another payment.");
        await maria.CheckAsync("refused");

        await maria.Page.GotoAsync(new Uri(maria.Url, "/#/review/web-0").ToString());
        await maria.OnAsync("This review is no longer available");
        await maria.CheckAsync("no-review");
        await maria.Page.GotoAsync(new Uri(maria.Url, "/#/entry/9999").ToString());
        await maria.SeeAsync("Your account has no such entry.");
        await maria.CheckAsync("no-entry");

        // The state of a client that has no blocks yet is too brief to catch.
        string starting = """
            {"running": {"name": "maria", "account": null, "verified": 4096, "total": 10000, "isBankReachable": true}}
            """;
        await maria.Page.RouteAsync("**/page/state", route => route.FulfillAsync(new() { Body = starting }));
        await maria.OnAsync("Opening your account");
        await maria.SeeAsync("4,096 of 10,000");
        await maria.CheckAsync("opening");
        starting = starting.Replace("\"verified\"", "\"verified\": 0, \"downloaded\"");
        await maria.SeeAsync("Records downloaded: 4,096 of 10,000");

        (await club.MemosOfAsync("maria")).Should().BeEmpty();
        maria.ExpectNoErrors();
    }

    /// <summary>The options that ask for maria's account by name, on a machine that lacks its key.</summary>
    private static async Task<string[]> WithoutKeyAsync(Club club) =>
        ["--name", "maria", "--bank", (await club.RunAsync("invite")).Split('"')[1]];

    private static async Task StartOverWithoutKeyAsync(Visit maria)
    {
        await maria.OnAsync("The key of this account is not");
        await maria.SeeAsync("paste your invitation again, restore a backup, or recover the account");
        await maria.PressAsync("Start over");
    }

    private static async Task<string> ClaimAsync(Club club, Visit maria)
    {
        await StartOverWithoutKeyAsync(maria);
        await maria.TypeAsync("Invitation", club.InvitationOf("maria")[..^12]);
        await maria.PressAsync("Continue");
        await maria.SeeAsync("The invitation is incomplete.");
        await maria.CheckAsync("welcome");
        await maria.TypeAsync("Invitation", $"Hello Maria,\n{club.InvitationOf("maria").Insert(76, "\n")}\nSee you");
        await maria.PressAsync("Continue");
        await maria.SeeAsync("may collect up to 300.00");
        await maria.CheckAsync("terms");
        Directory.Exists(maria.Home.Sub("clients", "maria")).Should().BeFalse("nothing is claimed without consent");

        await maria.PressAsync("Accept and claim it");
        await maria.OnAsync("Your account is ready");
        string backup = await maria.DownloadAsync("Save a backup", club.Office);
        await maria.CheckAsync("start");
        (await maria.Page.InnerTextAsync("main")).Should().NotContain("The account changed");
        await maria.PressAsync("I have it in a safe place");
        await maria.SeeAsync("Your key is backed up.");
        await maria.PressAsync("Go to my account");
        await maria.SeeAsync("142.50");
        (await maria.Page.InnerTextAsync("main")).Should().NotContain("Save a backup");
        return backup;
    }

    private static async Task PayAsync(Club club, Visit maria)
    {
        await maria.GoAsync("Pay", "Pay");
        await maria.ChooseAsync("a");
        await maria.TypeAsync("Amount", "1.234");
        await maria.PressAsync("Review");
        await maria.Page.Locator("form [role=alert] .note").WaitForAsync();
        await maria.CheckAsync("pay");
        await maria.GoAsync("Overview", "María García");
        await club.ActAsAsync("cy", "display-name bob stone");
        await maria.ReviewPaymentAsync("bob", "143", "");
        await maria.SeeAsync("goes by the same name");
        await maria.SeeAsync("There is not enough money");
        await Assertions.Expect(maria.Page.GetByText("Confirm")).ToHaveCountAsync(0);

        await maria.ReviewPaymentAsync(Club.LongName, "0.1", Markup);
        await maria.SeeAsync("0.10");
        await maria.CheckAsync("review");
        await maria.ConfirmAsync("Paid");
        await maria.CheckAsync("paid");
        await maria.PressAsync("Details and receipt");
        await maria.OnAsync("To Maximiliane");
        await maria.SeeAsync(Markup);
        await Assertions.Expect(maria.Page.Locator("main img")).ToHaveCountAsync(0);
        (await club.RunAsync("verify", await maria.DownloadAsync("Download receipt", club.Office))).Should()
            .Contain("good").And.Contain("0.10");
    }

    private static async Task ReceiveAndRefundAsync(Club club, Visit maria)
    {
        await maria.GoAsync("Overview", "María García");
        await maria.SeeAsync(Markup);
        await club.ActAsAsync("bob", "t maria 12.30 \"Tomatoes, très bon\"");
        await maria.SeeAsync("+12.30");
        await maria.SeeAsync("54.70");
        await maria.CheckAsync("overview");
        await maria.TypeAsync("Search", "TRES stone");
        await maria.SeeAsync("1 match.");

        await maria.PressAsync("Tomatoes");
        await maria.TypeAsync("Amount", "2,30");
        await maria.TypeAsync("Memo", "Too much");
        await maria.CheckAsync("entry");
        await maria.PressAsync("Review");
        await maria.ConfirmAsync("Paid");

        await maria.GoAsync("Overview", "María García");
        await maria.SeeAsync("52.40");
        await maria.PressAsync("Download a statement");
        await maria.OnAsync("Download a statement");
        await maria.CheckAsync("statement");
        (await File.ReadAllTextAsync(await maria.DownloadAsync("Download", club.Office))).Should()
            .Contain("très bon").And.Contain("52.40");
    }

    private static async Task RestoreAsync(Club club, Visit maria, string backup)
    {
        await maria.KillClientAsync();
        Directory.Delete(maria.Home.Sub("clients"), recursive: true);
        await maria.StartClientAsync(await WithoutKeyAsync(club));
        await maria.Page.GotoAsync(maria.Url.ToString());
        await StartOverWithoutKeyAsync(maria);
        await StartRecoveryAsync(club, maria);
        await maria.PressAsync("Start over");
        await maria.Page.GetByLabel("Backup file").SetInputFilesAsync(backup);
        await maria.PressAsync("Restore");
        await maria.SeeAsync("52.40");

        await maria.KillClientAsync();
        await File.WriteAllTextAsync(maria.Home.Sub("clients", "maria", "identity.json"), "{\"na");
        await maria.StartClientAsync();
        await maria.Page.GotoAsync(maria.Url.ToString());
        await maria.OnAsync("Your account could not be opened");
        await maria.PressAsync("Start over");
        await maria.Page.GetByLabel("Backup file").SetInputFilesAsync(backup);
        await maria.PressAsync("Restore");
        await maria.SeeAsync("52.40");
    }

    private static async Task StartRecoveryAsync(Club club, Visit maria)
    {
        await maria.TypeAsync("Invitation", await club.RunAsync("invite"));
        await maria.PressAsync("Continue");
        await maria.TypeAsync("Your account name", "Maria");
        await maria.CheckAsync("new-or-lost");
        await maria.PressAsync("Recover my account");
        await maria.SeeAsync("0 of 2 have approved");
    }

    private async Task RecoverAsync(Club club, Visit maria)
    {
        await maria.KillClientAsync();
        File.Delete(maria.Home.Sub("clients", "maria", "key.pem"));
        await maria.StartClientAsync();
        await maria.Page.GotoAsync(maria.Url.ToString());
        await maria.SeeAsync("key.pem is missing");
        await maria.CheckAsync("stopped");
        await maria.PressAsync("Start over");
        await StartRecoveryAsync(club, maria);
        string request = await maria.Page.GetByLabel("Recovery request").InputValueAsync();
        string code = await maria.Page.InnerTextAsync(".code");

        await using Visit bob = await Visit.AsAsync(browser, club, "bob");
        await bob.GoAsync("Guardians", "Guardians");
        await bob.PressAsync("María García");
        await bob.TypeAsync("Recovery request", $"Hi Bob,\n{request.Insert(70, "\n")}\nbe quick");
        await bob.CheckAsync("ward");
        await bob.PressAsync("Review");
        await bob.SeeAsync(code);
        await bob.ConfirmAsync("Done");

        await maria.KillClientAsync();
        await maria.StartClientAsync();
        await maria.Page.GotoAsync("about:blank");
        await maria.Page.GotoAsync(maria.Url.ToString());
        await maria.SeeAsync("1 of 2 have approved: bob.");
        await maria.CheckAsync("recovery");
        await club.ActAsAsync("club", request);
        await maria.SeeAsync("Save a backup");
        await maria.ReviewPaymentAsync("garden", "1", "New key");
        await maria.ConfirmAsync("Paid");
        Directory.GetFiles(maria.Home.Sub("replaced"), "chain.log", SearchOption.AllDirectories).Should().HaveCount(3);
    }
}
