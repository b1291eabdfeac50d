using System.Net;
using Blockchain.Core.Bytes;
using Blockchain.Hosting.Http;
using Blockchain.Infrastructure;
using Blockchain.Infrastructure.Http;
using Blockchain.Infrastructure.Keys;
using Blockchain.Pages;
using Blockchain.WebUi.Access;
using Blockchain.WebUi.Chains;
using Blockchain.WebUi.Export;
using Blockchain.WebUi.Feed;
using Blockchain.WebUi.Lectures;
using Blockchain.WebUi.Nodes;
using Blockchain.WebUi.Processes;
using Blockchain.WebUi.Worlds;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Routing;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Options;

namespace Blockchain.WebUi;

/// <summary>What the pages show.</summary>
public sealed record UiOptions : ICheckedOptions
{
    /// <summary>Where to listen; port 0 takes a free one.</summary>
    public IPEndPoint Listen { get; init; } = new(IPAddress.Loopback, 8080);

    /// <summary>The bank that is followed, with its members.</summary>
    public Uri Bank { get; init; } = new("http://127.0.0.1:8000");

    /// <summary>An account's key, which a TLS bank and its members accept without an invitation.</summary>
    public KeyPair? Key { get; init; }

    /// <inheritdoc cref="ReadAccess.IsOwnBank"/>
    public bool IsOwnBank { get; init; }

    public ReadAccess Access => new(Bank, Key) { IsOwnBank = IsOwnBank };

    /// <summary>Finds new credentials when the bank refuses the current ones; null to keep trying those.</summary>
    public Func<CancellationToken, Task<ReadAccess>>? RenewAccess { get; init; }

    /// <summary>A file of steps to show on the first page instead of a running ledger; null for none.</summary>
    public string? File { get; init; }

    /// <summary>A file that the steps are written into; null for none.</summary>
    public string? Record { get; init; }

    /// <summary>A node of the open network, which the page Proof of work follows with its peers.</summary>
    public Uri Node { get; init; } = new("http://127.0.0.1:8100");

    /// <summary>Processes that the pages may steer; null for none.</summary>
    public IOwnProcesses? Own { get; init; }

    /// <summary>Where to serve a read-only view that other machines may reach; null for none.</summary>
    public IPEndPoint? Classroom { get; init; }

    /// <summary>If set, both servers show the invitation that this finds.</summary>
    public Func<JoinCode?>? FindJoinCode { get; init; }

    /// <summary>If set, the bank's tabs form a class.</summary>
    public LectureOptions? Lecture { get; init; }

    /// <inheritdoc/>
    public IEnumerable<string> Faults() => IPAddress.IsLoopback(Listen.Address)
        ? []
        : [$"{Listen} is not a loopback address. To share a read-only view, use --allow-remote and --classroom."];
}

/// <summary>Serves the pages that show a ledger at work. It is a process of its own, so that it outlives a killed
/// bank.</summary>
public sealed class UiHost : IAsyncDisposable
{
    private const string Document = "index.html";

    // A scenario of up to 500 lines is part of its page's address.
    private const int MaxAddressBytes = 256 << 10;

    private static readonly string[] Pages = ["/", "/accounts", "/chain", "/worlds", "/work"];
    private static readonly TimeSpan StopPatience = TimeSpan.FromSeconds(1);

    private readonly WebApplication _app;
    private readonly StepRecorder? _recorder;
    private WebApplication? _classroom;

    private UiHost(WebApplication app, StepRecorder? recorder)
    {
        _app = app;
        _recorder = recorder;
    }

    /// <summary>The address of the first page, with the key that lets it act.</summary>
    public Uri Address { get; private set; } = new("http://127.0.0.1");

    /// <summary>The read-only URL with its viewing key; null without <see cref="UiOptions.Classroom"/>.</summary>
    public Uri? ClassroomAddress { get; private set; }

    /// <summary>Whether there is such a page, with or without what it is to show: "worlds?lesson=tie".</summary>
    public static bool HasPage(string page) => Pages.Contains($"/{page.Split('?')[0]}");

    /// <summary>The address of any page, with the key.</summary>
    /// <param name="page">What stands behind the first slash: "worlds?lesson=tie".</param>
    public Uri AddressOf(string page) => new(Address, page + Address.Fragment);

