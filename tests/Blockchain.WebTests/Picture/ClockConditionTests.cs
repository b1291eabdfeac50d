using Blockchain.Client.Lectures;
using Blockchain.Core.Tracing;
using Blockchain.Hosting.Http;
using Blockchain.Infrastructure.Http;
using Blockchain.Simulator.Lessons;
using Blockchain.Simulator.Recordings;
using Blockchain.Simulator.Worlds;
using Blockchain.Tests;
using Blockchain.WebTests.Support;
using Blockchain.WebUi;
using Blockchain.WebUi.Feed;
using Blockchain.WebUi.Lectures;
using Blockchain.WebUi.Worlds;
using Microsoft.Extensions.Time.Testing;

namespace Blockchain.WebTests.Picture;

/// <summary>TabLectureTests runs the same check on real phones.</summary>
[Collection(BrowserTests.Name)]
public sealed class ClockConditionTests(Chromium browser)
{
    [BrowserFact]
    public async Task Every_diagram_satisfies_the_clock_condition()
    {
        await using Site site = await Site.StartAsync(new UiOptions());
        await using Tab tab = await browser.OpenAsync(site.PageOf("/"));

        foreach (Lesson lesson in Lesson.All.Where(each => !each.Script.IsOpen))
        {
            string trace = string.Join('\n', WorldEndpoints.Trace(lesson.Script, default));
            (await ClockCondition.CheckAsync(tab.Page, trace, lesson.Name)).Should().BePositive();
        }

        (await ClockCondition.CheckAsync(tab.Page, Read("readme.jsonl"), "the built-in clients")).Should().BePositive();
        foreach (int seed in Enumerable.Range(1, LongRun.Amount(usual: 8, full: 200, "BLOCKCHAIN_DIAGRAM_SEEDS")))
        {
            int size = 2 + (seed % 4);
            (await ClockCondition.CheckAsync(tab.Page, RaceOnStage(size, new Random(seed)), $"stage race {seed}"))
                .Should().Be(size * ((3 * (size - 1)) + 2));
            string trace = await site.Http.GetStringAsync($"/api/worlds/seed?seed={seed}");
            await ClockCondition.CheckAsync(tab.Page, trace, $"seed {seed}");
        }
    }

