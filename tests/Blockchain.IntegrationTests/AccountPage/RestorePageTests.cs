using System.Net;
using Blockchain.WebTests.Support;

namespace Blockchain.IntegrationTests.AccountPage;

/// <summary>The account page during a restore, and after a fork.</summary>
[Collection(BrowserTests.Name)]
public sealed class RestorePageTests(Chromium browser)
{
    [BrowserFact]
    public async Task Members_see_the_restore_and_the_alarm_and_one_whose_claim_was_lost_rejoins()
    {
        await using Club club = await Club.StartAsync();
        await using Visit bob = await Visit.AsAsync(browser, club, "bob");
        await bob.SendAsync("POST /page/close");
        await club.ActAsAsync("club", "t cy 1");
        await club.RunAsync("backup", club.Office.Sub("backup"));
        await using Visit maria = await Visit.AsAsync(browser, club, "maria");
        await LoseTheBankAsync(club, maria);

        await OpenAsync(bob, "bob");
        await ExpectOutageAsync(bob, "The bank is being restored.", "bank-restoring");
        await club.RunAsync("admin", "release", "--yes");
        await club.RunAsync("admin", "deposit", "maria", "10", "--key", "first");
        await bob.SeeAsync("Up to date.");
        await OpenAsync(maria, "maria");
        await maria.PressAsync("Compare and rejoin");
        await maria.SeeAsync("must first decide");
        await maria.CheckAsync("forked");
        await ExpectOutageAsync(bob, "ALARM: the bank has stopped.", "bank-alarm");
        await club.RunAsync("admin", "resolve", "--yes");
        await RejoinAsync(club, maria);

        await maria.SeeAsync("Held for review");
        await maria.SeeAsync("Cancel it, and enter it again");
        await maria.CheckAsync("held");
        await maria.PressAsync("Cancel");
        await maria.SeeAsync("It was canceled.");
        await maria.ReviewPaymentAsync("bob", "1", "afterward");
        await maria.ConfirmAsync("Paid");
        await bob.SeeAsync("Up to date.");
        (await club.MemosOfAsync("bob")).Should().Equal("afterward");
        maria.ExpectNoErrors();
    }

    [BrowserFact]
    public async Task An_unknown_name_opens_no_account()
    {
        await using Club club = await Club.StartAsync();
        await using Visit maria = await Visit.StartAsync(
            browser, "--claim", club.InvitationOf("maria"), "--yes", "--bank", club.Address);

        (await maria.SendAsync("POST /page/open", """{"name":"mario"}""")).Body.Should().Contain("no account named");

        Directory.GetDirectories(maria.Home.Sub("clients")).Select(Path.GetFileName).Should().Equal("maria");
    }

    [BrowserFact]
    public async Task A_refused_backup_leaves_the_account_running()
    {
        await using Club club = await Club.StartAsync();
        await using Visit maria = await Visit.AsAsync(browser, club, "maria");

        (await maria.SendAsync("POST /page/restore", "not a backup")).Status.Should().NotBe(HttpStatusCode.OK);

        (await maria.SendAsync("GET /balance")).Body.Should().Contain("42.50");
    }

    private static async Task LoseTheBankAsync(Club club, Visit maria)
    {
        await maria.ReviewPaymentAsync("bob", "3", "<b>seeds</b>");
        await maria.ConfirmAsync("Paid");
        await maria.SendAsync("POST /page/close");
        await club.StopBankAsync();
        using (Client.Files.ClientFolder folder = Client.Files.ClientFolder.Open(maria.Home.Path, "maria", null))
        {
            long now = DateTimeOffset.UtcNow.ToUnixTimeMilliseconds();
            folder.Intents.Accept(new(new(1), folder.Identity.Id, 3, new(2_00), "still pending", now));
            folder.Intents.Flush(durably: true);
        }

        Directory.Delete(club.Office.Sub("bank"), recursive: true);
        await club.RunAsync("restore", club.Office.Sub("backup"));
        await club.StartBankAsync();
    }

    private static async Task RejoinAsync(Club club, Visit maria)
    {
        await maria.PressAsync("Compare and rejoin");
        await maria.OnAsync("The bank does not know your key");
        await maria.CheckAsync("rejoin-invitation");
        await maria.TypeAsync("Invitation", await club.RunAsync("invite"));
        await maria.PressAsync("Compare");
        await maria.SeeAsync("A dishonest bank");
        await maria.SeeAsync("<b>seeds</b>");
        await maria.CheckAsync("rejoin");
        await club.RunAsync("admin", "deposit", "maria", "5", "--key", "second");
        await ConfirmAsync();
        await maria.SeeAsync("have changed since you looked");
        await maria.SeeAsync("57.50");
        await ConfirmAsync();

        async Task ConfirmAsync()
        {
            await maria.Page.GetByLabel("I have checked").CheckAsync();
            await maria.PressAsync("Use the bank's records");
        }
    }

    private static async Task OpenAsync(Visit visit, string name) =>
        (await visit.SendAsync("POST /page/open", $$"""{"name":"{{name}}"}""")).Status.Should().Be(HttpStatusCode.OK);

    private static async Task ExpectOutageAsync(Visit visit, string banner, string screen)
    {
        await visit.SeeAsync(banner);
        await visit.SeeAsync("Available to spend");
        (await visit.Page.InnerTextAsync("body")).Should().NotContainAny("Up to date", "internet connection");
        await visit.CheckAsync(screen);
    }
}
