namespace Blockchain.Lab.Schedules;

/// <summary>What a node can break, the gravest first.</summary>
public enum Rule
{
    /// <summary>The program keeps to the contract.</summary>
    Program,

    /// <summary>Nobody is inside with another.</summary>
    Exclusion,

    /// <summary>All have the chain that the bank made.</summary>
    Chain,

    /// <summary>The steps that record a snapshot form a consistent cut.</summary>
    Cut,

    /// <summary>Each reported balance is the one at the cut.</summary>
    Balance,

    /// <summary>Each reported channel has the money that crosses the cut.</summary>
    Channel,

    /// <summary>Who wants to enter does so in the end, each snapshot is reported, and messages stop.</summary>
    Progress,

    /// <summary>The least request enters first.</summary>
    Order,

    /// <summary>What comes later has a greater clock.</summary>
    Clock,

    /// <summary>The search finishes within its time limit.</summary>
    Timeout,
}

/// <summary>A broken rule.</summary>
/// <param name="Text">What happened.</param>
/// <param name="Hint">What led to it, by Lamport's rules; null when there is nothing to say.</param>
public sealed record Breach(Rule Rule, string Text, string? Hint = null);
