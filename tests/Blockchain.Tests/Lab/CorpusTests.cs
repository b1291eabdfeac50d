using Blockchain.Lab.Exams;
using Blockchain.Lab.Schedules;

namespace Blockchain.Tests.Lab;

/// <summary>Every node of the corpus gets the verdict in its table.</summary>
public sealed class CorpusTests
{
    private const int MaxSteps = 30;
    private const int MaxLongSteps = 200;

    public static IEnumerable<object[]> Rows(bool isGate) =>
        Corpus.Rows.Where(row => !isGate || row[4].StartsWith("gate", StringComparison.Ordinal))
            .Select(row => row[..4].ToArray<object>());

    [Fact]
    public void Every_level_has_several_correct_and_wrong_nodes() => Level.Known.Should().AllSatisfy(level =>
        Corpus.Rows.Where(row => row[2] == level.Name).CountBy(row => row[3] == "passed")
            .Should().HaveCount(2).And.OnlyContain(rows => rows.Value >= 3));

    [ProgramTheory("python3")]
    [MemberData(nameof(Rows), true)]
    public void A_few_seeds_give_the_verdict(string node, string checks, string level, string verdict) =>
        Check(node, Corpus.LevelOf(level, checks), verdict, new GradingOptions { LastSeed = 30 });

    [ProgramTheory("python3", isLong: true)]
    [Trait("Stage", "lab-corpus")]
    [MemberData(nameof(Rows), false)]
    public void The_seeds_of_students_and_teachers_give_the_verdict(
        string node, string checks, string level, string verdict) => Parallel.ForEach(
        [new GradingOptions(), new GradingOptions { FirstSeed = 70_001, LastSeed = 71_000 }],
        options => Check(node, Corpus.LevelOf(level, checks), verdict, options));

    private static void Check(string node, Level level, string expected, GradingOptions options)
    {
        Verdict verdict = Corpus.Grade(node, level, options);

        string text = Grades.Text(verdict, isExplained: true);
        (verdict.Broken?.ToString().ToLowerInvariant() ?? "passed").Should().BeOneOf(expected.Split(','), "{0}", text);
        if (verdict.Broken is null && level.HasLoss)
        {
            bool hasBacklog = node.Contains("polling") && !node.Contains("plain");
            verdict.Summary.Contains("outages could not be checked in full").Should().Be(hasBacklog, "{0}", text);
        }

        if (verdict.Replay is { } saved)
        {
            bool isLong = Corpus.Rows.Any(row => row[0] == node && row[4].EndsWith("long", StringComparison.Ordinal));
            verdict.Steps.Should().BeLessThanOrEqualTo(isLong ? MaxLongSteps : MaxSteps, "{0}", text);
            verdict.Schedule!.Count.Should().BeLessThanOrEqualTo(isLong && level.Snapshots > 0 ? 4 : 3, "{0}", text);
            Corpus.Replay(node, saved.AddToHeader("{}")).Summary.Should().Be(verdict.Summary);
        }
    }
}
