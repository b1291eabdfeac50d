using Blockchain.Bank.Admin;
using Blockchain.Bank.Contracts;
using Blockchain.Bank.Store;
using Blockchain.Infrastructure;
using Blockchain.Infrastructure.Errors;
using Blockchain.Infrastructure.Http;
using Microsoft.AspNetCore.Http;

namespace Blockchain.Bank.Treasurer;

/// <param name="Stopping">Only stopping the server cancels a call, so a closed tab leaves no work in doubt.</param>
/// <param name="Address">With the admin token.</param>
/// <param name="Attempt">Tracks the requests of a list.</param>
internal sealed record BankCall(
    IBankAdmin Admin, ITreasurerApi Page, CancellationToken Stopping, Uri Address, WriteAttempt Attempt);

/// <summary>Calls the bank for the treasurer's page, with the credential that it has now, and puts its errors into
/// words that need no terminal.</summary>
/// <param name="isAdmitted">Whether the current request's key is still valid. Its body may have taken hours to arrive.
/// </param>
internal sealed class AdminLink(
    LedgerFolder folder, Func<bool> isAdmitted, TreasurerLog log, CancellationToken stopping)
{
    // About a million deposits.
    private const int MaxAnswerBytes = 256 << 20;

    private static readonly TimeSpan ListTimeout = TimeSpan.FromMinutes(5);

    private readonly SemaphoreSlim _turn = new(1);

    public static ApiException Refuse(string message, WriteOutcome outcome = WriteOutcome.NotApplied) =>
        new(StatusCodes.Status409Conflict, ProblemTypes.Prefix + "refused", "The order is refused", message)
        {
            StatedOutcome = outcome.Name(),
        };

    public static ApiException NotSignedIn() => new(
        StatusCodes.Status401Unauthorized, ProblemTypes.Prefix + "no-token", "Not signed in",
        "this browser is not signed in. Reload it and paste your sign-in key, or ask your operator for a new link.");

    /// <summary>Runs one request at a time, so that what it has checked still holds when it books.</summary>
    /// <param name="aborted">Ends the wait for its turn.</param>
    /// <param name="refusal">Replaces the words of a plain refusal; null if those are fit for the page.</param>
    /// <exception cref="ApiException">An error for the page.</exception>
    public async Task<T> RunAsync<T>(Func<BankCall, Task<T>> work, CancellationToken aborted, string? refusal = null)
    {
        await _turn.WaitAsync(aborted);
        WriteAttempt attempt = new();
        try
        {
            if (isAdmitted())
            {
                return await CallAsync(work, ListTimeout, attempt);
            }
        }
        catch (Exception error) when (IsExpected(error))
        {
            throw Translate(error, refusal, attempt);
        }
        finally
        {
            _turn.Release();
        }

        throw NotSignedIn();
    }

    /// <returns>Null if the bank does not answer.</returns>
    public async Task<T?> TryReadAsync<T>(Func<BankCall, Task<T>> read)
        where T : class
    {
        try
        {
            return await CallAsync(read, timeout: null, new WriteAttempt());
        }
        catch (Exception error) when (IsExpected(error))
        {
            return null;
        }
    }

    private static bool IsExpected(Exception error) =>
        error is ApiException or CliException or HttpRequestException or TimeoutException or OperationCanceledException;

    /// <returns>Null if its own words are fit for the page.</returns>
    private static string? Reword(ApiException error, string? refusal) => error.Type.Split(':')[^1] switch
    {
        _ when error.Outcome == WriteOutcome.Applied =>
            "this is done, but the bank could not write an invitation's file. Tell your operator, and then repeat it.",
        "refused" => refusal,
        "bad-request" or "not-ended" or "not-ready" => null,
        "unencrypted" => "the members' page is not encrypted, so the bank books no real money. Ask your operator.",
        "clock-in-doubt" => "the bank's clock may be wrong, so it books nothing. Ask your operator to check it.",
        "not-found" => "the bank does not know this account or request. Reload the page. If that does not help, ask "
            + "your operator to restart the bank.",
        _ => "the bank has refused this. Its reason is in the log, which your operator can read.",
    };

    private Task<T> CallAsync<T>(Func<BankCall, Task<T>> work, TimeSpan? timeout, WriteAttempt attempt) =>
        RunningBank.CallAsync(
            folder,
            async (admin, address) =>
            {
                using ITreasurerApi page =
                    Rest.ConnectWithTimeout<ITreasurerApi>(address, TreasurerJson.Default, timeout, MaxAnswerBytes);
                return await work(new BankCall(admin, page, stopping, address, attempt));
            },
            "It may be stopped, or be a standby.", timeout);

    private ApiException Translate(Exception error, string? refusal, WriteAttempt attempt)
    {
        if (attempt.Outcome != WriteOutcome.NotApplied
            && (error is CliException ? error.InnerException : error) is ApiException { Status: < 500 })
        {
            log.Failed(error.Message);
            return Refuse(
                "the bank has stopped this list. Some rows may be deposited already. Check the same file again, which "
                    + "shows them.",
                attempt.Outcome);
        }

        error = error is CliException { InnerException: ApiException { Status: not 403 } first } ? first : error;
        if (error is not ApiException { Status: >= 400 and < 500 } refused)
        {
            log.Failed(error.Message);
            return new ApiException(
                StatusCodes.Status503ServiceUnavailable, ProblemTypes.Unavailable, "No answer from the bank",
                "the bank did not confirm this.");
        }

        if (Reword(refused, refusal) is not { } words)
        {
            return refused;
        }

        log.Failed(error.Message);
        return Refuse(words, refused.Outcome);
    }
}
