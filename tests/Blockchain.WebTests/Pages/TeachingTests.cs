using Blockchain.Simulator.Lessons;
using Blockchain.WebTests.Support;
using Blockchain.WebUi;
using Microsoft.Playwright;

namespace Blockchain.WebTests.Pages;

/// <summary>What a class must be able to see.</summary>
[Slow]
[Collection(BrowserTests.Name)]
public sealed class TeachingTests(Chromium browser)
{
    [Fact]
    public void Correct_choices_are_spread_evenly_over_the_three_positions() =>
        Lesson.All.CountBy(lesson => lesson.Script.CorrectGuess ?? -1).Select(position => position.Value)
            .Should().HaveCount(3).And.OnlyContain(count => count >= Lesson.All.Count / 3);

    [BrowserFact]
    public async Task The_first_lesson_hides_its_answer_until_it_is_chosen()
    {
        await using Site site = await Site.StartAsync(new UiOptions());
        await using Tab tab = await browser.OpenAsync(site.PageOf("/worlds"));
        ILocator answer = tab.Page.Locator("#story").GetByText("no two are equal");

        await tab.Page.GetByText("Neither: they deadlock.").ClickAsync();
        (await tab.Page.Locator(".now .token + .token").CountAsync()).Should().Be(0, "a sorted queue is the answer");
        (await answer.IsVisibleAsync()).Should().BeFalse();
        await tab.Page.GetByText("The one with the lower client ID.").ClickAsync();

        (await answer.IsVisibleAsync()).Should().BeTrue();
    }

    [BrowserFact]
    public async Task A_clicker_stops_at_the_question_and_only_its_reveal_marks_the_guilty_messages()
    {
        await using Site site = await Site.StartAsync(new UiOptions());
        await using Tab tab = await browser.OpenAsync(site.PageOf("/worlds?lesson=overtaken"));
        await tab.Page.GetByLabel("Time scale").FocusAsync();
        (string Key, string Caption, bool IsMarked)[] clicks =
        [
            ("PageUp", "first in line", false), ("PageDown", "Choose an answer", false),
            ("PageDown", "Both enter.", true), ("PageDown", "holds the lock", true), ("PageUp", "Both enter.", true),
            ("PageUp", "Choose an answer", false),
        ];

        foreach ((string key, string caption, bool isMarked) in clicks)
        {
            await tab.Page.Keyboard.PressAsync(key);

            (await tab.Page.InnerTextAsync("#story > p")).Should().Contain(caption);
            (await tab.Page.Locator(".wire").EvaluateAllAsync<bool>(
                "all => all.some(wire => getComputedStyle(wire).stroke === 'rgb(189, 31, 30)')")).Should().Be(isMarked);
        }
    }

