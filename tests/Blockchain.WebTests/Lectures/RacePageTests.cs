using System.Text.Json;
using System.Text.RegularExpressions;
using Blockchain.Simulator.Worlds;
using Blockchain.WebTests.Support;
using Blockchain.WebUi;
using Blockchain.WebUi.Worlds;

namespace Blockchain.WebTests.Lectures;

/// <summary>A simulated run stands in for the recording of a race on the stage.</summary>
[Collection(BrowserTests.Name)]
public sealed class RacePageTests(Chromium browser)
{
    private const string ShowRace = """
        async lines => {
            const { RaceView } = await import("/lecture/race.js");
            const finishers = lines.map(line => JSON.parse(line)).filter(step => step.p === 0)
                .flatMap(({ tell = [], in: call }) => tell.filter(told => told.k === "ordered").map(({ token }) =>
                    ({ id: token.p, clock: token.c, view: call.e, tappedMs: token.p, isPaid: true })));
            const view = new RaceView(0);
            document.querySelector("main").replaceChildren(view.element);
            const race = { startMs: 0, entrants: [1, 2, 3], lanes: [1, 2, 3], isRunning: false, finishers };
            view.update({ nowMs: 1, students: [], removed: [] }, race, id => ["ann", "ben", "cem"][id - 1]);
        }
        """;

    private const string Race =
        "replies always\nend 5s\nat 0ms 1 pays 2 1.00\nat 1ms 2 pays 3 1.00\nat 2ms 3 pays 1 1.00\n";

    [BrowserTheory]
    [InlineData("", 3, false)]
    [InlineData("at 10ms 1 dies", 2, true)]
    [InlineData("inside 100ms\nat 80ms 1 dies", 2, true)]
    [InlineData("inside 100ms\nat 150ms 2 dies", 2, true)]
    public async Task The_question_has_the_timestamps_that_the_diagram_shows_when_it_is_asked(
        string rest, int choices, bool hasDropout)
    {
        await using Site site = await Site.StartAsync(new UiOptions());
        await using Tab tab = await OpenAsync(site, Race + rest);

        string[] asked = [.. (await tab.Page.Locator(".guesses button").AllInnerTextsAsync())
            .Select(choice => Regex.Match(choice, @"\d+,\d").Value)];
        IReadOnlyList<string> queued = await tab.Page.Locator(".now .token.own").AllInnerTextsAsync();

        asked.Should().HaveCount(choices).And.BeSubsetOf(queued);
        await tab.Page.Keyboard.PressAsync("PageDown");
        string answer = await tab.Page.InnerTextAsync("#story > p");
        answer.Should().Contain($"wins with timestamp ({queued[0]})");
        answer.Contains("voided").Should().Be(hasDropout);
        tab.Complaints.Should().BeEmpty();
    }

    [BrowserFact]
    public async Task A_resend_says_why_it_is_sent()
    {
        await using Site site = await Site.StartAsync(new UiOptions());
        await using Tab tab = await OpenAsync(site, $"{Race}lease 3s\nREQUEST 1 to 3 takes 1500ms");

        List<string> captions = [];
        for (int step = 0; step < 25; step++)
        {
            await tab.Page.Keyboard.PressAsync("ArrowRight");
            captions.Add(await tab.Page.InnerTextAsync("#sent"));
        }

        captions.Should().ContainMatch("*resends REQUEST (8,1) to cem*, because no acknowledgment has arrived yet*");
    }

    private async Task<Tab> OpenAsync(Site site, string script)
    {
        string[] steps =
        [
            .. WorldEndpoints.Trace(Script.Read(script), default).Where(IsRecorded)
                .Select(line => Regex.Replace(line, "(?<=\"p\":[1-3],)(?=\"c0\")", "\"reported\":true,")),
        ];
        Tab tab = await browser.OpenAsync(site.PageOf("/worlds?script=none"), 1280, 720);
        await tab.Page.GetByText("cannot be run").WaitForAsync();
        tab.Complaints.Clear();
        await tab.Page.RouteAsync(
            "**/api/class/race", route => route.FulfillAsync(new() { Body = string.Join('\n', steps) }));
        await tab.Page.RouteAsync("**/api/class/race/reveal", route => route.FulfillAsync(new() { Status = 204 }));
        await tab.Page.RouteAsync("**/api/class", route => route.FulfillAsync(new() { Status = 204 }));
        await tab.Page.EvaluateAsync(ShowRace, steps);
        await tab.Page.Locator(".guesses").WaitForAsync();
        return tab;

        static bool IsRecorded(string line) => JsonElement.Parse(line).TryGetProperty("event", out JsonElement kind)
            && kind.GetString() is "step" or "view" or "down";
    }
}
