using Blockchain.Payments;
using Blockchain.Records;
using Microsoft.Extensions.DependencyInjection;
using Refit;

namespace Blockchain.IntegrationTests.Outcomes;

/// <summary>The registrations in the packages' READMEs, in a program that gives every HTTP client the standard
/// resilience handler.</summary>
internal static class Registrations
{
    public static ServiceProvider OfPayments(string address, string folder)
    {
        ServiceCollection services = new();
#pragma warning disable EXTEXP0001 // RemoveAllResilienceHandlers is experimental.
        services.AddRefitGeneratedClient<IPaymentApi>(PaymentApi.CreateSettings(address, folder))
            .ConfigureHttpClient(http =>
            {
                http.BaseAddress = new Uri(address);
                http.Timeout = TimeSpan.FromSeconds(100); // AddStandardResilienceHandler turns this timeout off.
            })
            .RemoveAllResilienceHandlers();
#pragma warning restore EXTEXP0001
        return Build(services);
    }

    public static ServiceProvider OfRecords(string address, RecordRule? rule = null)
    {
        ServiceCollection services = new();
#pragma warning disable EXTEXP0001 // RemoveAllResilienceHandlers is experimental.
        services.AddRefitGeneratedClient<IRecordApi>(RecordBook.CreateSettings(address))
            .ConfigureHttpClient(http =>
            {
                http.BaseAddress = new Uri(address);
                http.Timeout = TimeSpan.FromSeconds(100); // AddStandardResilienceHandler turns this timeout off.
            })
            .RemoveAllResilienceHandlers();
#pragma warning restore EXTEXP0001
        services.AddTransient(provider => new RecordBook(provider.GetRequiredService<IRecordApi>(), rule));
        return Build(services);
    }

    private static ServiceProvider Build(ServiceCollection services) =>
        services.ConfigureHttpClientDefaults(http => http.AddStandardResilienceHandler()).BuildServiceProvider();
}
