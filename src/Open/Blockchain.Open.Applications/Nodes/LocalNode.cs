using System.Threading.Channels;
using Blockchain.Hosting.Http;
using Blockchain.Infrastructure;
using Blockchain.Infrastructure.Http;
using Blockchain.Infrastructure.Loop;
using Blockchain.Open.Core.Proof;
using Blockchain.Open.Node;
using Blockchain.Open.Node.Http;
using Blockchain.Open.Node.Service;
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
    private const int SurveysSkippedWhenSettled = 14;
    private static readonly TimeSpan SurveyPeriod = TimeSpan.FromSeconds(2);
    private readonly NodeChoices _choices;
    private readonly Action<ILoggingBuilder> _configureLogging;
    private readonly Action<string> _tell;
    private readonly TrackerHost? _tracker;
    private readonly HashSet<NetworkParameters> _reported = [];
    private IDisposable? _announcement;
    private Broadcast<NodeEventDto>.Listener? _events;
    private NodeOptions _options;

    private LocalNode(
        NodeOptions options, NodeChoices choices, Action<ILoggingBuilder> configureLogging, Action<string> tell,
        TrackerHost? tracker)
    {
        _options = options;
        _choices = choices;
        _configureLogging = configureLogging;
        _tell = tell;
        _tracker = tracker;
    }

    /// <summary>The node. <see cref="RunAsync"/> can replace it with another at the same address.</summary>
    public NodeHost Host { get; private set; } = null!;

    /// <summary>The first host's events from before it had peers; null unless they were asked for.</summary>
    public ChannelReader<NodeEventDto>? HeldEvents => _events?.Reader;

    private bool HoldsEvents { get; init; }

    /// <summary>Starts the node, and a tracker if this machine needs one.</summary>
    /// <param name="tell">Is told why the node stays alone.</param>
    /// <param name="holdsEvents">Whether the caller reads <see cref="HeldEvents"/>.</param>
    /// <exception cref="OptionsValidationException">The options are wrong.</exception>
    /// <exception cref="ListenFaultException">The address cannot be listened on.</exception>
    /// <exception cref="Infrastructure.Files.StoreFaultException">The data folder cannot be used.</exception>
    public static async Task<LocalNode> StartAsync(
        NodeOptions options,
        NodeChoices choices,
        Action<ILoggingBuilder> configureLogging,
        Action<string> tell,
        CancellationToken cancellation,
        bool holdsEvents = false)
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
            LocalNode node = new(options, choices, configureLogging, tell, tracker) { HoldsEvents = holdsEvents };
            await node.OpenAsync(await NetworkSurvey.FindAsync(options, cancellation), cancellation);
            return node;
        }
        catch when (tracker is not null)
        {
            await tracker.DisposeAsync();
            throw;
        }
    }

    /// <summary>Runs until told to stop. A node with guessed parameters and no blocks restarts as soon as it finds
    /// the chosen ones; any other node reports why it cannot join.</summary>
    public async Task RunAsync(CancellationToken stop)
    {
        while (true)
        {
            using CancellationTokenSource ended = CancellationTokenSource.CreateLinkedTokenSource(stop);
            Task running = Host.WaitAsync(ended.Token);
            Task<SurveyedNode> waiting = WaitForChosenAsync(ended.Token);
            await Task.WhenAny(running, waiting);
            await ended.CancelAsync();
            await running;
            try
            {
                SurveyedNode chosen = await waiting;
                await Host.DisposeAsync();
                await OpenAsync(chosen, stop);
            }
            catch (OperationCanceledException)
            {
                return;
            }
        }
    }

    /// <inheritdoc/>
    public async ValueTask DisposeAsync()
    {
        _announcement?.Dispose();
        _events?.Dispose();
        await Host.DisposeAsync();
        if (_tracker is not null)
        {
            await _tracker.DisposeAsync();
        }
    }

    private async Task OpenAsync(SurveyedNode? others, CancellationToken cancellation)
    {
        _options = _options with { Parameters = NetworkNumbers.Choose(_options, !_choices.Numbers, others, _tell) };
        Host = await StartHostAsync(_options, _choices.Port, cancellation);
        ReportMismatch(others);
        NetworkNumbers.Remember(_options);
        _announcement = RunningNodes.Tell(_options.Folder, Host.Address);

        // A restart keeps the ports that were picked.
        _options = _options with { Listen = $"{Host.Address.Host}:{Host.Address.Port}", TcpPort = Host.TcpPort };
    }

    private async Task<SurveyedNode> WaitForChosenAsync(CancellationToken stop)
    {
        NetworkParameters own = _options.Parameters;
        for (int skipped = SurveysSkippedWhenSettled; ; skipped++)
        {
            await Task.Delay(SurveyPeriod, stop);
            NodeSize size = Host.Service.Size;
            bool yields = _choices.Numbers && NetworkSurvey.IsGuess(own) && size.Height == 0;
            if (Host.IsCutOff || (!yields && size.Peers > 0 && skipped < SurveysSkippedWhenSettled))
            {
                continue;
            }

            skipped = -1;
            SurveyedNode? others = await NetworkSurvey.FindAsync(_options, stop);
            if (yields && others is not null && others.Offers(own.Name) && others.Parameters != own)
            {
                return others;
            }

            // A majority with the defaults hides a node whose parameters were chosen.
            bool isHidden = !yields && NetworkSurvey.IsGuess(own) && others?.Parameters == own;
            ReportMismatch(isHidden ? await NetworkSurvey.FindChosenAsync(_options, stop) : others);
        }
    }

    private void ReportMismatch(SurveyedNode? others)
    {
        Host.Service.HasMismatch |= others is { HasOnlyGuessed: false } && others.Parameters != _options.Parameters;
        if (others is not null && others.Parameters != _options.Parameters && _reported.Add(others.Parameters))
        {
            string address = Host.ReachedAt() is { Length: > 0 } known ? known : $"http://HOST:{Host.Address.Port}";
            _tell(NetworkNumbers.DescribeMismatch(others, _options, address));
        }
    }

    private async Task<NodeHost> StartHostAsync(NodeOptions options, bool choosesPort, CancellationToken cancellation)
    {
        if (choosesPort && PortProbe.IsBusy(WebListening.Parse(options.Listen)))
        {
            return await StartOnAnyPortAsync();
        }

        NodeHost host = NodeHost.Build(options, _configureLogging);
        if (HoldsEvents && Host is null)
        {
            _events = host.Service.Events.Follow();
        }

        try
        {
            await host.StartAsync(cancellation);
            return host;
        }
        catch (ListenFaultException) when (choosesPort)
        {
            await host.DisposeAsync();
            return await StartOnAnyPortAsync();
        }
        catch
        {
            await host.DisposeAsync();
            throw;
        }

        Task<NodeHost> StartOnAnyPortAsync() =>
            StartHostAsync(options with { Listen = "127.0.0.1:0" }, choosesPort: false, cancellation);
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
