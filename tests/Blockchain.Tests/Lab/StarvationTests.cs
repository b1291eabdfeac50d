using Blockchain.Core.Tracing;
using Blockchain.Lab.Exams;
using Blockchain.Lab.Programs;
using Blockchain.Lab.Schedules;

namespace Blockchain.Tests.Lab;

/// <summary>Starvation fails liveness, and fair algorithms stay within the bound.</summary>
public sealed class StarvationTests : IDisposable
{
    private const string Append = "queue.append(event.get(\"from\", me))";
    private static readonly Level Live = Level.All[0] with { Checks = Checks.Safety | Checks.Liveness };
    private readonly TemporaryFolder _folder = new();

    public void Dispose() => _folder.Dispose();

    [ProgramFact("python3")]
    public void A_starving_node_gets_a_short_counterexample_that_replays_until_it_is_fixed()
    {
        Verdict found = Grade(PathOf("wrong_starve.py"), Live);
        SavedSchedule saved = SavedSchedule.FromHeader(found.Replay!.AddToHeader("{}"));

        found.Broken.Should().Be(Rule.Progress);
        found.Summary.Should().StartWith("Client 3 starves");
        found.Explanation.Should().Contain("at most 30 times").And.Contain("repeat while client 3 waits");
        found.Steps.Should().BeLessThan(20);
        found.Film.OfType<ClientStep>().Should().HaveCount(found.Steps);
        Grade(PathOf("wrong_starve.py"), Live, saved).Summary.Should().Be(found.Summary);
        Grade(PathOf("raymond.py"), Live, saved).Broken.Should().BeNull();
    }

    [ProgramTheory("python3")]
    [InlineData("last in, first out", "coordinator.py", Append, "queue.insert(1, event.get(\"from\", me))")]
    [InlineData("highest first", "coordinator.py", Append, Append + "; queue[1:] = sorted(queue[1:])[::-1]")]
    [InlineData("lowest first", "suzuki_kasami.py", ": s.give(t[", ": t[\"q\"].sort(); s.give(t[")]
    [InlineData("by number, not timestamp", "maekawa.py", "[clock, me] if", "[0, me, clock] if")]
    public void An_unfair_queue_starves_a_client(string order, string node, string fair, string unfair) =>
        Grade(Change(node, fair, unfair), Live).Summary.Should().Contain("starves", order);

    [ProgramFact("python3")]
    public void Starvation_that_needs_an_idle_client_is_found()
    {
        string nearestFirst = Change(
            "coordinator.py", Append, Append + "; queue[1:] = sorted(queue[1:], key=lambda c: abs(c - queue[0]))");
        using Nodes nodes = new(() => ExamTests.Start($"python3 \"{nearestFirst}\""));
        Search search = new(nodes, Live, default);

        Workload.For(4).Should().Contain(workload => workload.Idle != null && search.Run(workload, 4).Starved != null);
    }

    [ProgramFact("python3")]
    public void Starvation_is_not_reported_unless_liveness_is_checked() =>
        Grade(PathOf("wrong_starve.py"), Live with { Checks = Checks.Safety }).Broken.Should().BeNull();

    [ProgramTheory("python3")]
    [InlineData("raymond.py", "exclusion", 8)]
    [InlineData("maekawa.py", "exclusion", 5)]
    [InlineData("ring.py", "exclusion", 8)]
    [InlineData("coordinator.py", "exclusion", 8)]
    [InlineData("suzuki_kasami.py", "exclusion", 4)]
    [InlineData("roucairol_carvalho.py", "exclusion", 4)]
    [InlineData("resend_every_third_tick.py", "loss", 3)]
    public void A_fair_algorithm_serves_every_client(string node, string level, int clients)
    {
        using Nodes nodes = new(() => ExamTests.Start($"python3 \"{PathOf(node)}\""));
        Search search = new(nodes, Level.All.Single(one => one.Name == level) with { Checks = Live.Checks }, default);

        foreach (Workload workload in Workload.For(clients))
        {
            Trial trial = search.Run(workload, clients);
            trial.Breaches.Values.Should().BeEmpty();
            trial.Members.Where(member => member.Id != workload.Idle).Should().OnlyContain(one => one.Entries >= 3);
        }
    }

