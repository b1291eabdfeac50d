using Blockchain.Core.Bytes;

namespace Blockchain.Core.Ledger;

/// <summary>A claim: an aborted collection whose idempotency key has not succeeded since.</summary>
/// <param name="Transfer">The latest attempt.</param>
/// <param name="Index">The block of the first attempt against this payer.</param>
/// <param name="Since">That block and its booking time, or those of the refund that has reopened the claim.</param>
public sealed record FailedCollection(Transfer Transfer, Outcome Outcome, long Index, (long Index, long Ms) Since)
{
    /// <summary>The payer's <see cref="TransferTerms.ClaimPayment"/>; null while the claim is open.</summary>
    public Transfer? Payment { get; init; }

    /// <summary>Whether a transfer with this outcome makes a claim, or repeats one.</summary>
    public static bool IsMadeBy(Transfer transfer, Outcome outcome) => transfer.Terms is TransferTerms.Collection
        && outcome is Outcome.AllowanceExceeded or Outcome.InsufficientFunds or Outcome.AccountClosed
            or Outcome.PayerSuspended
        && !CallKey.IsUnnamed(transfer.PaymentKey);

    /// <summary>Whether a transfer under a claim's key collects or ends that claim. Any other would erase it.</summary>
    public static bool IsMeant(Transfer claim, Transfer keyed) => keyed.Memo == claim.Memo && keyed.Terms switch
    {
        TransferTerms.Collection => (keyed.From, keyed.Amount) == (claim.From, claim.Amount),
        Setting.EndClaim end => (end.Payer, end.Amount) == (claim.From, claim.Amount),
        _ => false,
    };

    internal void Save(SnapshotWriter snapshot)
    {
        snapshot.Encoded(Transfer.Write);
        snapshot.Value((Outcome, Index, Since, Payment is not null));
        if (Payment is not null)
        {
            snapshot.Encoded(Payment.Write);
        }
    }

    internal static FailedCollection Load(SnapshotReader snapshot)
    {
        Transfer transfer = snapshot.Encoded(Transfer.Read);
        (Outcome outcome, long index, var since, bool isPaid) = snapshot.Value<(Outcome, long, (long, long), bool)>();
        return new(transfer, outcome, index, since) { Payment = isPaid ? snapshot.Encoded(Transfer.Read) : null };
    }
}
