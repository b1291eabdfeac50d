using Blockchain.Lab.Exams;
using Blockchain.Lab.Pictures;
using Blockchain.Lab.Programs;
using Blockchain.Lab.Schedules;

namespace Blockchain.Tests.Lab;

/// <summary>
/// The mistakes that students make, and at which levels each of them is one. Some are harmless where messages keep
/// their order, and there the lab must not call them wrong.
/// </summary>
public sealed class MistakeTests
{
    private const string Clock = "max(clock, event.get(\"clock\", 0)) + 1";
    private const string Reply = "{\"to\": event[\"from\"], \"kind\": \"reply\", \"clock\": clock}]";
    private const string Echo = "{\"to\": event[\"from\"], \"kind\": \"reply\", \"clock\": event[\"clock\"]}]";
    private const string Release = "queue = {r for r in queue if r[1] != event[\"from\"]}\n        chain";
    private const string Least = "mine is not None and mine == min(queue)";
    private const string Later = " and all(heard[i] > mine for i in others)";

    // A student who counts replies, instead of comparing them with the own request.
    private const string Heard = "heard[event[\"from\"]] = (event[\"clock\"], event[\"from\"])";
    private const string Count = "heard[0] = heard.get(0, 0) + (kind == \"reply\")";
    private const string Enough = " and heard.get(0, 0) >= len(others)";
    private const string Want = "mine, pay = (clock, me), event.get(\"pay\")";
    private const string Anew = "mine, pay, heard = (clock, me), event.get(\"pay\"), {}";

    /// <summary>Each is lamport.py with one mistake, where messages overtake each other over the links of
    /// numbered.py.</summary>
    /// <param name="fails">At which levels it fails, by which rule, in how many steps; it passes all others.</param>
    /// <param name="changes">What stands there when it is right, and what instead, in turns.</param>
    [ProgramTheory("python3")]
    [Trait("Stage", "lab")]
    [InlineData(
        "does not wait for replies",
        "exclusion Exclusion 2, ledger Exclusion 2, crash Exclusion 2, reorder Exclusion 2, loss Exclusion 2",
        Later, "")]
    [InlineData(
        "does not look at its queue",
        "exclusion Exclusion 5, ledger Exclusion 5, crash Exclusion 5, reorder Exclusion 5, loss Exclusion 5",
        Least, "mine is not None")]
    [InlineData(
        "is first by clock only",
        "exclusion Exclusion 5, ledger Exclusion 5, crash Exclusion 5, reorder Exclusion 5, loss Exclusion 5",
        Least, "mine is not None and mine[0] == min(queue)[0]")]
    [InlineData(
        "ignores the clocks of others",
        "exclusion Progress 3, ledger Progress 3, crash Progress 3, reorder Progress 5, loss Progress 7",
        Clock, "clock + 1")]
    [InlineData(
        "replies with the clock of the request",
        "exclusion Progress 3, ledger Progress 3, crash Progress 3, reorder Progress 5, loss Progress 7",
        Reply, Echo)]
    [InlineData(
        "ignores releases",
        "exclusion Progress 8, ledger Progress 8, crash Progress 8, reorder Progress 13, loss Progress 15",
        Release, "pass\n        chain")]
    [InlineData(
        "counts replies, and never anew",
        "exclusion Exclusion 10, ledger Exclusion 10, crash Exclusion 10, reorder Exclusion 12, loss Exclusion 12",
        Heard, Count, Later, Enough)]
    [InlineData(
        "counts replies, and ignores clocks",
        "exclusion Exclusion 11, ledger Exclusion 11, crash Exclusion 9, reorder Exclusion 16, loss Exclusion 11",
        Heard, Count, Later, Enough, Want, Anew, Clock, "clock + 1")]
    // Nobody is ever inside with another: the link keeps order, so a reply still comes after every older request. Only
    // the rule for clocks is broken, and that is not judged where messages overtake each other.
    [InlineData(
        "counts replies that say nothing",
        "exclusion Clock 7, ledger Clock 7, crash Clock 7",
        Heard, Count, Later, Enough, Want, Anew, Reply, Echo)]
    [InlineData(
        "forgets a reply that it held back",
        "exclusion Progress 7, ledger Progress 7, crash Progress 7, reorder Progress 11, loss Progress 13",
        Heard, Count, Later, Enough, Want, Anew, Reply,
        Reply + " if mine is None or mine > (event[\"clock\"], event[\"from\"]) else []")]
    [InlineData(
        "forgets nothing at init",
        "exclusion Program 0, ledger Program 0, crash Program 0, reorder Program 0, loss Program 0",
        "0, set(), {i", "0, globals().get(\"queue\", set()), {i")]
    [InlineData(
        "has no payments",
        "ledger Chain 5",
        "sorted(chain)", "[]")]
    [InlineData(
        "keeps payments as they come",
        "ledger Chain 16",
        "sorted(chain)", "chain")]
    [InlineData(
        "waits for who is gone",
        "crash Progress 3",
        "others.remove(event[\"who\"])", "pass")]
    public void A_mistake_fails_where_it_is_one_and_its_schedule_is_short(
        string mistake, string fails, params string[] changes)
    {
        using TemporaryFolder folder = new();
        Write(folder, changes);
        string first = fails.Split(' ')[0];

        string[] found =
        [
            .. Level.All.Where(level => LongRun.IsWanted || level.Name == first)
                .Select(level => Judge(folder, level.Name, 1, (ulong)LongRun.Amount(usual: 1, full: 30)))
                .Where(line => line.Length > 0),
        ];

        string right = LongRun.IsWanted ? fails : fails.Split(", ")[0];
        string.Join(", ", found).Should().Be(right, "it {0}", mistake);
    }

