using System.Text.Json;
using Blockchain.Infrastructure.Http;
using Blockchain.Tests;
using Blockchain.WebTests.Support;
using Blockchain.WebUi;
using Microsoft.Playwright;

namespace Blockchain.WebTests.Pages;

[Collection(BrowserTests.Name)]
public sealed class LiveTests(Chromium browser)
{
    /// <summary>Shows the same world again and again, each time later, as if a ledger went on for hours.</summary>
    private const string Load = """
        async steps => {
            const { Run } = await import("/run.js");
            const { Player } = await import("/player.js");
            if (!window.load) {
                const text = await (await fetch("/api/worlds/seed?seed=3&clients=5&faults=none")).text();
                const lines = text.trim().split("\n").slice(1, -1);
                const run = new Run();
                const host = document.createElement("div");
                document.body.replaceChildren(host);
                window.load = { run, lines, span: JSON.parse(lines.at(-1)).t + 1000, next: 0, now: 0 };
                new Player(host, run, { present: () => window.load.now });
            }
            const { load } = window;
            let most = 0;
            for (const end = load.next + steps; load.next < end; load.next++) {
                const round = Math.floor(load.next / load.lines.length);
                const text = load.lines[load.next % load.lines.length];
                const line = JSON.parse(text.replace(/"(c|c0|e|epoch|seq|index)":(\d+)/g, (_, name, number) =>
                    `"${name}":${Number(number) + round * 1e5}`));
                line.t += round * load.span;
                load.run.add(line);
                load.now = line.t;
                if (load.next % 1000 === 0) {
                    await new Promise(resolve => setTimeout(resolve, 150));
                    most = Math.max(most, document.querySelectorAll("*").length);
                }
            }
            return most;
        }
        """;

    [BrowserFact]
    public async Task The_page_says_within_two_seconds_that_the_bank_is_gone_and_goes_on_when_it_is_back()
    {
        FakeBank bank = await FakeBank.StartAsync();
        await using Site site = await Site.StartAsync(new UiOptions { Bank = bank.Address });
        await using Tab tab = await browser.OpenAsync(site.PageOf("/"));
        await tab.Page.EvaluateAsync("window.isSamePage = true");
        Tell(bank);
        await tab.Page.GetByText("bank up").WaitForAsync();
        await tab.Page.GetByText("has 7.50").WaitForAsync();

        await bank.DisposeAsync();
        await tab.Page.GetByText("bank down").WaitForAsync(new() { Timeout = 2_000 });
        await using FakeBank restarted = await FakeBank.StartAsync(bank.Address.Port);
        await tab.Page.GetByText("bank up").WaitForAsync();

        (await tab.Page.EvaluateAsync<bool>("window.isSamePage")).Should().BeTrue("the page was never loaded anew");
        tab.Complaints.Should().BeEmpty();
    }

    [BrowserFact]
    public async Task Followers_are_counted_and_labeled_apart_from_members()
    {
        await using FakeBank bank = await FakeBank.StartAsync();
        bank.Followers = [new MemberDto(2, ""), new MemberDto(3, "")];
        await using Site site = await Site.StartAsync(new UiOptions { Bank = bank.Address });
        await using Tab tab = await browser.OpenAsync(site.PageOf("/"));

        Tell(bank);
        bank.Tell($$"""{"event":"hello","t":{{DateTimeOffset.UtcNow.ToUnixTimeMilliseconds()}},"p":2,"c":4}""");

        await tab.Page.GetByText("1 member, 2 followers, bank up").WaitForAsync();
        (await tab.Page.Locator("li[data-process='2']").InnerTextAsync()).Should().Contain("follower");
    }

    [BrowserFact]
    public async Task A_hidden_tab_closes_its_feed_and_later_continues_where_it_was()
    {
        await using FakeBank bank = await FakeBank.StartAsync();
        await using Site site = await Site.StartAsync(new UiOptions { Bank = bank.Address });
        await using Tab tab = await browser.OpenAsync(site.PageOf("/api/lessons"));

        // Headless tabs are always visible. Six open feeds would use up the browser's connections.
        await tab.Page.EvaluateAsync(
            """
            async () => {
                const { Feed } = await import("/feed.js");
                window.heard = Array.from({ length: 6 }, () => []);
                window.heard.forEach(lines => new Feed("/api/feed", line => lines.push(line.event)));
                window.allHear = async event => {
                    while (!window.heard.every(lines => lines.includes(event))) {
                        await new Promise(resolve => setTimeout(resolve, 20));
                    }
                };
                window.hide = value => {
                    Object.defineProperty(document, "hidden", { value, configurable: true });
                    document.dispatchEvent(new Event("visibilitychange"));
                };
            }
            """);
        await RunAsync("allHear('hello')");
        await RunAsync("hide(true), fetch('/api/about').then(response => response.status)");
        Tell(bank);
        await RunAsync("hide(false), allHear('step')");

        (await tab.Page.EvaluateAsync<int>("heard.flat().filter(event => event === 'begin').length")).Should().Be(6);

        Task RunAsync(string script) => tab.Page.EvaluateAsync(script).WaitAsync(TimeSpan.FromSeconds(30));
    }

    [BrowserFact]
    public async Task A_page_that_is_open_for_long_does_not_grow()
    {
        await using Site site = await Site.StartAsync(new UiOptions());
        await using Tab tab = await browser.OpenAsync(site.PageOf("/api/lessons"));
        // A page is sent 200 steps a second at most: the long run has an hour of them.
        int steps = LongRun.Amount(usual: 12_000, full: 200 * 3_600, "BLOCKCHAIN_PAGE_STEPS");

        await tab.Page.EvaluateAsync<int>(Load, 24_000);
        double before = await MeasureHeapAsync(tab);
        int elements = await tab.Page.EvaluateAsync<int>(Load, steps);
        double after = await MeasureHeapAsync(tab);

        elements.Should().BeInRange(200, 1_500);
        after.Should().BeLessThan(before * 1.3, "what is long past is forgotten");
    }

