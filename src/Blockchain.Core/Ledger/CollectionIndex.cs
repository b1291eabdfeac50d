using Blockchain.Core.Bytes;

namespace Blockchain.Core.Ledger;

/// <summary>An aborted collection whose idempotency key has not succeeded since.</summary>
/// <param name="Transfer">The latest attempt.</param>
/// <param name="Index">The block of the first attempt against this payer.</param>
public sealed record FailedCollection(Transfer Transfer, Outcome Outcome, long Index);

/// <summary>What each collector has collected and failed to collect. No rule of the ledger depends on it.</summary>
public sealed class CollectionIndex
{
    private readonly Dictionary<(int Collector, string Key), FailedCollection> _failed = [];
    private readonly Dictionary<(int Payer, int Collector), CollectionHistory> _histories = [];

    public IEnumerable<CollectionHistory> Histories => _histories.Values;

    /// <summary>The last block that has a collection; 0 for none.</summary>
    public long LastIndex { get; private set; }

    public FailedCollection? FindFailure(int collector, string key) => _failed.GetValueOrDefault((collector, key));

    public CollectionHistory? FindHistory(int payer, int collector) => _histories.GetValueOrDefault((payer, collector));

    public void Add(Transfer transfer, Outcome outcome, long index)
    {
        if (outcome == Outcome.Success && _failed.Count > 0)
        {
            RemoveFailure(transfer);
            if (transfer.Terms is null or TransferTerms.Atomic)
            {
                FindHistory(transfer.From, transfer.To)?.AddTransfer(transfer, index);
            }
        }

        if (transfer.Terms is TransferTerms.Collection)
        {
            AddCollection(transfer, outcome, index);
        }
    }

    public void Save(SnapshotWriter snapshot)
    {
        snapshot.Value(LastIndex);
        snapshot.Each(_histories.Values, history => history.Save(snapshot));
    }

    public void Load(SnapshotReader snapshot)
    {
        LastIndex = snapshot.Value<long>();
        snapshot.Each(() =>
        {
            CollectionHistory history = CollectionHistory.Load(snapshot);
            _histories.Add((history.Payer, history.Collector), history);
            foreach (FailedCollection failure in history.Failures)
            {
                _failed.Add((history.Collector, failure.Transfer.PaymentKey), failure);
            }
        });
    }

    private void AddCollection(Transfer collection, Outcome outcome, long index)
    {
        bool isUnpaid = !CallKey.IsUnnamed(collection.PaymentKey)
            && outcome is Outcome.AllowanceExceeded or Outcome.InsufficientFunds or Outcome.AccountClosed;
        if (outcome != Outcome.Success && !isUnpaid)
        {
            return;
        }

        LastIndex = index;
        CollectionHistory history = FindHistory(collection.From, collection.To)
            ?? (_histories[(collection.From, collection.To)] = new CollectionHistory(collection.From, collection.To));
        if (!isUnpaid)
        {
            history.LastCollected = (collection.Amount, index);
            return;
        }

        if (FindFailure(collection.To, collection.PaymentKey) is { } first && first.Transfer.From == collection.From)
        {
            index = first.Index;
        }
        else
        {
            RemoveFailure(collection);
        }

        history.SetFailure(_failed[(collection.To, collection.PaymentKey)] = new(collection, outcome, index));
    }

    private void RemoveFailure(Transfer keyed)
    {
        if (_failed.Remove((keyed.Signer, keyed.PaymentKey), out FailedCollection? failed))
        {
            _histories[(failed.Transfer.From, failed.Transfer.To)].RemoveFailure(failed);
        }
    }
}
