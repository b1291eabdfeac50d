using Blockchain.Lab.Programs;
using Blockchain.Lab.Schedules;

namespace Blockchain.Lab.Exams;

/// <summary>Grades programs as child processes, under a time limit.</summary>
/// <param name="report">Receives a progress line every few seconds, from any thread.</param>
public sealed class Grader(GradingOptions options, Action<string>? report, CancellationToken cancel)
{
    private static readonly TimeSpan ProgressInterval = TimeSpan.FromSeconds(5);

    /// <summary>Grades a command at one level.</summary>
    public Verdict Grade(string command, Level level) => Grade(command, directory: null, level, level.Name);

    /// <summary>Grades a built submission at one level.</summary>
    /// <returns>Also <see cref="Verdict.IsCutShort"/>.</returns>
    internal (Verdict Verdict, bool IsCutShort) Grade(Submission submission, Level level)
    {
        Verdict verdict = Grade(submission.Run, submission.Folder, level, $"{submission.Name}, {level.Name}");
        return (verdict, verdict.IsCutShort);
    }

    /// <summary>Runs a submission's build command.</summary>
    /// <returns>Why it failed, if it did, and whether the machine may be the cause.</returns>
    internal (string? Problem, bool IsCutShort) Build(Submission submission)
    {
        bool isCutShort = false;
        try
        {
            report?.Invoke($"{submission.Name}, building");
            using NodeProcess build = new(
                submission.Build, submission.Folder, stderrFile: null, options.EffectiveTimeLimit, cancel)
            {
                OnCutShort = () => isCutShort = true,
            };
            build.RunBuild();
            return (null, false);
        }
        catch (Exception fault) when (fault is ProgramFaultException or IOException)
        {
            return (fault.Message, isCutShort || fault is IOException);
        }
    }

    private Verdict Grade(string command, string? directory, Level level, string label)
    {
        bool isCutShort = false;
        using CancellationTokenSource limit = CancellationTokenSource.CreateLinkedTokenSource(cancel);
        limit.CancelAfter(options.EffectiveTimeLimit);
        using LevelRun run = new(() => Start(null), level, options, limit.Token)
        {
            StartWithStderr = OperatingSystem.IsWindows() ? null : Start,
        };
        using Timer progress = new(
            _ => report?.Invoke($"{label}, {run.Progress}"), null, ProgressInterval, ProgressInterval);
        using CoreClaim core = new();
        try
        {
            Verdict verdict = run.Run();
            return verdict with { IsCutShort = verdict.Broken is not null && isCutShort };
        }
        catch (OperationCanceledException)
        {
            cancel.ThrowIfCancellationRequested();
            Verdict verdict = run.TimedOut();
            return verdict with { IsCutShort = verdict.Broken == Rule.Timeout || isCutShort };
        }
        catch (IOException fault)
        {
            string problem = $"cannot communicate with the program: {fault.Message}";
            return Verdict.OfProgramFault(level, problem) with { IsCutShort = true };
        }

        INode Start(string? stderrFile) =>
            new NodeProcess(command, directory, stderrFile, options.ResponseTimeout, limit.Token)
            {
                OnCutShort = () => isCutShort = true,
            };
    }
}
