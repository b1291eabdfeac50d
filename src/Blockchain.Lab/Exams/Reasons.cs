namespace Blockchain.Lab.Exams;

/// <summary>Why a submission lost points, for the table and the CSV file.</summary>
public static class Reasons
{
    /// <summary>One text for each distinct failure: its levels, its status and everything but the schedule.</summary>
    public static IEnumerable<string> Of(IEnumerable<Verdict> verdicts) => verdicts
        .Where(verdict => verdict.Broken is not null)
        .GroupBy(verdict => $"{verdict.GradeStatus}: {Reason(verdict.WithoutSeeds())}", verdict => verdict.Level.Name)
        .Select(same => $"{string.Join(", ", same)} {same.Key}");

    /// <summary>One text for each level that passed although a property could not be checked.</summary>
    public static IEnumerable<string> Unchecked(IEnumerable<Verdict> verdicts) => verdicts
        .Where(verdict => verdict.Unchecked is not null)
        .Select(verdict => $"{verdict.Level.Name} passed, but {verdict.Unchecked}.");

    /// <summary>Why a submission has no grade; null if it can have one.</summary>
    public static string? NotGraded(Submission submission) =>
        submission.Obstacle is { } obstacle ? $"NOT GRADED: {obstacle}." : null;

    // In an explanation, an empty line precedes the schedule.
    private static string Reason(Verdict verdict) => string.Join('\n', verdict.Explanation.Split('\n')
        .TakeWhile(line => verdict.Steps == 0 || line.Length > 0).Where(line => line.Length > 0)
        .Prepend(verdict.Summary));
}
