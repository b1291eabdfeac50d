using Blockchain.Client.Api;
using Blockchain.Client.Application;
using Blockchain.Client.Files;
using Blockchain.Client.Hosting.Remote;
using Blockchain.Client.Hosting.Web;
using Blockchain.Client.Links;
using Blockchain.Client.Service;
using Blockchain.Core.Messages;
using Blockchain.Core.Protocol;
using Blockchain.Core.Protocol.Client;
using Blockchain.Hosting.Http;
using Blockchain.Infrastructure;
using Blockchain.Infrastructure.Files;
using Blockchain.Infrastructure.Http;
using Blockchain.Infrastructure.Loop;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Options;

namespace Blockchain.Client.Hosting;

/// <summary>A client as a process runs it: a web application with its data folder.</summary>
public sealed class ClientHost : IAsyncDisposable
{
    private static readonly TimeSpan NamePatience = TimeSpan.FromSeconds(2);

    // Streams and links end by themselves when the client stops; the disk may take its time.
    private static readonly TimeSpan StopPatience = TimeSpan.FromSeconds(10);

    private ClientHost(RunningClient running, Uri address)
    {
        (Running, Address) = (running, address);
        Commands = running.Services.GetRequiredService<CommandServer>();
        running.Disposing += () => _ = Commands.CloseAsync();
    }

    /// <summary>The client, for whoever uses it.</summary>
    public IClientSession Session => Service;

    /// <summary>Name of the client.</summary>
    public string Name => Running.Name;

    /// <summary>Where it listens.</summary>
    public Uri Address { get; }

    /// <summary>Completes when the client has stopped; fails with what stopped it, when that was a fault.</summary>
    public Task Completion => Running.Completion;

    public ClientService Service => Running.Session;

    public CommandServer Commands { get; }

    internal ClientApplication Application => Running.Application;

    public RunningClient Running { get; }

    /// <summary>Where the log of a client belongs.</summary>
    public static string LogPathOf(string folder) => Path.Combine(folder, "client.log");

    /// <summary>Starts a client. It runs whether or not the bank can be reached, and keeps trying.</summary>
    /// <param name="logging">Sets up the log, given the client's data folder; null for none.</param>
    /// <exception cref="OptionsValidationException">The options are wrong.</exception>
    /// <exception cref="ListenFaultException">The address is in use or not of this machine.</exception>
    /// <exception cref="StoreFaultException">The data folder is in use, or cannot be read or written.</exception>
    /// <exception cref="IntegrityException">What the data folder holds was changed by something else.</exception>
    public static async Task<ClientHost> StartAsync(
        ClientOptions options, Action<ILoggingBuilder, string>? logging, CancellationToken cancellationToken,
        TimeProvider? time = null)
    {
        OptionsValidator.Check(options);
        Func<int, string> nameOf = options.LetteredName ? GeneratedNames.Lettered : ClientFolder.NumberedName;
        int above = options is { Name: null, LetteredName: false }
            ? (await GeneratedNames.TakenAsync(options.Bank, cancellationToken).ConfigureAwait(false)).Length
            : 0;
        while (true)
        {
            string? bank = options.Bank?.ToString();
            ClientFolder folder = options.Name is { } name
                ? ClientFolder.Open(options.DataDirectory, name, bank, time)
                : ClientFolder.OpenNew(options.DataDirectory, bank, nameOf, above, out above, time);
            ClientHost host = await StartAsync(options, folder, logging, time ?? TimeProvider.System, cancellationToken)
                .ConfigureAwait(false);
            if (options.Name is not null || !await host.IsNameTakenAsync(cancellationToken).ConfigureAwait(false))
            {
                return host;
            }

            // The bank knows a client of this name from elsewhere, and this one has no history to lose.
            await host.DisposeAsync().ConfigureAwait(false);
        }
    }

    /// <summary>Leaves the view, so that nobody waits for this client, and stops.</summary>
    /// <param name="last">Done between the two; null for nothing.</param>
    public Task LeaveAsync(Func<Task>? last = null) => Running.LeaveAsync(last);

