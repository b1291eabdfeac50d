using Blockchain.Lab.Exams;
using Blockchain.Lab.Programs;
using Blockchain.Lab.Schedules;

namespace Blockchain.Tests.Lab;

/// <summary>The nodes in fixtures/inputs/lab get the verdicts stated in their first lines.</summary>
public sealed class FairVerdictTests
{
    [ProgramTheory("python3")]
    [InlineData("lamport_clock_from_zero", "exclusion", "all")]
    [InlineData("lamport_no_tick_on_leave", "exclusion,ledger,crash", "all")]
    [InlineData("ricart_agrawala_1981", "exclusion,crash", "all")]
    [InlineData("resend_every_third_tick", "loss,reorder,exclusion,ledger,crash", "all")]
    [InlineData("roucairol_carvalho", "exclusion", "safety,liveness")]
    [InlineData("suzuki_kasami", "exclusion", "safety,liveness")]
    public void A_correct_node_passes(string node, string levels, string checks)
    {
        using Nodes nodes = new(() => ExamTests.Start(Fixture(node)));
        foreach (Level level in levels.Split(',').Select(name => LevelOf(name, checks)))
        {
            Search search = new(nodes, level, CancellationToken.None);
            Enumerable.Range(1, 8).SelectMany(seed => search.Run((ulong)seed, 2 + (seed % 2)).Breaches.Values)
                .Should().BeEmpty(level.Name);
            if (LongRun.IsWanted)
            {
                Verdict verdict = Grade(Fixture(node), level, new GradingOptions { LastSeed = 200 });
                verdict.Broken.Should().BeNull(verdict.Summary);
            }
        }
    }

    [ProgramFact("python3")]
    public void A_harmless_clock_convention_earns_a_remark_and_full_points()
    {
        Verdict verdict = Grade(
            Fixture("lamport_no_tick_on_leave"), LevelOf("crash"), new GradingOptions { LastSeed = 30, Clients = 2 });

        verdict.Score.Should().Be(15);
        verdict.Remark.Should().Contain("harmless");
        verdict.Searched!.MessagesPerEntry.Keys.Should().Equal(2);
    }

    [ProgramFact("python3")]
    public void A_node_that_fails_only_on_order_is_told_about_check()
    {
        Verdict verdict = Grade(Fixture("suzuki_kasami"), LevelOf("exclusion"), new GradingOptions { LastSeed = 20 });

        verdict.Broken.Should().Be(Rule.Order);
        verdict.Explanation.Should().Contain("--check safety,liveness");
    }

    [ProgramTheory("python3")]
    [InlineData("safety,liveness", null)]
    [InlineData("order", Rule.Order)]
    public void A_coordinator_without_clocks_is_safe_and_live_but_not_ordered(string checks, Rule? broken) =>
        Grade($"python3 \"{ExamTests.Node("coordinator.py")}\"", LevelOf("exclusion", checks), new() { LastSeed = 1 })
            .Broken.Should().Be(broken);

    [ProgramFact("python3", isLong: true)]
    [Trait("Stage", "lab")]
    public void The_default_search_finds_a_bug_that_needs_four_clients()
    {
        Verdict verdict = Grade(Fixture("wrong_two_replies_suffice"), LevelOf("exclusion"), new GradingOptions());

        verdict.Broken.Should().Be(Rule.Exclusion);
        verdict.Schedule!.Count.Should().BeGreaterThan(3);
        verdict.Explanation.Should().Contain($"seed {verdict.Seed}");
        Grades.Gradescope([verdict]).Should().NotContain("seed");
    }

    [ProgramFact("python3")]
    public void Running_out_of_time_is_its_own_verdict()
    {
        Verdict verdict = Grade(
            Fixture("sleeps_3s"), LevelOf("exclusion"), new() { TimeLimit = TimeSpan.FromMilliseconds(300) });

        (verdict.Broken, verdict.Status, verdict.Score).Should().Be((Rule.Timeout, "TIMEOUT", 0));
    }

    [ProgramTheory("python3")]
    [InlineData(64, true)]
    [InlineData(65, false)]
    public void Liveness_allows_retransmission_after_up_to_64_ticks(int interval, bool isLive)
    {
        using TemporaryFolder folder = new();
        string source = File.ReadAllText(PathOf("resend_every_third_tick"));
        File.WriteAllText(folder.File("node.py"), source.Replace("% 3", $"% {interval}"));
        using Nodes nodes = new(() => ExamTests.Start($"python3 \"{folder.File("node.py")}\""));
        Trial trial = new(nodes, LevelOf("loss"), [1, 0]);
        trial.Apply(new Choice(EventKind.Want, 1));
        trial.Apply(new Choice(EventKind.Lose, 2, From: 1));

        trial.Settle();

        trial.Breaches.Keys.Should().Equal(isLive ? [] : [Rule.Progress]);
    }

    private static string PathOf(string node) => Repository.PathOf("tests", "fixtures", "inputs", "lab", $"{node}.py");

    private static string Fixture(string node) => $"python3 \"{PathOf(node)}\"";

    private static Level LevelOf(string name, string checks = "all") =>
        Level.All.Single(level => level.Name == name) with { Checks = CheckNames.Parse(checks) };

    private static Verdict Grade(string command, Level level, GradingOptions options) =>
        new Grader(options, null, CancellationToken.None).Grade(command, level);
}
