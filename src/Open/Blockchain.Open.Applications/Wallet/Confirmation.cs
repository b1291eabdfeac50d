using Blockchain.Infrastructure;
using Blockchain.Infrastructure.Errors;
using Blockchain.Infrastructure.Http;
using Blockchain.Open.Core.Proof;
using Blockchain.Open.Core.Transactions;
using Blockchain.Open.Node.Http;

namespace Blockchain.Open.Applications.Wallet;

/// <summary>Waits until a transaction is deep enough in the best chain.</summary>
/// <param name="network">The network that the transaction was signed for.</param>
/// <param name="time">The clock of the wait.</param>
internal sealed class Confirmation(INodeApi node, BlockHash network, TimeProvider time)
{
    private const int MissesTaken = 8;
    private static readonly TimeSpan LookAgain = TimeSpan.FromMilliseconds(250);
    private static readonly TimeSpan LongestSilence = TimeSpan.FromSeconds(10);

    // A node that has just started needs a moment to find the others.
    private static readonly TimeSpan LonelyAfter = TimeSpan.FromSeconds(3);
    private static readonly TimeSpan LookForMinersAgain = TimeSpan.FromSeconds(5);

    /// <summary>What the node said last; null if it lacks the transaction or no longer answers.</summary>
    public TransactionStatus? Last { get; private set; }

    /// <summary>Learns whether the node still has the transaction, however the wait ends.</summary>
    public WriteAttempt? Attempt { get; init; }

    /// <summary>Waits.</summary>
    /// <param name="depth">Confirmations wanted; 1 is a place in the tip.</param>
    /// <param name="patience">The longest wait.</param>
    /// <returns>Confirmed, missing or dropped.</returns>
    /// <exception cref="TimeoutException">It took too long, nobody mines, or the node no longer answers; the
    /// transaction goes on.</exception>
    public async Task<TransactionStatus> WaitAsync(
        Transaction transaction, int depth, TimeSpan patience, CancellationToken cancellation)
    {
        long start = time.GetTimestamp();
        long heard = start;
        TimeSpan nextLook = LonelyAfter;
        for (int misses = 0; ; await Task.Delay(LookAgain, time, cancellation))
        {
            try
            {
                NetworkPin.Require(await node.GetStatusAsync(cancellation), network);
                TransactionStatusDto? found = await node.FindTransactionAsync($"{transaction.Id}", cancellation);
                Last = found is null ? null : TransactionStatus.Of(found);
                Attempt?.Observe(isAtNode: found is not null);
                if (Last is { Height: not null } && Last.Confirmations >= depth)
                {
                    return Last;
                }

                // Between two chains a transaction is for a moment on neither: one miss says nothing.
                misses = Last is null ? misses + 1 : 0;
                if (misses >= MissesTaken
                    && await new StatusProbe(node).FindAsync(transaction, cancellation) is { IsAtNode: false } lost)
                {
                    return lost;
                }

                if (Last == TransactionStatus.Pending && time.GetElapsedTime(start) > nextLook)
                {
                    nextLook = await new MinerSearch(node, time).FaultAsync(cancellation) is { } lonely
                        ? throw new TimeoutException($"transaction {transaction.Id} is unconfirmed: {lonely}.")
                        : time.GetElapsedTime(start) + LookForMinersAgain;
                }

                heard = time.GetTimestamp();
                if (time.GetElapsedTime(start) > patience)
                {
                    throw new TimeoutException($"the wait ended: transaction {transaction.Id} {Progress(depth)}.");
                }
            }
            catch (NetworkChangedException changed)
            {
                throw new TimeoutException($"{changed.Message}.", changed);
            }
            catch (Exception fault) when (fault is HttpRequestException or ApiException or CliException)
            {
                Last = null;
                if (time.GetElapsedTime(heard) > LongestSilence)
                {
                    throw new TimeoutException(
                        $"the node no longer answers ({fault.Message.TrimEnd('.')}). Transaction {transaction.Id} was "
                            + "accepted, so do not send it again; check its status later.",
                        fault);
                }
            }
        }
    }

    private string Progress(int depth) => Last switch
    {
        { Height: { } height } => $"is in block {height}, with {Last.Confirmations} of {depth} confirmations",
        null => "is missing at this node, but another may still mine it",
        _ => "is still pending, so do not send it again",
    };
}
