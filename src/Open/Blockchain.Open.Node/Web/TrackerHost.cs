using System.Diagnostics.Metrics;
using System.Net.WebSockets;
using Blockchain.Hosting.Http;
using Blockchain.Infrastructure;
using Blockchain.Infrastructure.Http;
using Blockchain.Open.Node.Http;
using Blockchain.Open.Node.Tracking;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Options;

namespace Blockchain.Open.Node.Web;

/// <summary>A tracker that can be reached. It keeps nothing on disk: nodes join again when it is back.</summary>
public sealed class TrackerHost : IAsyncDisposable
{
    private readonly CancellationTokenSource _stop = new();
    private readonly TrackerOptions _options;
    private readonly WebApplication _app;
    private readonly TrackerService _service;
    private Task _sweeping = Task.CompletedTask;

    private TrackerHost(TrackerOptions options, WebApplication app, TimeProvider time)
    {
        _options = options;
        _app = app;
        ILoggerFactory loggers = app.Services.GetRequiredService<ILoggerFactory>();
        _service = new TrackerService(options.Silence, time, loggers.CreateLogger("Blockchain.Tracker"));
        app.MapGet(TrackerRoutes.Nodes, Nodes).WithSummary("The nodes of the network given as ?network=ID.")
            .Produces<NodesDto>().ProducesProblem(400);
        app.Map(TrackerRoutes.Track, ServeAsync).ExcludeFromDescription();
        app.Services.GetRequiredService<IMeterFactory>().Create(NodeWeb.Meter).CreateObservableGauge(
            "blockchain_tracker_members", () => _service.Count, description: "Registered nodes.");
    }

    /// <summary>Where the tracker listens, once it does.</summary>
    public Uri Address { get; private set; } = new("http://127.0.0.1");

    /// <summary>Prepares everything; nothing listens yet.</summary>
    /// <param name="configureLogging">Says where logs go; null for nowhere.</param>
    /// <param name="time">Clocks; null for the system's.</param>
    /// <exception cref="OptionsValidationException">The options are wrong.</exception>
    public static TrackerHost Build(
        TrackerOptions options, Action<ILoggingBuilder>? configureLogging = null, TimeProvider? time = null)
    {
        OptionsValidator.Check(options);
        return new TrackerHost(
            options,
            NodeWeb.Build(
                WebListening.Parse(options.Listen), [options.Advertise, .. options.AllowedHosts], configureLogging),
            time ?? TimeProvider.System);
    }

    /// <summary>Listens.</summary>
    /// <exception cref="ListenFaultException">The address cannot be listened on.</exception>
    public async Task StartAsync(CancellationToken cancel)
    {
        Address = await WebListening.StartAsync(_app, _options.Listen, cancel);
        _sweeping = _service.RunAsync(_stop.Token);
    }

    /// <summary>Runs until told to stop.</summary>
    public Task WaitAsync(CancellationToken stop) =>
        Task.Delay(Timeout.Infinite, stop).ContinueWith(
            static _ => { }, CancellationToken.None, TaskContinuationOptions.None, TaskScheduler.Default);

    /// <inheritdoc/>
    public async ValueTask DisposeAsync()
    {
        await _stop.CancelAsync();
        await _sweeping;
        using CancellationTokenSource patience = new(NodeWeb.StopPatience);
        await _app.StopAsync(patience.Token).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        await _app.DisposeAsync();
        _stop.Dispose();
    }

    private IResult Nodes(HttpRequest request) =>
        request.Query["network"].ToString() is { Length: > 0 } network
            ? TypedResults.Ok(new NodesDto(_service.List(network)))
        : request.Query["name"].ToString() is { Length: > 0 } name
            ? TypedResults.Ok(new NodesDto(_service.ListNamed(name)))
        : Problems.BadRequest("specify a network by its id: /nodes?network=ID.");

    private async Task ServeAsync(HttpContext context)
    {
        if (!context.WebSockets.IsWebSocketRequest)
        {
            await Problems.BadRequest("this endpoint requires a WebSocket connection.").ExecuteAsync(context);
            return;
        }

        using CancellationTokenSource ended =
            CancellationTokenSource.CreateLinkedTokenSource(context.RequestAborted, _stop.Token);
        using WebSocket socket = await context.WebSockets.AcceptWebSocketAsync();
        await _service.ServeAsync(socket, Callers.GroupOf(context.Connection.RemoteIpAddress), ended.Token);
    }
}
