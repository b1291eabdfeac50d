using Blockchain.Client.Api;
using Blockchain.Client.Application;
using Blockchain.Host.Http;
using Blockchain.Payments;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Routing;

namespace Blockchain.Client.Web;

/// <summary>Allowances, collections, guardians, approvals and the display name, for the owner's programs.</summary>
internal static class MandateEndpoints
{
    public static void MapMandates(this IEndpointRouteBuilder routes)
    {
        routes.MapGroup("/mandate").RequireOwner().MapGet(string.Empty, ReadAsync).WithName("getMandate")
            .WithSummary("An account's guardians, allowances and open approvals.")
            .Produces<AccountMandate>().ProducesProblem(404);
        routes.MapOrder<AllowanceRequest, Payment>("/allowances")
            .WithName("setAllowance").WithSummary("Lets another account collect up to an amount in total.");
        routes.MapOrder<GuardiansRequest, Payment>("/guardians")
            .WithName("setGuardians").WithSummary("Names the accounts that may approve a new key or a correction.");
        routes.MapOrder<DisplayNameRequest, Payment>("/display-name")
            .WithName("setDisplayName").WithSummary("Sets the name that is shown beside the account name.");
        routes.MapOrder<KeyApprovalRequest, Payment>("/approvals/key")
            .WithName("approveKey").WithSummary("Approves a new key for an account, as its guardian.");
        routes.MapOrder<CorrectionApprovalRequest, Payment>("/approvals/correction")
            .WithName("approveCorrection").WithSummary("Approves the correction of a deposit, as a guardian.");
        routes.MapOrder<CollectionRequest, Payment>("/collections")
            .WithName("createCollection").WithSummary("Takes money from an account, within its allowance.");
        routes.MapOrder<CollectionListRequest, PaymentBatch>("/collections/list")
            .WithName("collectList").WithSummary("Collects what it can of up to 1,000 rows.");
    }

    private static Task<IResult> ReadAsync(string? account, ClientApplication app, CancellationToken cancellation) =>
        AccountHandlers.MandateAsync(account, app, cancellation).ToResultAsync();
}
