using System.Globalization;
using Blockchain.Lab.Pictures;
using Blockchain.Lab.Programs;
using Blockchain.Lab.Schedules;

namespace Blockchain.Lab.Exams;

/// <summary>Checks one node at one level, and keeps its findings so far in case time runs out.</summary>
internal sealed class LevelRun : IDisposable
{
    // Larger groups cost several times more per schedule, so only some seeds run them.
    private const int LargeGroupInterval = 10;
    private const int LongSeeds = 60;
    private const string ShortestFound = "Shortest schedule found";

    private const string PrintRemark =
        "The node prints debug output to standard output. The lab treats it as notes, but standard error is safer.";

    private readonly Level _level;
    private readonly GradingOptions _options;
    private readonly Nodes _nodes;
    private readonly Search _search;
    private readonly SearchTotals _totals = new();
    private Counterexample? _failure;
    private Trial? _example;
    private string? _remark;
    private ulong _seedsDone;
    private bool _isStallCutShort;

    public LevelRun(Func<INode> start, Level level, GradingOptions options, CancellationToken cancel)
    {
        (_level, _options, _nodes) = (level, options, new Nodes(start));
        _search = new Search(_nodes, level, cancel) { MinClients = options.Clients ?? Search.Few };
    }

    /// <summary>Receives the number of seeds done.</summary>
    public Action<ulong>? OnSeed { get; init; }

    /// <summary>Starts the node with standard error redirected to a file; null to leave it uncaptured.</summary>
    public Func<string, INode>? StartWithStderr { get; init; }

    /// <summary>How far the search has come. May be read from another thread.</summary>
    public string Progress => _failure is { Trial.IsOver: true }
        ? "shrinking a counterexample"
        : $"{_search.States:n0} states, {_seedsDone} of {_options.LastSeed - _options.FirstSeed + 1} seeds";

    private int Turns => _search.MinClients == Search.Few ? _level.Turns : 1;

    private string Scope => _level.Snapshots > 0
        ? $"{_options.Clients?.ToString(CultureInfo.InvariantCulture) ?? "2 or 3"} clients with 1 payment"
        : $"{_search.MinClients} clients with {(Turns == 1 ? "1 entry" : $"{Turns} entries")} each";

    // Some mistakes in a snapshot need a client with two incoming links. Each client is the payer in turn.
    private IEnumerable<int[]> ExhaustedTurns => _level.Snapshots == 0
        ? [Search.Each(_search.MinClients, Turns)]
        : from clients in _options.Clients is { } only ? [only] : new[] { Search.Few, Search.Many }
          from payer in Enumerable.Range(0, Math.Min(clients, Search.Many))
          select Enumerable.Range(0, clients).Select(client => client == payer ? 1 : 0).ToArray();

    /// <summary>Searches or replays.</summary>
    /// <exception cref="OperationCanceledException">The run was cancelled.</exception>
    public Verdict Run()
    {
        try
        {
            return NotePrints(_options.Replay is { } schedule ? Replay(schedule) : Explore());
        }
        catch (ProgramFaultException fault)
        {
            return Verdict.OfProgramFault(_level, fault.Message);
        }
    }

    /// <summary>The verdict after the time limit. A violation that was already found still counts.</summary>
    public Verdict TimedOut() => _failure?.ToVerdict() ?? new Verdict(
        _level, $"The time limit of {_options.EffectiveTimeLimit.TotalSeconds:0.###} s was reached after {Progress}.")
    {
        Broken = Rule.Timeout,
        Explanation = "No violation was found, but the search is incomplete. Remove any sleeps or slow work from the "
            + "node, or raise --time-limit.\n",
    };

    /// <inheritdoc/>
    public void Dispose() => _nodes.Dispose();

    private Verdict NotePrints(Verdict verdict) =>
        _nodes.HasPrinted ? verdict with { Remark = $"{verdict.Remark} {PrintRemark}".TrimStart() } : verdict;

    private Verdict Replay(SavedSchedule schedule)
    {
        (Trial trial, int applied) = schedule.Play(_search);
        if (trial.Breaches.Count > 0)
        {
            return Explain(new Counterexample(trial, "Replayed schedule"));
        }

        Confirm(trial);
        string summary = $"the replayed schedule only ({applied} of {schedule.Length} events still apply)";
        string? gap = Unchecked(trial.UnorderedEntries, trial.Entries, trial.HasDroppedCopies);
        return new Verdict(_level, gap is null ? summary : $"{summary}; {gap}")
        {
            Remark = "Run without --replay to search all schedules.",
            Example = Illustrate(trial),
        };
    }

