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
        routes.MapOrder<AllowanceRequest, Payment>("/allowances", TransferEndpoints.Handle(
            ["collector", "amount"], "'collector' and 'amount' are required.",
            static fields => (fields["collector"], fields["amount"]) is ({ } collector, { } amount)
                ? new SettingOrder.Allow(collector, amount)
                : null))
            .WithName("setAllowance").WithSummary("Lets another account collect up to an amount in total.");
        routes.MapOrder<GuardiansRequest, Payment>("/guardians", TransferEndpoints.Handle(
            ["threshold", "guardians"], "'threshold' and the array 'guardians' are required.",
            static fields => (fields["threshold"], fields.Guardians) is ({ } threshold, { } names)
                ? new SettingOrder.Guardians(threshold, names)
                : null))
            .WithName("setGuardians").WithSummary("Names the accounts that may approve a new key or a correction.");
        routes.MapOrder<DisplayNameRequest, Payment>("/display-name", TransferEndpoints.Handle(
            ["text"], "'text' is required. An empty one removes the name.",
            static fields => fields["text"] is { } text ? new SettingOrder.DisplayName(text) : null))
            .WithName("setDisplayName").WithSummary("Sets the name that is shown beside the account name.");
        routes.MapOrder<KeyApprovalRequest, Payment>("/approvals/key", TransferEndpoints.Handle(
            ["account", "publickey"], "'account' and 'publicKey' are required.",
            static fields => (fields["account"], fields["publickey"]) is ({ } account, { } key)
                ? new SettingOrder.ApproveKey(account, key)
                : null))
            .WithName("approveKey").WithSummary("Approves a new key for an account, as its guardian.");
        routes.MapOrder<CorrectionApprovalRequest, Payment>("/approvals/correction", TransferEndpoints.Handle(
            ["original", "amount"], "'original' is required: the block index or id of a deposit.",
            static fields =>
                fields["original"] is { } id ? new SettingOrder.ApproveCorrection(id, fields["amount"]) : null))
            .WithName("approveCorrection").WithSummary("Approves the correction of a deposit, as a guardian.");
        routes.MapOrder<CollectionRequest, Payment>("/collections", TransferEndpoints.Handle(
            ["payer", "amount", "memo"], "'payer' and 'amount' are required.",
            static fields => (fields["payer"], fields["amount"]) is ({ } payer, { } amount)
                ? MoneyOrder.Collection(payer, amount)
                : null))
            .WithName("createCollection").WithSummary("Takes money from an account, within its allowance.");
        routes.MapOrder<CollectionListRequest, PaymentBatch>("/collections/list", BatchEndpoint.CollectAsync)
            .WithName("collectList").WithSummary("Collects what it can of up to 1,000 rows.");
    }

    private static async Task<IResult> ReadAsync(string? account, ClientApplication app, CancellationToken cancellation)
    {
        await app.Wait().ReadyAsync(Needs.Chain, cancellation);
        return await app.Mandates.ReadAsync(account) is { } mandate
            ? TypedResults.Ok(mandate)
            : Problems.NotFound("there is no such account.");
    }
}
