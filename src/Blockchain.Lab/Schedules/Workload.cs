namespace Blockchain.Lab.Schedules;

/// <summary>A schedule that exposes starvation: clients keep requesting the lock, and each round delivers every message
/// in flight. It is periodic, because random timing tends to let a starving client in by luck.</summary>
/// <param name="Hold">The most rounds that a client holds the lock. It leaves once no message is in flight.</param>
/// <param name="Pause">The rounds between leaving and requesting again.</param>
/// <param name="Stagger">The rounds between the first requests of successive clients.</param>
/// <param name="IsReversed">Whether the client with the highest number acts first.</param>
/// <param name="Idle">A client that never requests the lock, if there is one.</param>
internal sealed record Workload(int Hold, int Pause, int Stagger, bool IsReversed, int? Idle = null)
{
    private static readonly Workload[] Busy =
    [
        new(Hold: 8, Pause: 0, Stagger: 0, IsReversed: false),
        new(Hold: 8, Pause: 0, Stagger: 1, IsReversed: true),
        new(Hold: 0, Pause: 0, Stagger: 0, IsReversed: true),
        new(Hold: 0, Pause: 0, Stagger: 4, IsReversed: false),
        new(Hold: 1, Pause: 1, Stagger: 0, IsReversed: false),
        new(Hold: 8, Pause: 2, Stagger: 4, IsReversed: true),
    ];

    // A client may be served at first and starve only once the others have settled into a cycle.
    private const int Entries = 3;

    // One client to starve, two to alternate, and the idle one.
    private const int MinClientsWithIdle = 4;

    /// <summary>The workloads for a group size. Some unfair rules show only when a client stays out, so larger groups
    /// repeat the first two workloads with each client idle in turn.</summary>
    public static IEnumerable<Workload> For(int clients) => Busy.Concat(
        from idle in Enumerable.Range(1, clients >= MinClientsWithIdle ? clients : 0)
        from workload in Busy.Take(2)
        select workload with { Idle = idle });

    /// <summary>Runs until every active client has entered a few times, or a rule is broken.</summary>
    /// <param name="trial">A new trial that does not limit the number of requests.</param>
    public void Run(Trial trial, CancellationToken cancel)
    {
        Member[] members = [.. (IsReversed ? trial.Members.Reverse() : trial.Members).Where(one => one.Id != Idle)];
        int[] due = [.. members.Select((_, place) => place * Stagger)];
        for (int round = 0; !trial.IsOver && members.Any(member => member.Entries < Entries); round++)
        {
            cancel.ThrowIfCancellationRequested();
            foreach ((int place, Member member) in members.Index())
            {
                due[place] = Act(trial, member, round, due[place]);
            }

            // A node may send only when its timer fires, so it gets the time for that before it is blamed.
            if ((trial.IsQuiet && trial.IsAnyWaiting) || members.Any(one => one.Wait?.FairOvertakes > trial.Count))
            {
                trial.FireTimers();
            }

            if (trial.Drain.IsOverdue || (trial.IsQuiet && trial.IsAnyWaiting))
            {
                trial.Settle();
                return;
            }

            foreach (Sent sent in trial.OnTheWay.ToList())
            {
                trial.Apply(sent.Delivery);
            }
        }
    }

    /// <summary>Lets a client leave or request, if it is time to.</summary>
    /// <returns>The round in which its next action is due.</returns>
    private int Act(Trial trial, Member member, int round, int due)
    {
        if (member.State == MemberState.Inside && (round >= due || !trial.OnTheWay.Any()))
        {
            trial.Apply(new Choice(EventKind.Leave, member.Id));
            due = round + Pause;
        }

        if (member.State == MemberState.Outside && round >= due)
        {
            trial.Apply(new Choice(EventKind.Want, member.Id));
            return round + 1 + Hold;
        }

        return member.State == MemberState.Waiting ? round + 1 + Hold : due;
    }
}