    [BrowserFact]
    public async Task A_clicker_skips_idle_steps_and_the_table_keeps_them()
    {
        await using Site site = await Site.StartAsync(new UiOptions());
        await using Tab tab = await browser.OpenAsync(site.PageOf("/worlds?lesson=asleep"));
        await tab.Page.Locator(".guesses").WaitForAsync();

        List<string> captions = [];
        for (int click = 0; click < 16; click++)
        {
            await tab.Page.Keyboard.PressAsync("PageDown");
            captions.Add($"{await tab.Page.InnerTextAsync("#story > p")} {await tab.Page.InnerTextAsync("#sent")}");
        }

        captions.Should().OnlyHaveUniqueItems()
            .And.ContainMatch("The bank has rejected the transfer of*client 1*receives REFUSED*")
            .And.ContainMatch("*raises its clock to the view's*")
            .And.NotContainMatch("*without delivering*");
        captions[^1].Should().Contain("Messages so far", "the lesson is over");
        await tab.Page.GetByText("Steps as a table").ClickAsync();
        await Assertions.Expect(tab.Page.Locator("details.steps").GetByText("without delivering")).ToHaveCountAsync(2);
    }

    [BrowserFact]
    public async Task A_lecturers_own_scenario_asks_its_question()
    {
        const string Script = "question Is <b> text?\nguess No\ncorrect Yes\nanswer Always.\nat 0ms 1 pays 2 1.00";
        await using Site site = await Site.StartAsync(new UiOptions());
        await using Tab tab = await browser.OpenAsync(site.PageOf($"/worlds?script={Uri.EscapeDataString(Script)}"));

        await tab.Page.Locator(".guesses").GetByText("Yes").ClickAsync();

        (await tab.Page.InnerTextAsync("#story")).Should().ContainAll("Is <b> text?", "Correct.", "Always.");
    }

    [BrowserFact]
    public async Task A_page_with_the_key_of_an_earlier_start_says_so_at_the_top()
    {
        await using Site site = await Site.StartAsync(new UiOptions());
        await using Tab tab = await browser.OpenAsync(new Uri($"{site.Origin}/#key=0123"));
        await Assertions.Expect(tab.Page.GetByText("open the new URL")).ToBeInViewportAsync();

        await tab.Page.GotoAsync(site.PageOf("/worlds").ToString());

        await tab.Page.Locator(".guesses").WaitForAsync();
        (await tab.Page.InnerTextAsync("#lost")).Should().BeEmpty();
    }

    [BrowserFact]
    public async Task A_late_block_moves_into_place_and_every_request_has_its_replies()
    {
        await using Site site = await Site.StartAsync(new UiOptions());
        await using Tab tab = await browser.OpenAsync(site.PageOf("/worlds?lesson=rehash"));
        string early = await tab.Page.Locator("[data-block='3:11'] > code").InnerTextAsync();
        string agreed = await tab.Page.Locator("[data-block='1:11'] > code").InnerTextAsync();

        await tab.Page.GetByLabel("Next step").ClickAsync();

        early.Should().NotBe(agreed);
        (await tab.Page.Locator("[data-client='3'] .provisional b").AllInnerTextsAsync()).Should().Equal("10", "11");
        (await tab.Page.Locator("[data-block='3:11'] code").AllInnerTextsAsync()).Should().Equal(early, agreed);
        (await tab.Page.Locator(".message.reply").CountAsync()).Should().Be(4);
        tab.Complaints.Should().BeEmpty();
    }

    [BrowserFact]
    public async Task Two_lock_holders_are_stacked_in_the_top_row()
    {
        await using Site site = await Site.StartAsync(new UiOptions());
        await using Tab tab = await browser.OpenAsync(site.PageOf("/worlds?lesson=overtaken"));

        await tab.Page.GetByLabel("Timeline").FillAsync("1000");
        await tab.Page.GetByText("both hold the lock").WaitForAsync();

        double[][] bars = await tab.Page.Locator(".turn .inside").EvaluateAllAsync<double[][]>(
            """
            bars => bars.map(bar => bar.getBBox()).filter(box => box.y < 30).sort((a, b) => a.y - b.y)
                .map(box => [box.y, box.y + box.height])
            """);
        bars.Should().HaveCount(2);
        bars[0][1].Should().BeLessThanOrEqualTo(bars[1][0]);
    }

    [BrowserFact]
    public async Task A_race_still_fills_the_live_diagram_after_an_idle_hour()
    {
        await using Site site = await Site.StartAsync(new UiOptions());
        await using Tab tab = await browser.OpenAsync(site.PageOf("/worlds"));
        await tab.Page.Locator(".guesses").WaitForAsync();

        double[] extent = await tab.Page.EvaluateAsync<double[]>(
            """
            async text => {
                const [{ Run }, { Player }, { getLines }] =
                    await Promise.all(["/run.js", "/player.js", "/server.js"].map(path => import(path)));
                const run = Run.of((await getLines(`api/worlds/script?${new URLSearchParams({ text })}`)).slice(0, -1));
                const host = document.body.appendChild(document.createElement("div"));
                const { diagram } = new Player(host, run, { present: () => 3_600_000 });
                const box = diagram.layers.messages.getBoundingClientRect();
                return [box.left / diagram.width, box.right / diagram.width];
            }
            """,
            "messages 100ms\nat 0ms 1 pays 2 1.00\nat 0ms 2 pays 3 1.00");

        extent[0].Should().BeInRange(0.1, 0.3);
        extent[1].Should().BeInRange(0.8, 1);
    }

    [BrowserFact]
    public async Task The_Chain_page_updates_while_editing_folds_views_and_fits_a_phone()
    {
        await using FakeBank bank = await FakeBank.StartAsync();
        bank.WithheldBlocks = 1;
        await using Site site = await Site.StartAsync(new UiOptions { Bank = bank.Address });
        await using Tab tab = await browser.OpenAsync(site.PageOf("/chain"), width: 390);
        await tab.Page.GetByLabel("Amount").FillAsync("1.01");
        (await tab.Page.Locator(".folded").First.InnerTextAsync()).Should().Contain("view changes");
        await tab.Page.GetByLabel("Fold membership blocks").UncheckAsync();

        bank.WithheldBlocks = 0;

        await tab.Page.Locator("tbody tr").Nth(bank.Ledger.Blocks.Count - 1).WaitForAsync();
        (await tab.Page.GetByLabel("Amount").InputValueAsync()).Should().Be("1.01");
        double[] edges = await tab.Page.Locator("tbody td").EvaluateAllAsync<double[]>(
            "cells => cells.map(cell => cell.getBoundingClientRect().right)");
        edges.Should().OnlyContain(right => right > 0 && right <= 390, "every column is on screen");
    }
}
