using System.Text.Json;
using Blockchain.WebTests.Support;
using Blockchain.WebUi;
using Blockchain.WebUi.Chains;
using Microsoft.Playwright;

namespace Blockchain.WebTests.Chains;

[Collection(BrowserTests.Name)]
public sealed class TamperPageTests(Chromium browser)
{
    [BrowserTheory]
    [InlineData(true, "The other replicas catch it.", "The replicas have different lengths")]
    [InlineData(false, "No replica here can catch it.", "There is no other replica")]
    public async Task An_omitted_newest_block_is_never_called_agreement(bool hasReplica, string title, string verdict)
    {
        await using FakeBank bank = await StartBankAsync(hasReplica);
        await using Site site = await Site.StartAsync(new UiOptions { Bank = bank.Address });
        await using Tab tab = await OpenAsync(site, bank);

        await tab.Page.GetByLabel("Be the bank").CheckAsync();

        await Assertions.Expect(tab.Page.Locator("#story h1")).ToHaveTextAsync(title);
        (await tab.Page.InnerTextAsync("#story p")).Should().Contain($"block {bank.Blocks.Count - 1}");
        (await tab.Page.InnerTextAsync("#verdict")).Should().Contain(verdict).And.NotContain("All replicas agree");
        (await tab.Page.Locator(".hash .odd").AllInnerTextsAsync()).Should().Equal("omitted");
    }

    [BrowserFact]
    public async Task The_change_moves_to_another_replica_when_its_client_stops()
    {
        await using FakeBank bank = await StartBankAsync(hasReplica: true);
        await using Site site = await Site.StartAsync(new UiOptions { Bank = bank.Address });
        await using Tab tab = await OpenAsync(site, bank);
        await tab.Page.GetByLabel("Replica").SelectOptionAsync("1");
        await tab.Page.GetByLabel("Amount").FillAsync("1.01");
        await tab.Page.GetByText("The hash catches it.").WaitForAsync();

        bank.HasReplica = false;

        await Assertions.Expect(tab.Page.Locator("#verdict li")).ToHaveCountAsync(1);
        (await tab.Page.InnerTextAsync("#story h1")).Should().Be("The hash catches it.");
        (await tab.Page.GetByLabel("Replica").InputValueAsync()).Should().Be("0");
    }

    [BrowserFact]
    public async Task Four_replicas_and_their_verdicts_fit_a_projector_of_1024_by_768()
    {
        await using FakeBank bank = await FakeBank.StartAsync();
        await using Site site = await Site.StartAsync(new UiOptions { Bank = bank.Address });
        await using Tab tab = await browser.OpenAsync(site.PageOf("/api/about"), 1024, 768);
        HeldChain[] chains =
            [.. Enumerable.Range(0, 4).Select(id => new HeldChain(id, bank.Blocks, bank.Ledger.CheckpointAt(10)))];
        string judged = JsonSerializer.Serialize(
            Tampering.Judge(chains, new TamperDto(1, 5, 3, "5.01", "", TamperPower.Field)),
            UiJson.Default.JudgementDto);
        await tab.Page.RouteAsync("**/api/{chains,tamper}", route => route.FulfillAsync(new() { Body = judged }));

        await tab.Page.GotoAsync($"{site.PageOf("/chain?block=5")}");

        await Assertions.Expect(tab.Page.Locator("#verdict li")).ToHaveCountAsync(4);
        (await tab.Page.EvaluateAsync<int>("rows.scrollWidth - rows.clientWidth")).Should().Be(0);
        (await tab.Page.EvaluateAsync<double>("lab.getBoundingClientRect().bottom")).Should().BeLessThan(768);
    }

    private static async Task<FakeBank> StartBankAsync(bool hasReplica)
    {
        FakeBank bank = await FakeBank.StartAsync();
        (bank.Blocks, bank.HasReplica) = ([.. bank.Blocks.Take(6)], hasReplica);
        return bank;
    }

    private async Task<Tab> OpenAsync(Site site, FakeBank bank)
    {
        Tab tab = await browser.OpenAsync(site.PageOf($"/chain?block={bank.Blocks.Count - 1}"), 1024, 768);
        await Assertions.Expect(tab.Page.Locator("#verdict li")).ToHaveCountAsync(bank.HasReplica ? 2 : 1);
        return tab;
    }
}
