using System.Collections.Concurrent;
using Blockchain.Infrastructure;
using Blockchain.Infrastructure.Text;
using Blockchain.IntegrationTests.AccountPage;
using Blockchain.WebTests.Support;
using static Microsoft.Playwright.Assertions;

namespace Blockchain.IntegrationTests.Tabs;

/// <summary>The link of "Add a device", from the installed program and from a tab.</summary>
[Collection(LightTabCollection.Name)]
public sealed class TabDeviceTests(Chromium browser)
{
    [TabFact]
    public async Task A_device_link_adds_its_account_only_after_a_confirmation_and_is_in_no_request()
    {
        await using WebBank bank = await WebBank.CreateAsync("--tls");
        await using Visit dana = await Visit.StartAsync(browser, "--bank", bank.Address, "--name", "dana");
        await dana.SeeAsync("Up to date.");
        ConcurrentBag<string> urls = [];
        dana.Page.Request += (_, request) => urls.Add(request.Url);
        string link = await ShowCodeAsync(dana), secret = link.Split("BANKKEY-")[1][..23];
        link.Should().StartWith($"{new Uri(bank.Link).GetLeftPart(UriPartial.Path)}#/device/BANKKEY-");
        Secrets.Hide(link).Should().EndWith("#/device/***");
        await dana.CheckOnPhoneAsync("device-code");
        await dana.PressAsync("Hide the code");
        (await dana.Page.ContentAsync()).Should().NotContainAny(secret, "class=\"qr\"");

        await using Phone phone = new(browser);
        await phone.OpenAsync("about:blank");
        phone.Page.Context.Request += (_, request) =>
            urls.Add($"{request.Url} {string.Join(' ', request.Headers.Values)} {request.PostData}");
        await phone.Page.GotoAsync(link);
        await phone.OnAsync("Add this account here?");
        await Expect(phone.Page.Locator("dd")).ToHaveTextAsync("dana");
        (await VisitedAsync(phone)).Should().EndWith("/#/").And.NotContain(secret);
        await phone.CheckOnPhoneAsync("device-offer");
        await phone.PressAsync("Cancel");
        await phone.OnAsync("Welcome");
        await Expect(phone.Page.GetByText("Open dana")).ToHaveCountAsync(0);
        (await StoredAsync(phone)).Should().NotContain(secret);

        await phone.TypeAsync("Invitation", link);
        await phone.PressAsync("Continue");
        await phone.SeeAsync("This is a recovery text, not an invitation.");
        await phone.Page.GotoAsync(link);
        await phone.PressAsync("Add my account");
        await phone.SeeAsync("Up to date.");
        await phone.PayAliceAsync("from the phone");
        await dana.SeeAsync("Use it here");

        (await bank.MemosAsync()).Should().Equal("from the phone");
        $"{await VisitedAsync(phone)} {await StoredAsync(phone)} {dana.Process.Errors.Text}"
            .Should().NotContain(secret);
        urls.Should().Contain(url => url.Contains("/page/request/qr")).And.Contain(url => url.Contains("/accounts"))
            .And.NotContain(url => url.Contains(secret));
        dana.ExpectNoErrors();
        phone.ExpectNoErrors();
    }

    [TabFact]
    public async Task A_browser_keeps_its_account_when_a_link_is_damaged_its_own_or_another()
    {
        await using WebBank bank = await WebBank.CreateAsync("--tls");
        await using Phone eve = new(browser);
        await eve.JoinAsync(bank, "eve");
        string other = await ShowCodeAsync(eve);
        await eve.QuitAsync();
        await using Phone bob = new(browser);
        await bob.JoinAsync(bank, "bob");
        string own = await ShowCodeAsync(bob);

        await bob.Page.GotoAsync(other[..^7]);
        await bob.SeeAsync("It is damaged or incomplete.");
        await bob.CheckOnPhoneAsync("device-damaged");
        await bob.PressAsync("Cancel");
        await bob.OnAsync("bob");

        // A camera opens a new tab, beside the one that has the account.
        await bob.OpenAsync(own);
        await bob.OnAsync("This account is already here");
        await bob.PressAsync("Open it");
        await bob.OnAsync("bob");

        await bob.Page.GotoAsync(other);
        await bob.SeeAsync("This browser also keeps bob.");
        await bob.CheckOnPhoneAsync("device-other");
        await bob.PressAsync("Add my account");
        await bob.OnAsync("eve");
        await bob.GoAsync("Settings", "Settings");
        await bob.PressAsync("Use another account");
        await bob.PressAsync("Open bob");
        await bob.OnAsync("bob");
        bob.ExpectNoErrors();
    }

    [BrowserFact]
    public async Task Without_a_public_page_the_program_says_what_to_do_instead()
    {
        await using Club club = await Club.StartAsync();
        await using Visit maria = await Visit.AsAsync(browser, club, "maria");

        await maria.GoAsync("Settings", "Settings");
        await maria.PressAsync("Show the code");

        await maria.SeeAsync("Your bank has no public page");
        (await maria.Page.ContentAsync()).Should().NotContain("BANKKEY");
    }

    private static async Task<string> ShowCodeAsync(PageDriver device)
    {
        await device.GoAsync("Settings", "Settings");
        await device.SeeAsync("Whoever sees the code or its link can spend your money.");
        (await device.Page.ContentAsync()).Should().NotContainAny("BANKKEY", "class=\"qr\"");
        await device.PressAsync("Show the code");
        string link = await device.Page.GetByLabel("Device link").InputValueAsync();
        Uri.UnescapeDataString((await device.Page.Locator(".qr").GetAttributeAsync("src"))!)
            .Should().Be($"data:image/svg+xml,{QrCode.Svg(new Uri(link))}");
        return link;
    }

    /// <summary>The addresses that Back and Forward lead to, and the current one.</summary>
    private static async Task<string> VisitedAsync(Phone phone) => string.Join(
        ' ', (await (await phone.DevToolsAsync()).SendAsync("Page.getNavigationHistory"))!.Value.GetProperty("entries")
            .EnumerateArray().Select(entry => entry.GetProperty("url")));

    private static Task<string> StoredAsync(Phone phone) =>
        phone.Page.EvaluateAsync<string>("JSON.stringify([sessionStorage, localStorage])");
}
