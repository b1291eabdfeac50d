using Blockchain.Client.Files;
using Blockchain.Client.Hosting.Remote;
using Blockchain.Client.Hosting.Web;
using Blockchain.Client.Service;
using Blockchain.Hosting.Http;
using Blockchain.Infrastructure.Loop;
using Microsoft.AspNetCore.OpenApi;
using Microsoft.Extensions.DependencyInjection;

namespace Blockchain.Client.Hosting;

/// <summary>The services of a client that is also a web server.</summary>
internal static class ClientServices
{
    /// <summary>Adds the whole client.</summary>
    public static IServiceCollection AddClient(
        this IServiceCollection services, ClientOptions options, ClientFolder folder, TimeProvider time)
    {
        services.AddClientParts(options, folder, time);
        services.AddLazyMetrics(ClientParts.MeterName);
        services.AddSingleton<StepFeed>();
        services.AddSingleton<IStepObserver>(provider => provider.GetRequiredService<StepFeed>());
        services.AddSingleton<CommandServer>();

        // Hosting has made this call too, but it compiles in only the XML comments that the calling project can see.
        services.AddOpenApi();
        services.Configure<OpenApiOptions>("v1", ClientOpenApi.Describe);
        services.AddHealthChecks().AddCheck<MemberCheck>("member");
        services.AddSingleton<ReaderCheck>();
        return services;
    }
}
