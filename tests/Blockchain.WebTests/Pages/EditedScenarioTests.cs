using System.Text.RegularExpressions;
using Blockchain.Infrastructure.Http;
using Blockchain.Open.Simulator;
using Blockchain.Simulator.Lessons;
using Blockchain.Simulator.Recordings;
using Blockchain.Simulator.Worlds;
using Blockchain.Tests;
using Blockchain.WebTests.Support;
using Blockchain.WebUi;
using Microsoft.Playwright;

namespace Blockchain.WebTests.Pages;

/// <summary>A run is never shown with an answer that was written for another run.</summary>
[Slow]
[Collection(BrowserTests.Name)]
public sealed class EditedScenarioTests(Chromium browser)
{
    private const string Own = "question Who pays?\nguess 2\ncorrect 1\nanswer Only client 1.\nat 0ms 1 pays 2 1.00\n";

    /// <summary>The edits of each lesson's "Try this", as text to replace, or to append if there is none, with a part
    /// of the explanation. A lesson that asks for no edit has one that contradicts its answer.</summary>
    private static readonly (string Lesson, string Old, string New, string Explained)[] Edits =
    [
        ("tie", "", "at 0ms 1 pays 3 5.00", "client 1 (8,1) at 25 ms, then client 2 (8,2) at 85 ms, then client 3"),
        ("asked-first", "at 13ms", "at 60ms", "client 1 (11,1) at 43 ms, then client 2 (13,2)"),
        ("vectors", "at 13ms", "at 60ms", "client 1 (11,1) at 43 ms, then client 2 (13,2)"),
        ("waiting", "", "without heard", "both hold the lock"),
        ("overtaken", "without  fifo", "", "client 1 (8,1) at 40 ms, then client 2 (8,2) at 200 ms"),
        ("spared", "", "replies always", "4 REQUEST, 4 REPLY"),
        ("rehash", "RELEASE 1 to 3 takes 200ms", "", "Block 11: client 2 pays 2.00 to client 3"),
        ("unanswered", "", "without dedup,fence", "pays twice. Blocks 10 and 11 both contain its request (8,1)"),
        ("killed", "lease   1s", "lease 500ms", "client 2 (12,2) at 705 ms"),
        ("killed", "lease   1s", "lease 3s", "client 2 (12,2) at 1205 ms"),
        ("asleep", "", "without epoch", "Only the fencing token stops"),
        ("asleep", "", "without fence", "Block 13: client 1 pays 5.00 to client 3"),
        ("asleep", "", "without epoch,fence", "The bank accepts a transfer from an old view"),
        ("forgotten", "at 120ms", "at 200ms", "Block 10: client 1 pays 5.00 to client 2"),
        ("copy", "", "at 60ms 3 reads", "100 ms: client 3 asks the bank: 15.00"),
        ("changed", "at 1s     2 forges 10", "", "1240 ms: client 3 checks the copy of client 2: all 12 blocks"),
        ("two-histories", "at 0ms    bank lies to 3", "", "Block 11: client 3 pays 5.00 to client 2"),
        ("no-bank", "", "at 4s 3 mines\nat 5s 3 mines", "node 1 disconnects 2 and connects 3"),
        ("final", "at 13s    3 is back", "", "No node reorganizes"),
    ];

    [Fact]
    public void Every_lesson_has_an_edit() =>
        Edits.Select(edit => edit.Lesson).Distinct().Should().Equal(Lesson.All.Select(lesson => lesson.Name));

