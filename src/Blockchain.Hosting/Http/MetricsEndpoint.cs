using System.Diagnostics.Metrics;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.DependencyInjection;
using OpenTelemetry;
using OpenTelemetry.Metrics;
using OpenTelemetry.Resources;

namespace Blockchain.Hosting.Http;

/// <summary>Serves <c>/metrics</c>. OpenTelemetry starts at the first scrape, since most processes are never scraped.
/// Instruments must therefore be observable: a plain counter would lose everything added before then.</summary>
internal sealed class MetricsEndpoint(IServiceProvider services, string meter) : IDisposable
{
    private readonly Lock _gate = new();
    private IDisposable? _provider;
    private RequestDelegate? _scrape;

    public Task ScrapeAsync(HttpContext context)
    {
        lock (_gate)
        {
            _scrape ??= Start();
        }

        return _scrape(context);
    }

    public void Dispose() => _provider?.Dispose();

    /// <summary>Exports a meter and the runtime's metrics in the Prometheus format.</summary>
    public static MeterProviderBuilder Export(MeterProviderBuilder metrics, string name) => metrics
        .ConfigureResource(resource => resource.AddService(name))
        .AddMeter(name)
        .AddRuntimeInstrumentation()
        .AddPrometheusExporter(static prometheus => prometheus.ScrapeResponseCacheDurationMilliseconds = 0);

    /// <summary>Drops the instruments of other hosts in the same process.</summary>
    public static void ExcludeOtherHosts(IServiceProvider host, MeterProviderBuilder metrics)
    {
        IMeterFactory own = host.GetRequiredService<IMeterFactory>();
        metrics.AddView(instrument => (instrument.Meter.Scope ?? own) == own ? null : MetricStreamConfiguration.Drop);
    }

    private RequestDelegate Start()
    {
        MeterProviderBuilder metrics = Export(Sdk.CreateMeterProviderBuilder(), meter);
        ExcludeOtherHosts(services, metrics);
        MeterProvider provider = metrics.Build();
        _provider = provider;
        return new ApplicationBuilder(services)
            .UseOpenTelemetryPrometheusScrapingEndpoint(
                provider, static _ => true, path: null, configureBranchedPipeline: null, optionsName: null)
            .Build();
    }
}
