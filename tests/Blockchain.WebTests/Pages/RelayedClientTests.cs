using Blockchain.Infrastructure.Http;
using Blockchain.WebTests.Support;
using Blockchain.WebUi;
using Microsoft.Playwright;

namespace Blockchain.WebTests.Pages;

/// <summary>Browser tabs in the live diagram, which knows them only from the bank.</summary>
[Collection(BrowserTests.Name)]
public sealed class RelayedClientTests(Chromium browser)
{
    /// <summary>Feeds a run the bank's steps about a request of client 2, and returns its state after each.</summary>
    private const string Replay = """
        async script => {
            const { Run } = await import("/run.js");
            const run = new Run();
            const token = { c: 7, p: 2 };
            const step = (received, out = [], tell = []) => ({ event: "step", p: 0, in: received, out, tell });
            const relay = (m, seq, e = 1) => {
                const frame = { m, from: 2, to: 3, e, seq, c: 6 + seq, token, relayed: true };
                return step(frame, [frame]);
            };
            const lines = {
                list: { event: "relayed", accounts: [2, 3], names: ["a", "b"], balances: ["1.00", "1.00"] },
                alone: { event: "view", epoch: 1, members: [2] },
                view: step(null, [], [{ k: "view", epoch: 2, members: [2, 3] }]),
                request: relay("REQUEST", 1),
                again: relay("REQUEST", 1, 2),
                apply: step({ m: "APPLY", from: 2, to: 0, e: 1, token }, [{ m: "RECEIPT", from: 0, to: 2, token }]),
                ahead: step({ m: "APPLY", from: 2, to: 0, e: 1, token, ahead: true }),
                release: relay("RELEASE", 2),
            };
            run.add({ event: "view", t: 0, epoch: 1, members: [2, 3] });
            return script.split(" ").map((name, i) => {
                run.add({ ...lines[name], t: i + 1 });
                return "waits".repeat(run.waitingAt(i + 1).length) + "holds".repeat(run.insideAt(i + 1).length) || "-";
            }).join(" ");
        }
        """;

    [BrowserTheory]
    [InlineData("list request request apply release request apply", "- waits waits holds - - -")]
    [InlineData("request apply list release", "- - holds -")]
    [InlineData("list request view request apply again", "- waits - - - waits")]
    [InlineData("list request ahead apply release", "- waits waits waits -")]
    [InlineData("list alone apply", "- - -")]
    public async Task A_request_is_drawn_only_as_far_as_the_bank_has_seen_it(string script, string states)
    {
        await using FakeBank bank = await FakeBank.StartAsync();
        await using Site site = await Site.StartAsync(new UiOptions { Bank = bank.Address });
        await using Tab tab = await browser.OpenAsync(site.PageOf("/api/about"));

        (await tab.Page.EvaluateAsync<string>(Replay, script)).Should().Be(states);
    }

    [BrowserFact]
    public async Task A_class_of_100_is_listed_and_whoever_pays_or_is_selected_gets_a_line()
    {
        await using FakeBank bank = await FakeBank.StartAsync();
        bank.Followers = [.. Enumerable.Range(2, 100).Select(id => new MemberDto(id, ""))];
        await using Site site = await Site.StartAsync(new UiOptions { Bank = bank.Address });
        await using Tab tab = await browser.OpenAsync(site.PageOf("/"), 1280, 720);
        IPage page = tab.Page;

        await page.Locator(".roster button", new() { HasText = "client-90" }).ClickAsync();
        await page.Locator(".heads [data-process='90']").GetByText("has 7.50").WaitForAsync();
        TellRequest(bank, from: 77, to: 50);
        TellRequest(bank, from: 77, to: 90);

        await page.Locator("li[data-process='77']").GetByText("has requested the lock").WaitForAsync();
        (await page.Locator(".diagram .message").CountAsync()).Should().Be(0, "nobody has seen it arrive");
        (await page.Locator("li[data-process='77']").InnerTextAsync()).Should().Contain("only its own screen");
        (await page.Locator(".heads [data-process='77'] .clock").TextContentAsync()).Should().BeEmpty();
        (await page.Locator("#story").InnerTextAsync()).Should().Contain("first in line").And.NotContain("replied");
        (await page.Locator(".heads [data-process]").CountAsync()).Should().Be(6);
        (await page.Locator(".roster button").CountAsync()).Should().Be(100);

        bank.Followers = [];
        await page.Locator("li[data-process='90']").GetByText("not connected").WaitForAsync();
        tab.Complaints.Should().BeEmpty();
    }

