using System.Net;
using Blockchain.Client.AccountPage;
using Blockchain.Client.Hosting.Web;
using Blockchain.Hosting.Http;
using Blockchain.Infrastructure.Http;
using Blockchain.Pages;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Routing;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;

namespace Blockchain.Client.Hosting.AccountPage;

/// <summary>Serves the account page and, behind it, the client API. It is not the client's own listener, because it
/// must be plain HTTP on loopback, and must run before there is an account and after an ALARM.</summary>
public sealed class MemberServer(WebApplication app, Uri address) : IAsyncDisposable
{
    private static readonly TimeSpan StopTimeout = TimeSpan.FromSeconds(1);

    /// <summary>The page's URL, with the access key.</summary>
    public Uri Address => address;

    /// <param name="quit">Called when the member quits on the page.</param>
    /// <exception cref="ListenFaultException">The port is in use.</exception>
    public static async Task<MemberServer> StartAsync(
        MemberClient client, int port, Action quit, CancellationToken cancel)
    {
        IPEndPoint listen = new(IPAddress.Loopback, port);
        PageKey key = new(TimeProvider.System);
        WebApplicationBuilder builder = ServiceDefaults.CreateBuilder(listen, WireJson.Default, StopTimeout);
        builder.Logging.ClearProviders();
        builder.Services.AddOwnerApi(key.Value);
        builder.Services.ConfigureHttpJsonOptions(
            static json => json.SerializerOptions.TypeInfoResolverChain.Add(PageApi.Json));
        builder.Services.AddSingleton(client);
        builder.Services.AddScoped<RequestAccount>();
        builder.Services.AddTransient(static scope => scope.GetRequiredService<RequestAccount>().Host.Application);
        WebApplication app = builder.Build();
        ErrorPages.Use(app, app.Logger, Explain, static _ => null);
        RequestGuard.Use(app);
        WebFiles.Use(app);
        RequestGuard.UseKey(app, key, http => key.Matches(PartyGuard.RightOf(http)), Deny);
        PageApi api = new(client);
        app.Use(async (http, next) =>
        {
            HttpRequest request = http.Request;
            ApiResponse? response = await api.HandleAsync(request.Method, request.Path, request.ToApi());
            await (response?.ToResult().ExecuteAsync(http) ?? next(http));
        });
        app.MapGet("/", () => WebFiles.Document("member/index.html"));
        app.MapPost("/page/quit", () => quit());
        RequestAccount.MapGroup(app).MapGet(
            "/page/title",
            static (RequestAccount account, CancellationToken cancellationToken) =>
                PageTitle.FetchAsync(account.Host, cancellationToken));

        // The rest of the client API, which the page does not use.
        RequestAccount.MapGroup(app).MapOwnerApi();
        try
        {
            return new MemberServer(app, key.AddTo(await WebListening.StartAsync(app, listen.ToString(), cancel)));
        }
        catch (ListenFaultException fault) when (fault.InnerException is { } cause)
        {
            await app.DisposeAsync();
            throw WebListening.Explain(cause, isInUse: false, listen.ToString(), "--web-port");
        }
    }

    public async ValueTask DisposeAsync()
    {
        await app.StopAsync();
        await app.DisposeAsync();
    }

    private static IResult Deny(HttpContext http) => Problems.Of(
        StatusCodes.Status401Unauthorized, ProblemTypes.Prefix + "no-token", "The access key is missing",
        "open the URL that 'blockchain client --web' prints.");

    private static IResult? Explain(Exception? fault) =>
        fault is null or BadHttpRequestException ? null : PageApi.Explain(fault).ToResult();
}
