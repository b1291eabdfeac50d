using Blockchain.WebTests.Support;
using Microsoft.Playwright;

namespace Blockchain.IntegrationTests.Tabs;

/// <summary>Members whose keypad or language is not English.</summary>
[Collection(LightTabCollection.Name)]
public sealed class TabLanguageTests(Chromium browser)
{
    private static readonly Dictionary<string, string> Readings = new()
    {
        ["7"] = "7",
        [" 7.5 "] = "7.5",
        ["007.50"] = "007.50",
        ["2,30"] = "2.30",
        [".50"] = "0.50",
        [",5"] = "0.5",
        ["5."] = "5",
        ["\u0665"] = "5",
        ["\u06f2\u066b\u06f5\u06f0"] = "2.50",
        ["\u0967\u096f"] = "19",
        ["\uff11\uff0e\uff15"] = "1.5",
        ["1\u202f200.00"] = "1200.00",
        ["1 234 567,8"] = "1234567.8",
        ["\u200f\u0661\u066c\u0662\u0660\u0660"] = "1200",
        ["1.200,50"] = "1200.50",
        ["1.234.567,8"] = "1234567.8",
        ["7,50 €"] = "7.50",
        ["€ 7,50"] = "7.50",
        ["1\u202f200,50\u00a0€"] = "1200.50",
        ["$1,200.50"] = "1200.50",
    };

    private static readonly string[] Refused =
    [
        "1,200", "1.200", "1 20", "12 3456", "0 500", "1,2,3", ".", "", "-5", "1e3", "\u00b2", "5 ,5", "1.200 €",
        "1.200.50", "1,200,50", "1.200,500", "1.200,", "1.20,50", "1.200,300.50", "€5€", "€", "5€50",
    ];

    [TabFact]
    public async Task Amounts_are_read_as_a_keypad_or_the_page_writes_them()
    {
        await using WebBank bank = await WebBank.CreateAsync();
        await using Phone bob = new(browser);
        await bob.JoinAsync(bank, "bob");

        string[] read = await bob.Page.EvaluateAsync<string[]>(
            "async all => all.map((await import('/amounts.js')).normalizeAmount)",
            Readings.Keys.Concat(Refused).ToArray());
        read.Should().Equal(Readings.Values.Concat(Refused));

        await bob.ReviewPaymentAsync("alice", "\u066b\u0665", "half");
        await bob.SeeAsync("0.50");
        await bob.GoAsync("Pay", "Pay");
        await bob.ChooseAsync("alice");
        await bob.TypeAsync("Amount", "1,200");
        await bob.PressAsync("Review");
        await Assertions.Expect(bob.Page.Locator("form [role=alert]")).ToContainTextAsync("1,200");
    }

    [TabFact]
    [Trait("Stage", "tabs")]
    public async Task Translated_text_stays_until_it_changes()
    {
        await using WebBank bank = await WebBank.CreateAsync();
        await using Phone bob = new(browser);
        await bob.JoinAsync(bank, "bob");
        await bob.PressAsync("Go to my account");
        await bob.SeeAsync("Available to spend");
        await bob.Page.EvaluateAsync("document.querySelector('.figures dt').innerHTML = '<font>Saldo</font>'");

        // This payment redraws the page, but does not change bob's balance.
        await bank.RunAsync("client", "--bank", bank.Address, "--name", "cy", "-c", "balance");
        await bob.Page.ClickAsync(".confirmation summary");
        string code = await bob.Page.InnerTextAsync(".confirmation code");
        await bank.AsAliceAsync("t cy 1 --wait");
        await Assertions.Expect(bob.Page.Locator(".confirmation code")).Not.ToHaveTextAsync(code);

        (await bob.Page.InnerTextAsync(".figures")).Should().Contain("Saldo");
        (await bob.Page.EvaluateAsync<bool>("document.querySelector('.party span').translate")).Should().BeFalse();
        await bank.AsAliceAsync("t bob 1 --wait");
        await bob.SeeAsync("11.00");
    }

    [TabFact]
    [Trait("Stage", "tabs")]
    public async Task A_node_that_is_shown_again_is_not_lost()
    {
        await using WebBank bank = await WebBank.CreateAsync();
        await using Phone phone = new(browser);
        await phone.OpenAsync($"{bank.Link.Split('#')[0]}client.json");

        (await phone.Page.EvaluateAsync<bool>("""
            async () => {
                const { h, show } = await import("/dom.js");
                const [box, kept] = [h("div"), h("input")];
                show(box, h("p", {}, kept));
                show(box, h("p", {}, kept));
                return box.contains(kept);
            }
            """)).Should().BeTrue();
    }
}
