using Blockchain.Infrastructure;
using Blockchain.Infrastructure.Errors;
using Blockchain.Infrastructure.Http;

namespace Blockchain.Bank.Admin;

/// <summary>Sends one request of a deposit or import, and gives its failure an exit code and advice.</summary>
internal static class BookingCall
{
    public const string RepeatKeyed = "Repeat the same command; an idempotency key is booked only once.";

    public const string RepeatImport = "Repeat the same command; a list is imported as a whole, and only once.";

    /// <param name="key">The key that was made up for a deposit that had none.</param>
    public static string RepeatWith(string? key) => $"Repeat the command with --key {key}, which is booked only once.";

    /// <param name="advice">What is safe if the outcome is unknown; null for a request that books nothing.</param>
    public static async Task<T> SendAsync<T>(
        WriteAttempt attempt, Func<Task<T>> send, string? advice, CancellationToken cancellationToken)
    {
        attempt.Advice = advice;
        try
        {
            return await (advice is null ? send() : attempt.SendAsync(send));
        }
        catch (Exception error) when (error is ApiException { Status: >= 500 } || IsInDoubt(error))
        {
            if (cancellationToken.IsCancellationRequested)
            {
                throw attempt.Fail(ExitCode.Interrupted, WriteAttempt.Interrupted, error);
            }

            int exit = error is ApiException { Status: < 500 } || (error is ApiException && advice is null)
                ? ExitCode.Failed
                : ExitCode.Unreachable;

            // A proxy's own message may say "try again", which is not safe.
            string cause = advice is not null && IsInDoubt(error) ? "the bank did not confirm it" : error.Message;
            throw attempt.Fail(exit, cause, error);
        }
    }

    private static bool IsInDoubt(Exception error) => WriteAttempt.OutcomeOf(error) == WriteOutcome.Unknown;
}
