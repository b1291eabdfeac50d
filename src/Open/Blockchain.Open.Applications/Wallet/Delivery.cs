using Blockchain.Infrastructure;
using Blockchain.Infrastructure.Errors;
using Blockchain.Infrastructure.Http;
using Blockchain.Open.Core.Transactions;
using Blockchain.Open.Node.Http;

namespace Blockchain.Open.Applications.Wallet;

/// <summary>The result of submitting a transaction to a node, over all requests that it took.</summary>
internal abstract record Delivery
{
    private const int MaxFailures = 5;
    private const int MaxRateLimitWaits = 42;
    private static readonly TimeSpan RetryDelay = TimeSpan.FromMilliseconds(500);

    /// <summary>Submits a transaction, and repeats the same bytes while the failure may pass.</summary>
    /// <param name="onLost">Called after each request that may have arrived but was not acknowledged.</param>
    public static async Task<Delivery> PostAsync(
        INodeApi node, Transaction transaction, WriteAttempt attempt, TimeProvider time, Action? onLost,
        CancellationToken cancellationToken)
    {
        Exception? lost = null;
        for (int failures = 0, waits = 0; ; await Task.Delay(RetryDelay, time, cancellationToken))
        {
            cancellationToken.ThrowIfCancellationRequested();
            try
            {
                await attempt.SendAsync(() => node.SubmitAsync(transaction, cancellationToken));
                return new Accepted();
            }
            catch (ApiException response) when (response.IsDuplicate())
            {
                return lost is null ? new Duplicate(response) : new Accepted();
            }
            catch (Exception error)
            {
                cancellationToken.ThrowIfCancellationRequested();
                if (WriteAttempt.OutcomeOf(error) != WriteOutcome.NotApplied)
                {
                    lost ??= error;
                    onLost?.Invoke();
                }

                bool isRateLimit = error is ApiException { Status: 429 };
                waits += isRateLimit ? 1 : 0;
                failures += isRateLimit ? 0 : 1;
                if (error.IsFinalRefusal() || failures == MaxFailures || waits > MaxRateLimitWaits)
                {
                    // A refusal says nothing about an earlier request.
                    return lost is null ? new Refused(error) : new Unknown(lost, error);
                }
            }
        }
    }

    /// <summary>The node took it, or has it after a request whose reply was lost.</summary>
    public sealed record Accepted : Delivery;

    /// <summary>The node already had it: from an earlier command, or because a proxy sent the request twice.</summary>
    public sealed record Duplicate(ApiException Response) : Delivery;

    /// <summary>Every request was refused by the node, or failed to connect.</summary>
    public sealed record Refused(Exception Error) : Delivery;

    /// <summary>A request may have arrived.</summary>
    /// <param name="Lost">The first failure that left the outcome open.</param>
    /// <param name="Last">The failure of the last request.</param>
    public sealed record Unknown(Exception Lost, Exception Last) : Delivery;
}
