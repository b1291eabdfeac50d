namespace Blockchain.IntegrationTests.Tabs;

/// <summary>Safari's engine. This says nothing about a phone's memory limits or its treatment of hidden tabs.</summary>
[Collection(TabCollection.Name)]
[Trait("Stage", "tabs")]
public sealed class TabWebKitTests
{
    [TabFact(WebKit.Program)]
    public async Task A_tab_joins_pays_reloads_and_restores_its_backup()
    {
        await using WebBank bank = await WebBank.CreateOnLoopbackAsync();
        string backup = bank.Office.Sub("bob.zip"), text;
        await using (WebKit first = new())
        {
            await JoinAsync(first, bank);
            await first.DownloadAsync("Save a backup", backup);
            await first.PressAsync("Show my recovery text");
            await first.SeeAsync("BANKKEY-");
            text = await first.EvaluateAsync("document.querySelector('textarea').value");
            await first.PressAsync("Go to my account");
            await PayAliceAsync(first, "joined");

            await first.ReloadAsync();
            await PayAliceAsync(first, "reloaded");
        }

        await using (WebKit second = new())
        {
            await second.OpenAsync(bank.Link.Split('#')[0]);
            await second.TypeAsync("Backup file", backup);
            await second.PressAsync("Restore");
            await second.SeeAsync("8.00");
            await PayAliceAsync(second, "file");
        }

        await using WebKit third = new();
        await third.OpenAsync(bank.Link);
        await third.TypeAsync("Recovery text", text);
        await third.PressAsync("Use this text");
        await third.SeeAsync("7.00");
        await PayAliceAsync(third, "text");

        (await bank.MemosAsync()).Should().Equal("joined", "reloaded", "file", "text");
    }

    private static async Task JoinAsync(WebKit tab, WebBank bank)
    {
        await tab.OpenAsync(bank.Link);
        await tab.TypeAsync("Choose an account name", "bob");
        await tab.PressAsync("Open my account");
        await tab.SeeAsync("Your account is ready");
    }

    private static async Task PayAliceAsync(WebKit tab, string memo)
    {
        await tab.EvaluateAsync("location.hash = '#/pay'");
        await tab.PressAsync("alice");
        await tab.TypeAsync("Amount", "1");
        await tab.TypeAsync("Memo", memo);
        await tab.PressAsync("Review");
        await tab.SeeAsync("Review this payment");
        await tab.PressAsync("Confirm");
        await tab.SeeAsync("Details and receipt");
    }
}
