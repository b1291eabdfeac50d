using Blockchain.Lab.Exams;
using Blockchain.Lab.Pictures;
using Blockchain.Lab.Programs;
using Blockchain.Lab.Schedules;

namespace Blockchain.Tests.Lab;

/// <summary>A verdict says what happened, in few steps, and what could not be checked.</summary>
public sealed class ExplanationTests
{
    private static readonly GradingOptions FewSeeds = new() { LastSeed = 6 };

    [ProgramTheory("python3")]
    [InlineData("coordinator plain sorted-chain", "ledger", "safety,liveness", "in which they entered.", "by clock")]
    [InlineData("lamport selective resends-forever=16", "loss", "all", "timer still sends", "acknowledg")]
    [InlineData("lamport selective acks-acks", "loss", "all", "answers \"ack\" with \"ack\"", "timer still")]
    [InlineData("lamport selective releases-once", "loss", "all", "Every copy of \"release", "it may enter")]
    [InlineData("agrawala plain misses-replies", "exclusion", "all", "\"reply\" without a clock", "has no message")]
    [InlineData("lamport selective ignores-clocks", "exclusion", "all", "that is later than", "\"ack\"")]
    [InlineData("lamport go-back-n", "reorder", "all", "discards early messages, buffer them", "Every copy")]
    public void A_hint_fits_the_mistake(string node, string level, string checks, string right, string wrong) =>
        Corpus.Grade(node, Corpus.LevelOf(level, checks), FewSeeds).Cause.Should().Contain(right).And.NotContain(wrong);

    [ProgramTheory("python3")]
    [InlineData("unique-ids", "exclusion", "is not deterministic", "reset")]
    [InlineData("skips-clocks", "exclusion", "is not deterministic", "reset")]
    [InlineData("keeps-clock", "exclusion", "does not reset its state", "deterministic")]
    [InlineData("keeps-waiting", "exclusion", "does not reset its state", "deterministic")]
    [InlineData("keeps-gone", "crash", "does not reset its state", "deterministic")]
    [InlineData("keeps-chain", "ledger", "does not reset its state", "differs")]
    public void Chance_and_leftover_state_are_told_apart(string fault, string level, string right, string wrong)
    {
        Verdict verdict = Corpus.Grade($"lamport plain {fault}", Corpus.LevelOf(level), FewSeeds);

        verdict.Summary.Should().Contain(right);
        Grades.Text(verdict, isExplained: true).Should().NotContain(wrong);
    }

    [ProgramFact("python3")]
    public void A_traceback_points_to_the_release_that_came_out_of_turn()
    {
        Verdict verdict = Corpus.Grade("lamport plain pops-head", Corpus.LevelOf("crash"), FewSeeds);

        int step = int.Parse(verdict.FaultDetails!.Split("The mistake may be in step ")[1].Split(':')[0]);
        step.Should().BeLessThan(verdict.Steps);
        verdict.Schedule!.Steps[step - 1].What.Should().StartWith("receives release");
    }

    [Theory]
    [InlineData("[1,3,2]", "Transfer 2, 2, must come before 3.")]
    [InlineData("[1,3]", "Transfer 2, 2, is missing.")]
    [InlineData("[1,2]", "Transfer 3, 3, is missing.")]
    [InlineData("[1,2,3,3]", "Transfer 4, 3, is one too many.")]
    [InlineData("[1,null,3]", "Transfer 2, 2, is listed as null.")]
    [InlineData("7", "    the bank   [1,2,3]\n    client 1   7")]
    public void The_first_differing_transfer_is_named(string chain, string start) =>
        ChainDifference.Describe(1, [1, 2, 3], chain).Should().StartWith(start);

    [Theory]
    [InlineData("3.0", "3")]
    [InlineData("30e-1", "3")]
    [InlineData("3.5", "3.5")]
    [InlineData("1e99", "1e99")]
    [InlineData("\"3\"", "\"3\"")]
    public void A_chain_is_read_by_value(string number, string read) =>
        Answer.Read($$"""{"chain":[[{{number}}]]}""", "{}", me: 1, count: 2).Chain.Should().Be($"[[{read}]]");

    [ProgramFact("python3")]
    public void A_long_schedule_is_drawn_with_its_ending_and_without_bare_acknowledgments()
    {
        using Nodes nodes = new(() => ExamTests.Start(Corpus.Command("lamport selective")));
        Trial trial = new Search(nodes, Corpus.LevelOf("exclusion"), CancellationToken.None).RunLong(1, 2);

        string[] lines = Diagram.Of(trial).Split('\n');

        trial.Network.All.Count(sent => sent is { From: 1, Message.Clock: not null }).Should().BeGreaterThan(24);
        string[] numbered = [.. lines.Where(line => line.TrimStart() is [>= '1' and <= '9', ..])];
        numbered.Should().HaveCount(60).And.Contain(line => line.StartsWith("     1 "));
        numbered[^1].TrimStart().Should().StartWith($"{trial.Steps.Count} ");
        numbered[..^1].Should().NotContain(line => line.Contains("receives ack"));
        lines.Should().ContainSingle(line => line.Contains("are left out"));
    }

