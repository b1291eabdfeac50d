namespace Blockchain.Lab.Schedules;

/// <summary>What the network does to the clients, and what is asked of them.</summary>
/// <param name="Name">Names it on the command line.</param>
/// <param name="Points">Suggested points for a class; all levels together have 100.</param>
public sealed record Level(string Name, int Points)
{
    /// <summary>The levels, the easiest first.</summary>
    public static readonly IReadOnlyList<Level> All =
    [
        new("exclusion", 40),
        new("ledger", 20) { HasLedger = true },
        new("crash", 15) { HasCrashes = true },
        new("reorder", 10) { IsOrdered = false },
        new("loss", 15) { IsOrdered = false, HasLoss = true },
    ];

    /// <summary>Whether messages from one client to another arrive in the order in which they were sent.</summary>
    public bool IsOrdered { get; private init; } = true;

    /// <summary>Whether messages can be lost, or come twice.</summary>
    public bool HasLoss { get; private init; }

    /// <summary>Whether a client can end for ever.</summary>
    public bool HasCrashes { get; private init; }

    /// <summary>Whether clients pay each other, and keep the chain.</summary>
    public bool HasLedger { get; private init; }

    /// <summary>The properties to check.</summary>
    public Checks Checks { get; init; } = Checks.All;

    /// <summary>How often each of two clients enters where every schedule is tried. What goes wrong by itself makes
    /// many more of them.</summary>
    public int Turns => HasLoss || HasCrashes ? 1 : 2;
}
