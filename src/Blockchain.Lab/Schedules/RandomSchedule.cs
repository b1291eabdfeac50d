using Blockchain.Simulator.Worlds;

namespace Blockchain.Lab.Schedules;

/// <summary>Makes the random choices of one seed.</summary>
internal sealed class RandomSchedule
{
    private const int MaxChoices = 400;
    private const int MaxLongChoices = 1_200;
    private const int MinLongTurns = 10;
    private const int MostPayments = 6;
    private const int MostLongPayments = 20;

    // Fewer than the messages of a link that a schedule can choose from, so that the others still arrive.
    private const int HeldPerLink = 2;

    // Stalls cost more than the rest of a schedule. This is coprime with the interval of the larger groups.
    private const int StallInterval = 3;

    private readonly Trial _trial;
    private readonly Prng _prng;
    private readonly int[] _linkWeights;
    private readonly int _wantWeight;

    // The deliveries of messages that have arrived, and whose duplicates keep arriving until the schedule ends.
    private readonly List<Choice> _held = [];

    private RandomSchedule(Trial trial, Prng prng)
    {
        (_trial, _prng) = (trial, prng);

        // Some links are slow: with equal weights, hardly any message would wait for long.
        _linkWeights = [.. Enumerable.Range(0, Stride * Stride).Select(_ => prng.PerMille(300) ? 1 : 40)];
        _wantWeight = prng.PerMille(500) ? 12 : 2;
    }

    private bool IsLong { get; init; }

    // The client that makes nearly all requests until it has none left, or that all money passes; 0 for none.
    private int Busy { get; init; }

    private int Stride => _trial.Count + 1;

    /// <summary>Runs a seed to its end or to a broken rule.</summary>
    public static Trial Run(Search search, ulong seed, int clients)
    {
        Prng prng = new(seed);
        int mostTurns = search.Level.Snapshots > 0 ? MostPayments : Search.MostTurns;
        Trial trial = Begin(search, prng, clients, prng.Between(1, mostTurns));
        RandomSchedule schedule = new(trial, prng);
        bool hasStall = trial.Level.HasLoss && seed % StallInterval == 0;
        if (hasStall)
        {
            Stall stall = Stall.Random(prng, clients, search.Backlog().StallTicks);
            schedule.Advance(prng.Between(0, 8 * trial.Count * trial.Count), awaitsTimers: true);
            schedule.Advance(prng.Between(0, 8 * trial.Count), awaitsTimers: false, stall);
            stall.Run(trial);
        }

        schedule.Advance(MaxChoices - trial.Choices.Count, awaitsTimers: hasStall);
        trial.Settle();
        return trial;
    }

    /// <summary>Runs a seed's long schedule, which puts dozens of messages on each link.</summary>
    public static Trial RunLong(Search search, ulong seed, int clients)
    {
        // With more entries, a request that chance keeps back could count as starving.
        bool hasMoney = search.Level.Snapshots > 0;
        int mostTurns = hasMoney ? MostLongPayments : Wait.OvertakesPerClient * clients / (clients - 1);
        Prng prng = new(seed);
        Trial trial = Begin(search, prng, clients, prng.Between(MinLongTurns, mostTurns));
        int busy = (hasMoney || !trial.Level.IsOrdered) && prng.PerMille(600) ? prng.Between(1, clients) : 0;
        new RandomSchedule(trial, prng) { IsLong = true, Busy = busy }.Advance(MaxLongChoices, awaitsTimers: true);
        trial.Settle();
        return trial;
    }

    private static Trial Begin(Search search, Prng prng, int clients, int turns) => search.Begin(
        Search.Each(clients, turns), links: search.Level.IsDirected ? Links.Random(prng, clients) : null);

    /// <param name="awaitsTimers">Whether to go on when only a timer can make progress.</param>
    /// <param name="stall">A stall whose links are already down.</param>
    private void Advance(int choices, bool awaitsTimers, Stall? stall = null)
    {
        for (int end = _trial.Choices.Count + choices; !_trial.IsOver && _trial.Choices.Count < end;)
        {
            List<Choice> possible = _trial.Possible().FindAll(IsUp);

            // A new request might free a client that is stuck, and so hide the mistake.
            bool isStuck = IsLong && _trial.IsAnyWaiting && possible.TrueForAll(one => one.Kind == EventKind.Want);
            if (possible.Count > 0 && !isStuck)
            {
                _trial.Apply(Hold(Pick(possible)));
                Disturb(IsUp);
            }
            else if (!awaitsTimers || !_trial.IsAnyWaiting || !_trial.FireTimers())
            {
                return;
            }
        }

        bool IsUp(Choice choice) => choice.From == 0
            || (stall?.IsDown(choice.From, choice.Client) != true
                && !_held.Contains(choice with { Kind = EventKind.Deliver }));
    }

    private Choice Hold(Choice choice)
    {
        if (!IsLong || !_trial.Level.HasLoss || choice.Kind != EventKind.Deliver || !_prng.PerMille(200)
            || _held.Count(one => (one.From, one.Client) == (choice.From, choice.Client)) == HeldPerLink)
        {
            return choice;
        }

        _held.Add(choice);
        return choice with { Kind = EventKind.Repeat };
    }

    private void Disturb(Func<Choice, bool> isUp)
    {
        if (_held.Count > 0 && _prng.PerMille(150))
        {
            _trial.Apply(_prng.Pick(_held) with { Kind = EventKind.Repeat });
        }

        // An early crash would leave a long schedule little to do.
        int chance = _trial.Level.HasLoss ? 150 : !_trial.Level.HasCrashes ? 0 : IsLong ? 5 : 60;
        if (chance > 0 && _prng.PerMille(chance) && _trial.Mischief().Where(isUp).ToArray() is [_, ..] faults)
        {
            _trial.Apply(_prng.Pick(faults));
        }

        if (_trial.Level.HasLoss && _prng.PerMille(100))
        {
            _trial.Apply(new Choice(EventKind.Tick, _prng.Between(1, _trial.Count)));
        }
    }

    private Choice Pick(List<Choice> possible)
    {
        int index = 0;
        for (int left = _prng.Between(1, possible.Sum(Weight)); left > Weight(possible[index]); index++)
        {
            left -= Weight(possible[index]);
        }

        return possible[index];
    }

    private int Weight(Choice choice) => choice.Kind switch
    {
        _ when Busy > 0 && _trial.Branches is { } branches => FunnelWeight(choice, branches.Links.Out(Busy)[0]),

        // A busy client's release and next request are in flight together, and no other traffic follows them.
        EventKind.Want when Busy > 0 => choice.Client == Busy ? 400 : 1,
        _ when Busy > 0 => 40,
        EventKind.Deliver => _linkWeights[(choice.From * Stride) + choice.Client],
        EventKind.Want or EventKind.Pay => _wantWeight,
        EventKind.Snapshot => IsLong ? 1 : 2,
        _ => 4,
    };

    // The money gathers on one link of the busy client, and then its recipient starts a snapshot: a long channel.
    private int FunnelWeight(Choice choice, int recipient) => choice.Kind switch
    {
        EventKind.Pay => choice.To == (choice.Client == Busy ? recipient : Busy) ? 100_000 : 1_000,
        EventKind.Snapshot => choice.Client == recipient ? 20 : 1,
        _ => (choice.From, choice.Client) == (Busy, recipient) ? 1 : 100_000,
    };
}