    [ProgramFact("python3")]
    public void A_timeout_is_one_step_with_its_exact_length()
    {
        Verdict verdict = Corpus.Grade("agrawala selective enters-after=100", Corpus.LevelOf("loss"), FewSeeds);

        verdict.Explanation.Should().Contain("timer ticks 100 times (99 repeats lost)").And.Contain("on a tick");
        verdict.Steps.Should().BeLessThanOrEqualTo(5);
    }

    [ProgramFact("python3")]
    public void A_violation_among_five_clients_is_shown_with_the_three_that_it_needs()
    {
        using Nodes nodes = new(() => ExamTests.Start(Corpus.Command("agrawala plain enters-on-gone")));
        Search search = new(nodes, Corpus.LevelOf("crash"), CancellationToken.None);
        Trial found = Enumerable.Range(1, 100).Select(seed => search.Run((ulong)seed, 5)).First(trial => trial.IsOver);

        Shrinker.Shrink(search, found, Rule.Exclusion).Count.Should().Be(3);
    }

    [ProgramFact("python3")]
    public void An_order_that_cannot_be_checked_is_reported_to_student_and_teacher()
    {
        Verdict verdict = Corpus.Grade("lamport restamped-on-ticks", Corpus.LevelOf("loss"), FewSeeds);

        long entries = verdict.Searched!.Entries;
        string gap = $"order and clock could not be checked for {entries} of {entries} entries";
        Grades.Feedback([verdict]).Should().Contain(gap);
        Reasons.Unchecked([verdict]).Should().ContainSingle().Which.Should().StartWith($"loss passed, but {gap}");
        Grades.Json(verdict).Should().Contain($"\"unorderedEntries\":{entries}");
    }

    [ProgramTheory("python3")]
    [InlineData("lamport resend-always", "the links carried only 2 copies of a message at a time")]
    [InlineData("lamport clocked-acks", "clock could not be checked for responses to messages")]
    [InlineData("lamport stop-and-wait", null)]
    public void A_pass_names_the_allowance_that_its_transport_needed(string node, string? allowance)
    {
        Verdict verdict = Corpus.Grade(node, Corpus.LevelOf("exclusion"), FewSeeds);

        verdict.Broken.Should().BeNull(verdict.Summary);
        verdict.Remark.Should().BeNull();
        verdict.Unchecked?.Split(',')[0].Should().Be(allowance);
        Reasons.Unchecked([verdict]).Should().HaveCount(allowance is null ? 0 : 1);
    }

    [ProgramFact("python3")]
    public void A_flood_of_changing_copies_fails_with_advice_that_replays_once_the_copies_are_unchanged()
    {
        using Nodes nodes = new(() => ExamTests.Start(Corpus.Command("lamport resend-counted")));
        Search search = new(nodes, Corpus.LevelOf("exclusion"), CancellationToken.None);
        Trial flood = Enumerable.Range(1, 10).Select(seed => search.Run((ulong)seed, 3)).First(trial => trial.IsOver);
        Verdict failure = new Counterexample(flood, "Flood").ToVerdict();

        Verdict replayed = Corpus.Replay("lamport resend-always", failure.Replay!.AddToHeader("{}"));

        failure.Cause.Should().Contain("Retransmit on ticks, and not on every message");
        replayed.Broken.Should().BeNull(replayed.Summary);
        replayed.Summary.Should().EndWith(Counterexample.DroppedCopies);
    }

    // Its whole search exceeds the time limit, because every input makes it resend a backlog that each tick adds to.
    [ProgramFact("python3")]
    public void A_node_that_polls_and_resends_on_every_input_breaks_no_rule_between_outages()
    {
        using Nodes nodes = new(() => ExamTests.Start(Corpus.Command("polling resend-always")));
        Search search = new(nodes, Corpus.LevelOf("loss"), CancellationToken.None);

        new ulong[] { 1, 2, 4, 5 }.Select(seed => search.Run(seed, 2)).Should()
            .OnlyContain(trial => trial.Breaches.Count == 0 && trial.Entries >= 2);
    }

