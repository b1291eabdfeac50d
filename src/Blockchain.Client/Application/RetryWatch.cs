using System.Collections.Concurrent;
using Blockchain.Client.Service;
using Blockchain.Core.Ledger;

namespace Blockchain.Client.Application;

/// <summary>Looks again for payments by hand while an order's collections are queued, with that order's options.
/// </summary>
internal sealed class RetryWatch(IdempotencyResolver keys)
{
    private readonly ConcurrentDictionary<string, string> _sent = new();

    public Recheck Of(BatchOrder order) => Of((check, row) => check.FindRowHold(row, order));

    public Recheck Of(TransferOrder order) => Of((check, single) => check.FindSingleHold(single, order.IsStrict));

    /// <summary>What the payer had sent by the last check; null for nothing. The chain no longer shows that once the
    /// key is paid.</summary>
    public string? DescribeSent(string key) => _sent.GetValueOrDefault(key);

    private Recheck Of(Func<CollectionCheck, Transfer, string?> findHold) => process =>
    {
        // A pending row cannot be forgiven.
        CollectionCheck check = new(process, decisions: null, keys);
        return collection =>
        {
            if (check.DescribeSent(collection) is not { } sent)
            {
                return null;
            }

            _sent[collection.PaymentKey] = sent;
            return findHold(check, collection);
        };
    };
}
