using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using System.Text;
using Blockchain.Host.Keys;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.DependencyInjection;
using PublicKey = Blockchain.Core.Bytes.PublicKey;

namespace Blockchain.Host.Http;

/// <summary>
/// Keeps what a process serves to parties where other machines can reach it: to whoever has an account, and shows its
/// key as a certificate, and to whoever brings the right of an invitation. Monitors need neither, and links, joins and
/// new keys have proofs of their own; of these, one address gets only so many answers.
/// </summary>
public static class PartyGuard
{
    private static readonly string[] Open =
    [
        SharedRoutes.Live, SharedRoutes.Ready, SharedRoutes.Metrics, SharedRoutes.Link, BankRoutes.Join,
        BankRoutes.Leave, BankRoutes.Keys, BankRoutes.Upgrade,
    ];

    /// <summary>Checks every request before an endpoint sees it; without TLS none, since it comes from the same
    /// machine.</summary>
    /// <param name="admits">Whether a right is good.</param>
    /// <param name="knows">Whether a key is that of an account.</param>
    public static void UsePartyGuard(
        this WebApplication app, Func<string?, Task<bool>> admits, Func<PublicKey, Task<bool>> knows)
    {
        StrangerLimits strangers = app.Services.GetRequiredService<StrangerLimits>();
        app.Use(async (context, next) =>
        {
            bool isParty = !context.UsesTls() || await admits(RightOf(context))
                || (KeyOf(context) is { } key && await knows(key));
            if (!isParty && FaultOfStranger(context, strangers) is { } fault)
            {
                await fault.ExecuteAsync(context);
                return;
            }

            await next(context);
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

    private static IResult? FaultOfStranger(HttpContext context, StrangerLimits strangers)
    {
        if (!strangers.AllowsRequest(context.Connection.RemoteIpAddress))
        {
            context.Response.Headers.RetryAfter = "60";
            return Problems.Of(
                StatusCodes.Status429TooManyRequests, ProblemTypes.Prefix + "too-many-requests", "Too many requests",
                "too many requests from this address. Try again in a minute.");
        }

        return IsOpen(context.Request.Path.Value)
            ? null
            : Problems.Of(
                StatusCodes.Status403Forbidden, ProblemTypes.Of(Core.Messages.JoinRefusal.Uninvited),
                "Authentication required",
                "reading the ledger requires an account or an invitation. Ask the bank's operator for the output of "
                    + "'blockchain invite'.");
    }

    // TLS has checked that the caller holds it.
    private static PublicKey? KeyOf(HttpContext context) =>
        context.Connection.ClientCertificate is X509Certificate2 shown ? Pin.KeyOf(shown) : null;
}
