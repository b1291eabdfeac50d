using Blockchain.Core.Bytes;
using Blockchain.Core.Ledger;
using Blockchain.Core.Protocol;

namespace Blockchain.Core.Tracing;

/// <summary>A block near the end of a client's chain, with the hash it has there at this moment.</summary>
/// <param name="Token">Its timestamp; null if the block was already final before this step.</param>
public readonly record struct ChainLink(long Index, Hash Hash, Token? Token, bool IsProvisional)
{
    private const int MaxFinal = 4;
    private const int MaxProvisional = 8;

    /// <summary>The last final blocks and the first provisional ones.</summary>
    /// <param name="committed">The blocks that became final in this step, if any.</param>
    internal static List<ChainLink> TailOf(LedgerChain chain, ClientOutput.Store? committed)
    {
        List<ChainLink> links = [];
        for (long index = Math.Max(0, chain.SettledCount - MaxFinal); index < chain.SettledCount; index++)
        {
            Block? block = committed?.Blocks.ElementAtOrDefault((int)(index - committed.From));
            links.Add(new ChainLink(index, chain.Settled.HashAt(index), block?.Key.Token, IsProvisional: false));
        }

        links.AddRange(chain.Provisional.Take(MaxProvisional)
            .Select(entry => new ChainLink(entry.Index, entry.Hash, entry.Block.Key.Token, IsProvisional: true)));
        return links;
    }
}
