using Blockchain.Open.Core;
using Blockchain.Open.Core.Chain;
using Blockchain.Open.Core.Node;
using Blockchain.Open.Core.Transactions;
using Blockchain.Open.Node.Http;

namespace Blockchain.Open.Node.Web;

/// <summary>Queries on the unspent outputs of an address. A miner has an output per block, and a wallet repeats these
/// queries for every page, so they avoid visiting all outputs.</summary>
internal sealed class AddressOutputs(FullNode node, Address owner)
{
    /// <summary>One page of the outputs.</summary>
    public UtxoDto Page(int from, int limit)
    {
        IReadOnlyList<OutPoint> all = node.Chain.ListUnspent(owner);
        UnspentDto[] outputs = [.. all.Skip(from).Take(limit).Select(ToDto)];
        int next = from + outputs.Length;
        return new UtxoDto(owner.ToString(), node.Chain.Height, outputs, next < all.Count ? next : null);
    }

    /// <summary>The balance, less immature rewards and outputs that the mempool spends.</summary>
    public Coins Spendable() =>
        new(node.Chain.BalanceOf(owner).Units - ImmatureUnits() - SpentInMempool().Sum(OwnMatureUnits));

    // An immature reward cannot have been spent, so the end of the history has its full amount.
    private long ImmatureUnits()
    {
        IReadOnlyList<HistoryEntry> history = node.Chain.HistoryOf(owner);
        long units = 0;
        for (int i = history.Count - 1; i >= 0 && !IsMature(history[i].Height); i--)
        {
            if (node.Chain.TryFind(history[i].Transaction, out TransactionPlace place) && place.Index == 0)
            {
                units += history[i].DeltaUnits;
            }
        }

        return units;
    }

    // Scans the smaller of the two sets. The result can include outputs of other addresses.
    private IEnumerable<OutPoint> SpentInMempool()
    {
        IReadOnlyCollection<OutPoint> own = node.Chain.UnspentOf(owner);
        if (own.Count <= node.Mempool.Count)
        {
            return own.Where(node.Mempool.Spends);
        }

        return node.Mempool.Entries.Select(static entry => entry.Transaction).OfType<Transaction.Payment>()
            .SelectMany(static payment => payment.Inputs).Select(static input => input.Source);
    }

    private long OwnMatureUnits(OutPoint source)
    {
        bool isUnspent = node.Chain.Find(source, out UnspentOutput output) == OutputStatus.Unspent;
        return isUnspent && output.Owner == owner && IsMature(output) ? output.Amount.Units : 0;
    }

    private bool IsMature(UnspentOutput output) => !output.IsReward || IsMature(output.Height);

    private bool IsMature(int height) => node.Chain.NextHeight - height >= node.Chain.Maturity;

    private UnspentDto ToDto(OutPoint source)
    {
        node.Chain.Find(source, out UnspentOutput output);
        return new UnspentDto(
            source.Transaction.ToString(),
            source.Index,
            NodeConvert.ToDecimal(output.Amount),
            output.Height,
            output.IsReward,
            IsMature(output) && !node.Mempool.Spends(source));
    }
}
