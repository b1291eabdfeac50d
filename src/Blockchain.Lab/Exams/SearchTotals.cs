using Blockchain.Lab.Schedules;

namespace Blockchain.Lab.Exams;

/// <summary>How much a search has covered.</summary>
public sealed class SearchTotals
{
    private readonly SortedDictionary<int, (long Messages, long Entries)> _costs = [];

    /// <summary>States visited by the exhaustive search.</summary>
    public int States { get; internal set; }

    /// <summary>Whether the exhaustive search finished within its state limit.</summary>
    public bool Complete { get; internal set; }

    /// <summary>Random schedules run.</summary>
    public long Schedules { get; private set; }

    /// <summary>Long random schedules run, which the other totals leave out.</summary>
    public int LongSchedules { get; internal set; }

    /// <summary>Fair schedules run to look for starvation.</summary>
    public int FairSchedules { get; internal set; }

    /// <summary>Mean messages per entry or snapshot in the random schedules, by number of clients.</summary>
    public IReadOnlyDictionary<int, double> MessagesPerEntry => _costs.ToDictionary(
        cost => cost.Key, cost => Math.Round((double)cost.Value.Messages / Math.Max(1, cost.Value.Entries), 1));

    /// <summary>Fixed schedules run with a long outage or a long hold of the lock.</summary>
    public int StalledSchedules { get; internal set; }

    /// <summary>Entries or snapshots in the random schedules.</summary>
    public long Entries => _costs.Values.Sum(cost => cost.Entries);

    /// <summary>Those whose request showed no timestamp, so that their order could not be checked.</summary>
    public long UnorderedEntries { get; private set; }

    internal void Add(Trial trial)
    {
        (long messages, long entries) = _costs.GetValueOrDefault(trial.Count);
        _costs[trial.Count] = (messages + trial.Messages, entries + trial.Entries);
        UnorderedEntries += trial.UnorderedEntries;
        Schedules++;
    }
}
