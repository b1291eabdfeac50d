using Blockchain.Simulator.Lessons;
using Blockchain.Simulator.Worlds;
using Blockchain.Tests;
using Blockchain.WebTests.Support;
using Blockchain.WebUi;
using Blockchain.WebUi.Worlds;

namespace Blockchain.WebTests.Picture;

[Collection(BrowserTests.Name)]
public sealed class CaptionTests(Chromium browser)
{
    [BrowserFact]
    public async Task Every_caption_of_every_lesson_agrees_with_the_trace_at_its_step()
    {
        await using Site site = await Site.StartAsync(new UiOptions());
        await using Tab tab = await browser.OpenAsync(site.PageOf("/worlds"));
        string path = Repository.PathOf("tests", "Blockchain.WebTests", "Picture", "captions.js");
        await tab.Page.RouteAsync("**/captions.js", route => route.FulfillAsync(new() { Path = path }));
        await tab.Page.Locator(".guesses").WaitForAsync();

        // The open network has no lock, views or refusals.
        string faults = await tab.Page.EvaluateAsync<string>(
            """
            async lessons => {
                const { checkCaptions, unusedClaims } = await import("/captions.js");
                return lessons.flatMap(([name, trace]) => checkCaptions(trace).map(fault => `${name}: ${fault}`))
                    .concat(unusedClaims()).join("\n");
            }
            """,
            Lesson.All.Where(each => !each.Script.IsOpen).Select(each => (each.Name, each.Script))
                .Append((Name: "overdraft", Script: Script.Read("at 0ms 1 pays 2 50.00")))
                .Select(each => new[] { each.Name, string.Join('\n', WorldEndpoints.Trace(each.Script, default)) })
                .ToArray());

        faults.Should().BeEmpty();
    }
}
