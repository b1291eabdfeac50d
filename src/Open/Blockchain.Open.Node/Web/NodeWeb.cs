using System.Net;
using Blockchain.Hosting.Http;
using Blockchain.Infrastructure.Http;
using Blockchain.Open.Node.Http;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;

namespace Blockchain.Open.Node.Web;

/// <summary>What node and tracker add to <see cref="ServiceDefaults"/>.</summary>
internal static class NodeWeb
{
    /// <summary>The name under which both publish what they count.</summary>
    public const string Meter = "Blockchain.Open";

    private const int RequestsAtOnce = 1_000;
    private static readonly TimeSpan RequestEvery = TimeSpan.FromMilliseconds(10);

    /// <summary>How long a stop may take.</summary>
    public static readonly TimeSpan StopPatience = TimeSpan.FromSeconds(5);

    /// <summary>Makes a web application; nothing listens yet.</summary>
    /// <param name="hosts">Host names that it answers to, besides those of the machine.</param>
    /// <param name="configureLogging">Says where logs go; null for nowhere.</param>
    /// <param name="addServices">Adds what the endpoints need; null for nothing.</param>
    public static WebApplication Build(
        IPEndPoint endPoint, string?[] hosts, Action<ILoggingBuilder>? configureLogging,
        Action<IServiceCollection>? addServices = null)
    {
        WebApplicationBuilder builder = ServiceDefaults.CreateBuilder(endPoint, NodeJson.Default, StopPatience);
        builder.Logging.ClearProviders();
        configureLogging?.Invoke(builder.Logging);

        // A payment with many inputs is longer than anything that is sent to a bank.
        builder.WebHost.ConfigureKestrel(
            static kestrel => kestrel.Limits.MaxRequestBodySize = NodeLimits.HttpBodyBytes);
        builder.Services.ConfigureHttpJsonOptions(static json =>
        {
            // The context's own options count for itself alone.
            json.SerializerOptions.PropertyNamingPolicy = NodeJson.Default.Options.PropertyNamingPolicy;
            json.SerializerOptions.DefaultIgnoreCondition = NodeJson.Default.Options.DefaultIgnoreCondition;
            json.SerializerOptions.RespectNullableAnnotations = true;
            json.SerializerOptions.RespectRequiredConstructorParameters = true;
        });
        builder.Services.AddMetrics(Meter);
        addServices?.Invoke(builder.Services);
        WebApplication app = builder.Build();
        ErrorPages.Use(
            app,
            app.Services.GetRequiredService<ILoggerFactory>().CreateLogger("Blockchain.Open.Node.Web"),
            NodeProblems.Of,
            NodeProblems.Expected);
        app.UseOriginGuard(hosts);
        LimitCallers(app);
        app.UseWebSockets(new WebSocketOptions { KeepAliveInterval = TimeSpan.Zero });
        app.MapDefaults();
        return app;
    }

    // A page of blocks is dear, and everybody may ask for it. Whoever is on this machine has its processor anyway.
    private static void LimitCallers(WebApplication app)
    {
        CallerLimit limit = new(RequestsAtOnce, RequestEvery);
        app.Lifetime.ApplicationStopped.Register(limit.Dispose);
        app.Use(async (context, next) =>
        {
            IPAddress? caller = context.Connection.RemoteIpAddress;
            if (caller is null || IPAddress.IsLoopback(Callers.Plain(caller)) || limit.Allows(caller))
            {
                await next(context);
                return;
            }

            context.Response.Headers.RetryAfter = "1";
            await Problems.Of(
                StatusCodes.Status429TooManyRequests, ProblemTypes.Prefix + "too-many-requests", "Too many requests",
                "too many requests from this address. Try again in a second.").ExecuteAsync(context);
        });
    }
}
