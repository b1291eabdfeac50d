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

    /// <summary>Whether it aborted and so asked for the money.</summary>
    public bool IsClaim { get; init; }

    /// <summary>How much of it the account can still refund; null if it is not refundable.</summary>
    public string? Refundable { get; init; }

    /// <summary>How much of it has been given back; null for nothing.</summary>
    public string? Refunded { get; init; }

    /// <summary>For a refund in the ledger, the block of the payment that it gives back.</summary>
    public long? Original { get; init; }

    /// <summary>The day on which a deposit's money arrived; null if none was given.</summary>
    public DateOnly? ValueDate { get; init; }

    public bool CanCancel { get; init; }

    /// <summary>The amount of the claim that it forgives or marks as paid, negative for the payer; otherwise null.
    /// </summary>
    public string? Ended { get; init; }

    public static AccountEntry Of(Transfer transfer, int account, Func<int, Party?> party)
    {
        Setting.EndClaim? end = transfer.Terms as Setting.EndClaim;
        (int from, int to) = end is null ? (transfer.From, transfer.To) : (end.Payer, transfer.From);
        return new(
            $"{transfer.Id}", transfer.UnixMs, transfer.Operation, party(from == account ? to : from),
            Signed(transfer.Amount), transfer.Memo)
        {
            Ended = end is null ? null : Signed(end.Amount),
        };

        string Signed(Money amount) => $"{(to == account ? amount : new Money(-amount.Minor))}";
    }
}
