using Blockchain.Bank.Admin;
using Blockchain.Bank.Contracts;
using Blockchain.Bank.Service;
using Blockchain.Bank.Store;
using Blockchain.Bookkeeping.Lists;
using Blockchain.Hosting.Http;
using Blockchain.Infrastructure.Http;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Mvc;
using Microsoft.AspNetCore.Routing;
using Microsoft.Extensions.DependencyInjection;

namespace Blockchain.Bank.Web;

/// <summary>The operator's routes, which require the admin token with or without TLS, and a client's request for a
/// format upgrade, which requires its signature.</summary>
internal static class AdminEndpoints
{
    private const string KeyRequired = "an idempotency key is required, so that a retry cannot deposit twice. Add the "
        + "member 'key', with a value that names this deposit, such as a receipt number, and send the same value with "
        + "every attempt.";

    // Base64 adds a third, and JSON may escape some of its characters.
    private static readonly RequestSizeLimitAttribute ListSize = new(2L * ListFile.MaxBytes);

    /// <summary>Adds the routes.</summary>
    public static void MapAdmin(
        this IEndpointRouteBuilder app, BankService service, AdminCredential credential, BankAdmin admin)
    {
        RouteGroupBuilder routes = app.MapGroup(string.Empty).ProducesProblem(404).ProducesProblem(409);
        routes.AddEndpointFilter(RunAsync);

        // A filter would run only after the body has been parsed.
        ((IEndpointConventionBuilder)routes).Finally(endpoint =>
        {
            RequestDelegate next = endpoint.RequestDelegate!;
            endpoint.RequestDelegate = http =>
                credential.Admits(PartyGuard.RightOf(http)) ? next(http) : Deny(service, http).ExecuteAsync(http);
        });

        routes.MapGet(AdminRoutes.Status, admin.GetStatusAsync).WithName("getStatus")
            .WithSummary("Clients, their versions, the lock holder and the awaited accounts.");
        routes.MapPost(AdminRoutes.Evict, admin.EvictAsync).WithName("evictMember")
            .WithSummary("Removes a participant from the view.");
        routes.MapPost(AdminRoutes.Suspension, admin.SetSuspendedAsync).WithName("setSuspension")
            .WithSummary("Suspends or resumes an account.");
        routes.MapPost(AdminRoutes.Revoke, admin.RevokeAsync).WithName("revokeAccess")
            .WithSummary("Ends a closed account's access, and replaces the general invitation.");
        routes.MapPost(AdminRoutes.Reinvite, admin.ReinviteAsync).WithName("reinviteMember")
            .WithSummary("Replaces the personal invitation of an unclaimed account.");
        routes.MapPost(AdminRoutes.Admission, admin.SetAdmissionAsync).WithName("setAdmission")
            .WithSummary("Allows or refuses new accounts.");
        routes.MapPost(AdminRoutes.Release, admin.ReleaseAsync).WithName("releaseWait")
            .WithSummary("Ends the wait after a restore.");
        routes.MapPost(AdminRoutes.ReleaseAccount, admin.ReleaseAccountAsync).WithName("releaseAccount")
            .WithSummary("Stops waiting for one account after a restore.");
        routes.MapGet(AdminRoutes.Fork, admin.GetForkAsync).WithName("getFork")
            .WithSummary("The fork that has stopped the bank, with what each side has.");
        routes.MapPost(AdminRoutes.Resolve, admin.ResolveForkAsync).WithName("resolveFork")
            .WithSummary("Ends an ALARM by keeping the bank's history.");
        routes.MapPost(AdminRoutes.ClearLosses, admin.ClearLossesAsync).WithName("clearLosses")
            .WithSummary("Clears the reports of entries that a failover has lost.");
        routes.MapGet(AdminRoutes.Snapshot, admin.GetSnapshotAsync).WithName("getSnapshot")
            .WithSummary("Where a backup taken now ends.");
        routes.MapPost(AdminRoutes.Deposit, (DepositBody body, HttpRequest request, CancellationToken cancel) =>
            admin.DepositAsync(WithKeyInBody(body, request), cancel)).WithName("createDeposit")
            .WithSummary("Credits an account.");
        routes.MapPost(AdminRoutes.Deposits, (DepositBatchBody body, HttpRequest request, CancellationToken cancel) =>
            admin.DepositBatchAsync(WithKeyInBody(body, request), cancel)).WithName("createDeposits")
            .WithSummary("Books the first deposits of a batch together.").WithMetadata(ListSize);
        routes.MapPost(AdminRoutes.CheckDeposits, admin.CheckDepositsAsync).WithName("checkDeposits")
            .WithSummary("Checks a CSV list of deposits, and books nothing.").WithMetadata(ListSize);
        routes.MapPost(AdminRoutes.Import, (ImportBody body, HttpRequest request, CancellationToken cancel) =>
            admin.ImportAsync(WithoutQuery(body, request), cancel)).WithName("importMembers")
            .WithSummary("Opens the accounts in a CSV list of members.").WithMetadata(ListSize);
        routes.MapPost(AdminRoutes.Limit, admin.SetLimitAsync).WithName("setCreditLimit")
            .WithSummary("Sets an account's credit limit.");
        routes.MapPost(AdminRoutes.Close, admin.CloseAsync).WithName("closeAccount")
            .WithSummary("Closes an account whose balance is zero.");
        routes.MapPost(AdminRoutes.Upgrade, admin.UpgradeAsync).WithName("upgradeLedger")
            .WithSummary("Upgrades an older ledger now, instead of at the bank's first write.");
        routes.MapPost(AdminRoutes.Finalize, admin.FinalizeAsync).WithName("finalizePeriod")
            .WithSummary("Makes statements final up to a past day.");
        routes.MapPost(AdminRoutes.ConfirmDate, admin.ConfirmDateAsync).WithName("confirmDate")
            .WithSummary("Confirms today's date after the bank has reported a clock jump.");
        routes.MapPost(ClassRoutes.Plan, (ClassPlan plan, [FromServices] Classroom room, CancellationToken cancel) =>
            room.RenewAsync(Complete(plan), cancel)).ExcludeFromDescription();
        MapTreasurer(
            routes.MapGroup(string.Empty).ExcludeFromDescription().WithMetadata(ListSize), service,
            app.ServiceProvider);
    }

