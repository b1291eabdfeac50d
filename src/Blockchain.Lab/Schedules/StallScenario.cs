namespace Blockchain.Lab.Schedules;

/// <summary>Schedules with the longest stall at each stage of a request. They expose timeouts and limits on retries
/// whatever the seeds, and are too slow to repeat for each seed.</summary>
internal sealed class StallScenario
{
    // Enough for a request and its answer to pass through nodes that send only on ticks.
    private const int ExchangeRounds = 8;
    private const int ShortHoldTicks = 1_024;
    private const int TicksPerDelivery = 8;

    private readonly Trial _trial;
    private readonly int _first;
    private readonly int _ticks;

    private StallScenario(Trial trial, int first, int ticks) => (_trial, _first, _ticks) = (trial, first, ticks);

    /// <summary>Everyone requests the lock while the first client is cut off.</summary>
    public static Action<StallScenario> LostRequests => scenario => scenario.LoseRequests();

    /// <summary>The lock is held for the longest stall on working links, where no backlog builds up. It takes many
    /// steps, so it is only for a node whose outages were cut short.</summary>
    public static Action<StallScenario> LongHold => scenario => scenario.HoldOnWorkingLinks(Stall.MaxTicks);

    /// <summary>The scenarios for every node.</summary>
    public static IReadOnlyList<Action<StallScenario>> All { get; } =
    [
        LostRequests,
        scenario => scenario.LoseReplies(),
        scenario => scenario.IsolateHolder(),
        scenario => scenario.LoseRelease(),
        scenario => scenario.LeaveGap(),
        scenario => scenario.HoldOnWorkingLinks(ShortHoldTicks),
    ];

    /// <summary>Runs a scenario, and then checks that everyone can still get the lock.</summary>
    /// <param name="first">The client that requests first, and whose links fail.</param>
    /// <param name="ticks">The length of the outage.</param>
    public static Trial Run(Search search, Action<StallScenario> script, int clients, int first, int ticks)
    {
        Trial trial = search.Begin(Search.Unlimited(clients));
        StallScenario scenario = new(trial, first, ticks);
        trial.Settle(isFinal: false);
        trial.Apply(new Choice(EventKind.Want, first));
        script(scenario);
        scenario.Exchange(_ => true); // The links heal before any holder leaves.
        trial.Settle(isFinal: false);
        scenario.RequestAll();
        trial.Settle();
        return trial;
    }

    private void LoseRequests()
    {
        RequestAll();
        Disconnect((from, to) => from == _first || to == _first);
    }

    private void LoseReplies() => Disconnect((_, to) => to == _first);

    private void IsolateHolder()
    {
        Contend();
        Disconnect((from, to) => from == _first || to == _first);
    }

    private void LoseRelease()
    {
        Contend();
        _trial.Apply(new Choice(EventKind.Leave, _first));
        Disconnect((from, _) => from == _first);
    }

    // Only the request is lost, so later messages wait behind it.
    private void LeaveGap()
    {
        _trial.FireTimers();
        HashSet<string> request = [.. _trial.OnTheWay.Select(sent => sent.Name)];
        RequestAll();
        Exchange(sent => sent.From != _first || !request.Contains(sent.Name));
        new Stall(_ticks, (from, _) => from == _first).Run(_trial);
    }

    // A node may count refusals instead of ticks.
    private void HoldOnWorkingLinks(int ticks)
    {
        Contend();
        new Stall(ticks, (_, _) => false) { Deliveries = ticks / TicksPerDelivery }.Run(_trial);
    }

    // The first client gets the lock, and the others wait for it.
    private void Contend()
    {
        Exchange(_ => true);
        RequestAll();
        Exchange(_ => true);
    }

    private void RequestAll()
    {
        foreach (Member member in _trial.Members)
        {
            _trial.Apply(new Choice(EventKind.Want, member.Id));
        }
    }

    private void Disconnect(Func<int, int, bool> isDown)
    {
        Exchange(sent => !isDown(sent.From, sent.To));
        new Stall(_ticks, isDown).Run(_trial);
    }

    private void Exchange(Func<Sent, bool> arrives)
    {
        _trial.Drain.Flush(arrives);
        for (int round = 0; round < ExchangeRounds && _trial.FireTimers() && _trial.OnTheWay.Any(arrives); round++)
        {
            _trial.Drain.Flush(arrives);
        }
    }
}