    private Verdict Explore()
    {
        Exhaust();

        // Keep going after an order or clock violation: a safety or liveness violation is the one to report.
        for (ulong seed = _options.FirstSeed; _failure is not { Trial.IsOver: true }; seed++)
        {
            RunSeed(seed);
            if (seed == _options.LastSeed)
            {
                break;
            }
        }

        if (_level.HasLoss)
        {
            RunStalls();
        }

        if (_level.Checks.HasFlag(Checks.Liveness) && _level.Snapshots == 0)
        {
            int[] sizes = _options.Clients is { } only ? [only] : [Search.Few, Search.Many, 4, 5];
            foreach (int clients in sizes.TakeWhile(_ => _failure is not { Trial.IsOver: true }))
            {
                RunWorkloads(clients);
            }
        }

        RunLongSchedules();
        return _failure is null ? Pass() : Explain(IsolateCrash(Shrink(_failure)));
    }

    private void Exhaust()
    {
        _totals.Complete = true;

        // Markers that never stop make every one of these searches reach its limit.
        foreach (int[] turns in ExhaustedTurns.TakeWhile(_ => _failure is null && _totals.Complete))
        {
            if (_search.Every(turns) is { } found)
            {
                // Breadth-first search gives the shortest schedule, unless retransmissions add steps at the end.
                bool isShortest = !_level.HasLoss && _level.Snapshots == 0;
                string title = _search.IsWhole && isShortest ? $"Shortest schedule of {Scope}" : ShortestFound;
                _failure = new Counterexample(found, title) { CanShrink = !isShortest };
            }

            _totals.States += _search.States;
            _totals.Complete &= _search.IsWhole;
        }
    }

    // They come last, because any other schedule that shows the same mistake is easier to read.
    private void RunLongSchedules()
    {
        for (ulong done = 0; done < Math.Min(LongSeeds, _seedsDone) && _failure is null; done++)
        {
            _nodes.Trim();
            ulong seed = _options.FirstSeed + done;

            // Larger groups have more money to put on one link.
            int clients = Search.Few + (int)(_level.Snapshots > 0 ? done % 3 : done % 4 / 3);
            Trial trial = _search.RunLong(seed, _options.Clients ?? clients);
            _totals.LongSchedules++;
            if (IsWorse(trial))
            {
                _failure = new Counterexample(trial, ShortestFound, seed) { CanShrink = true };
            }
        }
    }

    private void RunStalls()
    {
        // Both roles, because algorithms favor a client by its number.
        RunStalls(StallScenario.All, _search.MinClients, first: 1);
        RunStalls(StallScenario.All, _options.Clients ?? Search.Many, first: _options.Clients ?? Search.Many);
        if (_failure is not { Trial.IsOver: true } && _search.Backlog().Failure is { } probed)
        {
            _failure = new Counterexample(probed, ShortestFound) { CanShrink = true };
        }

        if (_isStallCutShort && _search.MinClients == Search.Few)
        {
            RunStalls([StallScenario.LongHold], Search.Few, first: 1);
        }
    }

    private void RunStalls(IEnumerable<Action<StallScenario>> scenarios, int clients, int first)
    {
        foreach (var scenario in scenarios.TakeWhile(_ => _failure is not { Trial.IsOver: true }))
        {
            _nodes.Trim();
            Trial trial = StallScenario.Run(_search, scenario, clients, first, _search.Backlog().StallTicks);
            _totals.StalledSchedules++;
            _isStallCutShort |= trial.IsStallCutShort || _search.Backlog().StallTicks < Stall.MaxTicks;
            if (IsWorse(trial))
            {
                // A node with a backlog needs its deliveries, so shrinking a long wait takes minutes and gains little.
                bool isLongWait = _isStallCutShort && Excerpt.OfLongWait(trial) is not null;
                _failure = new Counterexample(trial, ShortestFound) { CanShrink = !isLongWait };
            }
        }
    }

    private bool IsWorse(Trial trial) => trial.IsOver || (trial.Breaches.Count > 0 && _failure is null);

    private void RunWorkloads(int clients)
    {
        foreach (Workload workload in Workload.For(clients))
        {
            _nodes.Trim();
            Trial trial = _search.Run(workload, clients);
            _totals.FairSchedules++;
            if (trial.Starved is not null)
            {
                // Another workload may show the same starvation in fewer steps.
                bool isShorter = _failure?.Trial.Starved is null
                    || Excerpt.Of(trial)!.Length < Excerpt.Of(_failure.Trial)!.Length;
                _failure = isShorter ? new Counterexample(trial, ShortestFound) : _failure;
            }
            else if (IsWorse(trial))
            {
                _failure = new Counterexample(trial, ShortestFound) { CanShrink = true };
                if (trial.IsOver)
                {
                    return;
                }
            }
        }
    }

    private void RunSeed(ulong seed)
    {
        int[] sizes = _options.Clients is { } only ? [only]
            : _seedsDone % LargeGroupInterval == 0 ? [Search.Many, 4, 5]
            : [Search.Many];
        foreach (int clients in sizes.TakeWhile(_ => _failure is not { Trial.IsOver: true }))
        {
            _nodes.Trim();
            Trial trial = _search.Run(seed, clients);
            _totals.Add(trial);
            _remark ??= trial.Remark;
            _example = _options.HasExample ? Examples.Better(_example, trial) : null;
            if (IsWorse(trial))
            {
                _failure = new Counterexample(trial, ShortestFound, seed) { CanShrink = true };
            }
            else if (seed == _options.LastSeed && clients == sizes[0])
            {
                Confirm(trial);
            }
        }

        _seedsDone++;
        OnSeed?.Invoke(_seedsDone);
    }

