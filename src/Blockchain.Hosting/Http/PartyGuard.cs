using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using System.Text;
using Blockchain.Infrastructure.Http;
using Blockchain.Infrastructure.Keys;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.DependencyInjection;
using PublicKey = Blockchain.Core.Bytes.PublicKey;

namespace Blockchain.Hosting.Http;

/// <summary>
/// Keeps what a process serves to parties, if other machines can reach it or the ledger keeps real books: to whoever
/// has an account and proves its key, and to whoever brings the right of an invitation. Monitors need neither, and
/// links, joins and new keys have proofs of their own; of these, one remote address gets only so many answers.
/// </summary>
public static class PartyGuard
{
    private static readonly string[] Open =
    [
        SharedRoutes.Live, SharedRoutes.Ready, SharedRoutes.Metrics, SharedRoutes.Link, BankRoutes.Join,
        BankRoutes.Leave, BankRoutes.Keys, BankRoutes.ForkReport, WebRoutes.Config, WebRoutes.Challenge,
        ClassRoutes.Code,
    ];

    private static readonly TimeSpan RecheckInterval = TimeSpan.FromSeconds(1);

    /// <summary>Checks every request before an endpoint sees it, except those for play money without TLS, which come
    /// from the same machine. A response that lasts, such as an event stream, ends when its caller loses access.
    /// </summary>
    /// <param name="keepsRealBooks">Whether the ledger does by now.</param>
    /// <param name="admits">Whether a right is good.</param>
    /// <param name="knows">Whether a key is that of an account.</param>
    /// <param name="explain">The answer to the holder of a key that has no access; null for the general one.</param>
    public static void UsePartyGuard(
        this WebApplication app, Func<bool> keepsRealBooks, Func<string?, Task<bool>> admits,
        Func<PublicKey, Task<bool>> knows, Func<PublicKey, IResult?>? explain = null, bool isBank = false)
    {
        StrangerLimits strangers = app.Services.GetRequiredService<StrangerLimits>();
        app.Use(async (context, next) =>
        {
            (bool usesTls, bool isOpen) = (context.UsesTls(), IsOpen(context.Request.Path.Value));
            if (!usesTls && (isOpen || !(keepsRealBooks() || HttpMethods.IsGet(context.Request.Method))))
            {
                await next(context);
                return;
            }

            // A stream may begin with play money, and outlast its proof.
            (string? right, string? proof) = (RightOf(context), context.Request.Headers[LocalProof.Header]);
            (int port, long period) = (context.Connection.LocalPort, LocalProof.Period);
            Lazy<PublicKey?> key =
                usesTls ? new(KeyOf(context)) : new(() => LocalProof.Verify(proof, port, period, isBank));
            if (!await IsPartyAsync() && FaultOfStranger() is { } fault)
            {
                await fault.ExecuteAsync(context);
                return;
            }

            await (isOpen ? next(context) : ServeAsync(context, next, IsPartyAsync));

            async Task<bool> IsPartyAsync() =>
                !(usesTls || keepsRealBooks()) || (key.Value is { } shown && await knows(shown)) || await admits(right);

            IResult? FaultOfStranger() =>
                usesTls && !strangers.AllowsRequest(context.Connection.RemoteIpAddress) ? TooMany(context)
                : isOpen ? null
                : (key.Value is { } shown ? explain?.Invoke(shown) : null) ?? Uninvited();
        });
    }

    /// <summary>Whether unauthenticated callers may use a route.</summary>
    public static bool IsOpen(string? path) => Open.Contains(path);

    /// <summary>The right that a request brings; null for none.</summary>
    public static string? RightOf(HttpContext context) =>
        context.Request.Headers.Authorization.ToString() is { } given
            && given.StartsWith(DirectHandler.Scheme + ' ', StringComparison.OrdinalIgnoreCase)
                ? given[(DirectHandler.Scheme.Length + 1)..].TrimStart(' ')
                : null;

    /// <summary>Whether a secret is the right one, in a time that tells nothing about it.</summary>
    public static bool IsSame(string? brought, string? secret) => brought is not null && secret is not null
        && CryptographicOperations.FixedTimeEquals(Encoding.UTF8.GetBytes(brought), Encoding.UTF8.GetBytes(secret));

    /// <summary>The key that the caller has proved, by its certificate or a signed challenge; null for none.</summary>
    public static PublicKey? KeyOf(HttpContext context) =>
        context.Connection.ClientCertificate is X509Certificate2 shown ? Pin.KeyOf(shown) : WebCaller.Of(context)?.Key;

    /// <summary>Applies the limit for unauthenticated callers to an answer that is given before this guard.</summary>
    public static IResult Limit(HttpContext context, IResult answer)
    {
        StrangerLimits? strangers = context.UsesTls() ? context.RequestServices.GetService<StrangerLimits>() : null;
        return strangers?.AllowsRequest(context.Connection.RemoteIpAddress) == false ? TooMany(context) : answer;
    }

    public static IResult TooMany(HttpContext context)
    {
        context.Response.Headers.RetryAfter = "60";
        return Problems.Of(
            StatusCodes.Status429TooManyRequests, ProblemTypes.Prefix + "too-many-requests", "Too many requests",
            "too many requests from this address. Try again in a minute.");
    }

    private static async Task ServeAsync(HttpContext context, RequestDelegate next, Func<Task<bool>> isParty)
    {
        Task served = next(context);
        while (!served.IsCompleted)
        {
            await served.WaitAsync(RecheckInterval).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            if (served.IsCompleted)
            {
                break;
            }

            // The check fails while the process stops, and then the response ends by itself.
            Task<bool> check = isParty();
            await ((Task)check).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            if (check.IsCompletedSuccessfully && !await check)
            {
                context.Abort();
                break;
            }
        }

        await served;
    }

    private static IResult Uninvited() => Problems.Of(
        StatusCodes.Status403Forbidden, ProblemTypes.Of(Core.Messages.JoinRefusal.Uninvited),
        "Authentication required",
        "reading the ledger requires an account or an invitation. Ask the bank's operator for the output of "
            + "'blockchain invite'.");
}