    [BrowserFact]
    public async Task A_race_as_release_0_7_0_drew_it_fails_and_its_trace_now_plays_without_arrivals()
    {
        await using Site site = await Site.StartAsync(new UiOptions { File = PathOf("race-0.7.0.jsonl") });
        await using Tab tab = await browser.OpenAsync(site.PageOf("/"));

        string faults = $"{await ClockCondition.CallAsync(
            tab.Page, "checkArrows(JSON.parse(text))", Read("race-0.7.0-arrows.json"))}";

        faults.Should().ContainAll("does not end after it starts", "is followed by REQUEST");
        await tab.Page.Locator(".turn").Nth(1).WaitForAsync();
        (await tab.Page.Locator(".diagram :is(.message, .lost)").CountAsync()).Should().Be(0);
        tab.Complaints.Should().BeEmpty();
    }

    [BrowserFact]
    public async Task A_request_to_a_sleeping_phone_stays_lost_when_it_wakes_up_without_its_steps()
    {
        await using Site site = await Site.StartAsync(new UiOptions());
        await using Tab tab = await browser.OpenAsync(site.PageOf("/"));

        bool isLost = await tab.Page.EvaluateAsync<bool>("""
            async () => {
                const run = new (await import("./run.js")).Run(), t = Date.now(), token = { c: 2, p: 4 };
                const step = { event: "step", reported: true, c0: 1, e: 1, in: null, out: [], tell: [], queue: [] };
                const out = [{ m: "REQUEST", from: 4, to: 5, e: 1, seq: 1, c: 2, token }];
                [
                    { ...step, t, p: 5, c: 1 }, { event: "stage", t: t + 4000, p: 5, state: "asleep" },
                    { ...step, t: t + 5000, p: 4, c: 2, out }, { event: "stage", t, p: 5, state: "off" },
                    { event: "stage", t: t + 20000, p: 5, state: "awake" },
                ].forEach(line => run.add(line));
                return run.isUndelivered(run.messages[0], t + 21000);
            }
            """);

        isLost.Should().BeTrue();
    }

    [BrowserTheory]
    [InlineData("unanswered", "APPLY 40-60, RECEIPT 60-lost, APPLY 1000-1020, RECEIPT 1020-1040")]
    [InlineData("asleep", "APPLY 40-2100, APPLY 2080-2200, REFUSED 2100-2120, REFUSED 2200-2220")]
    public async Task A_repeated_call_starts_at_the_step_that_repeats_it(string lesson, string expected)
    {
        await using Site site = await Site.StartAsync(new UiOptions());
        await using Tab tab = await browser.OpenAsync(site.PageOf("/api/lessons"));

        string calls = await tab.Page.EvaluateAsync<string>(
            """
            async lines => (await import("/run.js")).Run.of(lines.map(line => JSON.parse(line))).messages
                .filter(one => one.token.c === 8 && (one.from === 0 || one.to === 0))
                .map(one => `${one.kind} ${one.sent.toFixed()}-${one.isLost ? "lost" : one.received.toFixed()}`)
                .join(", ")
            """,
            WorldEndpoints.Trace(Lesson.All.Single(each => each.Name == lesson).Script, default).ToArray());

        calls.Should().Be(expected);
    }

    [BrowserFact]
    public async Task A_slow_real_link_is_not_drawn_as_losing_messages()
    {
        await using Site site = await Site.StartAsync(new UiOptions());
        await using Tab tab = await browser.OpenAsync(site.PageOf("/api/lessons"));

        string arrows = await tab.Page.EvaluateAsync<string>("""
            async () => {
                const at = (...times) => times.map(t => ({ step: { t } }));
                return (await import("/copies.js")).pairCopies({ sends: at(0, 10, 20), arrivals: at(25, 35) }, false)
                    .map(one => `${one.sent}-${one.received}`).join();
            }
            """);

        arrows.Should().Be("0-25,10-35");
    }

    private static string PathOf(string name) => Repository.PathOf("tests", "Blockchain.WebTests", "Picture", name);

    private static string Read(string name) => File.ReadAllText(PathOf(name));

    /// <summary>Passes a simulated race through the phones' clocks and the lecture. Each phone has its own wall clock,
    /// and has learned the bank's time over a link of up to 400 ms.</summary>
    private static string RaceOnStage(int size, Random random)
    {
        int[] ids = [.. Enumerable.Range(1, size)];
        Script script = Script.Read(string.Join('\n', [
            $"clients {size}", "replies always",
            .. ids.Select(id => $"at {random.Next(300)}ms {id} pays {(id % size) + 1} 0.10"),
            .. ids.Select(id => $"REQUEST {id} to {(id % size) + 1} takes {random.Next(20, 200)}ms"),
        ]));
        FakeTimeProvider time = new();
        long startMs = time.GetUtcNow().ToUnixTimeMilliseconds() + 1_000;
        List<string> lines = [];
        Lecture lecture = new(size, lines.Add, time);
        ProcessStep[] steps =
        [
            .. Recorder.Play(script, default).Events.OfType<ProcessStep>()
                .Select((step, i) => step with { TimeMs = startMs + step.TimeMs + i }),
        ];
        lecture.Update(new ClassRoster(true, 0, [], Stage: [.. ids.Select(id => new SeatReport(id, 0, []))]));
        lines.Add(EventJson.Write(("event", "view"), ("t", startMs), ("epoch", 0), ("members", ids)));
        foreach (ProcessStep step in steps)
        {
            BankStep atBank = step as BankStep ?? new BankStep(step.TimeMs + 0.5, null, step.Out, []);
            lecture.Record(new StepLine("step", TraceJson.Write(atBank), atBank.TimeMs, 0));
        }

        lines.AddRange(steps.OfType<BankStep>().Select(TraceJson.Write));
        time.Advance(TimeSpan.FromMinutes(1));
        lecture.Update(new ClassRoster(
            true, 0, [], Stage: [.. ids.Select(id => new SeatReport(id, 0, [new(0, [.. Report(id)])]))]));
        return string.Join('\n', lines);

        IEnumerable<string> Report(int id)
        {
            DateTimeOffset wallClock = time.Start.AddSeconds(random.Next(-600, 600));
            FakeTimeProvider own = new(wallClock);
            BankClock clock = new(own);
            clock.Observe(startMs - random.Next(400), wallClock, TimeSpan.FromMilliseconds(400));
            foreach (ProcessStep step in steps.Where(each => each.Process == id))
            {
                own.SetUtcNow(wallClock.AddMilliseconds(step.TimeMs - startMs));
                yield return TraceJson.Write(step with { TimeMs = clock.NowMs });
            }
        }
    }
}
