using System.Diagnostics;
using Blockchain.Core.Tracing;
using Blockchain.Lab.Exams;
using Blockchain.Lab.Programs;
using Blockchain.Lab.Schedules;

namespace Blockchain.Tests.Lab;

/// <summary>What the lab says of right nodes and of wrong ones.</summary>
public sealed class ExamTests
{
    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(120);

    [Slow]
    [Theory]
    [InlineData("exclusion")]
    [InlineData("ledger")]
    public void The_mutex_of_the_product_passes_the_exam(string level)
    {
        Verdict verdict = Judge(() => new ProductNode(), level, (ulong)LongRun.Amount(usual: 100, full: 10_000));

        verdict.Broken.Should().BeNull("{0} {1}", verdict.Summary, verdict.Explanation);
        verdict.Summary.Should().StartWith("every schedule of 2 clients").And.Contain("messages per entry");
    }

    [ProgramTheory("python3")]
    [InlineData("lamport.py", "exclusion")]
    [InlineData("lamport.py", "ledger")]
    [InlineData("lamport.py", "crash")]
    [InlineData("numbered.py", "reorder")]
    [InlineData("numbered.py", "loss")]
    public void A_right_program_passes(string file, string level) =>
        Passes($"python3 \"{Node(file)}\"", level);

    [ProgramFact("node", isLong: true)]
    [Trait("Stage", "lab")]
    public void The_rules_of_Ricart_and_Agrawala_pass() =>
        Passes($"node \"{Node("agrawala.js")}\"", "exclusion");

    [ProgramTheory("node")]
    [Trait("Stage", "lab-javascript")]
    [InlineData("exclusion")]
    [InlineData("ledger")]
    [InlineData("crash")]
    [InlineData("reorder")]
    [InlineData("loss")]
    public void One_program_in_JavaScript_passes_every_level(string level) =>
        Passes($"node \"{Node("lamport.js")}\"", level);

    [ProgramTheory("go", isLong: true)]
    [Trait("Stage", "lab-go")]
    [InlineData("exclusion")]
    [InlineData("ledger")]
    [InlineData("crash")]
    [InlineData("reorder")]
    [InlineData("loss")]
    public void One_program_in_Go_passes_every_level(string level)
    {
        using TemporaryFolder folder = new();
        string program = folder.File("lamport");
        using Process build = Process.Start("go", ["build", "-o", program, Node("lamport.go")]);
        build.WaitForExit();
        build.ExitCode.Should().Be(0);

        Passes($"\"{program}\"", level);
    }

    [Fact]
    public void The_same_program_gets_the_same_words_and_a_picture()
    {
        Verdict[] verdicts = [.. Enumerable.Range(0, 2).Select(_ => Judge(() => new ProductNode(), "reorder", 1))];

        Grades.Json(verdicts[0]).Should().Be(Grades.Json(verdicts[1]));
        verdicts[0].Broken.Should().NotBeNull("the mutex needs links that keep order");
        verdicts[0].Film.OfType<ClientStep>().Should().HaveCount(verdicts[0].Steps);
        verdicts[0].Film[^1].Should().BeOfType<TraceEvent.Verdict>().Which.Violation.Should().Be(verdicts[0].Summary);
        Grades.JUnit(verdicts).Should().Contain("failures=\"2\"").And.Contain(verdicts[0].Summary);
        Grades.Gradescope(verdicts).Should().Contain("\"max_score\": 10").And.Contain("\"score\": 0");
    }

    internal static Verdict Judge(Func<INode> start, string level, ulong last, ulong first = 1)
    {
        using LevelRun run = new(
            start, Level.All.Single(one => one.Name == level), new() { FirstSeed = first, LastSeed = last }, default);
        return run.Run();
    }

    /// <summary>Where a right program is.</summary>
    internal static string Node(string file) => Repository.PathOf(Repository.TestProject, "Lab", "nodes", file);

    private static void Passes(string command, string level)
    {
        Verdict verdict = Judge(() => Start(command), level, (ulong)LongRun.Amount(usual: 3, full: 10_000));

        verdict.Broken.Should().BeNull("{0} {1}", verdict.Summary, verdict.Explanation);
    }

    internal static NodeProcess Start(string command) => new(command, Patience, CancellationToken.None);
}
