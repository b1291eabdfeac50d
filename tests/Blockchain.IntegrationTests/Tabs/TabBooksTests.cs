using Blockchain.WebTests.Support;

namespace Blockchain.IntegrationTests.Tabs;

[Collection(TabCollection.Name)]
public sealed class TabBooksTests(Chromium browser)
{
    [TabFact]
    [Trait("Stage", "tabs")]
    public async Task A_tab_downloads_the_report_of_the_command_and_reconciles()
    {
        await using WebBank bank = await WebBank.CreateAsync();
        await using Phone bob = new(browser);
        await bob.JoinAsync(bank, "bob");
        await bank.AsAliceAsync("t bob 3; withdraw 1");
        string zone = await bob.Page.EvaluateAsync<string>("Intl.DateTimeFormat().resolvedOptions().timeZone");

        await bob.GoAsync("Accounts", "Accounts");
        await bob.SeeAsync("19.00");
        await bob.PressAsync("Download the report");
        await bob.Page.GetByLabel("Format").SelectOptionAsync("text");
        string file = await bob.DownloadAsync("Download", bank.Office);

        (await File.ReadAllTextAsync(file)).TrimEnd()
            .Should().Be((await bank.RunAsync("report", bank.Address, "--tz", zone)).TrimEnd());
        await bob.PressAsync("All accounts");
        await bob.PressAsync("Reconcile");
        await bob.TypeAsync("Real money", "20");
        await bob.PressAsync("Compare");
        await bob.SeeAsync("the ledger has 1.00 less than the real 20.00");
        await bob.SeeAsync("Exactly the difference");
        bob.ExpectNoErrors();
    }
}
