using System.Net;
using Blockchain.Bank.Store;
using Blockchain.Bookkeeping.Lists;
using Blockchain.Hosting.Commands;
using Blockchain.Hosting.Commands.Settings;
using Blockchain.Hosting.Http;
using Blockchain.Infrastructure;
using Blockchain.Infrastructure.Files;
using Blockchain.Infrastructure.Http;
using Blockchain.Pages;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Mvc;
using Microsoft.Extensions.DependencyInjection;

namespace Blockchain.Bank.Treasurer;

/// <param name="Url">Where a proxy offers the page; null to admit only the key of this run.</param>
public sealed record TreasurerOptions(DataFolders Data, IPEndPoint Listen, Uri? Url);

/// <summary>Serves the treasurer's page. Its routes are the whole of the treasurer's authority: none passes a command,
/// an option or a path on to the bank.</summary>
public sealed class TreasurerServer(WebApplication app, Uri address) : IAsyncDisposable
{
    private const string SignInRoute = "/page/sign-in";
    private const string ActorItem = "treasurer";

    private static readonly TimeSpan StopTimeout = TimeSpan.FromSeconds(5);

    // A list in base64, and room for the choices that go with it.
    private static readonly RequestSizeLimitAttribute ListSize = new((ListFile.MaxBytes / 3 * 4) + (1 << 20));

    /// <summary>The page's URL. Without a proxy, it has the key of this run.</summary>
    public Uri Address => address;

    internal WebApplication App => app;

    /// <exception cref="ListenFaultException">The port is in use.</exception>
    public static async Task<TreasurerServer> StartAsync(
        TreasurerOptions options, LeaverReader readLeaver, Logs logs, CancellationToken cancellationToken)
    {
        string folder = options.Data.Treasurer;
        DownloadMemory memory = DownloadMemory.Load(folder);
        WebApplicationBuilder builder = ServiceDefaults.CreateBuilder(options.Listen, PageJson.Default, StopTimeout);
        logs.Configure(builder.Logging, Path.Combine(folder, "treasurer.log"));
        builder.Services.ConfigureHttpJsonOptions(static json =>
        {
            json.SerializerOptions.RespectNullableAnnotations = true;
            json.SerializerOptions.RespectRequiredConstructorParameters = true;
        });
        builder.Services.AddHttpContextAccessor().AddWriteOutcomes();
        WebApplication app = builder.Build();
        IHttpContextAccessor current = app.Services.GetRequiredService<IHttpContextAccessor>();
        TreasurerLog log = new(app.Logger, TimeProvider.System, () => current.HttpContext?.Items[ActorItem] as string);
        TreasurerAccess access = new(folder, TimeProvider.System, log.Unreadable);
        PageKey? runKey = options.Url is null ? new PageKey(TimeProvider.System) : null;
        ErrorPages.Use(app, app.Logger, fault => Explain(fault, log), static _ => null);
        RequestGuard.Use(app, options.Url);

        // The other pages that share these scripts must not run in the origin that holds the key.
        app.UseWhen(
            static http => Path.GetExtension(http.Request.Path.Value) is ".js" or ".css" or ".svg", WebFiles.Use);
        RequestGuard.UseKey(app, runKey, http => IsAdmitted(http, runKey, access), http => Deny(http, log));
        app.MapGet("/", () => WebFiles.Document("treasurer/index.html"));
        app.MapPost(SignInRoute, (SignInRequest body, HttpContext http) => SignIn(body, http, access, log));
        AdminLink bank = new(
            new LedgerFolder(options.Data.Bank), () => IsAdmitted(current.HttpContext!, runKey, access), log,
            app.Lifetime.ApplicationStopping);
        MapBooks(app, bank, memory, readLeaver, log);
        try
        {
            Uri local = await WebListening.StartAsync(app, $"{options.Listen}", "--web", cancellationToken);
            access.Publish(options.Url);
            return new TreasurerServer(app, options.Url ?? runKey!.AddTo(local));
        }
        catch
        {
            await app.DisposeAsync();
            throw;
        }
    }

    public async ValueTask DisposeAsync()
    {
        await app.StopAsync();
        await app.DisposeAsync();
    }

    private static void MapBooks(
        WebApplication app, AdminLink bank, DownloadMemory memory, LeaverReader readLeaver, TreasurerLog log)
    {
        DownloadRoutes downloads = new(bank, memory, log);
        (MemberRoutes members, StatusRoutes status) = (new(bank, readLeaver, log), new(bank, log));
        app.MapGet("/page/state", status.ReadAsync);
        app.MapPost("/page/finalize", status.FinalizeAsync);
        app.MapPost("/page/deposit", new DepositRoute(bank, memory, log).DepositAsync);
        app.MapPost("/page/download", downloads.DownloadAsync).WithMetadata(ListSize);
        app.MapPost("/page/payers", downloads.ChangePayersAsync);
        app.MapGet("/page/progress", downloads.ReadProgress);
        app.MapPost("/page/import", members.ImportAsync).WithMetadata(ListSize);
        app.MapPost("/page/link", members.ReadLinkAsync);
        app.MapPost("/page/reinvite", members.ReinviteAsync);
        app.MapPost("/page/limit", members.SetLimitAsync);
        app.MapPost("/page/close", members.CloseAsync);
        app.MapPost("/page/revoke", members.RevokeAsync);
        app.MapPost("/page/statement", members.ReadStatementAsync);
    }

    /// <param name="runKey">Null behind a proxy.</param>
    private static bool IsAdmitted(HttpContext http, PageKey? runKey, TreasurerAccess access)
    {
        (string? given, bool isSignIn) = (PartyGuard.RightOf(http), http.Request.Path.Value == SignInRoute);
        if (runKey is not null)
        {
            return !isSignIn && runKey.Matches(given);
        }

        // A request is checked again before it books, and the log still needs the name if that fails.
        string? name = isSignIn ? access.FindInvited(given) : access.FindHolder(given);
        http.Items.TryAdd(ActorItem, name);
        return name is not null;
    }

    private static IResult SignIn(SignInRequest body, HttpContext http, TreasurerAccess access, TreasurerLog log)
    {
        if (!access.SignIn(PartyGuard.RightOf(http), body.Key))
        {
            return Deny(http, log);
        }

        log.Did("signed in");
        return TypedResults.NoContent();
    }

    // Behind a proxy all callers share one address, so the limit must not apply to the right key.
    private static IResult Deny(HttpContext http, TreasurerLog log)
    {
        if (!http.RequestServices.GetRequiredService<StrangerLimits>().AllowsRequest(http.Connection.RemoteIpAddress))
        {
            return PartyGuard.TooMany(http);
        }

        log.Denied();
        return ProblemOf(AdminLink.NotSignedIn());
    }

    private static IResult? Explain(Exception? fault, TreasurerLog log)
    {
        if (fault is StoreFaultException or IntegrityException or UnauthorizedAccessException)
        {
            log.Failed(fault.Message);
            fault = AdminLink.Refuse(
                "the server cannot read or write its files. Ask your operator.", WriteOutcome.Unknown);
        }

        return fault is ApiException known ? ProblemOf(known) : null;
    }

    private static IResult ProblemOf(ApiException error)
    {
        var problem = Problems.Of(error.Status, error.Type, error.Title, error.Message);
        problem.ProblemDetails.Extensions[WriteOutcomes.Field] = error.Outcome.Name();
        return problem;
    }
}
