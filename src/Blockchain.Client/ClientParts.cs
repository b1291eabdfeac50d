using System.Diagnostics.CodeAnalysis;
using System.Diagnostics.Metrics;
using Blockchain.Client.Application;
using Blockchain.Client.Files;
using Blockchain.Client.Links;
using Blockchain.Client.Service;
using Blockchain.Core.Protocol;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Options;

namespace Blockchain.Client;

/// <summary>The parts of a client. The host stops them in the reverse order, so each still has what it needs: the files
/// are written when the loop has ended.</summary>
public static class ClientParts
{
    public const string MeterName = "Blockchain.Client";

    /// <summary>Adds everything but a server.</summary>
    public static IServiceCollection AddClientParts(
        this IServiceCollection services, ClientOptions options, ClientFolder folder, TimeProvider time)
    {
        services.AddSingleton(Options.Create(options));
        services.AddSingleton(time);
        services.AddSingleton<Inbox>();
        services.AddSingleton(provider => provider.GetRequiredService<IMeterFactory>().Create(MeterName));
        services.AddSingleton<ClientMetrics>();
        services.AddFiles(options, folder);
        services.AddSingleton<Downloads>();
        services.AddPart<ClientService>();
        services.AddSingleton(provider => new ClientApplication(provider.GetRequiredService<ClientService>(), time)
        {
            Logger = provider.GetRequiredService<ILogger<ClientApplication>>(),
        });
        services.AddLinks(options, folder);
        return services;
    }

    private static void AddFiles(this IServiceCollection services, ClientOptions options, ClientFolder folder)
    {
        services.AddSingleton(folder);
        services.AddPart<ChainWriter>();
        services.AddPart<IntentWriter>();
        if (options.History is { } path)
        {
            services.AddSingleton(provider => OpenHistory(
                path, folder, provider.GetRequiredService<TimeProvider>()));
        }
    }

    private static void AddLinks(this IServiceCollection services, ClientOptions options, ClientFolder folder)
    {
        services.AddSingleton(folder.Keys);
        services.AddSingleton(new BankAddresses(new Uri(folder.Identity.Bank)));
        services.AddSingleton<BankCalls>();
        services.AddSingleton(Pacing.ForDials(options.Follow));
        services.AddSingleton<PeerLinks>();
        services.AddSingleton(options.Delays);
        services.AddSingleton<DelayLine>();
        services.AddPart<BankLink>();
    }

    private static HistoryWriter OpenHistory(string path, ClientFolder folder, TimeProvider time)
    {
        HistoryWriter history = new(path, folder.Identity.Name, time);
        history.Resolve(folder.Ledger, index => folder.Chain.Read(index, 1)[0], folder.Identity.Id);
        return history;
    }

    // One that others use, and that runs beside them.
    private static void AddPart<[DynamicallyAccessedMembers(DynamicallyAccessedMemberTypes.PublicConstructors)] T>(
        this IServiceCollection services)
        where T : BackgroundService
    {
        services.AddSingleton<T>();
        services.AddHostedService(static provider => provider.GetRequiredService<T>());
    }
}
