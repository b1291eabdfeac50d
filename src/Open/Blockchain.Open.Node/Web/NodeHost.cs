using System.Diagnostics.Metrics;
using System.Net;
using Blockchain.Hosting.Http;
using Blockchain.Infrastructure;
using Blockchain.Infrastructure.Files;
using Blockchain.Infrastructure.Http;
using Blockchain.Open.Core.Chain;
using Blockchain.Open.Node.Addresses;
using Blockchain.Open.Node.Keys;
using Blockchain.Open.Node.Peers;
using Blockchain.Open.Node.Service;
using Blockchain.Open.Node.Store;
using Microsoft.AspNetCore.Builder;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Options;

namespace Blockchain.Open.Node.Web;

/// <summary>A node that can be reached: store, loop, miner, web server, transaction port, connections with other nodes
/// and trackers, started and stopped in the right order.</summary>
public sealed class NodeHost : LoopHost
{
    private readonly NodeOptions _options;
    private readonly NodeStore _store;
    private readonly WebApplication _app;
    private readonly PeerNetwork _peers;
    private readonly NodeLoop _loop;

    private NodeHost(NodeOptions options, NodeStore store, WebApplication app)
        : base(app, app.Services.GetRequiredService<NodeLoop>())
    {
        _options = options;
        _store = store;
        _app = app;
        _peers = app.Services.GetRequiredService<PeerNetwork>();
        _loop = app.Services.GetRequiredService<NodeLoop>();
        Service = app.Services.GetRequiredService<NodeService>();
        NodeMetrics.Publish(app.Services.GetRequiredService<IMeterFactory>().Create(NodeWeb.Meter), Service);
        new BlockEndpoints(Service).Map(app);
        new LedgerEndpoints(Service).Map(app);
        new RecordEndpoints(Service).Map(app);
        new OperationEndpoints(Service, _peers).Map(app);
    }

    /// <summary>The loop.</summary>
    public NodeService Service { get; }

    /// <summary>The port for foreign clients; null when there is none.</summary>
    public int? TcpPort => Service.TcpPort;

    /// <summary>Whether <see cref="CutOff"/> is in effect.</summary>
    public bool IsCutOff => _peers.IsCutOff;

    /// <summary>Opens the store and prepares everything; nothing listens yet.</summary>
    /// <param name="configureLogging">Says where logs go; null for nowhere.</param>
    /// <param name="time">Clocks; null for the system's.</param>
    /// <exception cref="OptionsValidationException">The options are wrong.</exception>
    /// <exception cref="StoreFaultException">The data folder cannot be used.</exception>
    /// <exception cref="IntegrityException">The stored blocks cannot be read.</exception>
    public static NodeHost Build(
        NodeOptions options, Action<ILoggingBuilder>? configureLogging = null, TimeProvider? time = null)
    {
        IOptions<NodeOptions> valid = OptionsValidator.Check(options);
        _ = Ed25519.Platform;
        NodeStore store = NodeStore.Open(options.Folder, Genesis.Of(options.Parameters));
        try
        {
            return new NodeHost(options, store, NodeWeb.Build(
                WebListening.Parse(options.Listen),
                [options.Advertise, .. options.AllowedHosts],
                configureLogging,
                services => AddServices(services, valid, store, time ?? TimeProvider.System)));
        }
        catch
        {
            store.Dispose();
            throw;
        }
    }

    /// <summary>Listens, replays the stored chain, and joins the network. What is asked meanwhile waits.</summary>
    /// <exception cref="ListenFaultException">An address cannot be listened on.</exception>
    /// <exception cref="IntegrityException">The stored blocks contradict themselves.</exception>
    public async Task StartAsync(CancellationToken cancel)
    {
        Address = await WebListening.StartAsync(_app, _options.Listen, cancel);
        _loop.Begin(ReachedAt());
        await UntilAsync(_loop.Begun, cancel);
    }

    /// <summary>Why the node cannot be relied on, as <c>/health/ready</c> says it; null when nothing is wrong, or when
    /// it only fetches blocks.</summary>
    /// <exception cref="NodeBusyException">The node stops or is overloaded.</exception>
    public Task<string?> FindFaultAsync(CancellationToken cancel) =>
        Service.ReadAsync(node => NodeHealth.LastingFaultOf(Service, node), cancel);

    /// <summary>Leaves all other nodes and talks with none until <see cref="Rejoin"/>, to show what a broken network
    /// does. Everything else goes on.</summary>
    public void CutOff() => _peers.CutOff();

    /// <summary>Ends what <see cref="CutOff"/> began.</summary>
    public void Rejoin() => _peers.Rejoin();

    /// <inheritdoc/>
    public override async ValueTask DisposeAsync()
    {
        await base.DisposeAsync();
        _store.Dispose();
    }

    private static void AddServices(
        IServiceCollection services, IOptions<NodeOptions> valid, NodeStore store, TimeProvider time)
    {
        NodeOptions options = valid.Value;
        NodeStart start = new()
        {
            Parameters = options.Parameters,
            Store = store,
            Signatures = Ed25519.Platform,
            Reward = options.Mines ? options.Reward : null,
            Threads = options.Mines ? options.Threads : 0,
            Slow = options.Slow,
            Book = new AddressBook(NodeLimits.KnownAddresses, time),
        };
        services.AddSingleton(valid);
        services.AddSingleton(time);
        services.AddSingleton(start.Book);
        services.AddSingleton(provider => new NodeService(
            start, time, provider.GetRequiredService<ILogger<NodeService>>()));
        services.AddSingleton<PeerNetwork>();
        services.AddSingleton<NodeLoop>();
        services.AddHostedService(static provider => provider.GetRequiredService<NodeLoop>());
        services.AddHealthChecks().AddCheck<NodeHealth>("node");
    }

    // Empty when nobody else can reach it by what is known.
    public string ReachedAt()
    {
        bool isAnywhere = IPAddress.TryParse(Address.Host.Trim('[', ']'), out IPAddress? address)
            && (address.Equals(IPAddress.Any) || address.Equals(IPAddress.IPv6Any));
        if (isAnywhere && _options.Advertise is null)
        {
            return string.Empty;
        }

        UriBuilder reached = new(Address);
        reached.Host = _options.Advertise ?? reached.Host;
        return reached.Uri.GetLeftPart(UriPartial.Authority);
    }
}
