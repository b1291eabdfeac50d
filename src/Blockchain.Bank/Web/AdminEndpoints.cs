using Blockchain.Bank.Admin;
using Blockchain.Bank.Service;
using Blockchain.Bank.Store;
using Blockchain.Host.Http;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Routing;

namespace Blockchain.Bank.Web;

/// <summary>The operator's routes. Each requires the admin token, with or without TLS.</summary>
internal static class AdminEndpoints
{
    /// <summary>Adds the routes.</summary>
    public static void MapAdmin(this IEndpointRouteBuilder app, BankService service, AdminCredential credential)
    {
        RouteGroupBuilder routes = app.MapGroup(string.Empty).ProducesProblem(403).ProducesProblem(503);
        routes.AddEndpointFilter((call, next) => credential.Admits(PartyGuard.RightOf(call.HttpContext))
            ? RunAsync(call, next)
            : ValueTask.FromResult<object?>(Deny(service, call.HttpContext)));

        BankAdmin admin = new(service);
        routes.MapGet(AdminRoutes.Status, admin.GetStatusAsync)
            .WithSummary("Members, their versions, the lock holder and the awaited accounts.");
        routes.MapPost(AdminRoutes.Evict, admin.EvictAsync).WithSummary("Removes a member from the view.");
        routes.MapPost(AdminRoutes.Suspension, admin.SetSuspendedAsync).WithSummary("Suspends or resumes an account.");
        routes.MapPost(AdminRoutes.Admission, admin.SetAdmissionAsync).WithSummary("Allows or refuses new accounts.");
        routes.MapPost(AdminRoutes.Release, admin.ReleaseAsync).WithSummary("Ends the wait after a restore.");
        routes.MapGet(AdminRoutes.Snapshot, admin.GetSnapshotAsync).WithSummary("Where a backup taken now ends.");
    }

    private static async ValueTask<object?> RunAsync(EndpointFilterInvocationContext call, EndpointFilterDelegate next)
    {
        try
        {
            return await next(call);
        }
        catch (ApiException refused)
        {
            return Problems.Of(refused.Status, refused.Type, refused.Title, refused.Message);
        }
    }

    private static IResult Deny(BankService service, HttpContext context)
    {
        service.Log.AdminDenied(context.Connection.RemoteIpAddress?.ToString());
        return Problems.Of(
            StatusCodes.Status403Forbidden, ProblemTypes.Prefix + "forbidden", "This is not allowed",
            "this route needs the token from admin.json in the running bank's folder.");
    }
}
