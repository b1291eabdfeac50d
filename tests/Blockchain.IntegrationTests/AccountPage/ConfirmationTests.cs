using System.Text.Json.Nodes;
using Blockchain.WebTests.Support;

namespace Blockchain.IntegrationTests.AccountPage;

[Collection(BrowserTests.Name)]
public sealed class ConfirmationTests(Chromium browser)
{
    [BrowserFact]
    public async Task Two_members_with_default_options_confirm_each_other_and_see_the_same_code()
    {
        await using Club club = await Club.StartAsync();
        await using Visit maria = await Visit.AsAsync(browser, club, "maria");
        await maria.SeeAsync("Records not yet compared with another member");
        (await maria.Page.InnerTextAsync(".confirmation")).Trim()
            .Should().Be("Records not yet compared with another member");
        await maria.Page.ClickAsync(".confirmation summary");

        await using Visit bob = await Visit.AsAsync(browser, club, "bob");

        await bob.SeeAsync("Records last compared with maria");
        await maria.SeeAsync("Records last compared with bob");
        string code = $"{(await bob.RunningAsync())["copy"]!["code"]}";
        code.Should().MatchRegex(@"^\d+:( [0-9a-f]{4}){6}$");
        await maria.SeeAsync($"Ledger code {code}.");
        await maria.CheckAsync("confirmed");
        maria.ExpectNoErrors();
    }

    [BrowserFact]
    public async Task An_exported_site_names_the_bank_and_not_its_own_host()
    {
        await using Club club = await Club.StartAsync();
        await using Visit maria = await Visit.AsAsync(browser, club, "maria");

        string bank = await maria.Page.EvaluateAsync<string>("""
            async () => {
                const [{ host }, { bankOf }] = [await import("/member/host.js"), await import("/member/words.js")];
                Object.assign(host, { isTab: true, api: "https://bank.example:8443/" });
                return bankOf({});
            }
            """);

        bank.Should().Be("bank.example:8443");
    }

    [BrowserFact]
    public async Task A_dispute_names_the_other_member_and_says_what_to_do()
    {
        await using Club club = await Club.StartAsync();
        await using Visit maria = await Visit.AsAsync(browser, club, "maria");
        JsonNode running = await maria.RunningAsync();
        running["copy"]!["disputed"] = JsonNode.Parse("""{"by":"bob","block":3,"at":"2026-01-02T03:04:05Z"}""");

        await maria.Page.RouteAsync("**/page/state", route => route.FulfillAsync(new() { Body = $"{running.Root}" }));

        await maria.SeeAsync("The device of bob reports other records");
        (await maria.Page.IsVisibleAsync(".confirmation code")).Should().BeTrue();
        await maria.CheckAsync("disputed");
        maria.ExpectNoErrors();
    }
}
