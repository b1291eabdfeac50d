using Blockchain.Core.Ledger;
using Blockchain.Core.Protocol;
using Blockchain.Core.Tracing;
using Blockchain.Infrastructure.Http;
using Blockchain.Simulator.Lessons;
using Blockchain.WebTests.Support;
using Blockchain.WebUi;
using Blockchain.WebUi.Export;
using Microsoft.Playwright;

namespace Blockchain.WebTests.Pages;

/// <summary>Exported pages, opened from disk with the browser offline.</summary>
[Collection(BrowserTests.Name)]
public sealed class ExportTests(Chromium browser) : IDisposable
{
    private const string Markup = "</script><img src=x><!-- $& {{content}} é";
    private static readonly Token Request = new(1, 1);
    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory("blockchain test-");

    public void Dispose() => _folder.Delete(recursive: true);

    [BrowserFact]
    public async Task The_Save_menu_writes_a_page_that_shows_a_memo_as_text()
    {
        Transfer transfer = new(default, 1, 2, new Money(100), Markup, 0, string.Empty);
        await File.WriteAllLinesAsync(PathOf("run.jsonl"), Trace("ui", Entry(transfer)));
        await using (Site site = await Site.StartAsync(new UiOptions { File = PathOf("run.jsonl") }))
        {
            await using Tab online = await browser.OpenAsync(site.PageOf("/"));
            IDownload saved = await online.Page.RunAndWaitForDownloadAsync(
                () => online.Page.GetByLabel("Save").SelectOptionAsync("html"));
            await saved.SaveAsAsync(PathOf("run.html"));
        }

        await using Tab tab = await browser.OpenAsync(new Uri(PathOf("run.html")));

        (await tab.Page.Locator("#story").InnerTextAsync()).Should().Contain(Markup);
        tab.Complaints.Should().BeEmpty();
    }

    [BrowserFact]
    public async Task A_lab_failure_shows_the_nodes_own_output_and_no_queue()
    {
        ClientStep step = Entry() with { Node = new NodeOutput("requests the lock", Markup, ["q=[1]"]) };
        await File.WriteAllTextAsync(PathOf("lab.html"), StandalonePage.OfTrace(Markup, Trace("lab", step)));

        await using Tab tab = await browser.OpenAsync(new Uri(PathOf("lab.html")));

        (await tab.Page.Locator(".now samp").TextContentAsync()).Should().Be($"note: {Markup}\nstderr: q=[1]");
        (await tab.Page.Locator(".now .token, img").CountAsync()).Should().Be(0);
        tab.Complaints.Should().BeEmpty();
    }

    [BrowserFact]
    public async Task A_message_that_the_lab_loses_is_not_drawn_in_flight()
    {
        TracedMessage sent = new("REQUEST", 1, 2, Request) { Epoch = 1, Seq = 1 };
        ClientStep step = new(1, 1, null, [sent, sent with { Seq = 2, IsLost = true }], []);
        string[] trace = [.. Trace("lab", step), TraceJson.Write(new ClientStep(101, 2, sent, [], []))];
        await File.WriteAllTextAsync(PathOf("lab.html"), StandalonePage.OfTrace("Lost", trace));

        await using Tab tab = await browser.OpenAsync(new Uri(PathOf("lab.html")));

        await Microsoft.Playwright.Assertions.Expect(tab.Page.Locator("g.lost")).ToHaveCountAsync(1);
        tab.Complaints.Should().BeEmpty();
    }

    [BrowserFact]
    public async Task A_snapshot_shows_its_cut_and_only_the_money_that_crosses_it()
    {
        TracedMessage money = new("$3", 1, 2, Request) { Epoch = 1, Seq = 1 };
        TracedMessage marker = money with { Name = "MARKER 1", Seq = 2 };
        string[] trace =
        [
            """{"command":"lab","snapshots":[{"id":1,"crossing":[{"p":1,"t":100}],"""
                + """ "records":[{"p":1,"t":100},{"p":2,"t":200}]}]}""",
            .. new TraceEvent[]
            {
                new ClientStep(100, 1, null, [money, marker], []), new ClientStep(200, 2, null, [], []),
                new ClientStep(300, 2, money, [], []), new ClientStep(400, 2, marker, [], []),
                new TraceEvent.Verdict(500, null),
            }.Select(TraceJson.Write),
        ];
        await File.WriteAllTextAsync(PathOf("lab.html"), StandalonePage.OfTrace("Snapshot", trace));

        await using Tab tab = await browser.OpenAsync(new Uri(PathOf("lab.html")));

        await Microsoft.Playwright.Assertions.Expect(tab.Page.Locator("g.snapshot")).ToHaveTextAsync("cut 1");
        (await tab.Page.Locator(".message.cause").AllTextContentsAsync()).Should().Equal("$3");
        (await tab.Page.Locator(".message.lit").CountAsync()).Should().Be(2);
        (await tab.Page.Locator("#player").InnerTextAsync()).Should().NotContainAny("lock", "critical section");
        tab.Complaints.Should().BeEmpty();
    }

    [BrowserFact]
    public async Task The_lesson_site_plays_both_networks_from_files_under_one_megabyte()
    {
        await using Tab tab = await browser.OpenAsync(
            new Uri(LessonSite.Write(_folder.FullName, CancellationToken.None)));

        await tab.Page.GetByText("Finality").ClickAsync();
        await tab.Page.Locator(".mined").First.WaitForAsync();
        await tab.Page.GetByText("Next lesson").ClickAsync();
        await tab.Page.GetByLabel("Next step").ClickAsync();

        (await tab.Page.Locator("#sent").InnerTextAsync()).Should().Contain(", at clock ");
        _folder.GetFiles().Should().HaveCount(Lesson.All.Count + 1).And.OnlyContain(file => file.Length < 1_000_000);
        tab.Complaints.Should().BeEmpty();
    }

    private static ClientStep Entry(params Transfer[] transfers) =>
        new(1, 1, null, [], [new ClientEvent.Requested(Request, transfers), new ClientEvent.Entered(Request)])
        {
            IsInside = true,
            Queue = [new(Request, transfers, 0, 0)],
        };

    private static string[] Trace(string command, ClientStep step) =>
        [TraceJson.Header(command), TraceJson.Write(step)];

    private string PathOf(string name) => Path.Combine(_folder.FullName, name);
}
