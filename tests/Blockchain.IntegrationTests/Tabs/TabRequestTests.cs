using Blockchain.IntegrationTests.AccountPage;
using Blockchain.WebTests.Support;

namespace Blockchain.IntegrationTests.Tabs;

/// <summary>Request links between the installed program and a tab.</summary>
[Collection(LightTabCollection.Name)]
public sealed class TabRequestTests(Chromium browser)
{
    [TabFact]
    [Trait("Stage", "tabs")]
    public async Task The_programs_link_waits_for_a_new_account_and_is_paid_once_from_two_devices()
    {
        await using WebBank bank = await WebBank.CreateAsync("--tls");
        await using Visit dana = await Visit.StartAsync(browser, "--bank", bank.Address, "--name", "dana");
        await dana.SeeAsync("Up to date.");
        string link = await RequestTests.MakeAsync(dana, "2");
        Uri invitation = new(bank.Link);
        link.Should().StartWith($"{invitation.GetLeftPart(UriPartial.Path)}#/request/")
            .And.NotContainAny(invitation.Fragment[1..], dana.Url.Fragment["#key=".Length..]);

        await using Phone bob = new(browser);
        await bob.OpenAsync(link);
        await bob.SeeAsync("Your link requests a payment.");
        await bob.CheckAsync("tab-request-welcome");
        await bob.TypeAsync("Invitation", bank.Link);
        await bob.PressAsync("Continue");
        await bob.TypeAsync("Choose an account name", "bob");
        await bob.PressAsync("Open my account");
        await bob.OnAsync("Your account is ready");
        string recovery = await bob.ReadRecoveryTextAsync();
        await bob.GoAsync("Overview", "Review this");
        await bob.ConfirmAsync("Paid");
        (await RequestTests.MakeAsync(bob, "1")).Should().StartWith($"{bob.Origin}/#/request/");
        await bob.CheckAsync("tab-request-link");
        bob.ExpectNoErrors();
        await bob.QuitAsync();

        await using Phone tablet = new(browser);
        await tablet.OpenAsync(link);
        await tablet.RestoreFromTextAsync(recovery);
        await tablet.SeeAsync(RequestTests.AlreadyPaid);
        (await dana.RunningAsync())["account"]!["balance"]!.ToString().Should().Be("12.00");
    }
}