    [BrowserFact]
    public async Task A_clock_that_is_off_is_shown_so_that_no_message_arrives_before_it_is_sent()
    {
        await using Site site = await Site.StartAsync(new UiOptions());
        await using Tab tab = await browser.OpenAsync(site.PageOf("/api/lessons"));

        JsonElement shown = await tab.Page.EvaluateAsync<JsonElement>(
            """
            async () => {
                const { Run } = await import("/run.js");
                const text = await (await fetch("/api/worlds/seed?seed=3&clients=3&faults=none")).text();
                const run = new Run();
                text.trim().split("\n").map(line => JSON.parse(line)).filter(line => line.event !== "verdict")
                    .forEach(line => run.add(line.p === 2 ? { ...line, t: line.t + 500 } : line));
                const count = () => run.messages.filter(message => message.received < message.sent).length;
                const right = count();
                run.isCorrecting = false;
                return { right, shifted: run.shifted, asTold: count() };
            }
            """);

        shown.GetProperty("right").GetInt32().Should().Be(0);
        shown.GetProperty("asTold").GetInt32().Should().BePositive("the switch shows the clocks as they are");
        JsonElement shifted = shown.GetProperty("shifted").EnumerateArray().Should().ContainSingle().Which;
        shifted.GetProperty("p").GetInt32().Should().Be(2);
        shifted.GetProperty("shift").GetDouble().Should().BeApproximately(-500, 20);
    }

    [BrowserFact]
    public async Task Steps_from_before_a_hello_and_repeated_messages_say_nothing_about_clocks()
    {
        await using Site site = await Site.StartAsync(new UiOptions());
        await using Tab tab = await browser.OpenAsync(site.PageOf("/api/lessons"));

        int shifted = await tab.Page.EvaluateAsync<int>(
            """
            async () => {
                const { Run } = await import("/run.js");
                const run = new Run();
                const message = (from, to, seq, c) => ({ m: "REQUEST", from, to, e: 1, seq, c, token: { c, p: from } });
                const step = (p, t, c0, c, got, ...out) =>
                    run.add({ event: "step", p, t, c0, c, e: 1, in: got, out, tell: [], queue: [] });
                run.add({ event: "hello", p: 2, t: 1000, name: "bob", c: 3 });
                step(2, 1100, 3, 6, message(1, 2, 1, 5));
                run.add({ event: "hello", p: 1, t: 2000, name: "alice", c: 5 });
                step(1, 1500, 5, 5, null, message(1, 2, 1, 5));
                step(1, 2100, 5, 6, null, message(1, 2, 2, 6));
                step(2, 2101, 6, 7, message(1, 2, 2, 6));
                return run.shifted.length;
            }
            """);

        shifted.Should().Be(0);
    }

    [BrowserFact]
    public async Task The_line_of_a_dead_client_ends_where_it_is_back_also_with_even_steps()
    {
        await using Site site = await Site.StartAsync(new UiOptions());
        await using Tab tab = await browser.OpenAsync(site.PageOf("/api/lessons"));

        double[] ends = await tab.Page.EvaluateAsync<double[]>(
            """
            async () => {
                const { Run } = await import("/run.js");
                const { Diagram } = await import("/diagram.js");
                const { Axis } = await import("/axis.js");
                const run = new Run();
                const step = (p, t) =>
                    run.add({ event: "step", p, t, c0: 1, c: 2, e: 1, in: null, out: [], tell: [], queue: [] });
                const diagram = new Diagram(document.body, run, new Axis(60, 24, 48));
                [0, 200, 400].forEach(t => step(2, t));
                run.add({ event: "hello", p: 1, t: 500, name: "alice", c: 0 });
                run.add({ event: "down", p: 1, t: 1000, why: "dead" });
                run.add({ event: "hello", p: 1, t: 9000, name: "alice", c: 0 });
                diagram.frame(9000, 9000);
                [9100, 9300, 8900, 9200].forEach(t => {
                    step(2, t);
                    diagram.frame(9300, 9300);
                });
                return [Number(document.querySelector(".gap").getAttribute("x2")), diagram.grid.x(9000)];
            }
            """);

        ends[0].Should().BeApproximately(ends[1], 0.5);
    }

    private static async Task<double> MeasureHeapAsync(Tab tab)
    {
        ICDPSession session = await tab.Page.Context.NewCDPSessionAsync(tab.Page);
        await session.SendAsync("HeapProfiler.collectGarbage");
        JsonElement? usage = await session.SendAsync("Runtime.getHeapUsage");
        return usage!.Value.GetProperty("usedSize").GetDouble();
    }

    /// <summary>A client that asks, so that there is something to draw.</summary>
    private static void Tell(FakeBank bank)
    {
        long now = DateTimeOffset.UtcNow.ToUnixTimeMilliseconds();
        bank.Tell($$$"""{"event":"hello","t":{{{now}}},"p":1,"name":"alice","c":4}""");
        bank.Tell(
            $$$"""
            {"event":"step","t":{{{now}}},"p":1,"c0":4,"c":5,"e":2,"in":null,"out":[],
            "tell":[{"k":"requested","token":{"c":5,"p":1},"count":1,"pays":[{"to":2,"amount":"1.00"}]}],
            "inside":false,"queue":[{"c":5,"p":1,"heard":0,"needed":1}],"why":{"token":{"c":5,"p":1},"unheard":[2]}}
            """.ReplaceLineEndings(string.Empty));
    }
}
