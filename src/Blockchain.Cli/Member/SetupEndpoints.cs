using Blockchain.Cli.Operations;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Routing;

namespace Blockchain.Cli.Member;

/// <summary>The page's routes that choose and set up an account.</summary>
internal static class SetupEndpoints
{
    public static void MapSetup(this IEndpointRouteBuilder routes)
    {
        routes.MapGet("/page/state", (MemberClient client, bool? hidden, CancellationToken cancel) =>
            client.ReadAsync(isWatched: hidden != true, cancel));
        routes.MapPost("/page/invitation", (SetupRequest body, AccountSetup setup) =>
            setup.InspectAsync(body.Invitation));
        routes.MapPost("/page/claim", (SetupRequest body, AccountSetup setup) =>
            setup.ClaimAsync(body.Invitation, accept: true));
        routes.MapPost("/page/join", (SetupRequest body, AccountSetup setup) => setup.JoinAsync(body));
        routes.MapPost("/page/recover", (SetupRequest body, AccountSetup setup) => setup.RecoverAsync(body));
        routes.MapPost("/page/recovery", (MemberClient client) => client.CheckRecoveryAsync());
        routes.MapPost("/page/restore", async (HttpRequest request, AccountSetup setup) =>
            await setup.RestoreAsync(await Upload.ReadAsync(request, ClientBackupZip.MaxBytes)));
        routes.MapPost("/page/open", (SetupRequest body, AccountSetup setup) => setup.OpenAsync(body.Name));
        routes.MapPost("/page/rejoin", (RejoinRequest body, AccountSetup setup) => setup.RejoinAsync(body));
        routes.MapPost("/page/close", (MemberClient client) =>
            client.SwitchAsync(() => Task.FromResult<(string, Uri?)?>(null)));
    }
}
