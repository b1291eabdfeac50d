using Xunit.Abstractions;
using Xunit.Sdk;

namespace Blockchain.IntegrationTests.Support;

/// <summary>Assigns a <see cref="CommitFactAttribute"/> to a CI stage by the commit that it builds, so that a release's
/// tests leave the gate when the next release is recorded.</summary>
internal sealed class CommitStageDiscoverer : ITraitDiscoverer
{
    public const string AssemblyName = "Blockchain.IntegrationTests";
    public const string TypeName = $"{AssemblyName}.Support.{nameof(CommitStageDiscoverer)}";

    public IEnumerable<KeyValuePair<string, string>> GetTraits(IAttributeInfo traitAttribute) =>
        traitAttribute.GetConstructorArguments().Single() switch
        {
            "HEAD" => [],
            ReleasedProgram.LastCommit => [new("Stage", "last-release")],
            _ => [new("Stage", "older-releases")],
        };
}
