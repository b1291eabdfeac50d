namespace Blockchain.Core.Ledger;

/// <summary>What an idempotency key means for an order.</summary>
public enum KeyState
{
    /// <summary>The key is unused, or the order has none.</summary>
    New,

    /// <summary>The same order is waiting to be paid.</summary>
    Pending,

    /// <summary>The same order has been paid.</summary>
    Paid,

    /// <summary>The key belongs to a different order.</summary>
    Conflict,
}

/// <summary>The use of an idempotency key by a transfer, withdrawal, refund or deposit. Keys are compared exactly, and
/// orders by the ledger's own rule.</summary>
/// <param name="First">The paid or pending transfer that has the key; null if it is new.</param>
/// <param name="Block">The block that paid <paramref name="First"/>; null while it is pending.</param>
public sealed record KeyUse(KeyState State, Transfer? First, long? Block)
{
    /// <summary>An unused key.</summary>
    public static readonly KeyUse New = new(KeyState.New, null, null);

    /// <summary>Whether the order repeats <see cref="First"/>, and so must get its result.</summary>
    public bool IsRetry => State is KeyState.Pending or KeyState.Paid;

    /// <summary>Resolves the key of an order.</summary>
    /// <param name="pending">The payer's transfer with that key, in case the ledger has not paid one yet.</param>
    public static KeyUse Of(Transfer order, LedgerState ledger, Transfer? pending = null)
    {
        if (ledger.Collections.FindClaim(order.Signer, order.PaymentKey) is { } claim)
        {
            // An open claim keeps its key for itself, and the payer's payment stands in for the collection.
            Transfer? taken = FailedCollection.IsMeant(claim.Transfer, order) ? claim.Payment : claim.Transfer;
            if (taken is not null && ledger.TryFind(taken.Id, out long at, out _))
            {
                bool isPaid = taken == claim.Payment && order.Terms is TransferTerms.Collection;
                return new KeyUse(isPaid ? KeyState.Paid : KeyState.Conflict, taken, at);
            }
        }

        if (order.PaymentKey.Length == 0
            || (ledger.FindPaid(order.Signer, order.PaymentKey) ?? pending) is not { } first)
        {
            return New;
        }

        long? block = ledger.TryFind(first.Id, out long index, out _) ? index : null;
        KeyState state = LedgerState.DecideRetry(order, first) != Outcome.AlreadyPaid ? KeyState.Conflict
            : block is null ? KeyState.Pending
            : KeyState.Paid;
        return new KeyUse(state, first, block);
    }
}