    /// <summary>Stops without leaving the view, as a crash would, but with everything written. A new client whose name
    /// was taken leaves no folder. May be called again.</summary>
    public ValueTask DisposeAsync() => Running.DisposeAsync();

    private static async Task<ClientHost> StartAsync(
        ClientOptions options, ClientFolder folder, Action<ILoggingBuilder, string>? logging, TimeProvider time,
        CancellationToken cancellationToken)
    {
        Uri? address = null;
        RunningClient running = await RunningClient.StartAsync(
            folder, () => Build(options, folder, logging, time), ListenAsync, cancellationToken).ConfigureAwait(false);
        return new ClientHost(running, address!);

        async Task<string> ListenAsync(WebApplication web)
        {
            address = await WebListening.StartAsync(web, cancellationToken).ConfigureAwait(false);
            web.Services.GetRequiredService<CommandServer>().Publish(address, options.Page);
            return WebListening.Advertise(address, options.Advertise).GetLeftPart(UriPartial.Authority);
        }
    }

    private static WebApplication Build(
        ClientOptions options, ClientFolder folder, Action<ILoggingBuilder, string>? logging, TimeProvider time)
    {
        WebApplicationBuilder builder = ServiceDefaults.CreateBuilder(WireJson.Default, StopPatience);
        builder.SkipKestrelQueues();
        builder.Services.AddOwnerApi(folder.Token);
        builder.Logging.ClearProviders();
        logging?.Invoke(builder.Logging, folder.Path);
        builder.Services.AddClient(options, folder, time);
        WebApplication web = builder.Build();
        web.ListenAt(options.Listen.ToString(), options.Tls);
        web.Use((context, next) => InlinePayments.ServeAsync(context, next, web.Services));
        ErrorPages.Use(
            web, web.Services.GetRequiredService<ILogger<ClientHost>>(), static _ => null,
            static request => HttpMethods.IsPost(request.Method) ? OwnerRoutes.Expected : null);
        web.UseOriginGuard([options.Advertise, .. options.AllowedHosts]);
        ClientService service = web.Services.GetRequiredService<ClientService>();
        web.UsePartyGuard(
            () => folder.Ledger.KeepsRealBooks,
            web.Services.GetRequiredService<ReaderCheck>().AdmitsAsync,
            key => service.ReadAsync(client => ReaderCheck.Admits(key, client.Ledger)));
        web.UseWebSockets(new WebSocketOptions { KeepAliveInterval = TimeSpan.FromSeconds(30) });
        web.UsePeerLinks(web.Services.GetRequiredService<PeerLinks>(), web.Services.GetRequiredService<Inbox>());
        web.UseHealthProbes();
        web.UseRouting();
        web.MapDefaults();
        web.MapClient();
        web.Services.GetRequiredService<CommandServer>().Map(web);
        return web;
    }

    /// <summary>Waits a little for the bank's answer to the first join.</summary>
    private async Task<bool> IsNameTakenAsync(CancellationToken cancellationToken)
    {
        using Broadcast<ClientEvent>.Listener events = Service.Events.Follow();
        using CancellationTokenSource patience = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken);
        patience.CancelAfter(NamePatience);
        try
        {
            if (await Service.ReadAsync(process => process.Phase is ClientPhase.Member or ClientPhase.Following)
                .ConfigureAwait(false))
            {
                return false;
            }

            await foreach (ClientEvent happened in events.Reader.ReadAllAsync(patience.Token).ConfigureAwait(false))
            {
                switch (happened)
                {
                    case ClientEvent.JoinRefused refused:
                        return refused.Reason == JoinRefusal.NameTaken;
                    case ClientEvent.Installed or ClientEvent.Following or ClientEvent.BankUnreachable:
                        return false;
                }
            }
        }
        catch (OperationCanceledException) when (!cancellationToken.IsCancellationRequested)
        {
            // No answer yet. Should the name turn out to be taken, the client says so and stops.
        }

        return false;
    }
}
