namespace Blockchain.Lab.Schedules;

/// <summary>Reduces a failing schedule to fewer clients, steps and ticks that still break the same rule.</summary>
internal sealed class Shrinker
{
    // Counts replayed inputs and not time, so that every machine gives the same counterexample.
    private const int MaxInputs = 3_000_000;

    // A mistake that needs many entries stays long, and each step of each attempt may cost a round trip.
    private const int MaxLongSteps = 300_000;
    private const int SeedsPerSmallerGroup = 200;

    // The cause of a message whose sending step was removed.
    private const int Removed = int.MinValue;

    private readonly Search _search;
    private readonly Rule _rule;
    private Trial _best;
    private Event[] _events;
    private long _inputs;
    private long _longSteps;

    private Shrinker(Search search, Trial found, Rule rule) =>
        (_search, _rule, _best, _events) = (search, rule, found, EventsOf(found));

    /// <summary>Shrinks a schedule, or another one that breaks the rule with fewer clients.</summary>
    public static Trial Shrink(Search search, Trial found, Rule rule)
    {
        // Removing a client changes the others' clocks, so a new search succeeds more often.
        IEnumerable<Trial> smaller =
            from clients in Enumerable.Range(search.MinClients, found.Count - search.MinClients)
            from seed in Enumerable.Range(1, SeedsPerSmallerGroup)
            select search.Run((ulong)seed, clients);
        Shrinker shrinker = new(search, smaller.FirstOrDefault(trial => Shows(trial, rule)) ?? found, rule);
        shrinker.Try(shrinker._events); // Drops whatever follows the violation.
        for (Trial? before = null; before != shrinker._best;)
        {
            before = shrinker._best;
            shrinker.RemoveClient();
            shrinker.MergeTicks();
            shrinker.ShortenTicks(minimum: Trial.MaxSilentTicks);
            shrinker.RemoveEvents();
            shrinker.ShortenTicks(minimum: 1);
            shrinker.RemoveDuplication();
            shrinker.MoveEvent();
        }

        return shrinker._best;
    }

    private static bool Shows(Trial trial, Rule rule) => trial.Breaches.ContainsKey(rule);

    private static Event[] EventsOf(Trial trial) =>
        [.. trial.Choices.Select((choice, index) => new Event(index, choice, trial.MessageOf(choice)?.Fields))];

    // The length of an endless schedule says only where the lab gave up.
    private static (int Clients, int Steps, int Choices, int Ticks, int Duplicates) Size(Trial trial) => (
        trial.Count, trial.IsEndless ? int.MaxValue : trial.Steps.Count, trial.Choices.Count,
        trial.Choices.Sum(choice => choice.Ticks), trial.Choices.Count(choice => choice.Kind == EventKind.Repeat));

    private void RemoveClient()
    {
        for (int client = _best.Count; client >= 1 && _best.Count > _search.MinClients; client--)
        {
            int gone = client;
            IEnumerable<Event> others =
                from one in _events
                let choice = one.Choice
                where choice.Client != gone && choice.From != gone && choice.To != gone
                let shifted = choice with { Client = Shift(choice.Client), From = Shift(choice.From) }
                select one with { Choice = shifted with { To = Shift(choice.To) } };
            Links? links = _best.Branches?.Links.Without(gone);
            if (links?.IsConnected != false)
            {
                Try(others, _best.Count - 1, links);
            }

            int Shift(int id) => id > gone ? id - 1 : id;
        }
    }

    private void RemoveEvents()
    {
        for (int size = _events.Length; size > 0; size /= 2)
        {
            for (int from = 0; from + size <= _events.Length;)
            {
                if (!Try(_events[..from].Concat(_events[(from + size)..])))
                {
                    from += Math.Max(1, size / 4);
                }
            }
        }
    }

    // Adds each run of ticks to the same client's next one.
    private void MergeTicks()
    {
        for (int early = 0; early < _events.Length; early++)
        {
            Choice run = _events[early].Choice;
            int late = Array.FindIndex(
                _events, early + 1, one => one.Choice.Kind == EventKind.Tick && one.Choice.Client == run.Client);
            if (run.Kind == EventKind.Tick && late >= 0)
            {
                Event[] merged = WithTicks(late, Math.Min(Stall.MaxTicks, run.Ticks + _events[late].Choice.Ticks));
                if (Try(merged[..early].Concat(merged[(early + 1)..])))
                {
                    early--;
                }
            }
        }
    }

    private void ShortenTicks(int minimum)
    {
        for (int index = 0; index < _events.Length; index++)
        {
            // A binary search that starts with the minimum, which is often enough.
            for (int low = minimum; index < _events.Length && low < _events[index].Choice.Ticks;)
            {
                int ticks = low == minimum ? low : (low + _events[index].Choice.Ticks) / 2;
                if (!Try(WithTicks(index, ticks)))
                {
                    low = ticks + 1;
                }
            }
        }
    }

    private void RemoveDuplication()
    {
        for (int index = 0; index < _events.Length; index++)
        {
            if (_events[index].Choice is { Kind: EventKind.Repeat } repeat)
            {
                Try(With(index, repeat with { Kind = EventKind.Deliver }));
            }
        }
    }

    // An event that happens earlier can make others unnecessary. Only the order at one client matters.
    private void MoveEvent()
    {
        for (int late = 1; late < _events.Length && !_best.IsEndless; late++)
        {
            for (int early = late - 1; early >= 0; early--)
            {
                if (_events[early].Choice.Client == _events[late].Choice.Client
                    && Try([.. _events[..early], _events[late], .. _events[early..late], .. _events[(late + 1)..]]))
                {
                    return;
                }
            }
        }
    }

    private Event[] WithTicks(int index, int ticks) => With(index, _events[index].Choice with { Ticks = ticks });

    private Event[] With(int index, Choice choice) =>
        [.. _events.Select(one => one.Index == index ? one with { Choice = choice } : one)];

    /// <summary>Replays the events that are still possible, and keeps the result if it is better.</summary>
    private bool Try(IEnumerable<Event> events, int? clients = null, Links? links = null)
    {
        if (_inputs > MaxInputs || _longSteps > MaxLongSteps)
        {
            return false;
        }

        int maxSteps = _best.IsEndless ? int.MaxValue : _best.Steps.Count;
        Trial trial = _search.Begin(
            Search.Unlimited(clients ?? _best.Count), (_rule, maxSteps), links ?? _best.Branches?.Links);
        Dictionary<int, int> positions = new() { [Choice.Start] = Choice.Start };
        foreach ((int index, Choice choice, string? text) in events.TakeWhile(_ => !trial.IsDone))
        {
            // Without FIFO links, any copy of a message will do.
            int cause = choice.HasMessage ? positions.GetValueOrDefault(choice.Cause, Removed) : 0;
            if ((cause != Removed || !trial.Level.IsOrdered) && trial.Apply(choice with { Cause = cause }, text))
            {
                positions[index] = trial.Choices.Count - 1;
            }
        }

        trial.Settle();
        _inputs += trial.Steps.Sum(step => step.Lives.Count);
        _longSteps += !trial.IsEndless && _best.Turns.Max() > Search.MostTurns ? trial.Steps.Count : 0;
        if (!Shows(trial, _rule) || Size(trial).CompareTo(Size(_best)) >= 0)
        {
            return false;
        }

        (_best, _events) = (trial, EventsOf(trial));
        return true;
    }

    /// <summary>A choice of the best schedule, with its position there and its message's fields.</summary>
    private readonly record struct Event(int Index, Choice Choice, string? Text);
}
