using System.Security.Cryptography;
using Blockchain.Host.Http;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;

namespace Blockchain.Web.Access;

/// <summary>
/// Decides which requests are served: only those of the own pages (<see cref="OriginGuard"/>), and whoever wants to
/// change something, or to read a private ledger, must have the key of this run.
/// </summary>
internal sealed class RequestGuard
{
    private const string Header = "X-Blockchain-Key";
    private const int KeyBytes = 16;

    /// <summary>Nothing from elsewhere, and no script or style within a page.</summary>
    private const string Policy =
        "default-src 'none'; script-src 'self'; style-src 'self'; img-src 'self' data: blob:; connect-src 'self'; "
        + "base-uri 'none'; form-action 'none'; frame-ancestors 'none'";

    /// <summary>The key: a random text.</summary>
    public string Key { get; } = Convert.ToHexStringLower(RandomNumberGenerator.GetBytes(KeyBytes));

    /// <summary>Checks every request before anything else sees it.</summary>
    /// <param name="proxied">The address at which a proxy offers the server; null for none.</param>
    public static void Use(WebApplication app, Uri? proxied = null)
    {
        app.Use((context, next) =>
        {
            context.Response.Headers.ContentSecurityPolicy = Policy;
            context.Response.Headers.XContentTypeOptions = "nosniff";
            context.Response.Headers["Referrer-Policy"] = "no-referrer";
            return next(context);
        });
        app.UseOriginGuardWithoutAliases(proxied is null ? [] : [$"{proxied.Scheme}://{proxied.Authority}"]);
    }

    /// <summary>For endpoints that act: refuses whoever does not have the key. How long the answer takes tells nothing
    /// about it.</summary>
    public async ValueTask<object?> DemandKeyAsync(
        EndpointFilterInvocationContext context, EndpointFilterDelegate next) =>
        HasKey(context.HttpContext)
            ? await next(context)
            : Problems.Of(
                StatusCodes.Status403Forbidden, ProblemTypes.Prefix + "forbidden", "Forbidden",
                "open the URL that 'blockchain ui' prints, which includes the access key.");

    // An EventSource cannot send a header.
    public bool HasKey(HttpContext context) => PartyGuard.IsSame(context.Request.Headers[Header].ToString(), Key)
        || PartyGuard.IsSame(context.Request.Query["key"].ToString(), Key);
}
