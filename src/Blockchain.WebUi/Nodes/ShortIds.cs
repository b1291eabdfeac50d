using System.Text.RegularExpressions;
using Blockchain.Infrastructure.Http;
using Blockchain.Open.Node.Http;

namespace Blockchain.WebUi.Nodes;

/// <summary>Expands the short IDs that nodes print: the first digits of a hash, or those after its leading
/// zeros.</summary>
internal static partial class ShortIds
{
    /// <summary>How many of the latest blocks are searched.</summary>
    private const int Depth = 2_000;

    /// <summary>The whole ID of a block or transaction. Text that is not a short ID is returned unchanged.</summary>
    /// <exception cref="FormatException">No ID matches, or several do.</exception>
    public static async Task<string> ExpandAsync(
        Uri address, BlockArchive archive, string text, CancellationToken cancel)
    {
        if (!Short().IsMatch(text))
        {
            return text;
        }

        using INodeApi node = NodeRest.Connect(address);
        using IWholeBlocksApi blocks = Rest.Connect<IWholeBlocksApi>(address, NodeJson.Default);
        string digits = text.TrimStart('.', '0');
        HashSet<string> matches = [];
        Search(archive.Ids());
        Search((await node.GetPendingAsync(cancel)).Transactions.Select(transaction => transaction.Txid));
        int? from = Math.Max(0, (await node.GetInfoAsync(cancel)).Height - Depth);
        while (from is { } first)
        {
            NodeBlocksDto page = await blocks.GetWholeBlocksAsync(first, cancel);
            Search(page.Blocks.Select(block => block.Header.Hash));
            Search(page.Blocks.SelectMany(block => block.Transactions ?? []).Select(transaction => transaction.Txid));
            from = page.Next > first ? page.Next : null;
        }

        string found = matches.Count == 0 ? "no ID" : "more than one ID";
        return matches.Count == 1
            ? matches.Single()
            : throw new FormatException($"{found} in the latest {Depth:N0} blocks matches. Enter all 64 digits.");

        void Search(IEnumerable<string> ids) => matches.UnionWith(
            ids.Where(id => id.TrimStart('0').StartsWith(digits, StringComparison.OrdinalIgnoreCase)));
    }

    [GeneratedRegex(@"^(\.\.)?[0-9a-fA-F]{8,63}$")]
    private static partial Regex Short();
}