    private static void MapTreasurer(RouteGroupBuilder routes, BankService service, IServiceProvider services)
    {
        Importer importer = services.GetRequiredService<Importer>();
        InvitationLinks links = services.GetRequiredService<InvitationLinks>();
        routes.MapGet(ITreasurerApi.Money, (int? account, CancellationToken cancel) =>
            new OrderRunner(service).RunAsync(
                bank => MoneyBooks.Of(bank, each => account is null || each.To == account || each.From == account),
                cancel));
        routes.MapPost(ITreasurerApi.Members, importer.ReviewAsync);
        routes.MapPost(ITreasurerApi.Import, importer.ImportReviewedAsync);
        routes.MapGet(ITreasurerApi.Link, links.FindAsync);
    }

    private static ClassPlan Complete(ClassPlan plan) => plan is { Code: not null, Stage: not null }
        && plan.Race is null or { Finishers: not null }
        && plan.Vote is null or { Question: { Text: not null, Choices: not null } }
        ? plan
        : throw new ApiException(
            StatusCodes.Status400BadRequest, ProblemTypes.BadRequest, "Invalid input", "the class plan lacks a field.");

    // A key that was ignored would let a retry count twice.
    private static T WithKeyInBody<T>(T body, HttpRequest request) => request.Query.Count == 0
        && !request.Headers.Keys.Any(name => name.Contains("idempoten", StringComparison.OrdinalIgnoreCase))
        ? body
        : throw new ApiException(
            StatusCodes.Status400BadRequest, ProblemTypes.BadRequest, "Invalid input",
            "a deposit takes all of its fields in the body, including the idempotency key as 'key'.");

    // An ignored ?dryRun=true would import the list.
    private static ImportBody WithoutQuery(ImportBody body, HttpRequest request) => request.Query.Count == 0
        ? body
        : throw new ApiException(
            StatusCodes.Status400BadRequest, ProblemTypes.BadRequest, "Invalid input",
            "an import takes all of its fields in the body.");

    private static async ValueTask<object?> RunAsync(EndpointFilterInvocationContext call, EndpointFilterDelegate next)
    {
        if (call.Arguments.Select(MissingField).OfType<string>().FirstOrDefault() is { } field)
        {
            return Problems.BadRequest(field == "key" ? KeyRequired : $"'{field}' is required.");
        }

        try
        {
            return await next(call);
        }
        catch (ApiException refused)
        {
            ProblemDto problem = new(refused.Type, refused.Title, refused.Status, refused.Message);
            return new ApiResponse(refused.Status, problem with { Outcome = refused.StatedOutcome }).ToResult();
        }
    }

    private static string? MissingField(object? body) => body switch
    {
        DepositBody { Account: null } or LimitBody { Account: null } or CloseBody { Account: null } => "account",
        DepositBody { Amount: null } or LimitBody { Amount: null } => "amount",
        DepositBody { Key: null, DryRun: false } => "key",
        ImportBody { File: null } or DepositListBody { File: null } => "file",
        DepositBatchBody { Deposits: null or [] } => "deposits",
        DepositBatchBody batch => batch.Deposits.Select(each => each is null ? "account" : MissingField(each))
            .FirstOrDefault(field => field is not null),
        _ => null,
    };

    private static IResult Deny(BankService service, HttpContext context)
    {
        service.Log.AdminDenied(context.Connection.RemoteIpAddress?.ToString());
        return Problems.Of(
            StatusCodes.Status403Forbidden, ProblemTypes.Prefix + "forbidden", "Forbidden",
            "this route needs the token from admin.json in the running bank's folder.");
    }
}
