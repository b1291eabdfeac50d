using Blockchain.Bank.Service;
using Blockchain.Core.Messages;
using Blockchain.Core.Protocol;
using Blockchain.Hosting.Http;
using Blockchain.Infrastructure;
using Blockchain.Infrastructure.Files;
using Blockchain.Infrastructure.Http;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Http.HttpResults;

namespace Blockchain.Bank.Web;

/// <summary>Errors that only the bank has; those of every process are <see cref="Problems"/>.</summary>
internal static class BankProblems
{
    public static ProblemHttpResult NoSuchAccount(int account) =>
        Problems.NotFound($"there is no account {account}. GET {BankRoutes.Accounts} lists them.");

    public static ProblemHttpResult BadSignature(string detail) => Problems.Of(
        StatusCodes.Status403Forbidden, ProblemTypes.BadSignature, "Invalid signature", detail);

    public static ProblemHttpResult Refused(JoinRefusal reason, string? detail = null) => Problems.Of(
        ProblemTypes.StatusOf(reason), ProblemTypes.Of(reason), "The bank refused the join",
        detail ?? Wording.Of(reason));

    public static ProblemHttpResult Revoked() => Problems.Of(
        StatusCodes.Status403Forbidden, ProblemTypes.Of(JoinRefusal.Revoked), "Access is revoked",
        Wording.Of(JoinRefusal.Revoked));

    public static ProblemHttpResult TooManyAccounts(HttpResponse response)
    {
        response.Headers.RetryAfter = "60";
        return Problems.Of(
            StatusCodes.Status429TooManyRequests, ProblemTypes.Prefix + "too-many-accounts",
            "Account creation is rate limited", "too many accounts were opened recently. Try again in a minute.");
    }

    /// <summary>The page for an exception of the bank's; null for those of others.</summary>
    public static IResult? Of(Exception? fault, BankService service) => fault switch
    {
        BankBusyException { IsNotApplied: true } =>
            ApiResponse.Unavailable(fault.Message + ".").WithOutcome(WriteOutcome.NotApplied).ToResult(),
        BankBusyException => Problems.Unavailable(fault.Message + "."),

        // The store is closed before the listener is.
        ObjectDisposedException or StoreFaultException => Of(service.Failed(fault), service),
        _ => null,
    };

    /// <summary>What a route takes; null when its path does not say.</summary>
    public static string? Expected(HttpRequest request) => request.Path.Value?.TrimEnd('/') switch
    {
        BankRoutes.Join =>
            "the body must be a JSON object with 'ledger', 'name', 'publicKey', 'incarnation', 'attempt', 'endpoint' "
            + "and 'signature' (a client of version 0.1 needs an upgrade)",
        BankRoutes.Leave => "the body must be a JSON object with 'client', 'epoch' and 'signature'",
        _ => null,
    };
}
