using Blockchain.Lab.Schedules;

namespace Blockchain.Lab.Pictures;

/// <summary>The start of a starving, endless or very long schedule, which shows how it goes on.</summary>
/// <param name="Length">The number of steps to show.</param>
/// <param name="Sequel">A sentence about the remaining steps.</param>
internal sealed record Excerpt(int Length, string Sequel)
{
    private const int MinRepeats = 3;
    private const int EndlessSteps = 12;
    private const int MaxLeadSteps = 100;

    /// <summary>The steps through the first pass of the schedule's cycle; null if it has none.</summary>
    public static Excerpt? Of(Trial trial)
    {
        if (trial.IsEndless && trial.Breaches.ContainsKey(Rule.Progress))
        {
            int from = Math.Max(trial.SettledFrom, trial.Steps.FindLastIndex(step => step.Kind == EventKind.Leave));
            return new Excerpt(
                Math.Min(from, trial.SettledFrom + MaxLeadSteps) + EndlessSteps, "The messages go on like this.");
        }

        if (trial.Starved is not { Wait: { } wait } starved)
        {
            return OfLongWait(trial);
        }

        // Clocks and counters grow from pass to pass, so they are not compared.
        (int, EventKind, int?, string?, bool)[] steps =
        [
            .. trial.Steps.Select(step =>
                (step.Client, step.Kind, step.Got?.From, step.Got?.Message?.Kind, step.IsEntry)),
        ];
        int requested = trial.Steps.FindLastIndex(step => step.Client == starved.Id && step.Kind == EventKind.Want);
        for (int period = 1; period <= steps.Length / MinRepeats; period++)
        {
            int start = steps.Length - period;
            while (start > requested + 1 && steps[start - 1] == steps[start - 1 + period])
            {
                start--;
            }

            if (steps.Length - start >= MinRepeats * period && start < steps.Length / 2)
            {
                return new Excerpt(
                    start + period, $"Steps {start + 1} to {start + period} repeat while client {starved.Id} waits.");
            }
        }

        return new Excerpt(wait.Overtakes[MinRepeats - 1], $"Others keep entering while client {starved.Id} waits.");
    }

    /// <summary>The start of a long wait that ends in a wrong entry; null if the schedule ends otherwise.</summary>
    public static Excerpt? OfLongWait(Trial trial)
    {
        int start = trial.Steps.FindLastIndex(step => step.Kind is EventKind.Want or EventKind.Leave) + 1;
        if (trial.Steps.Count - start <= MaxLeadSteps || trial.Steps[^1] is not { IsEntry: true, Client: var client }
            || !trial.Level.HasLoss)
        {
            return null;
        }

        int ticks = trial.Steps.Skip(start).Where(step => step.Client == client && step.Kind == EventKind.Tick)
            .Sum(step => step.Lives.Count);
        return new Excerpt(
            start + EndlessSteps,
            $"Only ticks and messages follow step {start}, until client {client} enters after {ticks:n0} ticks.");
    }
}
