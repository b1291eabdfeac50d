using Xunit.Abstractions;
using Xunit.Sdk;

namespace Blockchain.Tiers;

/// <summary>Gives a test the trait <c>Tier=Slow</c>, by which scripts/test filters.</summary>
internal sealed class SlowDiscoverer : ITraitDiscoverer
{
    public const string AssemblyName = "Blockchain.TestSupport";
    public const string TypeName = $"Blockchain.Tiers.{nameof(SlowDiscoverer)}";

    public IEnumerable<KeyValuePair<string, string>> GetTraits(IAttributeInfo traitAttribute) => [new("Tier", "Slow")];
}
