using Blockchain.Infrastructure.Text;
using Blockchain.Open.Core.Transactions;
using Blockchain.Open.Node.Http;

namespace Blockchain.Open.Applications.Wallet;

/// <summary>Finds out whether a key that seems new may have paid already, because the store is an older copy.</summary>
internal sealed class UnstoredPayments(INodeApi node, SentStore store, Address owner)
{
    /// <summary>Asks about a payment to the payee that the store lacks, and that is later than the last one for which
    /// it has a key. The payment that answers the question therefore ends it.</summary>
    public async Task<Question[]> FindAsync(Address payee, CancellationToken cancellationToken)
    {
        // A payment moves from the store to the mempool to the chain. This order misses none that moves meanwhile.
        TransactionDto[] pending = (await node.GetPendingAsync(cancellationToken)).Transactions;
        List<string> paid = await node.GetOutgoingIdsAsync(owner, cancellationToken);
        Dictionary<string, string?> keys =
            store.Read($"{owner}").ToDictionary(sent => $"{sent.Id}", sent => sent.Request.Key);
        string? id = pending.Where(each => Pays(each, payee)).Select(each => each.Txid).Except(keys.Keys)
            .FirstOrDefault();
        if (id is null && !paid.TrueForAll(keys.ContainsKey))
        {
            IEnumerable<string> received = (await node.GetHistoryAsync(payee, cancellationToken))
                .Where(entry => entry.Received > 0).Select(entry => entry.Txid);
            id = paid.Intersect(received).Reverse().TakeWhile(each => keys.GetValueOrDefault(each) is null)
                .Except(keys.Keys).FirstOrDefault();
        }

        return id is null ? [] :
        [
            new Question(
                $"This key may have paid already: the node has payment {id} from this wallet to this payee, and this "
                    + "data folder has no record of it, as after a restore. Check 'wallet history'.",
                "this is another payment",
                QuestionPolicy.SimilarOption),
        ];
    }

    private bool Pays(TransactionDto transaction, Address payee) =>
        transaction is { Inputs: [var input, ..], Outputs: [var output, ..] }
        && (input.Address, output.Address) == ($"{owner}", $"{payee}");
}
