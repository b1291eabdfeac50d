using System.Net;
using Blockchain.Bank.Service;
using Blockchain.Bank.Store;
using Blockchain.Hosting.Http;
using Blockchain.Infrastructure.Http;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.HttpOverrides;
using Microsoft.AspNetCore.Routing;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Net.Http.Headers;

namespace Blockchain.Bank.Web;

/// <summary>Everything that the web listener serves, and the order of its guards.</summary>
internal static class WebEndpoints
{
    private const string ContentPolicy =
        "default-src 'none'; script-src 'self' 'wasm-unsafe-eval'; worker-src 'self'; manifest-src 'self'; "
        + "style-src 'self'; img-src 'self' data: blob:; connect-src 'self'; base-uri 'none'; form-action 'none'; "
        + "frame-ancestors 'none'";

    private const string ProxyAdvice =
        "Behind a proxy or tunnel, start the bank with --web-url and the address that browsers open.";

    private static readonly string[] WithoutProof =
        [WebRoutes.Config, WebRoutes.Challenge, SharedRoutes.Ready, BankRoutes.Link, ClassRoutes.Code];

    // A route that is added to a group shared with the main listener stays closed here until it is listed.
    private static readonly string[] Allowed =
    [
        .. WithoutProof, BankRoutes.Accounts, BankRoutes.Account, BankRoutes.Ledger, BankRoutes.Members,
        BankRoutes.Checkpoint, BankRoutes.Join, BankRoutes.Leave, BankRoutes.Keys, BankRoutes.ForkReport,
        ClassRoutes.Board, ClassRoutes.Steps, ISiteApi.Route,
    ];

    /// <param name="hosts">Host names that it answers to, besides those of the machine.</param>
    /// <param name="title">The group's name; null for none.</param>
    /// <param name="config">Completes when the bank has started. Requests wait for that.</param>
    public static void MapWeb(
        this WebApplication app, WebListenerOptions options, string?[] hosts, string? title, Task<ClientConfig> config)
    {
        CancellationToken stopping = app.Lifetime.ApplicationStopping;
        BankService service = app.Services.GetRequiredService<BankService>();
        ProofGuard proofs = app.Services.GetRequiredService<ProofGuard>();
        Classroom room = app.Services.GetRequiredService<Classroom>();
        LinkEndpoint links = app.Services.GetRequiredService<LinkEndpoint>();

        ErrorPages.Use(app, app.Logger, fault => BankProblems.Of(fault, service), BankProblems.Expected);
        app.Use(async (context, next) =>
        {
            AddHeaders(context.Response.Headers);
            await config.WaitAsync(stopping);
            await next(context);
        });
        app.UseProxies(options.Proxies);
        app.UseOrigins(options, hosts);
        app.Use(new BrowserFiles(options.Files, title).ServeAsync);
        app.Use(async (context, next) => await (Screen(context, await config) is { } refusal
            ? PartyGuard.Limit(context, refusal).ExecuteAsync(context)
            : next(context)));
        app.Use(proofs.IdentifyAsync);
        app.UseAccountGuard(service, app.Services.GetRequiredService<Invitation>().Admits);
        app.Use(EmptyParameters.RejectAsync);
        app.UseWebSockets(new WebSocketOptions { KeepAliveInterval = TimeSpan.Zero });

        app.MapGet(WebRoutes.Config, async () => await config with
        {
            Title = title,
            IsClass = options.IsLecture || room.IsInUse,
            IsLocked = room.IsInUse && !service.Policy.IsAdmissionOpen,
        });
        app.MapGet(WebRoutes.Challenge, proofs.Issue);
        app.MapHealthChecks(SharedRoutes.Ready, ServiceDefaults.Readiness());
        app.MapLedger();
        app.MapMembership();
        app.MapKeys();
        app.MapForks();
        app.MapSite(service, app.Services.GetRequiredService<Invitation>());
        app.Services.GetRequiredService<ClassEndpoints>().Map(app);
        app.Map(BankRoutes.Link, context => links.ServeAsync(context, stopping));
    }

    private static void AddHeaders(IHeaderDictionary headers)
    {
        headers.ContentSecurityPolicy = ContentPolicy;
        headers.XContentTypeOptions = "nosniff";
        headers.CacheControl = "no-store";
    }

    private static void UseProxies(this WebApplication app, IReadOnlyList<IPAddress> proxies)
    {
        // The middleware believes loopback by default, and everyone if its lists are empty.
        if (proxies.Count == 0)
        {
            return;
        }

        ForwardedHeadersOptions forwarded = new() { ForwardedHeaders = ForwardedHeaders.XForwardedFor };
        forwarded.KnownIPNetworks.Clear();
        forwarded.KnownProxies.Clear();
        foreach (IPAddress proxy in proxies)
        {
            forwarded.KnownProxies.Add(Callers.Plain(proxy));
        }

        app.UseForwardedHeaders(forwarded);
    }

    private static void UseOrigins(this WebApplication app, WebListenerOptions options, string?[] hosts)
    {
        string[] origins =
            [.. new[] { options.Url, options.Origin }.OfType<Uri>().Select(url => $"{url.Scheme}://{url.Authority}")];
        app.UseOriginGuard(hosts, origins, ProxyAdvice);
        app.UseCors(policy => policy.WithOrigins(origins).WithMethods(HttpMethods.Get, HttpMethods.Post)
            .WithHeaders(HeaderNames.Authorization, HeaderNames.ContentType, KeyProof.Header)
            .WithExposedHeaders(BankStates.Header, HeaderNames.RetryAfter)
            .SetPreflightMaxAge(TimeSpan.FromHours(1)));
    }

    /// <returns>The refusal of a request that no tab makes; null to go ahead.</returns>
    private static IResult? Screen(HttpContext context, ClientConfig config)
    {
        string? route = (context.GetEndpoint() as RouteEndpoint)?.RoutePattern.RawText;
        if (!Allowed.Contains(route))
        {
            return Problems.NotFound("this address serves only the browser client and the requests that it makes.");
        }

        if (WithoutProof.Contains(route) || context.Request.Headers.ContainsKey(KeyProof.Header))
        {
            return null;
        }

        // The installed program would open or claim an account here, and then get no link.
        string where = new Uri(config.Bank).IsLoopback ? " on the bank's machine" : string.Empty;
        return Problems.Of(
            StatusCodes.Status400BadRequest, WebRoutes.BrowsersOnly, "This address is for browsers",
            $"this link is for browsers. For the installed program{where}, replace the part before '#' with "
                + $"{config.Bank}, or ask the bank's operator for the program's invitation.");
    }
}