    [BrowserFact]
    public async Task Those_who_have_paid_get_lines_before_idle_members()
    {
        await using Site site = await Site.StartAsync(new UiOptions());
        await using Tab tab = await browser.OpenAsync(site.PageOf("/worlds"), 1280, 720);

        int[] lanes = await tab.Page.EvaluateAsync<int[]>("""
            async () => {
                const [{ Run }, { Lanes }] = await Promise.all([import("/run.js"), import("/lanes.js")]);
                const [run, tabs] = [new Run(), [5, 6, 7]];
                run.add({ event: "view", t: 1, epoch: 1, members: [1, 2, 3, 4] });
                run.add({ event: "relayed", t: 2, accounts: tabs, names: ["a", "b", "c"], balances: ["1", "1", "1"] });
                run.turns.push(...tabs.map(p => ({ t: p, p, token: { c: 1, p }, entered: p, left: p })));
                return new Lanes(run, () => {}).at(10);
            }
            """);

        lanes.Should().Equal(1, 2, 5, 6, 7, 0);
    }

    [BrowserFact]
    public async Task A_removed_name_is_hidden_as_a_whole_word_and_only_in_text()
    {
        await using Site site = await Site.StartAsync(new UiOptions());
        await using Tab tab = await browser.OpenAsync(site.PageOf("/worlds"));

        string masked = await tab.Page.EvaluateAsync<string>("""
            async () => {
                const { hideNames, mask } = await import("/member/names.js");
                hideNames([{ id: 4, name: "abort" }, { id: 5, name: "removed" }]);
                const value = { status: "ABORT", trace: ["Abort pays abort.2, then removed."] };
                return JSON.stringify(mask(mask(value)));
            }
            """);

        masked.Should().Be("""{"status":"ABORT","trace":["removed#4 pays abort.2, then removed#5."]}""");
    }

    [BrowserFact]
    public async Task A_relayed_payment_appears_among_the_latest_blocks()
    {
        await using FakeBank bank = await FakeBank.StartAsync();
        BlockDto paid = bank.Page(from: 4).Blocks.First(block => block is { Kind: "TRANSFER", Client: 2, Seq: 0 });
        bank.Followers = [new MemberDto(2, "")];
        await using Site site = await Site.StartAsync(new UiOptions { Bank = bank.Address });
        await using Tab tab = await browser.OpenAsync(site.PageOf("/"));
        string token = $$"""{"c":{{paid.Clock}},"p":2}""";

        TellStep(
            bank, $$"""{"m":"APPLY","from":2,"to":0,"e":2,"token":{{token}}}""", sent: "",
            $$"""{"k":"ordered","token":{{token}},"index":{{paid.Index}},"count":1,"aborted":0}""");

        (await tab.Page.Locator("#blocks .block").InnerTextAsync()).Should().ContainAll(paid.Amount, paid.Hash[..8]);
    }

    [BrowserFact]
    public async Task A_payment_is_shown_with_its_lock_group_even_if_its_step_also_changes_the_view()
    {
        await using FakeBank bank = await FakeBank.StartAsync();
        bank.Followers = [.. Enumerable.Range(2, 30).Select(id => new MemberDto(id, ""))];
        await using Site site = await Site.StartAsync(new UiOptions { Bank = bank.Address });
        await using Tab tab = await browser.OpenAsync(site.PageOf("/"));

        TellStep(
            bank, """{"m":"APPLY","from":2,"to":0,"e":2,"token":{"c":7,"p":2}}""", sent: "",
            """{"k":"view","epoch":3,"members":[2,25]}""");

        await tab.Page.Locator(".turn .inside").First.WaitForAsync();
        await tab.Page.Locator(".heads [data-process='25']").WaitForAsync();
    }

    private static void TellRequest(FakeBank bank, int from, int to)
    {
        string frame = $$"""
            {"m":"REQUEST","from":{{from}},"to":{{to}},"e":2,"seq":1,"c":7,"token":{"c":7,"p":{{from}}},"relayed":true}
            """;
        TellStep(bank, frame, frame, told: "");
    }

    private static void TellStep(FakeBank bank, string received, string sent, string told)
    {
        long now = DateTimeOffset.UtcNow.ToUnixTimeMilliseconds();
        bank.Tell($$"""{"event":"step","t":{{now}},"p":0,"in":{{received}},"out":[{{sent}}],"tell":[{{told}}]}""");
    }
}
