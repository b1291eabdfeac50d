using Blockchain.Lab.Schedules;
using Blockchain.Lab.Submissions;

namespace Blockchain.Lab.Exams;

/// <summary>Grades submissions side by side, so that none loses points to the machine's load.</summary>
/// <param name="acceptsTimeouts">Whether a step that is cut short twice counts as failed.</param>
/// <param name="report">Receives progress lines, from any thread.</param>
public sealed class ClassGrader(Grader grader, bool acceptsTimeouts, Action<string>? report) : IDisposable
{
    /// <summary>What to do about a step that was cut short.</summary>
    public const string Advice = "Grade again on an idle machine, or with a higher --timeout or --time-limit. If the "
        + "program is at fault, add --accept-timeouts";

    private const string PlanAdvice = "give commands that name its source file in --plan";

    // Every step holds it for reading, and a retry for writing.
    private readonly ReaderWriterLockSlim _machine = new();

    /// <summary>Builds a submission and grades it at each level. Several threads may call this at once.</summary>
    /// <returns>The submission, with an obstacle if its grade is unknown, and the verdicts up to that point.</returns>
    public (Submission Submission, IReadOnlyList<Verdict> Verdicts) Grade(
        Submission submission, IReadOnlyList<Level> levels)
    {
        if (submission.Obstacle is not null)
        {
            return (submission, []);
        }

        string? problem = submission.Problem;
        if (problem is null && submission.Build.Length > 0)
        {
            (problem, bool isCutShort, bool wasRetried) = Try(submission, "the build", () => grader.Build(submission));

            // A build that was killed may have left files on which the next one fails.
            if (problem is not null && (isCutShort || wasRetried) && !acceptsTimeouts)
            {
                return (Unknown("the build was cut short, and did not succeed alone"), Faults(problem));
            }
        }

        if (problem is not null)
        {
            TeacherCommands build = submission.Given with { Run = null };
            return (submission.Problem is null ? Doubted(build) : submission, Faults(problem));
        }

        List<Verdict> verdicts = [];
        foreach (Level level in levels)
        {
            (Verdict verdict, bool isCutShort, _) = Try(submission, level.Name, () => grader.Grade(submission, level));
            verdicts.Add(WithRelativePaths(verdict, submission));
            if (isCutShort && !acceptsTimeouts)
            {
                return (Unknown($"{level.Name} was cut short twice"), verdicts);
            }
        }

        bool neverRan = verdicts.TrueForAll(verdict => verdict.Broken == Rule.Program);
        return (neverRan ? Doubted(submission.Given with { Build = null }) : submission, verdicts);

        // The teacher's commands may have a typo, or be meant for another language.
        Submission Doubted(TeacherCommands failed) => (Missing(failed) ?? Missing(submission.Given)) is { } name
            ? submission with { Obstacle = $"it has no {name}. Correct the command, or {PlanAdvice}" }
            : submission;

        string? Missing(TeacherCommands commands) =>
            commands.MissingSource(submission.Folder, submission.Original ?? submission.Folder);

        Submission Unknown(string why) => submission with { Obstacle = $"{why}. {Advice}" };

        Verdict[] Faults(string text) =>
            [.. levels.Select(level => WithRelativePaths(Verdict.OfProgramFault(level, text), submission))];
    }

    /// <inheritdoc/>
    public void Dispose() => _machine.Dispose();

    // Tracebacks name the working directory, which is different in every run.
    private static Verdict WithRelativePaths(Verdict verdict, Submission submission) =>
        !Path.IsPathFullyQualified(submission.Folder) ? verdict : verdict with
        {
            Explanation = verdict.Explanation.Replace(
                submission.Folder + Path.DirectorySeparatorChar, null, StringComparison.Ordinal),
        };

    private (T Result, bool IsCutShort, bool WasRetried) Try<T>(
        Submission submission, string name, Func<(T Result, bool IsCutShort)> step)
    {
        if (Between(_machine.EnterReadLock, _machine.ExitReadLock) is (var first, false))
        {
            return (first, false, false);
        }

        report?.Invoke($"{submission.Name}, {name} was cut short; trying it again alone");
        (T second, bool isCutShort) = Between(_machine.EnterWriteLock, _machine.ExitWriteLock);
        return (second, isCutShort, true);

        (T, bool) Between(Action enter, Action exit)
        {
            enter();
            try
            {
                return step();
            }
            finally
            {
                exit();
            }
        }
    }
}