    [BrowserFact]
    public async Task Each_lessons_own_edit_shows_the_simulators_verdict_and_not_the_lessons_answer()
    {
        await using Site site = await Site.StartAsync(new UiOptions());
        await using Tab tab = await browser.OpenAsync(site.PageOf("/worlds"));

        foreach ((string name, string old, string added, string explained) in Edits)
        {
            Lesson lesson = Lesson.All.Single(each => each.Name == name);
            string text = old.Length == 0 ? lesson.Text + added : lesson.Text.Replace(old, added);
            (string? violation, int blocks) = Simulate(Script.Read(text));
            await tab.Page.GetByLabel("Lesson", new() { Exact = true }).SelectOptionAsync(name);
            await Assertions.Expect(tab.Page.Locator("#story h1")).ToHaveTextAsync(lesson.Script.Question);

            await PlayAsync(tab.Page, text);

            string because = $"{name} was edited with '{added}'";
            (await tab.Page.InnerTextAsync("#story h1")).Should().Be(
                $"This scenario violates {(violation is null ? "no" : "an")} invariant.", because);
            (await tab.Page.Locator(".guesses").CountAsync()).Should().Be(0, because);
            string outcome = await tab.Page.InnerTextAsync(".outcome");
            outcome.Should().ContainAll([explained, violation ?? "Every invariant holds."], because);
            Regex.Count(outcome, @"^Block \d+:", RegexOptions.Multiline).Should().Be(blocks, because);
            (await tab.Page.InnerTextAsync("main")).Should().Contain(lesson.Script.Try)
                .And.NotContain(lesson.Script.Answer, because);
        }

        tab.Complaints.Should().BeEmpty();
    }

    [BrowserFact]
    public async Task A_lesson_that_is_opened_as_a_file_keeps_its_answer_only_if_it_runs_the_same()
    {
        string text = Lesson.All.Single(each => each.Name == "unanswered").Text;
        await using Site site = await Site.StartAsync(new UiOptions());
        await using Tab tab = await browser.OpenAsync(PageOf(site, $"{text}without dedup,fence"));
        await Assertions.Expect(tab.Page.Locator("#story h1")).ToHaveTextAsync("This scenario violates an invariant.");
        await Assertions.Expect(tab.Page.Locator(".diagram .lost")).ToHaveCountAsync(1);

        await PlayAsync(tab.Page, $"# Mine\n{text.Replace("stop     100ms", "stop 50ms").Replace("\n", " \r\n")}");

        (await tab.Page.Locator(".guesses button").CountAsync()).Should().Be(3);
    }

    [BrowserFact]
    public async Task An_own_answer_is_withheld_from_an_edit_of_the_run_until_the_reader_says_that_it_holds()
    {
        await using Site site = await Site.StartAsync(new UiOptions());
        await using Tab tab = await browser.OpenAsync(PageOf(site, Own));
        string edited = $"{Own}at 0ms 2 pays 1 1.00\n";
        string rewritten = edited.Replace("Only", "Also").Replace("correct 1", "correct 3");

        await ExpectAsync($"{Own}stop 5ms", 2);
        foreach (string text in (string[])
        [
            edited, $"{edited}disk 9ms", edited.Replace("answer", "#"), edited.Replace("Only", "Also"),
            Own.Replace("Only", "Also"), edited.Replace("correct 1", "correct 3"), edited.Replace("Who", "What"),
            edited.Replace("Only", "Just"), Regex.Replace(edited, "(?m)^(?!at)", "#"), edited,
            edited.Replace("2 pays", "2 pais"), rewritten, edited,
        ])
        {
            await ExpectAsync(text, 0);
        }

        await tab.Page.GetByLabel("Scenario source").FillAsync(rewritten);
        await tab.Page.GetByText("Ask the question").ClickAsync();
        await Assertions.Expect(tab.Page.Locator(".guesses button")).ToHaveCountAsync(2);
        (await tab.Page.GetByLabel("Scenario source").InputValueAsync()).Should().Be(rewritten);
        await ExpectAsync($"{rewritten}# A comment", 2);
        await ExpectAsync(edited, 0);

        async Task ExpectAsync(string text, int choices)
        {
            await PlayAsync(tab.Page, text);
            await tab.Page.ReloadAsync();
            await tab.Page.Locator(".editor").WaitForAsync();
            (await tab.Page.Locator(".guesses button").CountAsync()).Should().Be(choices, text);
        }
    }

