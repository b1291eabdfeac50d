using Blockchain.Core;

namespace Blockchain.Simulator.Worlds;

/// <summary>Which clients of a world are followers, and how they behave.</summary>
public sealed class FollowerPlan
{
    private readonly ulong _follows;
    private readonly ulong _onlyReads;

    public FollowerPlan(ulong seed, FaultPlan plan)
    {
        // A generator of its own leaves the draws of worlds without followers untouched.
        Prng random = new(~seed);
        _follows = !plan.Chosen.HasFlag(Fault.Follow) ? 0 : random.PerMille(300) ? ulong.MaxValue : random.Bits();
        _onlyReads = _follows & random.Bits() & random.Bits();
        LingerMs = random.Pick([50, 500, 2_000, 10_000]);
        EndsWithFork = random.PerMille(250);

        // Only followers take turns in a full view.
        MaxMembers = _follows == ulong.MaxValue && random.PerMille(500) ? 2 : Limits.Members;
    }

    public int MaxMembers { get; }

    public int LingerMs { get; }

    /// <summary>Whether the world ends with a <see cref="FollowerFork"/>.</summary>
    public bool EndsWithFork { get; }

    public bool Follows(int place) => ((_follows >> place) & 1) == 1;

    /// <summary>Whether the user at a follower never pays.</summary>
    public bool OnlyReads(int place) => ((_onlyReads >> place) & 1) == 1;
}
