using Blockchain.Core.Ledger;

namespace Blockchain.Client.Application;

/// <summary>A line of an account's history, or one of its pending transfers.</summary>
/// <param name="Id">The transfer id; null for an opening balance.</param>
/// <param name="Kind">As <see cref="Block.Operation"/>.</param>
/// <param name="Other">Null for money that enters or leaves the ledger.</param>
/// <param name="Amount">Negative for a debit.</param>
public sealed record AccountEntry(string? Id, long UnixMs, string Kind, Party? Other, string Amount, string Memo)
{
    /// <summary>Null while it is pending.</summary>
    public long? Block { get; init; }

    /// <summary>The account's balance after it; null while it is pending.</summary>
    public string? Balance { get; init; }

    /// <summary>Why it aborted, so that no money moved; null otherwise.</summary>
    public string? Reason { get; init; }

    /// <summary>How much of it the account can still refund; null if it is not refundable.</summary>
    public string? Refundable { get; init; }

    /// <summary>How much of it has been given back; null for nothing.</summary>
    public string? Refunded { get; init; }

    /// <summary>For a refund in the ledger, the block of the payment that it gives back.</summary>
    public long? Original { get; init; }

    /// <summary>The day on which a deposit's money arrived; null if none was given.</summary>
    public DateOnly? ValueDate { get; init; }

    public bool CanCancel { get; init; }

    public static AccountEntry Of(Transfer transfer, int account, Func<int, Party?> party) => new(
        $"{transfer.Id}", transfer.UnixMs, transfer.Operation,
        party(transfer.From == account ? transfer.To : transfer.From),
        $"{(transfer.To == account ? transfer.Amount : new Money(-transfer.Amount.Minor))}", transfer.Memo);
}
