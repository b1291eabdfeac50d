using Blockchain.Simulator.Lessons;
using Blockchain.Tests;
using Blockchain.WebTests.Support;
using Blockchain.WebUi;
using Blockchain.WebUi.Export;
using Microsoft.Playwright;

namespace Blockchain.WebTests.Picture;

/// <summary>Lessons can be read from the back row.</summary>
[Collection(BrowserTests.Name)]
public sealed class ProjectorTests(Chromium browser)
{
    private const string StepToEnd = """
        () => {
            for (let i = 0; i < 60; i++) {
                dispatchEvent(new KeyboardEvent("keydown", { key: "ArrowRight" }));
            }
        }
        """;

    /// <summary>Checks the first and the last screen, and optionally every step between them.</summary>
    private const string FindFaults = """
        async isStepwise => {
            const all = selector => [...document.querySelectorAll(selector)];
            const boxOf = element => element.getBoundingClientRect();
            const faults = new Set();
            const check = () => {
                const report = (what, element) => faults.add(`${what}: ${element.textContent}`);
                for (const part of all("#story, #step, .guesses, .diagram, .tree, .now .queue, .replicas li")) {
                    const { top, right, bottom } = boxOf(part);
                    if (top < 0 || right > innerWidth || bottom > innerHeight) report("off screen", part);
                }
                for (const text of all(".diagram text, .tree text, .now .token, .now p, .replicas code, #story p")) {
                    const size = parseFloat(getComputedStyle(text).fontSize) * text.currentCSSZoom;
                    if (size < 14 * innerHeight / 720) report("small", text);
                }
                const labels = [];
                for (const arrow of all(".diagram .message, .diagram .lost")) {
                    const label = arrow.querySelector("text");
                    if (!label?.checkVisibility({ opacityProperty: true, visibilityProperty: true })) {
                        report("no label", arrow);
                        continue;
                    }
                    // A text's box is taller than its capitals.
                    const { left, right, top, bottom } = boxOf(label);
                    const inset = 2 * label.currentCSSZoom;
                    const meets = box => left < box.right && box.left < right
                        && top + inset < box.bottom - inset && box.top + inset < bottom - inset;
                    if ([...labels, ...all(".time, .ask, .square").map(boxOf)].some(meets)) report("overlap", label);
                    const picture = boxOf(arrow.ownerSVGElement);
                    if (left < picture.left || right > picture.right + 1) report("cut off", label);
                    labels.push(boxOf(label));
                }
            };
            const state = () => document.querySelector("#player").innerHTML;
            await new Promise(resolve => requestAnimationFrame(() => setTimeout(resolve)));
            const wires = all(".diagram .wire").map(boxOf);
            const used = Math.max(...wires.map(box => box.right)) - Math.min(...wires.map(box => box.left));
            if (wires.length > 0 && used < innerWidth / 4) faults.add(`the question's arrows get ${used} pixels`);
            if (isStepwise) {
                // The explanation must fit too. It may make the diagram smaller.
                for (const key of ["PageDown", "PageUp"]) {
                    dispatchEvent(new KeyboardEvent("keydown", { key }));
                    await new Promise(resolve => requestAnimationFrame(() => setTimeout(resolve)));
                    check();
                }
            }
            for (let before = "", steps = 0; before !== state() && steps < 100; steps++) {
                check();
                before = state();
                const timeline = document.querySelector(".scrub input");
                if (timeline && !isStepwise) {
                    timeline.value = timeline.max;
                    timeline.dispatchEvent(new Event("input"));
                } else {
                    dispatchEvent(new KeyboardEvent("keydown", { key: "ArrowRight" }));
                }
            }
            const sent = [...document.querySelector("#sent").textContent.matchAll(/(\d+) [A-Z]/g)]
                .reduce((total, [, count]) => total + Number(count), 0);
            const drawn = all(".diagram .message, .diagram .lost").length;
            if (drawn !== sent || drawn + all(".mined").length === 0) faults.add(`${drawn} of ${sent} arrows`);
            return [...faults];
        }
        """;

    [BrowserTheory]
    [InlineData(1280, 720, false)]
    [InlineData(1920, 1080, false)]
    [InlineData(1280, 720, true)]
    [InlineData(1920, 1080, true)]
    public async Task Every_lesson_fits_the_screen_with_a_large_label_on_every_arrow(
        int width, int height, bool isExported)
    {
        DirectoryInfo folder = Directory.CreateTempSubdirectory("blockchain test-");
        try
        {
            await using Site site = await Site.StartAsync(new UiOptions());
            Uri index = isExported
                ? new Uri(LessonSite.Write(folder.FullName, CancellationToken.None))
                : site.PageOf("/worlds");
            await using Tab tab = await browser.OpenAsync(index, width, height);
            bool isStepwise = LongRun.IsWanted || (width == 1280 && !isExported);
            List<string> faults = [];

            foreach (Lesson lesson in Lesson.All)
            {
                await (isExported
                    ? tab.Page.GotoAsync(new Uri(index, $"{lesson.Name}.html").ToString())
                    : (Task)tab.Page.Locator("#lesson").SelectOptionAsync(lesson.Name));
                await tab.Page.Locator("#story h1").GetByText(lesson.Script.Question).WaitForAsync();
                string[] found = await tab.Page.EvaluateAsync<string[]>(FindFaults, isStepwise);
                faults.AddRange(found.Select(fault => $"{lesson.Name}: {fault}"));
            }

            string.Join('\n', faults).Should().BeEmpty();
            tab.Complaints.Should().BeEmpty();
        }
        finally
        {
            folder.Delete(recursive: true);
        }
    }