    private Counterexample Shrink(Counterexample found)
    {
        if (!found.CanShrink)
        {
            return found;
        }

        _failure = found with { Trial = Shrinker.Shrink(_search, found.Trial, found.Rule) };
        return found.Seed is null || _level.Snapshots > 0
            ? _failure
            : found with { Trial = _search.Tighten(_failure.Trial, found.Rule) };
    }

    // The search reuses processes, so the standard error of one that crashed includes other schedules.
    private Counterexample IsolateCrash(Counterexample found)
    {
        if (!found.Trial.Lives.Any(life => life.Answer.FinalStderr is [_, ..]))
        {
            return found;
        }

        _failure = found;
        _nodes.Restart();
        (Trial again, _) = SavedSchedule.Of(found.Trial).Play(_search);
        return again.Breaches.ContainsKey(Rule.Program) ? found with { Trial = again } : found;
    }

    private Verdict Explain(Counterexample failure)
    {
        _failure = failure;
        Confirm(failure.Trial);
        return CaptureStderr(failure.Trial)
            ? failure.ToVerdict()
            : failure.ToVerdict() with { Remark = "The node's standard error could not be captured." };
    }

    private Trial? Illustrate(Trial? passed)
    {
        if (passed is null || !_options.HasExample)
        {
            return null;
        }

        CaptureStderr(passed);
        return passed;
    }

    private bool CaptureStderr(Trial trial)
    {
        try
        {
            foreach (Life life in StartWithStderr is null ? [] : trial.Lives)
            {
                StderrCapture.Fill(life, file => _nodes.Adopt(StartWithStderr!(file)));
            }

            return true;
        }
        catch (Exception fault) when (fault is ProgramFaultException or IOException or UnauthorizedAccessException)
        {
            return false;
        }
    }

    private void Confirm(Trial trial) => trial.Lives.ToList().ForEach(_nodes.Confirm);

    private Verdict Pass()
    {
        IReadOnlyDictionary<int, double> costs = _totals.MessagesPerEntry;
        string seeds = $" (seeds {_options.FirstSeed}..{_options.LastSeed})";
        string? checks = _level.Checks == Checks.All ? null : $"; checked only {CheckNames.Format(_level.Checks)}";
        string? gap = Unchecked(_totals.UnorderedEntries, _totals.Entries, _search.DropsCopies);
        string unit = _level.Snapshots > 0
            ? "snapshot"
            : $"entry (Lamport: {string.Join('/', costs.Keys.Select(clients => 3 * (clients - 1)))})";
        string summary = $"{(_totals.Complete ? "every schedule" : "some schedules")} of {Scope} "
            + $"({_totals.States:n0} states) and {_totals.Schedules:n0} random schedules of "
            + $"{string.Join('/', costs.Keys)} clients{seeds}; {string.Join('/', costs.Values)} messages per {unit}"
            + checks
            + $"; {_totals.LongSchedules} long schedules"
            + (_totals.FairSchedules > 0 ? $"; no starvation in {_totals.FairSchedules} fair schedules" : null)
            + (_level.HasLoss && !_isStallCutShort ? $"; outages of up to {Stall.MaxTicks:n0} ticks" : null)
            + (_totals.Complete ? null : "; the search was not exhaustive")
            + (gap is null ? null : $"; {gap}");

        // A clock that seems not to advance may only have waited in the node's queue.
        string? remark = _search.HasExcusedClock ? null : _remark;
        return new Verdict(_level, summary)
        {
            SeedText = seeds,
            Remark = remark,
            Searched = _totals,
            Unchecked = gap,
            Example = Illustrate(_example),
        };
    }

    private string? Unchecked(long unordered, long entries, bool hasDroppedCopies)
    {
        Checks affected = _level.Checks & (Checks.Order | Checks.Clock);
        List<string> gaps = [];
        if (unordered > 0 && affected != 0)
        {
            gaps.Add($"{CheckNames.Format(affected).Replace(",", " and ")} could not be checked for {unordered:n0} of "
                + $"{entries:n0} entries, because no request with a timestamp was recognized before them");
        }

        if (_search.HasExcusedClock)
        {
            gaps.Add("clock could not be checked for responses to messages, because the node queues what it sends");
        }

        if (hasDroppedCopies)
        {
            gaps.Add(Counterexample.DroppedCopies);
        }

        if (_isStallCutShort)
        {
            gaps.Add("the longest outages could not be checked in full, because the node's backlog keeps growing");
        }

        return gaps.Count > 0 ? string.Join("; ", gaps) : null;
    }
}
