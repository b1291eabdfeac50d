using Blockchain.Host;
using Blockchain.Host.Http;
using Blockchain.Open.Node;
using Blockchain.Open.Node.Http;
using Blockchain.Open.Node.Web;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Options;

namespace Blockchain.Open.Applications.Nodes;

/// <summary>What a person who starts a node leaves to the program.</summary>
/// <param name="Port">Whether another port is taken when the usual one is in use.</param>
/// <param name="Tracker">Whether the node joins the tracker of this machine, or becomes it when there is none.</param>
/// <param name="Numbers">Whether the numbers of the network are those that other nodes have.</param>
internal readonly record struct NodeChoices(bool Port, bool Tracker, bool Numbers);

/// <summary>A node in this process that finds on this machine what nobody told it.</summary>
internal sealed class LocalNode : IAsyncDisposable
{
    private static readonly Uri TrackerAddress = new($"http://{new TrackerOptions().Listen}");
    private const int TrackerAttempts = 3;
    private readonly IDisposable _announcement;
    private readonly TrackerHost? _tracker;

    private LocalNode(NodeHost host, TrackerHost? tracker, string folder)
    {
        Host = host;
        _tracker = tracker;
        _announcement = RunningNodes.Tell(folder, host.Address);
    }

    /// <summary>The node.</summary>
    public NodeHost Host { get; }

    /// <summary>Starts the node, and a tracker if this machine needs one.</summary>
    /// <param name="tell">Is told why the node stays alone.</param>
    /// <exception cref="OptionsValidationException">The options are wrong.</exception>
    /// <exception cref="ListenFaultException">The address cannot be listened on.</exception>
    /// <exception cref="Blockchain.Host.Files.StoreFaultException">The data folder cannot be used.</exception>
    public static async Task<LocalNode> StartAsync(
        NodeOptions options,
        NodeChoices choices,
        Action<ILoggingBuilder> configureLogging,
        Action<string> tell,
        CancellationToken cancellation)
    {
        OptionsValidator.Check(options);

        // Nodes of other machines cannot ask a tracker that only this one reaches.
        bool isTracked = choices.Tracker && WebListening.FaultOf(options.Listen, allowRemote: false) is null;
        (TrackerHost? tracker, bool hasTracker) = isTracked ? await FindTrackerAsync(cancellation) : default;
        if (isTracked && !hasTracker)
        {
            tell(Invocation.Here(
                $"port {TrackerAddress.Port} is used by something other than a tracker, so this node cannot discover "
                    + "peers. Run 'blockchain tracker --listen 127.0.0.1:7001' and start the nodes with --tracker "
                    + "http://127.0.0.1:7001."));
        }

        try
        {
            options = hasTracker ? options with { Trackers = [TrackerAddress] } : options;
            options = options with
            {
                Parameters = await NetworkNumbers.FindAsync(options, !choices.Numbers, tell, cancellation),
            };
            NodeHost host = await StartHostAsync(options, choices.Port, configureLogging, cancellation);
            NetworkNumbers.Remember(options);
            return new LocalNode(host, tracker, options.Folder);
        }
        catch when (tracker is not null)
        {
            await tracker.DisposeAsync();
            throw;
        }
    }

    /// <inheritdoc/>
    public async ValueTask DisposeAsync()
    {
        _announcement.Dispose();
        await Host.DisposeAsync();
        if (_tracker is not null)
        {
            await _tracker.DisposeAsync();
        }
    }

    private static async Task<NodeHost> StartHostAsync(
        NodeOptions options, bool choosesPort, Action<ILoggingBuilder> configureLogging, CancellationToken cancellation)
    {
        NodeHost host = NodeHost.Build(options, configureLogging);
        try
        {
            await host.StartAsync(cancellation);
            return host;
        }
        catch (ListenFaultException) when (choosesPort)
        {
            await host.DisposeAsync();
            return await StartHostAsync(
                options with { Listen = "127.0.0.1:0" }, choosesPort: false, configureLogging, cancellation);
        }
        catch
        {
            await host.DisposeAsync();
            throw;
        }
    }

    /// <summary>Becomes the tracker of this machine unless there is one.</summary>
    private static async Task<(TrackerHost? Own, bool Exists)> FindTrackerAsync(CancellationToken cancellation)
    {
        // The one that listened a moment ago may end before it answers: then this one takes its place.
        for (int attempt = 0; attempt < TrackerAttempts; attempt++)
        {
            if (await TryTrackAsync(cancellation) is { } own)
            {
                return (own, true);
            }

            if (await IsTrackerAsync(cancellation))
            {
                return (null, true);
            }
        }

        return (null, false);
    }

    /// <returns>Null when something listens there already.</returns>
    private static async Task<TrackerHost?> TryTrackAsync(CancellationToken cancellation)
    {
        TrackerHost tracker = TrackerHost.Build(new TrackerOptions());
        try
        {
            await tracker.StartAsync(cancellation);
            return tracker;
        }
        catch (ListenFaultException)
        {
            await tracker.DisposeAsync();
            return null;
        }
    }

    private static async Task<bool> IsTrackerAsync(CancellationToken cancellation)
    {
        using ITrackerApi tracker = NodeRest.Tracker(TrackerAddress);
        try
        {
            await tracker.GetNodesAsync("any", cancellation);
            return true;
        }
        catch (Exception fault) when (fault is HttpRequestException or ApiException)
        {
            return false;
        }
    }
}