    [BrowserFact]
    public async Task The_live_page_shows_three_chains_with_the_diagram()
    {
        await using Site site = await Site.StartAsync(
            new UiOptions { File = Repository.PathOf(Repository.TestProject, "Picture", "readme.jsonl") });
        await using Tab tab = await browser.OpenAsync(site.PageOf("/"), 1280, 720);

        (await tab.Page.Locator(".replicas ol").Nth(2).EvaluateAsync<double>("it => it.getBoundingClientRect().bottom"))
            .Should().BeInRange(1, 720);
    }

    [BrowserFact]
    public async Task On_a_phone_the_steps_of_a_question_fill_the_diagram()
    {
        await using Site site = await Site.StartAsync(new UiOptions());
        await using Tab tab = await browser.OpenAsync(site.PageOf("/worlds?lesson=tie"), 390, 760);
        await tab.Page.Locator(".guesses").WaitForAsync();

        double widest = await tab.Page.Locator(".message.request .wire").EvaluateAllAsync<double>(
            "wires => Math.max(...wires.map(wire => wire.getBoundingClientRect().width))");

        widest.Should().BeGreaterThan(390 / 5);
    }

    [BrowserFact]
    public async Task The_late_release_is_the_thickest_arrow_and_names_its_sender()
    {
        await using Site site = await Site.StartAsync(new UiOptions());
        await using Tab tab = await browser.OpenAsync(site.PageOf("/worlds?lesson=rehash"), 1280, 720);

        await tab.Page.GetByText("It is inserted, and 11 is rehashed.").ClickAsync();
        await tab.Page.EvaluateAsync(StepToEnd);

        string[] thickest = await tab.Page.Locator(".message .wire").EvaluateAllAsync<string[]>(
            """
            wires => {
                const widthOf = wire => parseFloat(getComputedStyle(wire).strokeWidth);
                return wires.filter(wire => widthOf(wire) > Math.max(...wires.map(widthOf)) / 2)
                    .map(wire => wire.parentElement.textContent);
            }
            """);
        thickest.Should().Equal("late RELEASE from client 1");
        int touchedSteps = await tab.Page.Locator(".message.late .touch").EvaluateAsync<int>(
            """
            line => [...document.querySelectorAll(".dot")]
                .filter(dot => line.isPointInStroke({ x: dot.cx.baseVal.value, y: dot.cy.baseVal.value })).length
            """);
        touchedSteps.Should().Be(2, "any other step on the arrow would look like its sender");
        (await tab.Page.EvaluateAsync<int>("scrollY")).Should().Be(0, "answering does not scroll the lesson away");
    }

    [BrowserTheory]
    [InlineData("script=at 0ms 1 pays 2 99.00", ".square.aborted")]
    [InlineData("lesson=final", ".mined.lost")]
    public async Task An_aborted_or_stale_block_is_struck_out_and_not_dashed(string query, string block)
    {
        await using Site site = await Site.StartAsync(new UiOptions());
        await using Tab tab = await browser.OpenAsync(site.PageOf($"/worlds?{query}"));
        await tab.Page.GetByLabel("Scenario source").WaitForAsync(new() { State = WaitForSelectorState.Attached });

        await tab.Page.EvaluateAsync(StepToEnd);

        (await tab.Page.Locator($"{block} rect").EvaluateAsync<string>("it => getComputedStyle(it).strokeDasharray"))
            .Should().Be("none");
        (await tab.Page.Locator($"{block} .struck").CountAsync()).Should().Be(1);
    }

    [BrowserTheory]
    [InlineData("lesson=tie", "")]
    [InlineData("lesson=overtaken", "fifo")]
    [InlineData("lesson=asleep&script=without Epoch, fence%0Aat 0ms 1 pays 2 1.00", "fence epoch")]
    public async Task Only_the_rules_that_a_lesson_disables_are_checked(string query, string expected)
    {
        await using Site site = await Site.StartAsync(new UiOptions());
        await using Tab tab = await browser.OpenAsync(site.PageOf($"/worlds?{query}"));
        await tab.Page.Locator(".diagram").WaitForAsync();

        (await tab.Page.Locator("[name=without]:checked").EvaluateAllAsync<string>(
            "boxes => boxes.map(box => box.value).join(' ')")).Should().Be(expected);
    }
}