    [ProgramFact("python3")]
    public void A_flood_fails_by_the_messages_in_flight_before_the_limit_on_steps()
    {
        Verdict verdict = Grade("exclusion", """
            import json, sys
            for line in sys.stdin:
                event = json.loads(line)
                me = event.get("me") or me
                send = [{"to": 2 if me == 1 else 1, "kind": "echo", "clock": 1}] * 50
                print(json.dumps({} if event["type"] == "init" else {"send": send}), flush=True)
            """);

        verdict.Broken.Should().Be(Rule.Progress);
        verdict.Schedule!.Steps.Count.Should().BeLessThan(200);
        verdict.Explanation.Should().Contain("so they multiply").And.NotContain("(lost)");
    }

    [ProgramFact("python3")]
    public void The_probe_for_a_send_queue_stops_at_a_program_fault()
    {
        using TemporaryFolder folder = new();
        File.WriteAllText(folder.File("node.py"), """
            import sys
            for line in sys.stdin:
                if "want" in line:
                    with open(sys.argv[1], "a") as faults:
                        print(line.strip(), file=faults)
                    sys.exit(1)
                print("{}", flush=True)
            """);
        using Nodes nodes = new(() =>
            ExamTests.Start($"python3 \"{folder.File("node.py")}\" \"{folder.File("faults")}\""));

        SendQueueProbe.Finds(new Search(nodes, Corpus.LevelOf("exclusion"), CancellationToken.None)).Should().BeFalse();

        File.ReadAllLines(folder.File("faults")).Should().ContainSingle("a node that hangs costs a timeout each time");
    }

    [ProgramFact("python3")]
    public void An_entry_in_response_to_init_earns_a_remark()
    {
        Verdict verdict = Corpus.Grade("agrawala plain enters-on-init", Corpus.LevelOf("exclusion"), FewSeeds);

        verdict.Broken.Should().BeNull(verdict.Summary);
        verdict.Remark.Should().Contain("responds to \"init\" with \"enter\"");
    }

    [ProgramFact("python3")]
    public void A_crash_within_a_run_of_ticks_is_shown_at_its_tick()
    {
        Verdict verdict = Grade("loss", """
            import sys
            for line in sys.stdin:
                ticks = ticks + 1 if "tick" in line else 0
                assert ticks < 10
                print("at", ticks)
                print("{}")
            """);

        verdict.Broken.Should().Be(Rule.Program);
        verdict.Explanation.Should().Contain("timer ticks 10 times").And.Contain("note: at 9")
            .And.NotContain("note: at 5");
    }

    [ProgramFact("python3")]
    public void A_schedule_with_ticks_saved_by_release_0_10_0_still_replays()
    {
        string header =
            File.ReadAllText(Repository.PathOf("tests", "fixtures", "inputs", "lab", "stale_reply_0.10.0.jsonl"));

        Corpus.Replay("polling plain stale-replies", header).Summary
            .Should().Be("Two clients hold the lock: client 1 with (13,1) and client 3 with (12,3).");
        Corpus.Replay("polling plain", header).Broken.Should().BeNull();
    }

    [ProgramTheory("python3")]
    [InlineData("", "6 of 6")]
    [InlineData("\"maxCopies\":2,", "5 of 6")]
    public void A_link_drops_a_third_copy_only_if_the_saved_schedule_says_so(string limit, string applied)
    {
        const string Want = """{"kind":"want","client":1,"from":0,"cause":0,"place":0,"message":null}""";
        const string Tick = """{"kind":"tick","client":1,"from":0,"cause":0,"place":0,"message":null}""";
        const string Deliver = """{"kind":"deliver","client":2,"from":1,"cause":0,"place":0,"message":"request"}""";
        string events = string.Join(',', Want, Tick, Tick, Deliver, Deliver, Deliver);

        Verdict verdict = Corpus.Replay(
            "polling plain",
            $$$"""{"schedule":{"level":"loss","checks":"all","clients":2,{{{limit}}}"events":[{{{events}}}]}}""");

        verdict.Summary.Should().Contain(applied);
    }

    [Theory]
    [InlineData(0)]
    [InlineData(Stall.MaxTicks + 1)]
    public void A_saved_run_of_ticks_is_bounded(int ticks) => Assert.Throws<FormatException>(() =>
        SavedSchedule.FromHeader($$$"""
            {"schedule":{"level":"loss","checks":"safety","clients":2,"events":[
            {"kind":"tick","client":1,"from":0,"cause":0,"place":0,"message":null,"ticks":{{{ticks}}}}]}}
            """)).Message.Should().Contain("run of ticks");

    private static Verdict Grade(string level, string python)
    {
        using TemporaryFolder folder = new();
        File.WriteAllText(folder.File("node.py"), python);
        return ExamTests.Judge(() => ExamTests.Start($"python3 \"{folder.File("node.py")}\""), level, 1);
    }
}
