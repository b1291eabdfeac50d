using System.Diagnostics.Metrics;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.DependencyInjection;
using OpenTelemetry;
using OpenTelemetry.Metrics;
using OpenTelemetry.Resources;

namespace Blockchain.Host.Http;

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

    private RequestDelegate Start()
    {
        // Several hosts may share a process. Each exports its own instruments and those of the runtime.
        IMeterFactory own = services.GetRequiredService<IMeterFactory>();
        MeterProvider provider = Sdk.CreateMeterProviderBuilder()
            .ConfigureResource(resource => resource.AddService(meter))
            .AddMeter(meter)
            .AddRuntimeInstrumentation()
            .AddView(instrument => (instrument.Meter.Scope ?? own) == own ? null : MetricStreamConfiguration.Drop)
            .AddPrometheusExporter(static prometheus => prometheus.ScrapeResponseCacheDurationMilliseconds = 0)
            .Build();
        _provider = provider;
        return new ApplicationBuilder(services)
            .UseOpenTelemetryPrometheusScrapingEndpoint(
                provider, static _ => true, path: null, configureBranchedPipeline: null, optionsName: null)
            .Build();
    }
}
