using Refit;

namespace Blockchain.Payments;

/// <summary>Dues, guardians and display names, besides everything in <see cref="IAccountApi"/>. A change is ordered
/// like a transfer and answered as a <see cref="Payment"/>. With a null idempotency key, each call takes effect.
/// </summary>
public interface IMandateApi : IAccountApi
{
    /// <summary>An account's guardians, allowances and open approvals.</summary>
    /// <param name="account">Its name or number; null for the client's own.</param>
    [Get("/mandate")]
    Task<AccountMandate> GetMandateAsync(string? account = null, CancellationToken cancellationToken = default);

    /// <summary>Lets another account collect up to an amount in total. It replaces what remains; 0 revokes.</summary>
    [Post("/allowances")]
    Task<Payment> AllowAsync(
        [Body] AllowanceRequest allowance, [Header("Idempotency-Key")] string? key,
        CancellationToken cancellationToken = default);

    /// <summary>Takes money from an account, within its allowance.</summary>
    [Post("/collections")]
    Task<Payment> CollectAsync(
        [Body] CollectionRequest collection, [Header("Idempotency-Key")] string? key,
        CancellationToken cancellationToken = default);

    /// <summary>Collects what it can of a list. Repeating it collects only the rows that are still owed.</summary>
    [Post("/collections/list")]
    Task<PaymentBatch> CollectListAsync(
        [Body] CollectionListRequest list, CancellationToken cancellationToken = default);

    /// <summary>Names the accounts that may approve a new key or a correction.</summary>
    [Post("/guardians")]
    Task<Payment> SetGuardiansAsync(
        [Body] GuardiansRequest guardians, [Header("Idempotency-Key")] string? key,
        CancellationToken cancellationToken = default);

    /// <summary>Sets the name that is shown beside the account name.</summary>
    [Post("/display-name")]
    Task<Payment> SetDisplayNameAsync(
        [Body] DisplayNameRequest name, [Header("Idempotency-Key")] string? key,
        CancellationToken cancellationToken = default);

    /// <summary>Approves a new key for an account, as its guardian.</summary>
    [Post("/approvals/key")]
    Task<Payment> ApproveKeyAsync(
        [Body] KeyApprovalRequest approval, [Header("Idempotency-Key")] string? key,
        CancellationToken cancellationToken = default);

    /// <summary>Approves the correction of a deposit, as a guardian. The last approval returns the correction.
    /// </summary>
    [Post("/approvals/correction")]
    Task<Payment> ApproveCorrectionAsync(
        [Body] CorrectionApprovalRequest approval, [Header("Idempotency-Key")] string? key,
        CancellationToken cancellationToken = default);
}
