using System.Collections.Concurrent;
using System.Diagnostics;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Http.Features;
using Microsoft.AspNetCore.OpenApi;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Microsoft.OpenApi;

namespace Blockchain.OpenApi;

/// <summary>Records what every bank, client, node and tracker in this process answers, through the diagnostic events of
/// ASP.NET Core. The checking happens later, so that it does not delay a response.</summary>
internal sealed class ResponseWatch : IObserver<DiagnosticListener>, IObserver<KeyValuePair<string, object?>>
{
    private const string Request = "Microsoft.AspNetCore.Hosting.HttpRequestIn";

    // A service that only this kind of server has. Not every test project references all of them.
    private static readonly (string Role, Type? Service)[] Roles =
    [
        ("bank", Type.GetType("Blockchain.Bank.Store.AdminCredential, Blockchain.Bank")),
        ("client", Type.GetType("Blockchain.Client.Hosting.Remote.CommandServer, Blockchain.Client.Hosting")),
        ("node", Type.GetType("Blockchain.Open.Node.Service.NodeService, Blockchain.Open.Node")),
    ];

    private readonly ConcurrentDictionary<string, Lazy<Task<OpenApiContract>>> _contracts = [];
    private readonly ConcurrentQueue<(string Role, SeenResponse Response)> _unchecked = [];

    private ResponseWatch() => DiagnosticListener.AllListeners.Subscribe(this);

    public static ResponseWatch Instance { get; } = new();

    /// <summary>The number of responses recorded for each role.</summary>
    public ConcurrentDictionary<string, int> Counts { get; } = [];

    /// <summary>Checks the responses since the last call, and describes those that do not fit.</summary>
    public string[] TakeFaults()
    {
        HashSet<(string Role, SeenResponse Response)> distinct = [];
        while (_unchecked.TryDequeue(out var seen))
        {
            distinct.Add(seen);
        }

        return [.. (
            from seen in distinct
            let fault = _contracts[seen.Role].Value.GetAwaiter().GetResult().Check(seen.Response)
            where fault is not null
            select $"{seen.Role}: {fault}").Distinct()];
    }

    public void OnNext(DiagnosticListener value)
    {
        if (value.Name == "Microsoft.AspNetCore")
        {
            value.Subscribe(this, static name => name.StartsWith(Request, StringComparison.Ordinal));
        }
    }

    public void OnNext(KeyValuePair<string, object?> value)
    {
        if (value is not { Key: $"{Request}.Start", Value: HttpContext http } || RoleOf(http) is not { } role)
        {
            return;
        }

        _ = _contracts.GetOrAdd(role, _ => new(() => LoadAsync(http.RequestServices))).Value;
        RecordedBody body = new(http.Response, http.Features.GetRequiredFeature<IHttpResponseBodyFeature>());
        http.Features.Set<IHttpResponseBodyFeature>(body);
        CancellationToken aborted = http.RequestAborted;
        http.Response.OnCompleted(() =>
        {
            // An aborted response is incomplete, but that is how every event stream ends. One whose caller has left
            // before the headers gets a status that is never sent, possibly before its token is canceled.
            if (http.Response.StatusCode != StatusCodes.Status499ClientClosedRequest
                && (!aborted.IsCancellationRequested || body.MediaType == "text/event-stream"))
            {
                SeenResponse seen = new(
                    http.Request.Method, http.Request.Path, http.Response.StatusCode, body.MediaType, body.ReadJson());
                _unchecked.Enqueue((role, seen));
                Counts.AddOrUpdate(role, 1, static (_, count) => count + 1);
            }

            return Task.CompletedTask;
        });
    }

    public void OnCompleted()
    {
    }

    public void OnError(Exception error)
    {
    }

    private static string? RoleOf(HttpContext http)
    {
        IServiceProviderIsService services = http.RequestServices.GetRequiredService<IServiceProviderIsService>();
        string? role = Array.Find(Roles, each => each.Service is { } type && services.IsService(type)).Role;

        // A tracker has no service of its own, and only this route.
        bool isTracker = http.Request.Path == "/nodes"
            && http.RequestServices.GetKeyedService<IOpenApiDocumentProvider>("v1") is not null;
        return role ?? (isTracker ? "tracker" : null);
    }

    // The first server of each role provides the document, and cannot stop before it has.
    private static Task<OpenApiContract> LoadAsync(IServiceProvider services)
    {
        IOpenApiDocumentProvider provider = services.GetRequiredKeyedService<IOpenApiDocumentProvider>("v1");
        Task<OpenApiDocument> document = Task.Run(() => provider.GetOpenApiDocumentAsync());
        services.GetRequiredService<IHostApplicationLifetime>().ApplicationStopping.Register(document.Wait);
        return Task.Run(async () =>
            new OpenApiContract(await (await document).SerializeAsJsonAsync(OpenApiSpecVersion.OpenApi3_1)));
    }
}
