using Blockchain.Core.Protocol.Client;

namespace Blockchain.Core.Tracing;

/// <summary>
/// One thing that happened in a run, as whoever draws or studies the run is told it: the same for processes on real
/// machines and in a simulated world.
/// </summary>
/// <param name="TimeMs">When: milliseconds since 1970 by the clock of the process; in a simulated world since its
/// beginning.</param>
public abstract record TraceEvent(double TimeMs)
{
    /// <summary>A process runs, or runs again.</summary>
    /// <param name="Process">Its number, 0 for the bank.</param>
    /// <param name="Clock">Its Lamport clock; 0 for the bank, which has none.</param>
    public sealed record Started(double TimeMs, int Process, string Name, long Clock) : TraceEvent(TimeMs)
    {
        /// <summary>The end of a live client's chain, for a subscriber that missed the earlier steps.</summary>
        public IReadOnlyList<ChainLink> Chain { get; init; } = [];

        /// <summary>The index of a live bank's last block.</summary>
        public long? LastBlock { get; init; }

        /// <summary>Describes a client's current state.</summary>
        public static Started Of(ClientProcess client, double timeMs, string name) =>
            new(timeMs, client.Id, name, client.Clock) { Chain = ChainLink.TailOf(client.Chain, committed: null) };
    }

    /// <summary>A process does not run any more.</summary>
    /// <param name="Process">Its number, 0 for the bank.</param>
    /// <param name="IsPaused">Whether it only stands still, and will go on with all that it knows.</param>
    public sealed record Stopped(double TimeMs, int Process, bool IsPaused) : TraceEvent(TimeMs);

    /// <summary>The view that holds where a recording begins that has left out how it came about.</summary>
    /// <param name="Members">Its members, ascending.</param>
    public sealed record Standing(double TimeMs, int Epoch, IReadOnlyList<int> Members) : TraceEvent(TimeMs);

    /// <summary>Somebody sees or finds out something, which is no step of the algorithm.</summary>
    /// <param name="Text">What, as the rest of a sentence that begins with the name.</param>
    public sealed record Noted(double TimeMs, int Process, string Text) : TraceEvent(TimeMs);

    /// <summary>A simulated world is over.</summary>
    /// <param name="Violation">The invariant that does not hold, and why; null when all held.</param>
    public sealed record Verdict(double TimeMs, string? Violation) : TraceEvent(TimeMs)
    {
        /// <summary>The simulator's violation in structured form.</summary>
        public ViolationDetails? Details { get; init; }
    }
}