    /// <summary>Mistakes that only the random schedules find at this level.</summary>
    /// <param name="seed">The first that finds it; all are below 1000, so that the usual seeds do.</param>
    [ProgramTheory("python3", isLong: true)]
    [Trait("Stage", "lab")]
    // On links that keep their order it is harmless: clients enter in the order of their requests, so the same requests
    // are left after as many releases. But who has left and is then gone takes the request of another with it.
    [InlineData(
        "takes out the least at a release", 22, "crash Progress 14",
        Release, "queue.remove(min(queue))\n        chain")]
    [InlineData(
        "counts replies, and ignores clocks", 73, "loss Exclusion 11",
        Heard, Count, Later, Enough, Want, Anew, Clock, "clock + 1")]
    public void Some_mistakes_take_three_clients(string mistake, int seed, string fails, params string[] changes)
    {
        using TemporaryFolder folder = new();
        Write(folder, changes);

        Judge(folder, fails.Split(' ')[0], (ulong)seed, (ulong)seed).Should().Be(fails, "it {0}", mistake);
    }

    private static void Write(TemporaryFolder folder, string[] changes)
    {
        string text = File.ReadAllText(ExamTests.Node("lamport.py"));
        foreach (string[] change in changes.Chunk(2))
        {
            text.Should().Contain(change[0]);
            text = text.Replace(change[0], change[1]);
        }

        File.WriteAllText(folder.File("lamport.py"), text);
        File.Copy(ExamTests.Node("numbered.py"), folder.File("numbered.py"));
    }

    /// <summary>Which rule breaks at a level, and in how many steps; empty when it passes.</summary>
    private static string Judge(TemporaryFolder folder, string level, ulong first, ulong last)
    {
        string file = folder.File(level is "reorder" or "loss" ? "numbered.py" : "lamport.py");
        INode Start() => ExamTests.Start($"python3 \"{file}\"");
        Verdict verdict = ExamTests.Judge(Start, level, last, first);
        if (verdict.Broken is not { } rule)
        {
            return string.Empty;
        }

        if (verdict.Schedule is { } schedule)
        {
            NothingCanGo(schedule, rule, Start);
        }

        return $"{level} {rule} {verdict.Steps}";
    }

    /// <summary>Leaves out one choice after the other, with all that its messages have led to: the rule does not break
    /// any more, or not in fewer steps.</summary>
    private static void NothingCanGo(Trial schedule, Rule rule, Func<INode> start)
    {
        using Nodes nodes = new(start);
        Play(-1).Breaches.Should().ContainKey(rule, "the same choices lead to the same");
        for (int i = 0; i < schedule.Choices.Count; i++)
        {
            Trial played = Play(i);
            (played.Breaches.ContainsKey(rule) && played.Steps.Count < schedule.Steps.Count).Should().BeFalse(
                "{0} is not needed in\n{1}", schedule.Choices[i], Diagram.Of(schedule));
        }

        Trial Play(int left)
        {
            Trial trial = new(nodes, schedule.Level, Search.Each(schedule.Count, 3))
            {
                Sought = (rule, schedule.Steps.Count),
            };
            Dictionary<int, int> places = []; // where the choices are now that are still made
            for (int i = 0; i < schedule.Choices.Count && !trial.IsDone; i++)
            {
                Choice choice = schedule.Choices[i];
                int place = trial.Choices.Count;
                if (i != left && (choice.From == 0 || places.ContainsKey(choice.Cause))
                    && trial.Apply(choice with { Cause = places.GetValueOrDefault(choice.Cause) }))
                {
                    places[i] = place;
                }
            }

            if (!trial.IsDone)
            {
                trial.Settle();
            }

            return trial;
        }
    }
}