    [BrowserFact]
    public async Task A_part_of_a_lessons_answer_is_withheld_until_the_reader_says_that_it_holds()
    {
        string text = Lesson.All.Single(each => each.Name == "asked-first").Text.Replace("at 13ms", "at 60ms");
        text = new Regex("^(answer|question).*$", RegexOptions.Multiline).Replace(text, "", 2) + "question Why?";
        await using Site site = await Site.StartAsync(new UiOptions());
        await using Tab tab = await browser.OpenAsync(PageOf(site, text));
        await Assertions.Expect(tab.Page.Locator("#story h1")).ToHaveTextAsync("This scenario violates no invariant.");

        await tab.Page.GetByText("Ask the question").ClickAsync();
        await Assertions.Expect(tab.Page.Locator(".guesses button")).ToHaveCountAsync(3);

        await PlayAsync(tab.Page, text.Replace("at 60ms", "at 13ms"));
        (await tab.Page.Locator(".guesses").CountAsync()).Should().Be(0, "it was confirmed for the other run");

        await PlayAsync(tab.Page, Lesson.All.Single(each => each.Name == "asked-first").Text);
        (await tab.Page.Locator(".guesses button").CountAsync()).Should().Be(3);
    }

    [BrowserTheory]
    [InlineData("(?m)^answer.*$", "")]
    [InlineData("(?m)^(answer|question).*$", "question Why?")]
    [InlineData(@"(?m)^question.*$|\r?\nanswer(?= +concurrent)", "question Why?")]
    public async Task A_lessons_choice_or_rewrapped_answer_is_withheld_from_an_edited_file(string cut, string added)
    {
        string text = Lesson.All.Single(each => each.Name == "asked-first").Text.Replace("at 13ms", "at 60ms");
        await using Site site = await Site.StartAsync(new UiOptions());
        await using Tab tab = await browser.OpenAsync(PageOf(site, Regex.Replace(text, cut, "") + added));

        await tab.Page.Locator(".editor").WaitForAsync();

        (await tab.Page.InnerTextAsync("#story h1")).Should().Be("This scenario violates no invariant.");
    }

    [BrowserFact]
    public async Task Correcting_a_typo_keeps_the_question()
    {
        await using Site site = await Site.StartAsync(new UiOptions());
        await using Tab tab = await browser.OpenAsync(PageOf(site, Own.Replace("1 pays", "1 pais")));

        await PlayAsync(tab.Page, Own);

        (await tab.Page.Locator(".guesses button").CountAsync()).Should().Be(2);
    }

    [BrowserFact]
    public async Task A_block_that_a_crash_has_lost_is_not_listed_as_a_payment()
    {
        string text = Lesson.All.Single(each => each.Name == "forgotten").Text;
        await using Site site = await Site.StartAsync(new UiOptions());
        await using Tab tab = await browser.OpenAsync(PageOf(site, text));

        await PlayAsync(tab.Page, text.Replace("at 300ms", "at 350ms"));
        (await tab.Page.InnerTextAsync(".outcome")).Should().Contain("pays 5.00", Exactly.Once())
            .And.ContainAll("120 ms: bank crashes, and returns at 350 ms", "as block 10, but loses", "Block 11: ");

        await PlayAsync(tab.Page, text.Replace("at 300ms", "#"));
        (await tab.Page.InnerTextAsync(".outcome")).Should().NotContain("pays 5.00")
            .And.ContainAll("does not return", "never learns the result");
    }

    [BrowserFact]
    public async Task A_request_that_the_bank_appends_out_of_order_is_not_blamed_on_a_second_bank()
    {
        await using Site site = await Site.StartAsync(new UiOptions());
        await using Tab tab = await browser.OpenAsync(PageOf(
            site, "without dedup,fence\nat 0ms 1 pays 3 1.00\nat 0ms 2 pays 3 1.00\nAPPLY 1 to bank takes 1500ms"));

        await Assertions.Expect(tab.Page.Locator("#story > p")).ToContainTextAsync("Blocks 10 and 12 both contain");
    }