    /// <summary>Starts to serve.</summary>
    /// <param name="configureLogging">Sets up the logs; null for none.</param>
    /// <exception cref="OptionsValidationException">Other machines could reach the address.</exception>
    /// <exception cref="ListenFaultException">The address cannot be listened on.</exception>
    /// <exception cref="FormatFaultException">The file is no recording.</exception>
    /// <exception cref="IOException">A file cannot be read or written.</exception>
    public static async Task<UiHost> StartAsync(
        UiOptions options, Action<ILoggingBuilder>? configureLogging, CancellationToken cancel)
    {
        OptionsValidator.Check(options);
        WebApplicationBuilder builder = CreateBuilder(options.Listen);
        configureLogging?.Invoke(builder.Logging);
        AddServices(builder.Services, options);
        WebApplication app = builder.Build();
        Map(app, options);
        StepRecorder? recorder = options.Record is { } file
            ? new StepRecorder(app.Services.GetRequiredService<StepLog>(), file)
            : null;
        UiHost host = new(app, recorder);
        RequestGuard guard = app.Services.GetRequiredService<RequestGuard>();
        host.MapJoinCode(app, options)?.AddEndpointFilter(guard.DemandKeyAsync);
        try
        {
            Uri address = await WebListening.StartAsync(app, options.Listen.ToString(), cancel);
            host.Address = guard.Key.AddTo(address);
        }
        catch (ListenFaultException)
        {
            // Its services have started, and would run beside those of a host on another port.
            await host.DisposeAsync();
            throw;
        }

        if (options.Classroom is { } classroom)
        {
            await host.StartClassroomAsync(options, classroom, cancel);
        }

        return host;
    }

    /// <summary>Waits until the UI receives the steps of these processes. It cannot show earlier ones.</summary>
    /// <param name="processes">Client numbers, and 0 for the bank.</param>
    public Task WaitUntilSubscribedAsync(IEnumerable<int> processes, CancellationToken cancel) =>
        Task.WhenAll(processes.Select(_app.Services.GetRequiredService<StepCollector>().SubscribedAsync))
            .WaitAsync(cancel);

    /// <summary>Serves until told to stop.</summary>
    /// <exception cref="IOException">The steps can no longer be written into their file.</exception>
    public async Task WaitAsync(CancellationToken stop)
    {
        Task stopped = Task.Delay(Timeout.Infinite, stop);
        Task first = await Task.WhenAny(_recorder?.Completion ?? stopped, stopped);
        await first.ConfigureAwait(
            first == stopped ? ConfigureAwaitOptions.SuppressThrowing : ConfigureAwaitOptions.None);
    }

    /// <inheritdoc/>
    public async ValueTask DisposeAsync()
    {
        if (_classroom is not null)
        {
            await _classroom.DisposeAsync();
        }

        await _app.DisposeAsync();
        if (_recorder is not null)
        {
            await _recorder.DisposeAsync();
        }
    }

    // A separate server that has no process endpoints, so no key or header can make it act.
    private async Task StartClassroomAsync(UiOptions options, IPEndPoint listen, CancellationToken cancel)
    {
        _classroom = CreateBuilder(listen).Build();
        ViewingKey key = new();
        UseGuards(_classroom);
        key.Use(_classroom);
        MapReadOnly(_classroom, _app.Services, About(options) with { HasOwn = false, Program = "blockchain" });
        MapJoinCode(_classroom, options);
        _app.Services.GetService<LectureEndpoints>()?.MapReadOnly(_classroom, showsCode: static _ => true);
        try
        {
            Uri address = await WebListening.StartAsync(_classroom, listen.ToString(), cancel);
            ClassroomAddress = new Uri(WebListening.Advertise(address, host: null), $"{key.Prefix}/");
        }
        catch (ListenFaultException fault) when (fault.InnerException is { } cause)
        {
            await DisposeAsync();
            throw WebListening.Explain(cause, isInUse: false, listen.ToString(), "--classroom");
        }
    }

    private static WebApplicationBuilder CreateBuilder(IPEndPoint listen)
    {
        WebApplicationBuilder builder = ServiceDefaults.CreateBuilder(listen, UiJson.Default, StopPatience);
        builder.WebHost.ConfigureKestrel(kestrel => kestrel.Limits.MaxRequestLineSize = MaxAddressBytes);
        builder.Logging.ClearProviders();
        return builder;
    }

