using Xunit.v3;

namespace Blockchain.Tiers;

/// <summary>Leaves an in-process test, or a class of them, to <c>scripts/test --all</c>.</summary>
[AttributeUsage(AttributeTargets.Class | AttributeTargets.Method)]
public sealed class SlowAttribute : Attribute, ITraitAttribute
{
    internal static readonly KeyValuePair<string, string>[] Traits = [new("Tier", "Slow")];

    /// <inheritdoc/>
    public IReadOnlyCollection<KeyValuePair<string, string>> GetTraits() => Traits;
}

/// <summary>The base of facts that need more than the SDK, and so are left to <c>scripts/test --all</c>.</summary>
public abstract class SlowFactAttribute : FactAttribute, ITraitAttribute
{
    /// <inheritdoc/>
    public IReadOnlyCollection<KeyValuePair<string, string>> GetTraits() => SlowAttribute.Traits;
}

/// <summary>The base of theories that need more than the SDK.</summary>
public abstract class SlowTheoryAttribute : TheoryAttribute, ITraitAttribute
{
    /// <inheritdoc/>
    public IReadOnlyCollection<KeyValuePair<string, string>> GetTraits() => SlowAttribute.Traits;
}
