using Blockchain.Lab.Schedules;

namespace Blockchain.Lab.Exams;

/// <summary>How much to search, and for how long.</summary>
public sealed record GradingOptions
{
    /// <summary>The largest value of <see cref="Clients"/>.</summary>
    public const int MaxClients = Search.MaxClients;

    /// <summary>The first seed of the random schedules.</summary>
    public ulong FirstSeed { get; init; } = 1;

    /// <summary>The last seed, inclusive.</summary>
    public ulong LastSeed { get; init; } = 1_000;

    /// <summary>Whether a pass comes with a run to draw.</summary>
    public bool HasExample { get; init; }

    /// <summary>The only group size to try; null for two to five clients.</summary>
    public int? Clients { get; init; }

    /// <summary>The time allowed for one response, including startup.</summary>
    public TimeSpan ResponseTimeout { get; init; } = TimeSpan.FromSeconds(10);

    /// <summary>The time allowed for one level or build; null for three minutes per 1,000 seeds.</summary>
    public TimeSpan? TimeLimit { get; init; }

    /// <summary>A schedule to run instead of searching.</summary>
    public SavedSchedule? Replay { get; init; }

    internal TimeSpan EffectiveTimeLimit =>
        TimeLimit ?? TimeSpan.FromMinutes(3.0 * Math.Min(((LastSeed - FirstSeed) / 1_000) + 1, 10_000));
}
