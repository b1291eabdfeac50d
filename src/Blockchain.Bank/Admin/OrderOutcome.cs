using Blockchain.Host;
using Blockchain.Host.Http;

namespace Blockchain.Bank.Admin;

/// <summary>Decides what a failed deposit or import tells the operator, at the prompt and on the command line. An order
/// counts as handed over unless there is proof that it was not, and its outcome is then unknown.</summary>
internal static class OrderOutcome
{
    // The attempt may be the dry run or the repeat that follows an unknown outcome.
    public const string NothingBooked = "This attempt booked nothing, but an earlier one may have.";

    public const string RepeatKeyed = "Repeat the same command; an idempotency key is booked only once.";

    public const string RepeatImport = "Repeat the same command; a list is imported as a whole, and only once.";

    // A history lacks a deposit that is waiting for the disk, whereas a dry run waits for it.
    public const string CheckUnkeyed =
        "Do not repeat it yet, not even with --key. Run it with --dry-run, and without any --expect-total, until that "
            + "succeeds: its note says when this amount was last deposited.";

    /// <param name="advice">What is safe if the outcome is unknown; null for a request that books nothing.</param>
    public static async Task<T> SendAsync<T>(Func<Task<T>> send, string? advice, CancellationToken cancel)
    {
        try
        {
            return await send();
        }
        catch (Exception error) when (!IsRefused(error))
        {
            // The bank's own message is left out of the second, because an older one says "try again".
            string message = advice is null
                ? $"{error.Message.TrimEnd('.')}. {NothingBooked}"
                : $"the outcome is unknown: the bank may have booked the order, or may still do so. {advice}";
            int exit = error is ApiException { Status: < 500 } || (error is ApiException && advice is null)
                ? ExitCode.Failed
                : ExitCode.Unreachable;
            throw new CliException(cancel.IsCancellationRequested ? ExitCode.Interrupted : exit, message, error);
        }
    }

    // The bank has refused the order, or there never was a connection.
    private static bool IsRefused(Exception error) => error is ApiException { Status: >= 400 and < 500 }
        or WrongKeyException or HttpRequestException { HttpRequestError: HttpRequestError.ConnectionError };
}
