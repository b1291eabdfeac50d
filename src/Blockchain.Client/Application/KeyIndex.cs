using Blockchain.Core.Ledger;
using Blockchain.Core.Protocol;
using Blockchain.Host.Terminal;

namespace Blockchain.Client.Application;

/// <summary>Finds the account's paid and pending transfers by idempotency key, exact or similar. Use it only on the
/// event loop, after <see cref="Refresh"/>.</summary>
internal sealed class KeyIndex
{
    private readonly Dictionary<string, Entry> _paid = [];
    private ILookup<string, Transfer>? _pending;
    private int _indexed;

    /// <summary>Adds the transfers that have settled since the last call.</summary>
    public void Refresh(ClientProcess process)
    {
        IReadOnlyList<Transfer> keyed = process.Ledger.Find(process.Id)?.KeyedTransfers ?? [];
        for (; _indexed < keyed.Count; _indexed++)
        {
            Transfer transfer = keyed[_indexed];
            if (process.Ledger.FindPaid(process.Id, transfer.PaymentKey)?.Id == transfer.Id)
            {
                Add(KeyForms.Similar(transfer.PaymentKey), transfer);
                if (KeyForms.Truncated(transfer.PaymentKey) is { } truncated)
                {
                    Add(truncated, transfer);
                }
            }
        }

        _pending = process.Pending.Where(transfer => transfer.PaymentKey.Length > 0)
            .ToLookup(transfer => KeyForms.Similar(transfer.PaymentKey));
    }

    /// <summary>Paid transfers, then pending ones, whose key is or resembles this one.</summary>
    public IEnumerable<Transfer> Matching(string key)
    {
        string form = KeyForms.Similar(key);
        for (Entry? entry = _paid.GetValueOrDefault(form); entry is not null; entry = entry.Next)
        {
            yield return entry.Transfer;
        }

        foreach (Transfer transfer in _pending?[form] ?? [])
        {
            yield return transfer;
        }
    }

    private void Add(string form, Transfer transfer) =>
        _paid[form] = new Entry(transfer, _paid.GetValueOrDefault(form));

    private sealed record Entry(Transfer Transfer, Entry? Next);
}
