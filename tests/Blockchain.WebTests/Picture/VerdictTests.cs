using System.Text.Json;
using System.Text.RegularExpressions;
using Blockchain.Core;
using Blockchain.Simulator.Soak;
using Blockchain.Simulator.Worlds;
using Blockchain.Tests;
using Blockchain.WebTests.Support;
using Blockchain.WebUi;

namespace Blockchain.WebTests.Picture;

[Collection(BrowserTests.Name)]
public sealed class VerdictTests(Chromium browser)
{
    /// <summary>No liar: the simulator knows who lies about being inside, and the picture cannot.</summary>
    private const string Faults = "loss,duplicate,delay,reorder,partition,crash,bank-crash,pause,join,leave";

    /// <summary>A seed with two inside when messages may overtake each other.</summary>
    private static readonly Lazy<int> BrokenWithoutOrder = new(() => (int)Failures(ProtocolRules.Fifo, Faults)
        .First(failure => failure.Violation!.Contains(" enters view ", StringComparison.Ordinal)).Seed);

    /// <summary>Reads worlds into the picture's model, as the page does.</summary>
    private const string Judge = """
        async queries => {
            const { Run } = await import("/run.js");
            const verdicts = [];
            for (const query of queries) {
                const answer = await fetch(`/api/worlds/seed?${query}`);
                const run = new Run(true);
                (await answer.text()).trim().split("\n").forEach(line => run.add(JSON.parse(line)));
                verdicts.push({ query, isBroken: run.findBreach() !== null, violation: run.verdict.violation ?? "" });
            }
            return verdicts;
        }
        """;

    /// <summary>A counterexample of each rule that can be taken out alone.</summary>
    [BrowserFact]
    public async Task A_broken_world_says_in_words_what_is_broken_and_marks_it()
    {
        await using Site site = await Site.StartAsync(new UiOptions());
        await using Tab tab = await browser.OpenAsync(site.PageOf("/api/lessons"));

        const string Explain = """
            async world => {
                const [{ Run }, { explain }] = await Promise.all([import("/run.js"), import("/breach.js")]);
                const run = new Run(true);
                const answer = await fetch(`/api/worlds/seed?${world}`);
                (await answer.text()).trim().split("\n").forEach(line => run.add(JSON.parse(line)));
                const { head, causes } = explain(run);
                const words = head.map(part => part.lastChild?.textContent ?? part).join("");
                return [words, ...causes.map(one => one.kind ?? "block")].join(" ");
            }
            """;
        (ProtocolRules Rule, string Word, string Expected)[] cases =
        [
            (ProtocolRules.Fifo, "fifo", "client N and client N both hold the lock. REQUEST REPLY"),
            (ProtocolRules.Epoch, "epoch", "The bank accepts a transfer from an old view. block"),
            (ProtocolRules.Dedup, "dedup", "The bank rejects client N, which holds the lock. block REFUSED"),
            (ProtocolRules.Catchup, "catchup", "client N pays without knowing the ledger. REFUSED"),
            (ProtocolRules.Rejoin, "rejoin", "client N can never pay again."),
            (ProtocolRules.OneBank, "one-bank", "Two banks wrote to the same ledger."),
        ];

        foreach ((ProtocolRules rule, string word, string expected) in cases)
        {
            // A missing rule can fail in several ways.
            List<string> told = [];
            using IEnumerator<SeedResult> failures = Failures(rule, "all")
                .Where(failure => rule != ProtocolRules.Rejoin || failure.Violation!.Contains("is not a member"))
                .Take(30).GetEnumerator();
            while (!told.Contains(expected) && failures.MoveNext())
            {
                string world = $"without={word}&seed={failures.Current.Seed}";
                told.Add(Regex.Replace(await tab.Page.EvaluateAsync<string>(Explain, world), @"\d+", "N"));
            }

            told.Should().Contain(expected);
        }
    }

