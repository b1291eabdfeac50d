using Blockchain.Lab.Schedules;

namespace Blockchain.Lab.Pictures;

/// <summary>Chooses the run of a passing node that is most worth drawing.</summary>
internal static class Examples
{
    /// <summary>Prefers a run in which the algorithm has work to do, and then a short one.</summary>
    public static Trial Better(Trial? best, Trial other) =>
        best is null || Rank(other).CompareTo(Rank(best)) < 0 ? other : best;

    private static (bool IsDull, int Steps) Rank(Trial trial) => (!IsTelling(trial), trial.Steps.Count);

    // Money crosses every cut, or two clients compete for the lock.
    private static bool IsTelling(Trial trial) => trial.Branches is not null
        ? trial.Cuts.All(cut => cut.Crossing.Any())
        : trial.Entries > 1
            && trial.Steps.TakeWhile(step => !step.IsEntry).Count(step => step.Kind == EventKind.Want) > 1;
}