    [BrowserFact]
    public async Task The_manuals_scenario_pasted_over_a_lesson_has_its_own_question()
    {
        string manual = await File.ReadAllTextAsync(Repository.PathOf("docs", "picture.md"));
        string text = Regex.Match(manual, "(?<=```\n)question[^`]+").Value;
        await using Site site = await Site.StartAsync(new UiOptions());
        await using Tab tab = await browser.OpenAsync(site.PageOf("/worlds?lesson=tie"));

        await PlayAsync(tab.Page, text);

        (await tab.Page.InnerTextAsync("#story h1")).Should().Be(Script.Read(text).Question);
        (await tab.Page.InnerTextAsync("#story > p")).Should().Contain("both hold the lock");
        (await tab.Page.Locator(".guesses, .why details").CountAsync()).Should().Be(0);

        await PlayAsync(tab.Page, text.Replace("200ms", "300ms"));
        (await tab.Page.InnerTextAsync("#story h1")).Should().Be(Script.Read(text).Question, "it has no answer");
    }

    [BrowserFact]
    public async Task A_typo_in_a_long_scenario_keeps_its_line_its_reason_and_the_editor()
    {
        string text = string.Concat(Enumerable.Repeat($"# {new string('é', 60)}\n", 400)) + "at 0ms 1 pays 2 1.00";
        await using Site site = await Site.StartAsync(new UiOptions());
        await using Tab tab = await browser.OpenAsync(site.PageOf("/worlds?lesson=tie"));

        await PlayAsync(tab.Page, text.Replace("pays", "<b>pais"));

        (await tab.Page.Locator(".diagram").CountAsync()).Should().Be(0, "it would be another run's");
        await tab.Page.Keyboard.PressAsync("ArrowRight");
        (await tab.Page.InnerTextAsync("#story > p")).Should().ContainAll("Line 401", "<b>pais", "write 'pays");
        await tab.Page.ReloadAsync();
        await Assertions.Expect(tab.Page.GetByLabel("Scenario source")).ToHaveValueAsync(new Regex("<b>pais"));
        (await tab.Page.InnerTextAsync("#story > p")).Should().Contain("Line 401");

        await PlayAsync(tab.Page, text + new string('é', 50_000));
        (await tab.Page.InnerTextAsync("#story > p")).Should().Be("The scenario is too long.");

        await PlayAsync(tab.Page, text);
        (await tab.Page.InnerTextAsync(".outcome")).Should().Contain("client 1 pays 1.00 to client 2");
    }

    private static Uri PageOf(Site site, string text) => site.PageOf($"/worlds?script={Uri.EscapeDataString(text)}");

    private static (string? Violation, int Blocks) Simulate(Script script)
    {
        if (script.IsOpen)
        {
            OpenFilm.Play(script, out string? violation);
            return (violation, 0);
        }

        Recording recording = Recorder.Play(script);
        return (
            recording.Violation,
            recording.Events.Select(TraceJson.Write).Sum(line => Regex.Count(line, "\"k\":\"ordered\"")));
    }

    /// <summary>Returns once the page has drawn the result, which includes a new editor.</summary>
    private static async Task PlayAsync(IPage page, string text)
    {
        ILocator editor = page.Locator(".editor");
        await editor.WaitForAsync(new() { State = WaitForSelectorState.Attached });
        if (!await editor.IsVisibleAsync())
        {
            await page.GetByText("Edit this scenario").ClickAsync();
        }

        await editor.EvaluateAsync("form => form.classList.add('old')");
        await editor.GetByLabel("Scenario source").FillAsync(text);
        await editor.GetByRole(AriaRole.Button).ClickAsync();
        await page.Locator(".editor:not(.old)").WaitForAsync(new() { State = WaitForSelectorState.Attached });
    }
}