    [ProgramTheory("python3")]
    [InlineData(20, true, false)]
    [InlineData(21, true, true)]
    [InlineData(50, false, false)]
    public void Only_overtakes_after_delivery_count_toward_the_bound(int entries, bool isDelivered, bool starves)
    {
        string selfish = Change("ring.py", "if token and owed and not inside:", "if False:");
        using Nodes nodes = new(() => ExamTests.Start($"python3 \"{selfish}\""));
        Trial trial = new(nodes, Live, Search.Unlimited(2));
        trial.Apply(new Choice(EventKind.Want, 2));
        if (isDelivered)
        {
            trial.Apply(new Choice(EventKind.Deliver, 1, From: 2));
        }

        for (int entry = 0; entry < entries; entry++)
        {
            trial.Apply(new Choice(EventKind.Want, 1));
            trial.Apply(new Choice(EventKind.Leave, 1));
        }

        (trial.Entries, trial.IsOver).Should().Be((entries, starves));
    }

    [ProgramFact("python3")]
    public void A_node_that_sends_requests_only_on_ticks_does_not_starve()
    {
        string lazy = Change(
            "ring.py", "(wants or owed) and not asked:",
            "(wants or owed) and not asked and (kind == \"tick\" or me == 1):");
        using Nodes nodes = new(() => ExamTests.Start($"python3 \"{lazy}\""));
        Search search = new(nodes, Level.All.Single(level => level.HasLoss) with { Checks = Live.Checks }, default);

        Trial trial = search.Run(new Workload(Hold: 0, Pause: 0, Stagger: 0, IsReversed: false), clients: 2);

        trial.Breaches.Values.Should().BeEmpty();
    }

    [ProgramFact("python3")]
    public void A_schedule_saved_by_release_0_4_0_still_replays()
    {
        const string Header = """
            {"schedule":{"level":"exclusion","checks":"safety,liveness,order,clock","clients":2,"events":[
            {"kind":"want","client":1,"from":0,"cause":0,"place":0,"message":null},
            {"kind":"want","client":2,"from":0,"cause":0,"place":0,"message":null}]}}
            """;
        SavedSchedule saved = SavedSchedule.FromHeader(Header);
        string hasty = Change("lamport.py", " and all(heard[i] > mine for i in others)", string.Empty);

        Grade(hasty, saved.Level, saved).Broken.Should().Be(Rule.Exclusion);
        Grade(PathOf("lamport.py"), saved.Level, saved).Summary.Should().Contain("2 of 2 events");
    }

    [Theory]
    [InlineData("leave,deliver")]
    [InlineData("1")]
    [InlineData("")]
    public void A_saved_event_has_exactly_one_named_kind(string kind) => Assert.Throws<FormatException>(() =>
        SavedSchedule.FromHeader($$$"""
            {"schedule":{"level":"exclusion","checks":"safety","clients":2,"events":[
            {"kind":"{{{kind}}}","client":1,"from":0,"cause":0,"place":0,"message":null}]}}
            """)).Message.Should().Contain("kind of event");

    private static string PathOf(string node) => File.Exists(ExamTests.Node(node))
        ? ExamTests.Node(node)
        : Repository.PathOf("tests", "fixtures", "inputs", "lab", node);

    private static Verdict Grade(string file, Level level, SavedSchedule? replay = null) =>
        new Grader(new GradingOptions { LastSeed = 1, Replay = replay }, null, CancellationToken.None)
            .Grade($"python3 \"{file}\"", level);

    private string Change(string node, string before, string after)
    {
        string source = File.ReadAllText(PathOf(node));
        source.Should().Contain(before);
        File.WriteAllText(_folder.File(node), source.Replace(before, after));
        return _folder.File(node);
    }
}
