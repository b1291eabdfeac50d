using Blockchain.Lab.Programs;

namespace Blockchain.Lab.Schedules;

/// <summary>Looks for schedules that break a rule, and for the shortest. Nothing here depends on time, so that the same
/// program is judged alike on every machine.</summary>
internal sealed class Search(Nodes nodes, Level level, CancellationToken cancel)
{
    /// <summary>Clients of the small world.</summary>
    public const int Few = 2;

    /// <summary>Clients of the worlds of seeds.</summary>
    public const int Many = 3;

    /// <summary>The largest supported group.</summary>
    public const int MaxClients = 8;

    /// <summary>The most requests that one client makes in an ordinary random schedule.</summary>
    public const int MostTurns = 3;

    private const int MostStates = 6_000;

    private string? _requestLabel;
    private bool _isProbed;
    private BacklogProbe? _backlog;
    private bool? _hasSendQueue;

    /// <summary>The level that is searched.</summary>
    public Level Level => level;

    /// <summary>The smallest group that a counterexample may be reduced to.</summary>
    public int MinClients { get; init; } = Few;

    /// <summary>States that the last look at every schedule has seen.</summary>
    public int States { get; private set; }

    /// <summary>Whether it has seen all there are.</summary>
    public bool IsWhole { get; private set; }

    /// <summary>Whether reliable links drop surplus copies of a message, because the node has flooded them.</summary>
    public bool DropsCopies { get; private set; }

    /// <summary>Whether an old clock was excused because the node queues its messages.</summary>
    public bool HasExcusedClock => _hasSendQueue == true;

    /// <summary>
    /// Tries every schedule, the shortest first. States that differ only in the order of things that do not touch each
    /// other are one state.
    /// </summary>
    /// <param name="turns">For each client, how often it wants to enter, at most.</param>
    /// <param name="steps">How long schedules are, at most.</param>
    /// <param name="rule">The rule to be broken; null for any.</param>
    /// <param name="isGood">Whether nothing goes wrong by itself, whatever the level allows.</param>
    /// <returns>A shortest schedule that breaks one; null when there is none.</returns>
    public Trial? Every(int[] turns, int steps = int.MaxValue, Rule? rule = null, bool isGood = false)
    {
        (Trial? grave, Trial? light) = (null, null);
        HashSet<string> seen = [];
        Queue<Choice[]> ways = new([[]]);
        int most = turns.Length > Few && turns.Sum() > 1 ? MostStates / 4 : MostStates; // each of them costs more
        while (grave is null && seen.Count < most && ways.TryDequeue(out Choice[]? way))
        {
            Trial there = Begin(turns, rule is { } sought ? (sought, steps) : null);
            Array.ForEach(way, choice => there.Apply(choice));
            if (!there.IsOver && seen.Add(there.State))
            {
                States = seen.Count;

                // One thing that goes wrong is enough here.
                Choice[] bad = isGood || way.Any(IsMischief) ? [] : [.. there.Mischief()];
                there.Possible().Concat(bad).Where(_ => way.Length < steps).ToList()
                    .ForEach(choice => ways.Enqueue([.. way, choice]));
                if (there.IsQuiet)
                {
                    there.Settle();
                }
            }

            grave = (rule is { } one ? there.Breaches.ContainsKey(one) : there.IsOver) ? there : null;
            light ??= rule is null && there.Breaches.Count > 0 ? there : null;
        }

        (States, IsWhole) = (seen.Count, grave is not null || seen.Count < most);
        return grave ?? light;
    }

    /// <summary>How the node's backlog grows in an outage, which the first call measures.</summary>
    public BacklogProbe Backlog()
    {
        _backlog ??= BacklogProbe.Of(this);
        return _backlog;
    }

    /// <summary>Starts a schedule.</summary>
    public Trial Begin(int[] turns, (Rule Rule, int Steps)? sought = null, Links? links = null)
    {
        cancel.ThrowIfCancellationRequested();
        if (!_isProbed && level.Snapshots == 0)
        {
            (_requestLabel, _isProbed) = (RequestLabel.Of(nodes, level, turns.Length), true);
        }

        Trial trial = new(nodes, level, turns, _requestLabel, HasSendQueue, links) { Sought = sought };
        if (DropsCopies)
        {
            trial.MaxCopies = Trial.CopiesPerLink;
        }

        return trial;
    }

    /// <summary>The world of a seed, to its end or to a broken rule.</summary>
    public Trial Run(ulong seed, int clients) => RetryFlood(() => RandomSchedule.Run(this, seed, clients));

    /// <summary>Runs a seed's long schedule to its end or to a broken rule.</summary>
    public Trial RunLong(ulong seed, int clients) => RetryFlood(() => RandomSchedule.RunLong(this, seed, clients));

    /// <summary>Runs a workload to its end or to a broken rule.</summary>
    public Trial Run(Workload workload, int clients) => RetryFlood(() =>
    {
        Trial trial = Begin(Unlimited(clients));
        workload.Run(trial, cancel);
        return trial;
    });

    /// <summary>Runs a schedule, and runs it again with a limit on copies if it has flooded the links. Retransmitting
    /// on every input comes to an end, but only after exponentially many steps. Other nodes get no limit on reliable
    /// links, because identical messages may each have a meaning.</summary>
    public Trial RetryFlood(Func<Trial> run)
    {
        Trial trial = run();
        if (!trial.IsEndless || trial.MaxCopies is not null || level.Snapshots > 0)
        {
            return trial;
        }

        DropsCopies = true;
        Trial limited = run();
        DropsCopies = !limited.IsEndless;
        return DropsCopies ? limited : trial;
    }

    /// <summary>Tries every shorter schedule of two clients, and then of as many with a turn less.</summary>
    /// <param name="rule">The rule that must still break.</param>
    public Trial Tighten(Trial found, Rule rule)
    {
        int[] turns = found.Turns;
        IEnumerable<int[]> fewer = Enumerable.Range(0, turns.Length).Where(place => turns[place] > 0)
            .Select(place => (int[])[.. turns.Select((many, client) => client == place ? many - 1 : many)]);
        // Lost messages make so many schedules that the search would end early.
        bool isGood = level.HasLoss || !found.Choices.Any(IsMischief);
        foreach (int[] some in fewer.Where(_ => found.Count > Few).Prepend(Each(MinClients, 2)))
        {
            found = Every(some, found.Steps.Count - 1, rule, isGood) ?? found;
        }

        return found;
    }

    public static int[] Each(int clients, int turns) => [.. Enumerable.Repeat(turns, clients)];

    /// <summary>Turns for clients that may request the lock any number of times.</summary>
    public static int[] Unlimited(int clients) => Each(clients, int.MaxValue);

    private static bool IsMischief(Choice choice) =>
        choice.Kind is EventKind.Lose or EventKind.Repeat or EventKind.Crash;

    private bool HasSendQueue()
    {
        _hasSendQueue ??= SendQueueProbe.Finds(
            new Search(nodes, level with { Checks = Checks.Liveness }, cancel) { MinClients = MinClients });
        return _hasSendQueue.Value;
    }
}
