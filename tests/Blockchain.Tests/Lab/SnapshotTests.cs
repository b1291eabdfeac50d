using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using Blockchain.Lab.Exams;
using Blockchain.Lab.Programs;
using Blockchain.Lab.Schedules;
using Blockchain.Simulator.Worlds;
using Graph = Blockchain.Lab.Schedules.Links;

namespace Blockchain.Tests.Lab;

/// <summary>The snapshot exercise: its interface, its links, its explanations and its handout.</summary>
public sealed class SnapshotTests
{
    private static readonly GradingOptions TwoClients = new() { LastSeed = 20, Clients = 2 };

    private static string Handout => File.ReadAllText(Repository.PathOf("docs", "snapshots.md"));

    [ProgramFact("python3")]
    public void The_counterexample_of_the_handout_is_what_the_lab_prints()
    {
        Verdict verdict = Corpus.Grade("no-channels", Corpus.LevelOf("snapshot"), new GradingOptions());

        Handout.ReplaceLineEndings("\n").Should().Contain(Grades.Text(verdict, isExplained: true).TrimEnd());
    }

    [ProgramFact("python3")]
    public void The_worked_example_of_the_handout_is_a_run_that_passes()
    {
        (int Client, string Input, string Response)[] rows =
        [
            .. Regex.Matches(Handout, @"^\| (\d) \| `(.+?)` \| `(.+?)` \|", RegexOptions.Multiline)
                .Select(row => (int.Parse(row.Groups[1].Value), row.Groups[2].Value, row.Groups[3].Value)),
        ];
        using Nodes nodes = new(() => ExamTests.Start(Corpus.Command("chandy-lamport")));
        Trial trial = new(nodes, Corpus.LevelOf("snapshot"), Search.Unlimited(2));

        trial.Apply(new Choice(EventKind.Pay, 1) { To = 2 });
        trial.Apply(new Choice(EventKind.Snapshot, 1));
        trial.Apply(new Choice(EventKind.Pay, 2) { To = 1 });
        trial.Apply(new Choice(EventKind.Deliver, 1, From: 2));
        trial.Settle();

        trial.Breaches.Should().BeEmpty();
        Life[] lives = [.. trial.Lives.Select(life => life.Way()[0]), .. trial.Steps.Select(step => step.Lives[0])];
        rows.Select(row => (row.Client, row.Input, Answer.Read(row.Response, "{}", row.Client, 2).Meaning))
            .Should().Equal(lives.Select(life => (life.Client, life.Input, life.Answer.Meaning)));
    }

    [ProgramTheory("python3")]
    [InlineData("marks-late", "snapshot", "both client 1 and client 2 count the same $3")]
    [InlineData("records-on-init", "snapshot", "which nobody has started")]
    [InlineData("forgets", "snapshot", "records snapshot 1 twice")]
    [InlineData("skips-sender", "snapshot", "Client 2 has sent it no message since recording")]
    [InlineData("echoes", "snapshot", "Send markers once for each snapshot")]
    [InlineData("omits-record", "snapshot", "reports snapshot 1 without having recorded it")]
    [InlineData("keeps-channels", "snapshot", "does not reset its state on init: its responses")]
    [InlineData("no-credit", "overlap", "also while you record a channel")]
    [InlineData("first-balance", "overlap", "for snapshot 2, but had")]
    [InlineData("last-balance", "overlap", "for snapshot 1, but had")]
    public void A_hint_fits_the_mistake(string node, string level, string words) =>
        Grades.Text(Corpus.Grade(node, Corpus.LevelOf(level), TwoClients), isExplained: true).Should().Contain(words);

    [ProgramFact("python3")]
    public void A_mistake_that_needs_three_clients_is_found_without_a_seed()
    {
        Level level = Corpus.LevelOf("snapshot", checks: "safety");

        Verdict verdict = Corpus.Grade("records-past-marker", level, new GradingOptions());

        (verdict.Broken, verdict.Seed, verdict.Schedule!.Count).Should().Be((Rule.Channel, null, 3));
        Corpus.Grade("records-past-marker", level, TwoClients).Broken.Should().BeNull();
    }

