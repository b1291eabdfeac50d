using System.Text.RegularExpressions;
using Blockchain.IntegrationTests.Support;
using Blockchain.WebTests.Support;
using Microsoft.Playwright;

namespace Blockchain.IntegrationTests.Tabs;

/// <summary>Tabs share the lock and the chain with terminal clients, and verify the bank.</summary>
[Collection(TabCollection.Name)]
public sealed class TabLedgerTests(Chromium browser)
{
    [TabFact]
    public async Task Two_tabs_and_a_terminal_run_the_tutorials_race()
    {
        await using WebBank bank = await WebBank.CreateAsync();
        await using Phone bob = new(browser), carol = new(browser);
        await bob.JoinAsync(bank, "bob");
        await carol.JoinAsync(bank, "carol");
        await using ProcessRunner alice = ProcessRunner.Start(bank.Office, "client", "--name", "alice");
        await bob.GoAsync("Algorithm", "Algorithm");
        await carol.GoAsync("Algorithm", "Algorithm");
        await bob.SeeAsync("alice, bob and carol (view");
        await carol.SeeAsync("alice, bob and carol (view");

        await bob.RunAsync("delay carol 60s");
        await carol.RunAsync("t alice 12");
        await carol.RunAsync("t alice 11");
        await bob.RunAsync("t carol 5");
        await bob.Page.Locator("#missing:text-is('carol')").WaitForAsync();
        await carol.CheckAsync("tab-race");
        await bob.RunAsync("delay off");
        await carol.SeeAsync("carol pays alice 11.00: ABORT");

        await alice.SendLineAsync("balance all\nverify");
        string head = Regex.Match(await alice.WaitForOutputAsync("blocks verified"), @"head (\w+)").Groups[1].Value;
        alice.Output.Text.Should().MatchRegex(@"(?s)alice +22.00.*bob +5.00.*carol +3.00");
        foreach (Phone tab in (Phone[])[bob, carol])
        {
            await tab.RunAsync("balance all");
            await tab.SeeAsync("1 alice 22.00 2 bob 5.00 3 carol 3.00");
            await Assertions.Expect(tab.Page.Locator(".links > code").Last).ToContainTextAsync($"→ {head}");
            (await tab.Page.EvaluateAsync<bool>("isSecureContext")).Should().BeFalse();
            await tab.SeeAsync("Not encrypted");
            tab.Hosts.Distinct().Should().Equal(new Uri(bank.Link).Authority);
            tab.ExpectNoErrors();
        }
    }

    [TabFact]
    public async Task A_tab_discards_a_block_that_was_altered_on_the_way()
    {
        await using WebBank bank = await WebBank.CreateAsync();
        await bank.RunAsync("client", "--bank", bank.Address, "--name", "carol", "-c", "t alice 1 genuine");
        await using Phone bob = new(browser);
        await bob.OpenAsync(bank.Link);
        await bob.TypeAsync("Choose an account name", "bob");
        await bob.Page.Workers.Single().EvaluateAsync<object>("""
            () => {
                const send = fetch;
                globalThis.downloads = 0;
                globalThis.fetch = async (url, options) => {
                    const response = await send(url, options);
                    const bytes = String.fromCharCode(...new Uint8Array(await response.arrayBuffer()));
                    const altered = bytes.replace("genuine", memo => ++downloads <= 3 ? "altered" : memo);
                    return new Response(Uint8Array.from(altered, each => each.charCodeAt(0)), response);
                };
            }
            """);

        await bob.PressAsync("Open my account");

        await bob.OnAsync("Your account is ready");
        (await bob.Page.Workers.Single().EvaluateAsync<int>("downloads")).Should().BeGreaterThan(3);
        string entries = await bob.Page.EvaluateAsync<string>(
            $"{Phone.Import("api.js")}.then(api => api.get('/page/entries?account=carol')).then(JSON.stringify)");
        entries.Should().Contain("genuine");
    }

    [TabFact]
    public async Task A_tab_with_a_checkpoint_gives_a_restored_bank_its_lost_account_and_payment()
    {
        await using WebBank bank = await WebBank.CreateAsync();
        await bank.RunAsync("backup", bank.Office.Sub("backup"));
        await using Phone bob = new(browser);
        await bob.JoinAsync(bank, "bob");
        await bob.PayAliceAsync("only in the tab");
        await bob.AwaitCheckpointAsync(bank);
        await bob.QuitAsync();

        await bank.RestoreAsync();
        await bob.OpenAsync(bank.Link);
        await Conditions.UntilAsync(
            async () => (await bank.RunAsync("export", bank.Address)).Contains("only in the tab"),
            "the bank has the payment", ProcessRunner.Patience);

        await bank.RunAsync("admin", "release", "--yes");
        (await bank.AsAliceAsync("balance")).Should().Contain("11.00");
        await bob.PayAliceAsync("afterward");
        (await bank.MemosAsync()).Should().Equal("only in the tab", "afterward");
    }

    [TabFact]
    public async Task A_tab_stops_at_a_forked_bank_and_rejoins_after_the_operator_decides()
    {
        await using WebBank bank = await WebBank.CreateAsync();
        await using Phone bob = new(browser);
        await bob.JoinAsync(bank, "bob");
        await bank.RunAsync("backup", bank.Office.Sub("backup"));
        await bob.PayAliceAsync("on the old branch");
        await bob.AwaitCheckpointAsync(bank);
        await bob.QuitAsync();
        await bank.RestoreAsync();
        await bank.RunAsync("admin", "release", "--yes");
        await bank.AsAliceAsync("t bob 5 rewritten");

        await bob.OpenAsync(bank.Link);
        await bob.PressAsync("Compare and rejoin");
        await bob.SeeAsync("must first decide");
        await bob.CheckAsync("tab-forked");
        await bank.RunAsync("admin", "resolve", "--yes");
        await bob.PressAsync("Compare and rejoin");
        await bob.SeeAsync("on the old branch");
        await bob.Page.GetByLabel("I have checked").CheckAsync();
        await bob.PressAsync("Use the bank's records");
        await bob.SeeAsync("Available to spend");
        await bob.Page.ReloadAsync();

        await bob.SeeAsync("15.00");
        await bob.PayAliceAsync("afterward");
        (await bank.MemosAsync()).Should().Equal("rewritten", "afterward");
    }
}
