using System.Diagnostics.Metrics;
using System.Net;
using System.Text.Json.Serialization;
using Blockchain.Infrastructure.Http;
using Blockchain.Infrastructure.Keys;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Diagnostics.HealthChecks;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.OpenApi;
using Microsoft.AspNetCore.Routing;
using Microsoft.AspNetCore.Server.Kestrel.Core;
using Microsoft.AspNetCore.Server.Kestrel.Https;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Diagnostics.HealthChecks;
using Microsoft.Extensions.Hosting;
using Microsoft.OpenApi;
using OpenTelemetry.Metrics;
using Scalar.AspNetCore;

namespace Blockchain.Hosting.Http;

/// <summary>What bank, client, node and tracker have in common as web servers: limits, JSON, errors, health checks,
/// metrics and a page that describes the routes.</summary>
public static class ServiceDefaults
{
    /// <summary>Connections at a time, and as many WebSockets: several times what the largest group needs.</summary>
    public const int Connections = 2_048;

    /// <summary>Connections at a time on which nobody has proven anything.</summary>
    public const int UnprovenConnections = Connections / 2;

    private const long MaxBodyBytes = 64 << 10;

    /// <summary>Begins a web application that listens at an address.</summary>
    /// <param name="listen">Port 0 takes a free one.</param>
    /// <param name="json">Every type that crosses HTTP.</param>
    /// <param name="stopPatience">How long requests that are under way may hold up a stop.</param>
    public static WebApplicationBuilder CreateBuilder(
        IPEndPoint listen, JsonSerializerContext json, TimeSpan stopPatience)
    {
        WebApplicationBuilder builder = CreateBuilder(json, stopPatience);
        builder.WebHost.ConfigureKestrel(kestrel => kestrel.Listen(listen));
        return builder;
    }

    /// <summary>Begins a web application, which is told later where to listen (<see cref="WebListening"/>). To speak
    /// https it needs a <see cref="KeyPair"/> among its services.</summary>
    /// <param name="json">Every type that crosses HTTP.</param>
    /// <param name="stopPatience">How long requests that are under way may hold up a stop.</param>
    public static WebApplicationBuilder CreateBuilder(JsonSerializerContext json, TimeSpan stopPatience) =>
        CreateBuilder(json, stopPatience, browsers: 0);

    /// <summary>Begins a web application with additional connections for this many browsers.</summary>
    public static WebApplicationBuilder CreateBuilder(JsonSerializerContext json, TimeSpan stopPatience, int browsers)
    {
        // The other builders read environment variables and appsettings.json, which can replace the listen address,
        // turn TLS off, or let a request header set the scheme and the caller's address.
        WebApplicationBuilder builder = WebApplication.CreateEmptyBuilder(
            new WebApplicationOptions { ContentRootPath = AppContext.BaseDirectory });
        int added = browsers * ConnectionRoom.PerBrowser;
        ConnectionRoom room = new(UnprovenConnections + added);
        builder.WebHost.UseKestrelCore().UseKestrelHttpsConfiguration();
        builder.WebHost.ConfigureKestrel(kestrel =>
        {
            kestrel.ConfigureEndpointDefaults(listen =>
            {
                listen.Protocols = HttpProtocols.Http1;
                listen.Use(next => connection =>
                {
                    InlineConnection.Wrap(connection);
                    return room.ServeAsync(connection, next);
                });
            });
            kestrel.ConfigureHttpsDefaults(https =>
            {
                https.ServerCertificate = kestrel.ApplicationServices.GetRequiredService<KeyPair>().Certificate;
                https.ClientCertificateMode = ClientCertificateMode.AllowCertificate;
                https.AllowAnyClientCertificate();
                StrangerLimits strangers = kestrel.ApplicationServices.GetRequiredService<StrangerLimits>();
                https.OnAuthenticate = (connection, tls) =>
                {
                    tls.CertificateChainPolicy = OfflineChain.Policy();
                    strangers.CountHandshake(connection);
                };
            });
            kestrel.AddServerHeader = false;
            kestrel.Limits.MaxRequestBodySize = MaxBodyBytes;
            kestrel.Limits.MaxConcurrentConnections = Connections + added;

            // Kestrel counts a connection that has become a WebSocket here, and no longer above.
            kestrel.Limits.MaxConcurrentUpgradedConnections = Connections + added;
        });
        builder.Services.AddRoutingCore();
        builder.Services.AddSingleton<TlsPolicy>();
        builder.Services.AddSingleton<StrangerLimits>();
        builder.Services.AddSingleton<IHostLifetime, OwnedLifetime>();
        builder.Services.Configure<HostOptions>(host => host.ShutdownTimeout = stopPatience);
        builder.Services.Configure<RouteHandlerOptions>(static routes => routes.ThrowOnBadRequest = true);

        // No fallback to reflection: a type that is missing from the context must fail in every build.
        builder.Services.ConfigureHttpJsonOptions(options => options.SerializerOptions.TypeInfoResolver = json);
        builder.Services.AddProblemDetails(
            static problems => problems.CustomizeProblemDetails = CommonProblems.NameTraceId);
        // Users generate clients from these documents, so the version must not follow the framework's default.
        builder.Services.ConfigureAll<OpenApiOptions>(
            static openApi => openApi.OpenApiVersion = OpenApiSpecVersion.OpenApi3_1);
        builder.Services.AddOpenApi(static openApi => openApi.AddDocumentTransformer(new MonitoringRoutes())
            .AddDocumentTransformer(new CommonProblems()).AddDocumentTransformer(new OptionalFields()));
        builder.Services.AddHealthChecks();
        return builder;
    }

