using Xunit.Sdk;

namespace Blockchain.Tiers;

/// <summary>Leaves an in-process test, or a class of them, to <c>scripts/test --all</c>.</summary>
[TraitDiscoverer(SlowDiscoverer.TypeName, SlowDiscoverer.AssemblyName)]
[AttributeUsage(AttributeTargets.Class | AttributeTargets.Method)]
public sealed class SlowAttribute : Attribute, ITraitAttribute;

/// <summary>The base of facts that need more than the SDK, and so are left to <c>scripts/test --all</c>.</summary>
[TraitDiscoverer(SlowDiscoverer.TypeName, SlowDiscoverer.AssemblyName)]
public abstract class SlowFactAttribute : FactAttribute, ITraitAttribute;

/// <summary>The base of theories that need more than the SDK.</summary>
[TraitDiscoverer(SlowDiscoverer.TypeName, SlowDiscoverer.AssemblyName)]
public abstract class SlowTheoryAttribute : TheoryAttribute, ITraitAttribute;
