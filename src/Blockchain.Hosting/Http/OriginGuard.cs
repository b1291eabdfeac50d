using System.Net;
using Blockchain.Infrastructure.Http;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;

namespace Blockchain.Hosting.Http;

/// <summary>
/// Keeps pages of other origins out. Any page on the web can have a browser send requests to this machine, even under
/// a name of the page's own that suddenly means this machine (DNS rebinding). The browser says so: in Host or in
/// Origin.
/// </summary>
public static class OriginGuard
{
    private const string LocalName = "localhost";

    private const string AliasAdvice =
        "the IP address, or start the process with --allow-host or --advertise and this name.";

    /// <summary>Checks every request before an endpoint sees it.</summary>
    /// <param name="advertised">The host that others are told; null when that is the address.</param>
    public static void UseOriginGuard(this WebApplication app, string? advertised) => app.UseOriginGuard([advertised]);

    /// <summary>Checks every request, and accepts these host names besides the machine's own.</summary>
    public static void UseOriginGuard(this WebApplication app, string?[] hosts) =>
        app.UseOriginGuard(hosts, [], proxyAdvice: null);

    /// <summary>Also accepts requests from pages of these origins, and under their host names.</summary>
    /// <param name="proxyAdvice">A sentence for both refusals, on how to run behind a proxy.</param>
    public static void UseOriginGuard(
        this WebApplication app, string?[] hosts, string[] origins, string? proxyAdvice) =>
        Use(app, hosts, origins, proxyAdvice, AliasAdvice);

    /// <summary>For a server that has no option to accept other host names.</summary>
    /// <param name="origins">Those at which a proxy offers it.</param>
    public static void UseOriginGuardWithoutAliases(this WebApplication app, string[] origins) =>
        Use(app, [], origins, proxyAdvice: null, "the address that the program prints.");

    private static void Use(
        WebApplication app, string?[] hosts, string[] origins, string? proxyAdvice, string hostAdvice) =>
        app.Use((context, next) => FaultOf(context, hosts, origins, proxyAdvice, hostAdvice) is { } fault
            ? PartyGuard.Limit(context, fault).ExecuteAsync(context)
            : next(context));

    private static IResult? FaultOf(
        HttpContext context, string?[] hosts, string[] origins, string? proxyAdvice, string hostAdvice)
    {
        HttpRequest request = context.Request;
        if (request.Host.HasValue && !IsOwn(request.Host.Host, context.Connection.LocalIpAddress, hosts)
            && !Array.Exists(origins, each => HostString.FromUriComponent(new Uri(each)).Host == request.Host.Host))
        {
            return Problems.Of(
                StatusCodes.Status421MisdirectedRequest, ProblemTypes.Prefix + "wrong-host", "Unknown host",
                $"nothing is served here as '{request.Host.Host}'. "
                    + (proxyAdvice is null ? "Use" : $"{proxyAdvice} Otherwise, use")
                    + $" {hostAdvice}");
        }

        string? origin = request.Headers.Origin;
        return origin is null || origin == $"{request.Scheme}://{request.Host}" || origins.Contains(origin)
            ? null
            : Problems.Of(
                StatusCodes.Status403Forbidden, ProblemTypes.Prefix + "forbidden", "Forbidden",
                $"cross-origin requests are not allowed. {proxyAdvice}".TrimEnd());
    }

    // The port does not matter: a page cannot choose it freely, and a tunnel has a port of its own. Nor can the name of
    // a page be an IP address without its origin saying so.
    private static bool IsOwn(string host, IPAddress? reached, string?[] hosts)
    {
        if (IPAddress.TryParse(host, out IPAddress? address))
        {
            return IPAddress.IsLoopback(address) || (reached is not null && !IPAddress.IsLoopback(reached));
        }

        string?[] names = [LocalName, Environment.MachineName, .. hosts];
        return names.Contains(host, StringComparer.OrdinalIgnoreCase);
    }
}
