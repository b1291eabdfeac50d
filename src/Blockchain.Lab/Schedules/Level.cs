namespace Blockchain.Lab.Schedules;

/// <summary>What the network does to the clients, and what is asked of them.</summary>
/// <param name="Name">Names it on the command line.</param>
/// <param name="Points">Suggested points for a class; the levels of each exercise together have 100.</param>
public sealed record Level(string Name, int Points)
{
    /// <summary>The levels of mutual exclusion, which "all" selects, the easiest first.</summary>
    public static readonly IReadOnlyList<Level> All =
    [
        new("exclusion", 40),
        new("ledger", 20) { HasLedger = true },
        new("crash", 15) { HasCrashes = true },
        new("reorder", 10) { IsOrdered = false },
        new("loss", 15) { IsOrdered = false, HasLoss = true },
    ];

    /// <summary>Those, and the levels of the snapshot exercise.</summary>
    public static readonly IReadOnlyList<Level> Known =
        [.. All, new("snapshot", 50) { Snapshots = 1 }, new("overlap", 50) { Snapshots = 2, IsDirected = true }];

    /// <summary>Whether messages from one client to another arrive in the order in which they were sent.</summary>
    public bool IsOrdered { get; private init; } = true;

    /// <summary>Whether messages can be lost, or come twice.</summary>
    public bool HasLoss { get; private init; }

    /// <summary>Whether a client can end for ever.</summary>
    public bool HasCrashes { get; private init; }

    /// <summary>Whether clients pay each other, and keep the chain.</summary>
    public bool HasLedger { get; private init; }

    /// <summary>How many snapshots a schedule takes; 0 where clients compete for the lock instead.</summary>
    public int Snapshots { get; private init; }

    /// <summary>Whether some clients have no link to some others.</summary>
    public bool IsDirected { get; private init; }

    /// <summary>The properties to check. Those of a snapshot cannot be turned off.</summary>
    public Checks Checks { get => Snapshots > 0 ? Checks.All : field; init; } = Checks.All;

    /// <summary>How often each of two clients enters where every schedule is tried. What goes wrong by itself makes
    /// many more of them.</summary>
    public int Turns => HasLoss || HasCrashes ? 1 : 2;
}
