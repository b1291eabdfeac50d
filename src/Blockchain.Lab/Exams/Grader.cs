using Blockchain.Lab.Programs;
using Blockchain.Lab.Schedules;

namespace Blockchain.Lab.Exams;

/// <summary>Grades programs as child processes, under a time limit.</summary>
/// <param name="report">Receives a progress line every few seconds, from any thread.</param>
public sealed class Grader(GradingOptions options, Action<string>? report, CancellationToken cancel)
{
    private static readonly TimeSpan ProgressInterval = TimeSpan.FromSeconds(5);

    /// <summary>Grades a command at one level.</summary>
    public Verdict Grade(string command, Level level) =>
        Grade(command, directory: null, level, level.Name, onCutShort: null);

    /// <summary>Grades a built submission at one level.</summary>
    /// <returns>Also whether it failed after a timeout or a kill, of which the machine may be the cause.</returns>
    internal (Verdict Verdict, bool IsCutShort) Grade(Submission submission, Level level)
    {
        bool isCutShort = false;
        Verdict verdict = Grade(
            submission.Run, submission.Folder, level, $"{submission.Name}, {level.Name}", () => isCutShort = true);
        return (verdict, verdict.Broken == Rule.Timeout || (verdict.Broken is not null && isCutShort));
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

    private Verdict Grade(string command, string? directory, Level level, string label, Action? onCutShort)
    {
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
            return run.Run();
        }
        catch (OperationCanceledException)
        {
            cancel.ThrowIfCancellationRequested();
            return run.TimedOut();
        }
        catch (IOException fault)
        {
            onCutShort?.Invoke();
            return Verdict.OfProgramFault(level, $"cannot communicate with the program: {fault.Message}");
        }

        INode Start(string? stderrFile) =>
            new NodeProcess(command, directory, stderrFile, options.ResponseTimeout, limit.Token)
            {
                OnCutShort = onCutShort,
            };
    }
}