    private static void AddServices(IServiceCollection services, UiOptions options)
    {
        services.AddSingleton(TimeProvider.System);
        services.AddSingleton<RequestGuard>();
        services.AddSingleton<StepLog>().AddSingleton<FeedEndpoints>();
        services.AddSingleton(provider => new StepCollector(
            options.Access, options.RenewAccess, provider.GetRequiredService<StepLog>(),
            provider.GetRequiredService<TimeProvider>()));
        services.AddSingleton(provider => new HeldChainReader(
            () => provider.GetRequiredService<StepCollector>().Bank,
            () => provider.GetRequiredService<StepCollector>().Members));
        services.AddSingleton<ChainEndpoints>();
        services.AddSingleton<BlockArchive>().AddSingleton<NodeEndpoints>();
        services.AddSingleton(provider => new NodeCollector(
            options.Node, provider.GetRequiredService<BlockArchive>(), provider.GetRequiredService<TimeProvider>()));
        services.AddHostedService(provider => provider.GetRequiredService<NodeCollector>());
        if (options.File is null)
        {
            services.AddHostedService(provider => provider.GetRequiredService<StepCollector>());
        }

        if (options.Own is not null)
        {
            services.AddSingleton(options.Own).AddSingleton<ProcessEndpoints>();
        }

        if (options.Lecture is not null)
        {
            services.AddSingleton(options.Lecture).AddSingleton<LectureService>().AddSingleton<LectureEndpoints>();
            services.AddHostedService(provider => provider.GetRequiredService<LectureService>());
        }
    }

    private static void Map(WebApplication app, UiOptions options)
    {
        RequestGuard guard = app.Services.GetRequiredService<RequestGuard>();
        UseGuards(app);
        if (options.File is not null)
        {
            Recording.Read(options.File, app.Services.GetRequiredService<StepLog>());
        }

        MapReadOnly(app, app.Services, About(options));
        app.Services.GetService<ProcessEndpoints>()?.Map(app, guard);
        app.Services.GetService<LectureEndpoints>()?.MapReadOnly(app, guard.HasKey);
        app.Services.GetService<LectureEndpoints>()?.MapControls(app, guard);
    }

    private RouteHandlerBuilder? MapJoinCode(WebApplication app, UiOptions options)
    {
        if (options.FindJoinCode is not { } find)
        {
            return null;
        }

        return app.MapGet("/api/join", IResult (HttpResponse response) =>
        {
            response.Headers.CacheControl = "no-store";
            return find() is { } code
                ? TypedResults.Ok(code with { Classroom = ClassroomAddress })
                : Problems.Unavailable("the bank is not serving browsers.");
        });
    }

    private static void UseGuards(WebApplication app)
    {
        ErrorPages.Use(app, app.Services.GetRequiredService<ILogger<UiHost>>(), UiProblems.Of, static _ => null);
        RequestGuard.Use(app);
    }

    private static void MapReadOnly(WebApplication app, IServiceProvider services, AboutDto about)
    {
        MapPages(app);
        RequestGuard? guard = app.Services.GetService<RequestGuard>();
        StepCollector collector = services.GetRequiredService<StepCollector>();
        RouteGroupBuilder ledger = app.MapGroup(string.Empty).AddEndpointFilter((context, next) =>
            guard is not null && collector.IsPrivate ? guard.DemandKeyAsync(context, next) : next(context));
        services.GetRequiredService<FeedEndpoints>().Map(ledger);
        services.GetRequiredService<ChainEndpoints>().Map(ledger);
        services.GetRequiredService<NodeEndpoints>().Map(app);
        WorldEndpoints.Map(app);
        app.MapGet("/api/about", (HttpContext context) =>
            TypedResults.Ok(guard?.HasKey(context) == true ? about with { Command = StartCommand() } : about));
        app.MapGet("/api/player", () => TypedResults.Text(StandalonePage.Template));
    }

    // A projector may show it, so secrets are masked. The demo also serves these pages.
    private static string StartCommand() => string.Join(
        ' ', (Environment.GetCommandLineArgs() is [_, "ui", .. var options] ? options : [])
            .Select(Secrets.HideInValue)
            .Select(word => ShellText.Quote(word, OperatingSystem.IsWindows())).Prepend($"{Invocation.Command()} ui"));

    private static AboutDto About(UiOptions options) => new(
        Path.GetFileName(options.File), options.Bank.GetLeftPart(UriPartial.Authority),
        options.Node.GetLeftPart(UriPartial.Authority), options.Own is not null,
        Invocation.Command(), options.FindJoinCode is not null, options.Lecture is not null);

    private static void MapPages(WebApplication app)
    {
        foreach (string page in Pages)
        {
            app.MapGet(page, () => WebFiles.Document(Document));
        }

        WebFiles.Use(app);
    }
}
