using Blockchain.Core.Bytes;

namespace Blockchain.Core.Ledger;

/// <summary>What each collector has collected, and its claims (FORMAT.md, "Format 5").</summary>
public sealed class CollectionIndex
{
    private readonly Dictionary<(int Collector, string Key), FailedCollection> _claims = [];
    private readonly Dictionary<(int Payer, int Collector), CollectionHistory> _histories = [];

    // The claims that their payers have paid, by the ID of that payment.
    private readonly Dictionary<TransferId, FailedCollection> _paid = [];

    public IEnumerable<CollectionHistory> Histories => _histories.Values;

    /// <summary>The last block that has a collection or reopens a claim; 0 for none.</summary>
    public long LastIndex { get; private set; }

    /// <summary>A claim that is open, or that its payer has paid.</summary>
    public FailedCollection? FindClaim(int collector, string key) => _claims.GetValueOrDefault((collector, key));

    /// <summary>An open claim.</summary>
    public FailedCollection? FindFailure(int collector, string key) =>
        FindClaim(collector, key) is { Payment: null } open ? open : null;

    public CollectionHistory? FindHistory(int payer, int collector) => _histories.GetValueOrDefault((payer, collector));

    /// <summary>The claims that were open just before a booking time, in the first blocks of the ledger.</summary>
    public IEnumerable<FailedCollection> FindOpenAt(long untilMs, long count) =>
        Histories.SelectMany(history => history.FindOpenAt(untilMs, count)).OrderBy(claim => claim.Index);

    /// <summary>Takes the block that the ledger is appending, once its refund has been applied.</summary>
    internal void Add(Transfer transfer, Outcome outcome, LedgerState ledger)
    {
        if (outcome == Outcome.Success && _claims.Count > 0)
        {
            AddSuccess(transfer, ledger);
        }

        if (FailedCollection.IsMadeBy(transfer, outcome))
        {
            AddFailure(new FailedCollection(transfer, outcome, ledger.Count, Now(ledger)), ledger);
        }
        else if (outcome == Outcome.Success && transfer.Terms is TransferTerms.Collection)
        {
            HistoryOf(transfer).LastCollected = (transfer.Amount, LastIndex = ledger.Count);
        }
    }

    public void Save(SnapshotWriter snapshot)
    {
        snapshot.Value(LastIndex);
        snapshot.Each(_histories.Values, history => history.Save(snapshot));
        snapshot.Each(_paid.Values, claim => claim.Save(snapshot));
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
                _claims.Add(KeyOf(failure), failure);
            }
        });
        snapshot.Each(() => SetPaid(FailedCollection.Load(snapshot)));
    }

    private static (int, string) KeyOf(FailedCollection claim) => (claim.Transfer.To, claim.Transfer.PaymentKey);

    private static (long, long) Now(LedgerState ledger) => (ledger.Count, ledger.Bookings.LatestMs);

    private void AddSuccess(Transfer transfer, LedgerState ledger)
    {
        End(FindFailure(transfer.Signer, transfer.PaymentKey), ledger);
        switch (transfer.Terms)
        {
            case null or TransferTerms.Atomic:
                FindHistory(transfer.From, transfer.To)?.AddTransfer(transfer, ledger.Count);
                break;
            case TransferTerms.ClaimPayment { Claim: var key } when FindFailure(transfer.To, key) is { } claim:
                HistoryOf(transfer).PaidCount++;
                End(claim, ledger);
                SetPaid(claim with { Payment = transfer });
                break;
            case TransferTerms.Refund { Original: var id }
                when ledger.FindRefundable(id)?.Remaining == Money.Zero && _paid.Remove(id, out FailedCollection? paid):
                HistoryOf(paid.Transfer).PaidCount--;
                SetOpen(paid with { Payment = null, Since = Now(ledger) });
                LastIndex = ledger.Count;
                break;
        }
    }

    private void AddFailure(FailedCollection failure, LedgerState ledger)
    {
        LastIndex = ledger.Count;
        FailedCollection? first = _claims.GetValueOrDefault(KeyOf(failure));
        if (first?.Transfer.From == failure.Transfer.From)
        {
            failure = failure with { Index = first.Index, Since = first.Since };
        }
        else
        {
            // Before format 5, a collection from another payer could take the key.
            End(first, ledger);
        }

        SetOpen(failure);
    }

    private void SetOpen(FailedCollection claim) => HistoryOf(claim.Transfer).SetFailure(_claims[KeyOf(claim)] = claim);

    private void SetPaid(FailedCollection claim) => _claims[KeyOf(claim)] = _paid[claim.Payment!.Id] = claim;

    private void End(FailedCollection? claim, LedgerState ledger)
    {
        if (claim is not null)
        {
            _claims.Remove(KeyOf(claim));
            HistoryOf(claim.Transfer).RemoveFailure(claim, ledger.Count, ledger.Bookings.LatestMs);
        }
    }

    private CollectionHistory HistoryOf(Transfer transfer) => FindHistory(transfer.From, transfer.To)
        ?? (_histories[(transfer.From, transfer.To)] = new CollectionHistory(transfer.From, transfer.To));
}