    [BrowserFact]
    public async Task The_picture_has_everybody_inside_and_waiting_who_says_so_after_each_step()
    {
        await using Site site = await Site.StartAsync(new UiOptions());
        await using Tab tab = await browser.OpenAsync(site.PageOf("/api/lessons"));

        string[] wrong = await tab.Page.EvaluateAsync<string[]>(
            """
            async worlds => {
                const { Run } = await import("/run.js");
                const wrong = [];
                const byToken = (a, b) => a.why.token.c - b.why.token.c || a.p - b.p;
                let steps = 0;
                const numbers = items => items.map(one => one.p).join();
                for (const world of worlds) {
                    const run = new Run(true);
                    const told = new Map();
                    const answer = await fetch(`/api/worlds/seed?${world}`);
                    for (const line of (await answer.text()).trim().split("\n").map(text => JSON.parse(text))) {
                        run.add(line);
                        if (line.event === "down" && line.why !== "paused") {
                            told.delete(line.p);
                        } else if (line.event === "step" && line.p > 0) {
                            told.set(line.p, line);
                            const all = [...told.values()].sort((a, b) => a.p - b.p);
                            const [inside, waits] = [all.filter(one => one.inside), all.filter(one => one.why)];
                            const said = `${numbers(inside)} inside, ${numbers(waits.sort(byToken))} waiting`;
                            const now = run.last;
                            const shown = `${numbers(run.insideAt(now).sort((a, b) => a.p - b.p))} inside, `
                                + `${numbers(run.waitingAt(now))} waiting`;
                            said === shown || wrong.push(`${world} at ${now}: ${shown}, and not ${said}`);
                            if (++steps % 50 === 0) {
                                // The connection with this client breaks for a moment.
                                run.add({ ...line, event: "down" });
                                run.add({ ...line, event: "hello" });
                                told.delete(line.p);
                            }
                        }
                    }
                }
                return wrong.slice(0, 3);
            }
            """,
            Enumerable.Range(BrokenWithoutOrder.Value, LongRun.Amount(usual: 3, full: 200))
                .Select(seed => $"seed={seed}&faults={Faults}"));

        wrong.Should().BeEmpty();
    }

    [BrowserFact]
    public async Task The_picture_shows_two_inside_exactly_when_the_simulator_says_so()
    {
        await using Site site = await Site.StartAsync(new UiOptions());
        await using Tab tab = await browser.OpenAsync(site.PageOf("/api/lessons"));
        int seeds = LongRun.Amount(usual: 3, full: 200);
        string[] worlds =
        [
            .. from without in (string[])["", "fifo", "fence", "epoch", "dedup"]
               from seed in Enumerable.Range(BrokenWithoutOrder.Value, seeds)
               select $"seed={seed}&faults={Faults}&without={without}",
        ];

        JsonElement verdicts = await tab.Page.EvaluateAsync<JsonElement>(Judge, worlds);

        int broken = 0;
        foreach (JsonElement verdict in verdicts.EnumerateArray())
        {
            string violation = verdict.GetProperty("violation").GetString()!;
            bool isExclusion = violation.StartsWith("exclusion: ", StringComparison.Ordinal)
                && violation.Contains(" enters view ", StringComparison.Ordinal);
            verdict.GetProperty("isBroken").GetBoolean().Should().Be(
                isExclusion, "{0}: {1}", verdict.GetProperty("query"), violation);
            broken += isExclusion ? 1 : 0;
        }

        broken.Should().BePositive("some of the worlds break exclusion");
    }

    /// <summary>The seeds that fail without a rule. Any change to the protocol changes them.</summary>
    private static IEnumerable<SeedResult> Failures(ProtocolRules without, string faults)
    {
        Simulator.Worlds.Faults.TryParse(faults, out Fault allowed, out _);
        return Enumerable.Range(1, 1_000)
            .Select(seed => SoakRunner.Run(new SoakOptions
            {
                First = (ulong)seed,
                Last = (ulong)seed,
                Faults = allowed,
                Rules = ProtocolRules.All & ~without,
            }).Failure)
            .OfType<SeedResult>();
    }
}
