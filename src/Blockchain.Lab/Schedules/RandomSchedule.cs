using Blockchain.Simulator.Worlds;

namespace Blockchain.Lab.Schedules;

/// <summary>Makes the random choices of one seed.</summary>
internal sealed class RandomSchedule
{
    private const int MaxChoices = 400;
    private const int MaxLongChoices = 1_200;
    private const int MinLongTurns = 10;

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

    private int Stride => _trial.Count + 1;

    /// <summary>Runs a seed to its end or to a broken rule.</summary>
    public static Trial Run(Search search, ulong seed, int clients)
    {
        Prng prng = new(seed);
        Trial trial = search.Begin(Search.Each(clients, prng.Between(1, Search.MostTurns)));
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
        int mostTurns = Wait.OvertakesPerClient * clients / (clients - 1);
        Prng prng = new(seed);
        Trial trial = search.Begin(Search.Each(clients, prng.Between(MinLongTurns, mostTurns)));
        new RandomSchedule(trial, prng) { IsLong = true }.Advance(MaxLongChoices, awaitsTimers: true);
        trial.Settle();
        return trial;
    }

    /// <param name="awaitsTimers">Whether to go on when only a timer can make progress.</param>
    /// <param name="stall">A stall whose links are already down.</param>
    private void Advance(int choices, bool awaitsTimers, Stall? stall = null)
    {
        for (int end = _trial.Choices.Count + choices; !_trial.IsOver && _trial.Choices.Count < end;)
        {
            List<Choice> possible = _trial.Possible().FindAll(IsUp);
            if (possible.Count > 0)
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
        EventKind.Deliver => _linkWeights[(choice.From * Stride) + choice.Client],
        EventKind.Want => _wantWeight,
        _ => 4,
    };
}