    /// <summary>For a server of links. Kestrel then handles a read on the thread that completed it: a thread of the
    /// pool, unless the connection is an <see cref="InlineConnection"/> that is switched on.</summary>
    public static void SkipKestrelQueues(this WebApplicationBuilder builder) =>
        builder.WebHost.UseSockets(static sockets =>
        {
            sockets.UnsafePreferInlineScheduling = true;

            // This saves a system call for each message, at the price of 4 KiB for each idle connection.
            sockets.WaitForDataBeforeAllocatingBuffer = false;
        });

    /// <summary>Publishes the counters of a meter, and those of the runtime.</summary>
    /// <param name="meter">Name under which the process asks <see cref="IMeterFactory"/> for its meter.</param>
    public static void AddMetrics(this IServiceCollection services, string meter)
    {
        services.AddOpenTelemetry().WithMetrics(metrics => MetricsEndpoint.Export(metrics, meter));
        services.ConfigureOpenTelemetryMeterProvider(MetricsEndpoint.ExcludeOtherHosts);
    }

    /// <summary>Like <see cref="AddMetrics"/>, but does no work until the first scrape. All of the meter's instruments
    /// must be observable.</summary>
    public static void AddLazyMetrics(this IServiceCollection services, string meter) =>
        services.AddSingleton(provider => new MetricsEndpoint(provider, meter));

    /// <inheritdoc cref="OutcomeProblems"/>
    public static IServiceCollection AddWriteOutcomes(this IServiceCollection services) =>
        services.AddSingleton<IProblemDetailsService, OutcomeProblems>();

    /// <summary>Answers health probes before routing, so that they do not make the process build its routes.</summary>
    public static void UseHealthProbes(this WebApplication app) =>
        app.UseHealthChecks(SharedRoutes.Live, Liveness()).UseHealthChecks(SharedRoutes.Ready, Readiness());

    /// <summary>Adds the routes that every server has: <c>/metrics</c>, <c>/health/live</c>, <c>/health/ready</c>,
    /// <c>/openapi/v1.json</c> and <c>/scalar</c>, the same for people.</summary>
    public static void MapDefaults(this WebApplication app)
    {
        app.Use(EmptyParameters.RejectAsync);
        app.MapOpenApi();
        app.MapScalarApiReference(
            static scalar => scalar.DisableDefaultFonts().DisableTelemetry().DisableAgent().DisableMcp()
                .HideDeveloperTools().HideClientButton());
        if (app.Services.GetService<MetricsEndpoint>() is { } lazy)
        {
            app.Map(SharedRoutes.Metrics, lazy.ScrapeAsync);
        }
        else
        {
            app.MapPrometheusScrapingEndpoint(SharedRoutes.Metrics);
        }

        app.MapHealthChecks(SharedRoutes.Live, Liveness());
        app.MapHealthChecks(SharedRoutes.Ready, Readiness());
    }

    private static HealthCheckOptions Liveness() => new() { Predicate = static _ => false };

    public static HealthCheckOptions Readiness() => new() { ResponseWriter = ExplainAsync };

    // The platform's answer is one word; who looks wants to know why.
    private static Task ExplainAsync(HttpContext context, HealthReport report)
    {
        context.Response.Headers[BankStates.Header] = report.Entries.Values
            .Select(static entry => entry.Data.GetValueOrDefault(BankStates.Header)).OfType<string>().FirstOrDefault();
        context.Response.ContentType = "text/plain; charset=utf-8";
        IEnumerable<string> reasons = report.Entries.Values.Select(static entry => entry.Description).OfType<string>();
        return context.Response.WriteAsync(string.Join(": ", reasons.Prepend(report.Status.ToString())));
    }
}
