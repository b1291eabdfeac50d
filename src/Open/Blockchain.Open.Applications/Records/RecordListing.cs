using Blockchain.Infrastructure;
using Blockchain.Open.Node;
using Blockchain.Open.Node.Http;
using Blockchain.Records;

namespace Blockchain.Open.Applications.Records;

/// <summary>Reads a node's records for <c>record list</c>.</summary>
internal static class RecordListing
{
    /// <summary>All records, in chain order and from one branch.</summary>
    /// <exception cref="CliException">The chain reorganized during every attempt.</exception>
    public static async Task<IReadOnlyList<Record>> ReadAsync(INodeApi node, CancellationToken cancellation) =>
        await RecordPager.ReadAsync(from => node.GetRecordsAsync(from, NodeLimits.BlockPage, cancellation))
            ?? throw new CliException(ExitCode.Failed, $"{RecordPager.Unstable}. Try again.");
}
