using Blockchain.Hosting.Http;
using Blockchain.Infrastructure.Http;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;

namespace Blockchain.Pages;

/// <summary>
/// Decides which requests are served: only those of the own pages (<see cref="OriginGuard"/>), and whoever wants to
/// change something, or to read a private ledger, must have the key of this run.
/// </summary>
public sealed class RequestGuard
{
    private const string Header = "X-Blockchain-Key";

    /// <summary>Nothing from elsewhere, and no script or style within a page.</summary>
    private const string Policy =
        "default-src 'none'; script-src 'self'; style-src 'self'; img-src 'self' data: blob:; connect-src 'self'; "
        + "base-uri 'none'; form-action 'none'; frame-ancestors 'none'";

    public PageKey Key { get; } = new(TimeProvider.System);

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

    /// <summary>For a server that shows nothing but its empty page without a key. It also exchanges tickets.</summary>
    /// <param name="key">Null if the server takes no tickets.</param>
    public static void UseKey(
        WebApplication app, PageKey? key, Func<HttpContext, bool> isAdmitted, Func<HttpContext, IResult> deny) =>
        app.Use((http, next) =>
        {
            http.Response.Headers.CacheControl = "no-store";
            string? path = http.Request.Path.Value;
            return path == "/" || isAdmitted(http) ? next(http)
                : path == "/page/key" && key?.Redeem(PartyGuard.RightOf(http)) == true
                    ? TypedResults.Text(key.Value).ExecuteAsync(http)
                : deny(http).ExecuteAsync(http);
        });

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
    public bool HasKey(HttpContext context) =>
        Key.Matches(context.Request.Headers[Header].ToString()) || Key.Matches(context.Request.Query["key"].ToString());
}
