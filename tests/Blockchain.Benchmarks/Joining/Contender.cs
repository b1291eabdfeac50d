using Blockchain.Benchmarks.Network;

namespace Blockchain.Benchmarks.Joining;

/// <summary>A version that <c>--join</c> measures, with its own bank and clients.</summary>
/// <param name="Site">The folder of its browser client; null for the one beside its program.</param>
internal sealed record Contender(Checkout Program, string? Site, bool IsRelease = false)
{
    public const string SiteVariable = "BLOCKCHAIN_BROWSER_FILES";

    /// <summary>What the names of the release's figures start with.</summary>
    public const string ReleasePrefix = $"{Checkout.ReleaseVersion} ";

    public string NameOf(string part) => IsRelease ? ReleasePrefix + part : part;
}
