using Blockchain.Lab.Exams;
using Blockchain.Lab.Schedules;

namespace Blockchain.Tests.Lab;

/// <summary>Runs the nodes in the folder "corpus".</summary>
internal static class Corpus
{
    /// <summary>The rows of verdicts.txt: node, checks, level, verdict and tier.</summary>
    public static IEnumerable<string[]> Rows => File.ReadLines(PathOf("verdicts.txt"))
        .Where(line => line is not ("" or ['#', ..]))
        .Select(line => line.Split('|', StringSplitOptions.TrimEntries));

    public static string Command(string node) => $"python3 -B \"{PathOf("node.py")}\" {node}";

    public static Level LevelOf(string name, string checks = "all") =>
        Level.Known.Single(level => level.Name == name) with { Checks = CheckNames.Parse(checks) };

    public static Verdict Grade(string node, Level level, GradingOptions options) =>
        new Grader(options, null, CancellationToken.None).Grade(Command(node), level);

    public static Verdict Replay(string node, string header)
    {
        SavedSchedule saved = SavedSchedule.FromHeader(header);
        return Grade(node, saved.Level, new GradingOptions { Replay = saved });
    }

    private static string PathOf(string file) => Repository.PathOf(Repository.TestProject, "Lab", "corpus", file);
}
