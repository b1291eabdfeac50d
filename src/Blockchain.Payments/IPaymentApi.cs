using System.Text.Json.Serialization;
using Refit;

namespace Blockchain.Payments;

/// <summary>A running client, which pays from its account. All methods throw <see cref="ApiException"/> for an error
/// response, and <see cref="ApiRequestException"/> if the connection fails.</summary>
public interface IPaymentApi : IDisposable
{
    /// <summary>Pays, and waits for the outcome.</summary>
    /// <param name="key">Your own name for the payment, such as the number of an invoice: it is made once at most,
    /// however often this is called. With null, each call gets its own key, and pays.</param>
    [Post("/transfers")]
    Task<Payment> PayAsync(
        [Body] PaymentRequest payment, [Header("Idempotency-Key")] string? key,
        CancellationToken cancellationToken = default);

    /// <summary>A payment by its id.</summary>
    [Get("/transfers/{id}")]
    Task<Payment> GetAsync(string id, CancellationToken cancellationToken = default);
}

/// <summary>What is to be paid.</summary>
/// <param name="To">Name of the client that gets it, or the number of its account.</param>
/// <param name="Amount">Digits with at most two decimals behind a point: "5" or "5.00".</param>
/// <param name="Memo">At most 70 characters for the one who gets it.</param>
public sealed record PaymentRequest(string To, string Amount, string? Memo = null)
{
    /// <summary>The idempotency key, as an alternative to the header. If both are given, they must be equal.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public string? Key { get; init; }

    /// <summary>Validates the transfer and predicts its outcome without paying it.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool DryRun { get; init; }

    /// <summary>The account that you expect to pay from. Any other client refuses the request.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public string? From { get; init; }
}

/// <summary>A payment and what has become of it.</summary>
/// <param name="Id">32 hexadecimal digits; empty for a transfer that was not submitted, as in a dry run.</param>
/// <param name="Status">SUCCESS, ABORT, PENDING, CANCELLED, HELD, or READY for a dry run that would succeed.</param>
/// <param name="Reason">Why ABORT, else null.</param>
/// <param name="From">Number of the paying account.</param>
/// <param name="To">Number of the account paid.</param>
/// <param name="Amount">With two decimals.</param>
/// <param name="Key">The key under which it is made once at most; null for none.</param>
/// <param name="Block">Index of its block; null if it has none, as while it is pending.</param>
public sealed record Payment(
    string Id, string Status, string? Reason, int From, int To, string Amount, string Memo, string? Key, long? Block)
{
    /// <summary>For people: what else a setting has changed, or still needs.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public string? Note { get; init; }

    /// <summary>DEPOSIT (from account 0), WITHDRAWAL or CORRECTION (to account 0), REFUND, COLLECTION, or the name of a
    /// setting; null for a plain transfer.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public string? Kind { get; init; }

    /// <summary>The id of the transfer that a refund returns, or of the deposit that a correction reverses.
    /// </summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public string? RefundOf { get; init; }

    /// <summary>In an atomic batch: the id of its first transfer.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public string? Batch { get; init; }

    /// <summary>The bank's booking time, ISO 8601 in UTC; null while pending, and before ledger format 3.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public string? Booked { get; init; }

    /// <summary>Whether an earlier request with the same idempotency key created the transfer.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool Replayed { get; init; }

    /// <summary>Whether this replay or dry run comes from the client's own chain, which may be behind the bank's.
    /// </summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool LocalCopy { get; init; }

    /// <summary>True if that chain is only partly downloaded.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool Incomplete { get; init; }

    /// <summary>Whether this answers a dry run, which paid nothing.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool DryRun { get; init; }

    /// <summary>Parts of the request that look like mistakes; null for none.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public IReadOnlyList<string>? Warnings { get; init; }

    /// <summary>While pending: the names of the clients that it waits for, or "a turn", "missing blocks" or
    /// "the bank".</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public IReadOnlyList<string>? WaitingFor { get; init; }

    /// <summary>Compares the transfers and not the responses, so a replay equals the original.</summary>
    public bool Equals(Payment? other) => other is not null
        && (Id, Status, Reason, From, To) == (other.Id, other.Status, other.Reason, other.From, other.To)
        && (Amount, Memo, Key, Block) == (other.Amount, other.Memo, other.Key, other.Block);

    /// <inheritdoc/>
    public override int GetHashCode() => HashCode.Combine(Id, Status);
}
