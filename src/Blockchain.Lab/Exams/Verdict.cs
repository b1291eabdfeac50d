using Blockchain.Core.Tracing;
using Blockchain.Lab.Schedules;

namespace Blockchain.Lab.Exams;

/// <summary>What the lab says of a program at a level.</summary>
/// <param name="Summary">In a line: what was tried, or what is wrong.</param>
public sealed record Verdict(Level Level, string Summary)
{
    /// <summary>The broken rule; null when it has passed.</summary>
    public Rule? Broken { get; init; }

    /// <summary>What led to it, with the shortest schedule; empty when it has passed.</summary>
    public string Explanation { get; init; } = string.Empty;

    /// <summary>How many steps that schedule has, without the repetitions of an endless one; 0 for none.</summary>
    public int Steps => Schedule is null ? 0 : Pictures.Excerpt.Of(Schedule)?.Length ?? Schedule.Steps.Count;

    /// <summary>The seed that found it; null when it takes none.</summary>
    public ulong? Seed { get; init; }

    /// <summary>That schedule, or the example of a pass, for the web UI; empty when there is none.</summary>
    public IReadOnlyList<TraceEvent> Film => (Schedule ?? Example) is { Steps.Count: > 0 } trial
        ? [.. Pictures.Film.Of(trial, Broken is null ? null : Summary)]
        : [];

    /// <summary>What a program that broke the interface was given and printed, such as a traceback; otherwise null.
    /// </summary>
    public string? FaultDetails => Broken != Rule.Program ? null
        : (Schedule?.Breaches[Rule.Program] is { } fault ? $"{fault.Text}\n{fault.Hint}" : $"{Summary}\n{Explanation}")
            .TrimEnd();

    /// <summary>An observation that does not affect the result.</summary>
    public string? Remark { get; init; }

    /// <summary>How much was searched.</summary>
    public SearchTotals? Searched { get; init; }

    /// <summary>Whether it failed after a timeout or a kill, of which the machine may be the cause.</summary>
    public bool IsCutShort { get; init; }

    /// <summary>The points earned.</summary>
    public int Score => Broken is null ? Level.Points : 0;

    /// <summary>"passed", "FAILED" or "TIMEOUT".</summary>
    public string Status => Broken switch { null => "passed", Rule.Timeout => "TIMEOUT", _ => "FAILED" };

    /// <summary>The status in a gradebook, where a program that does not run is an "ERROR".</summary>
    public string GradeStatus => Broken == Rule.Program ? "ERROR" : Status;

    /// <summary>The failing schedule in a form that can be replayed; null if there is none.</summary>
    public SavedSchedule? Replay => Schedule is null ? null : SavedSchedule.Of(Schedule);

    /// <summary>The explanation without its schedule; null if it has no schedule.</summary>
    public string? Cause { get; init; }

    /// <summary>Says which selected property could not be checked in a pass, and why.</summary>
    internal string? Unchecked { get; init; }

    internal Trial? Schedule { get; init; }

    /// <summary>A run that passed, if <see cref="GradingOptions.HasExample"/> asked for one.</summary>
    internal Trial? Example { get; init; }

    /// <summary>The only part of the summary or explanation that names seeds.</summary>
    internal string? SeedText { get; init; }

    /// <summary>Adds the schedule and the cuts of <see cref="Film"/>, which must exist, to a trace's first line.
    /// </summary>
    public string AddToHeader(string header) =>
        SavedSchedule.Of(Schedule ?? Example!).AddToHeader(Pictures.Film.AddCuts(Schedule ?? Example!, header));

    /// <summary>The verdict as a student may see it when the seeds are unpublished.</summary>
    public Verdict WithoutSeeds() => SeedText is null ? this : this with
    {
        Summary = Summary.Replace(SeedText, null, StringComparison.Ordinal),
        Explanation = Explanation.Replace(SeedText, null, StringComparison.Ordinal),
        Seed = null,
        SeedText = null,
    };

    internal static Verdict OfProgramFault(Level level, string message)
    {
        string[] lines = message.Split('\n', 2);
        string rest = lines.Length > 1 ? lines[1] + "\n" : string.Empty;
        return new Verdict(level, lines[0]) { Broken = Rule.Program, Explanation = rest };
    }
}
