using Blockchain.Simulator.Worlds;

namespace Blockchain.Lab.Schedules;

/// <summary>A period in which every timer runs, nobody leaves, and some links deliver nothing.</summary>
/// <param name="Ticks">Its length at each client.</param>
/// <param name="IsDown">Whether the link from one client to another delivers nothing.</param>
internal sealed record Stall(int Ticks, Func<int, int, bool> IsDown)
{
    /// <summary>The longest stall, in ticks. The handout states it.</summary>
    public const int MaxTicks = 10_240;

    private const int MaxRandomTicks = 320;

    // Random stalls are many, and a backlog slows down the rest of each schedule.
    private const int MaxRandomGrowth = 256;

    /// <summary>How often the other links deliver meanwhile.</summary>
    public int Deliveries { get; init; } = 1;

    /// <summary>Whether messages on the links that are down arrive afterward, instead of being lost.</summary>
    public bool IsDelay { get; init; }

    private int MaxGrowth { get; init; } = TickRun.MaxGrowth;

    /// <summary>A stall of no link, one link, a client's links or all links.</summary>
    /// <param name="longest">The longest stall for this node. This one is shortened in proportion.</param>
    public static Stall Random(Prng prng, int clients, int longest)
    {
        int one = prng.Between(1, clients);
        int other = ((one + prng.Between(0, clients - 2)) % clients) + 1;
        Func<int, int, bool>[] shapes =
        [
            (_, _) => false,
            (from, to) => from == one && to == other,
            (from, to) => (from == one && to == other) || (from == other && to == one),
            (from, _) => from == one,
            (_, to) => to == one,
            (from, to) => from == one || to == one,
            (_, _) => true,
        ];
        int ticks = prng.Between(Trial.MaxSilentTicks, MaxRandomTicks) * longest / MaxTicks;
        return new Stall(ticks, prng.Pick(shapes))
        {
            Deliveries = prng.Between(1, 3),
            IsDelay = prng.PerMille(300),
            MaxGrowth = MaxRandomGrowth,
        };
    }

    /// <summary>Lets the period pass.</summary>
    public void Run(Trial trial)
    {
        for (int delivery = 0; delivery < Deliveries; delivery++)
        {
            foreach (Member member in trial.Members)
            {
                trial.Pause(member, Math.Max(1, Ticks / Deliveries), MaxGrowth);
            }

            trial.Drain.Flush(sent => !IsDown(sent.From, sent.To));
        }

        foreach ((int from, int to) in trial.OnTheWay.Select(sent => (sent.From, sent.To)).Distinct().ToList())
        {
            if (!IsDelay && IsDown(from, to))
            {
                trial.Apply(new Choice(EventKind.Outage, to, from));
            }
        }
    }
}
