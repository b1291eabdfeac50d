using Blockchain.Bank.Forks;
using Blockchain.Bank.Service;
using Blockchain.Bank.Store;
using Blockchain.Core.Bytes;
using Blockchain.Hosting.Http;
using Blockchain.Infrastructure.Http;
using Blockchain.Infrastructure.Keys;
using Microsoft.AspNetCore.Builder;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;

namespace Blockchain.Bank.Web;

/// <summary>The bank's plain-HTTP listener for browser tabs. It is a separate web application, so it has neither the
/// operator's routes nor their credential, and its callers cannot use up the main listener's connections.</summary>
internal sealed class WebListener : IHostedService, IAsyncDisposable
{
    private static readonly TimeSpan StopTimeout = TimeSpan.FromSeconds(5);

    private readonly TaskCompletionSource<ClientConfig> _config =
        new(TaskCreationOptions.RunContinuationsAsynchronously);

    private readonly WebListenerOptions _options;
    private readonly WebApplication _app;

    /// <param name="bank">The bank's services, which it keeps owning.</param>
    /// <param name="hosts">Host names to answer to, besides those of the machine.</param>
    /// <param name="title">The group's name; null for none.</param>
    public WebListener(IServiceProvider bank, WebListenerOptions options, string?[] hosts, string? title)
    {
        WebApplicationBuilder builder = ServiceDefaults.CreateBuilder(WireJson.Default, StopTimeout, options.ClassSize);
        builder.Services.AddWriteOutcomes();
        Share<ILoggerFactory>();
        Share<TimeProvider>();
        Share<KeyPair>();
        Share<ILedgerStore>();
        Share<BankService>();
        Share<Invitation>();
        Share<PersonalInvitations>();
        Share<UnknownKeyJoins>();
        Share<ForkReceiver>();
        Share<LinkEndpoint>();
        Share<Classroom>();

        // Every rule for callers over TLS applies here, although any encryption is a proxy's.
        builder.Services.AddSingleton(new TlsPolicy { IsRequired = true });
        builder.Services.AddSingleton(_ => new StrangerLimits(options.ClassSize));
        builder.Services.AddSingleton<ProofGuard>().AddCors();
        builder.Services.AddSingleton(_ => new ClassEndpoints(
            bank.GetRequiredService<Classroom>(), bank.GetRequiredService<Invitation>(), options.ClassSize));
        builder.Services.AddHealthChecks().AddCheck<BankHealth>("bank");
        builder.Services.ConfigureHttpJsonOptions(static json =>
        {
            json.SerializerOptions.TypeInfoResolverChain.Insert(1, WebJson.Default);
            json.SerializerOptions.TypeInfoResolverChain.Insert(2, ForkJson.Default);
            json.SerializerOptions.TypeInfoResolverChain.Insert(3, ClassJson.Default);
        });
        (_options, _app) = (options, builder.Build());
        _app.Urls.Add($"http://{WebListening.Parse(options.Listen)}");
        _app.Use(ConnectionRoom.TrackRequestAsync);
        _app.MapWeb(options, hosts, title, _config.Task);

        void Share<T>()
            where T : class => builder.Services.AddSingleton(bank.GetRequiredService<T>());
    }

    /// <summary>Where it listens; null before it has started.</summary>
    public Uri? Address { get; private set; }

    /// <summary>The site that links lead to.</summary>
    public Uri FindSite(string? advertised) =>
        _options.Origin ?? _options.Url ?? WebListening.Advertise(Address!, advertised);

    /// <summary>Begins to answer requests.</summary>
    /// <param name="bank">Where the installed program reaches the bank.</param>
    public void Open(Uri bank, PublicKey key) =>
        _config.SetResult(new ClientConfig(bank.GetLeftPart(UriPartial.Path), $"{Pin.Of(key)}", Api: null));

    public async Task StartAsync(CancellationToken cancel) =>
        Address = await WebListening.StartAsync(_app, _options.Listen, "--web", cancel);

    public Task StopAsync(CancellationToken cancel) => _app.StopAsync(cancel);

    public ValueTask DisposeAsync() => _app.DisposeAsync();
}