    [ProgramFact("python3")]
    public void A_saved_schedule_keeps_its_links_and_the_page_gets_the_cut()
    {
        Verdict verdict = Corpus.Grade("no-channels", Corpus.LevelOf("overlap"), TwoClients with { Clients = 3 });
        JsonNode header = JsonNode.Parse(verdict.AddToHeader("{}"))!;
        JsonNode cut = header["snapshots"]!.AsArray().Single()!;

        header["schedule"]!["links"]!.ToJsonString().Should().Be("[[2],[3],[1]]");
        cut["records"]!.AsArray().Select(record => verdict.Schedule!.Steps[((int)record!["t"]! / 100) - 1].Snapshot[0])
            .Should().HaveCount(3).And.AllSatisfy(words => words.Should().StartWith("RECORDS"));
        cut["crossing"]!.AsArray().Should().ContainSingle();
        header["schedule"]!["links"] = JsonNode.Parse("[[2,3],[3],[1]]");
        Corpus.Replay("no-channels", header.ToJsonString()).Explanation.Should().Contain("links: 1→2, 1→3, 2→3, 3→1");
    }

    [Theory]
    [InlineData("[[2],[]]", "snapshot")]
    [InlineData("[[2],null]", "snapshot")]
    [InlineData("[[2],[1,3]]", "snapshot")]
    [InlineData("[[1,2],[1]]", "snapshot")]
    [InlineData("[[2],[3],[1]]", "snapshot")]
    [InlineData("[[2],[1]]", "crash")]
    public void A_saved_schedule_with_impossible_links_or_events_is_refused(string links, string kind) =>
        Assert.Throws<FormatException>(() => SavedSchedule.FromHeader($$$"""
            {"schedule":{"level":"overlap","checks":"all","clients":2,"links":{{{links}}},"events":[
            {"kind":"{{{kind}}}","client":1,"from":0,"cause":0,"place":0,"message":null}]}}
            """)).Message.Should().Contain(kind == "crash" ? "an event" : "links");

    [Fact]
    public void Random_links_give_every_connected_graph_of_three_clients_and_no_other() =>
        Enumerable.Range(1, 1_000).Select(seed => $"{Graph.Random(new Prng((ulong)seed), 3)}").Distinct()
            .Should().HaveCount(18, "that many of the 64 directed graphs are strongly connected");

    [ProgramFact("python3")]
    public void The_seeds_of_overlap_run_on_different_links()
    {
        using Nodes nodes = new(() => ExamTests.Start(Corpus.Command("chandy-lamport")));
        Search search = new(nodes, Corpus.LevelOf("overlap"), CancellationToken.None);

        Enumerable.Range(1, 10).Select(seed => $"{search.Run((ulong)seed, 3).Branches!.Links}").Distinct()
            .Should().HaveCountGreaterThan(2);
    }

    [Theory]
    [InlineData("""{"id":1,"balance":6}""", "balance 6")]
    [InlineData("""{"id":1,"balance":6,"channels":{"1":null,"3":[]}}""", "balance 6")]
    [InlineData("""{"id":1,"balance":6.0,"channels":{"3":[2.0],"1":[2,1]}}""", "balance 6, from 1: [2,1], from 3: [2]")]
    public void A_report_is_read_by_value(string report, string read) =>
        $"{Read($$"""{"report":{{report}}}""").Report}".Should().Be(read);

    [Theory]
    [InlineData("""{"record":true}""")]
    [InlineData("""{"report":1}""")]
    [InlineData("""{"report":{"balance":6}}""")]
    [InlineData("""{"report":{"id":1,"balance":"6"}}""")]
    [InlineData("""{"report":{"id":1,"balance":6,"channel":{}}}""")]
    [InlineData("""{"report":{"id":1,"balance":6,"channels":[[2]]}}""")]
    [InlineData("""{"report":{"id":1,"balance":6,"channels":{"1":2}}}""")]
    [InlineData("""{"report":{"id":1,"balance":6,"channels":{"4":[2]}}}""")]
    [InlineData("""{"report":{"id":1,"balance":6,"channels":{"1":[{"amount":2}]}}}""")]
    public void A_malformed_record_or_report_is_refused_with_its_form(string line) =>
        Assert.Throws<ProgramFaultException>(() => Read(line)).Message.Should().MatchRegex("^\"re(cord|port)\" must");

    private static Answer Read(string line) => Answer.Read(line, "{}", me: 2, count: 3);
}
