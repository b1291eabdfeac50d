using Blockchain.Simulator.Lessons;
using Blockchain.Tests;
using Blockchain.WebTests.Support;
using Blockchain.WebUi;

namespace Blockchain.WebTests.Picture;

/// <summary>Compares pictures of scripted worlds with the stored ones, as text. With BLOCKCHAIN_UPDATE=1 in the
/// environment they are written anew; look at them before committing them.</summary>
[Collection(BrowserTests.Name)]
public sealed class StoredPictureTests(Chromium browser)
{
    private const string Draw = """
        async text => {
            const { Run } = await import("/run.js");
            const { Diagram } = await import("/diagram.js");
            const { Axis } = await import("/axis.js");
            const answer = await fetch(`/api/worlds/script?${new URLSearchParams({ text })}`);
            const run = new Run(true);
            (await answer.text()).trim().split("\n").forEach(line => run.add(JSON.parse(line)));
            const host = document.createElement("div");
            host.style.width = "1400px";
            document.body.replaceChildren(host);
            const diagram = new Diagram(host, run, new Axis(100, 28, 56));
            diagram.frame(run.last, run.last);
            diagram.light(run.last);
            return diagram.svg.outerHTML.replaceAll("><", ">\n<");
        }
        """;

    [BrowserTheory]
    [InlineData("race-fifo")]
    [InlineData("race-original")]
    [InlineData("killed")]
    public async Task A_world_gives_the_stored_picture(string name)
    {
        await using Site site = await Site.StartAsync(new UiOptions());
        await using Tab tab = await browser.OpenAsync(site.PageOf("/api/lessons"));
        string folder = Repository.PathOf(Repository.TestProject, "Picture", "stored");
        string script = Path.Combine(folder, $"{name}.world");
        string stored = Path.Combine(folder, $"{name}.svg");

        string svg = await tab.Page.EvaluateAsync<string>(
            Draw,
            File.Exists(script)
                ? await File.ReadAllTextAsync(script)
                : Lesson.All.Single(lesson => lesson.Name == name).Text);

        if (Environment.GetEnvironmentVariable("BLOCKCHAIN_UPDATE") == "1")
        {
            await File.WriteAllTextAsync(stored, svg);
        }

        svg.Should().Be((await File.ReadAllTextAsync(stored)).ReplaceLineEndings("\n"), "of the picture {0}", name);
    }
}
