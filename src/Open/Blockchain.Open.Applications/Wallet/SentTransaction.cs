using Blockchain.Open.Core.Proof;
using Blockchain.Open.Core.Transactions;

namespace Blockchain.Open.Applications.Wallet;

/// <summary>What the user asked a command to send.</summary>
/// <param name="Topic">The wallet, election or other subject whose commands report on it.</param>
/// <param name="Wallet">The address of the wallet that signs; keys are unique within it.</param>
/// <param name="Terms">What is paid or recorded. It is stored and compared, so its form must not change.</param>
/// <param name="Fee">The fee, if the user chose one.</param>
/// <param name="Key">The idempotency key.</param>
internal sealed record SendRequest(
    string Topic, string Wallet = "", string Terms = "", string? Fee = null, string? Key = null)
{
    public bool HasTermsOf(SendRequest other) => Wallet == other.Wallet && Terms == other.Terms;

    /// <summary>Two requests that both have a key are told apart by that.</summary>
    public bool MayRepeat(SendRequest other) => HasTermsOf(other) && (Key is null || other.Key is null);
}

/// <summary>A signed transaction that this data folder has submitted, or was about to.</summary>
/// <remarks>
/// The invariant: a transaction that any node may have stays stored, with the same bytes, request and key.
/// <code>
/// not stored -> Unknown                      before its first request
/// Unknown    -> not stored                   the command that stored it knows that no node took it
/// any state  -> Pending, Confirmed, Dropped  a node has it, or has a conflicting one in a block
/// those      -> Missing                      a node has neither
/// </code>
/// No state is final, and none leads back to Unknown. <see cref="IsAcknowledged"/> and <see cref="WasConfirmed"/> never
/// become false again.
/// </remarks>
internal sealed record SentTransaction(Transaction Transaction, SendRequest Request)
{
    public TransactionId Id => Transaction.Id;

    /// <summary>Earlier transactions that this one may have repeated, and that can be mined beside it.</summary>
    public IReadOnlyList<TransactionId> Repeats { get; init; } = [];

    /// <summary>Whether a command that sent it has reported the result that its caller asked for, or the user has
    /// answered a question about it. A listing does not count, because a script that retries does not read it.
    /// </summary>
    public bool IsAcknowledged { get; init; }

    public bool WasConfirmed { get; init; }

    /// <summary>What was seen last.</summary>
    public TransactionState State { get; init; }

    /// <summary>When a command first reported <see cref="State"/>; null if none has.</summary>
    public DateTimeOffset? Since { get; init; }

    public bool WasAtNode => State is TransactionState.Pending or TransactionState.Confirmed;

    public string Name => Transaction switch
    {
        Transaction.Payment { Outputs: [var paid, ..] } => $"payment {Id} of {Amounts.Text(paid.Amount)} to {paid.To}",
        _ => Transaction.Label(),
    };

    /// <summary>A transaction that no node was seen to have may never have arrived, so it is not "missing".</summary>
    public TransactionStatus Interpret(TransactionStatus found) =>
        State == TransactionState.Unknown && found.State == TransactionState.Missing
            ? found with { State = TransactionState.Unknown }
            : found;
}

/// <summary>A sent transaction and what a node says of it now.</summary>
/// <param name="Sent">As it was stored before the check.</param>
/// <param name="IsRecent">Whether its state is new, or was first reported within the last days.</param>
internal sealed record CheckedTransaction(SentTransaction Sent, TransactionStatus Status, bool IsRecent)
{
    /// <summary>Whether it may be or have been mined, and its caller never heard the result.</summary>
    public bool IsUnreported => !Sent.IsAcknowledged && Status.State != TransactionState.Dropped;

    /// <summary>Whether the user may believe that it has failed, although it may be or have been mined.</summary>
    public bool IsInDoubt => IsUnreported || (!Status.IsAtNode && Status.State != TransactionState.Dropped);

    /// <summary>Whether it was dropped so recently that another branch may still have it.</summary>
    public bool MayReturn => Status.State == TransactionState.Dropped && IsRecent;
}

internal static class TransactionExtensions
{
    /// <summary>The outputs that it spends.</summary>
    public static IEnumerable<OutPoint> Sources(this Transaction transaction) =>
        transaction is Transaction.Payment payment ? payment.Inputs.Select(input => input.Source) : [];

    public static bool SharesInputWith(this Transaction one, Transaction other) =>
        one.Sources().Intersect(other.Sources()).Any();

    public static string Label(this Transaction transaction) => transaction is Transaction.Ballot ballot
        ? $"the ballot of {ballot.Voter} for {ballot.Choice}"
        : $"{transaction.Kind} {transaction.Id}";
}
