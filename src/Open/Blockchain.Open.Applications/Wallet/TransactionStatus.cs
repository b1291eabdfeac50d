using Blockchain.Open.Node.Http;

namespace Blockchain.Open.Applications.Wallet;

/// <summary>Where a transaction is, as far as one node knows. A reorganization can change any of these. The numbers are
/// stored, and the names appear in JSON.</summary>
internal enum TransactionState
{
    /// <summary>No node is known to have it, but one may have received it.</summary>
    Unknown = 0,

    /// <summary>It is in the node's mempool.</summary>
    Pending = 1,

    /// <summary>This node does not have it. Another may still mine it.</summary>
    Missing = 2,

    /// <summary>It is on the node's chain.</summary>
    Confirmed = 3,

    /// <summary>The node's chain has a transaction that conflicts with it.</summary>
    Dropped = 4,
}

/// <param name="Reason">Why the node does not have it, as a clause.</param>
internal sealed record TransactionStatus(
    TransactionState State, string? Reason = null, int? Height = null, int Confirmations = 0)
{
    public static TransactionStatus Pending { get; } = new(TransactionState.Pending);

    /// <summary>The node that has it in its mempool, if that is not the first one asked.</summary>
    public string? Holder { get; init; }

    public bool IsAtNode => State is TransactionState.Pending or TransactionState.Confirmed;

    /// <summary>Completes a sentence that begins with the transaction.</summary>
    public string Text => State switch
    {
        TransactionState.Pending => $"is pending in the mempool{(Holder is null ? "" : $" of {Holder}")}",
        TransactionState.Confirmed => $"is confirmed in block {Height}, {Count(Confirmations)}",
        TransactionState.Missing => $"is missing at this node: {Reason}",
        TransactionState.Dropped => $"was dropped: {Reason}",
        _ => $"has an unknown outcome: {Reason}",
    };

    public static TransactionStatus InBlock(int height, int tip) =>
        new(TransactionState.Confirmed, null, height, Math.Max(1, tip - height + 1));

    public static TransactionStatus Of(TransactionStatusDto found) => found.Status == TransactionStatusDto.Confirmed
        ? new(TransactionState.Confirmed, null, found.Height ?? 0, found.Confirmations)
        : Pending;

    public static string Count(int confirmations) =>
        confirmations == 1 ? "1 confirmation" : $"{confirmations} confirmations";
}
