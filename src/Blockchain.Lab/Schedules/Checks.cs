namespace Blockchain.Lab.Schedules;

/// <summary>The properties to check. The node interface and the ledger level's chain are always checked.</summary>
[Flags]
public enum Checks
{
    /// <summary>At most one client is in the critical section.</summary>
    Safety = 1,

    /// <summary>Every request is granted, and messages eventually stop.</summary>
    Liveness = 2,

    /// <summary>Requests are granted in timestamp order.</summary>
    Order = 4,

    /// <summary>Clocks never decrease, and a request is later than everything its sender has received.</summary>
    Clock = 8,

    /// <summary>Everything that Lamport's algorithm guarantees.</summary>
    All = Safety | Liveness | Order | Clock,
}

/// <summary>Converts <see cref="Checks"/> to and from comma-separated names.</summary>
public static class CheckNames
{
    private static readonly Checks[] Each = [Checks.Safety, Checks.Liveness, Checks.Order, Checks.Clock];

    /// <summary>For example, "safety,liveness".</summary>
    public static string Format(Checks checks) =>
        string.Join(',', Each.Where(check => checks.HasFlag(check))).ToLowerInvariant();

    /// <summary>Parses a list of names.</summary>
    /// <exception cref="FormatException">A name is unknown or empty.</exception>
    public static Checks Parse(string text) => text.ToLowerInvariant().Split(',', StringSplitOptions.TrimEntries)
        .Select(name => name == "all" ? Checks.All : Array.Find(Each, check => Format(check) == name))
        .Aggregate(default(Checks), (all, check) => check != 0
            ? all | check
            : throw new FormatException($"choose one or more of {Format(Checks.All)}"));
}
