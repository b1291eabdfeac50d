using Blockchain.Bank.Forks;
using Blockchain.Bank.Service;
using Blockchain.Core.Bytes;
using Blockchain.Core.Ledger;
using Blockchain.Core.Protocol;
using Blockchain.Hosting.Http;
using Blockchain.Infrastructure.Http;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Http.HttpResults;
using Microsoft.AspNetCore.Mvc;
using Microsoft.AspNetCore.Routing;

namespace Blockchain.Bank.Web;

/// <summary>The route for fork reports. The bank's own signature authenticates a report, because the sender's account
/// or key may exist only on its side of the fork.</summary>
internal static class ForkEndpoints
{
    public static void MapForks(this IEndpointRouteBuilder app) =>
        app.MapPost(BankRoutes.ForkReport, ReportAsync).WithName("reportFork")
            .WithSummary("Takes a page of a history that the bank signed and the ledger contradicts.")
            .WithMetadata(new RequestSizeLimitAttribute(4 * ForkPage.MaxBytes))
            .ProducesProblem(400).ProducesProblem(403).ProducesProblem(413).ProducesProblem(503);

    private static async Task<Results<Ok<ForkPageAnswer>, ProblemHttpResult>> ReportAsync(
        ForkPage page, BankService service, ForkReceiver receiver, HttpContext context, CancellationToken cancel)
    {
        try
        {
            Checkpoint checkpoint = WireConvert.ToCheckpoint(page.Checkpoint ?? throw Parse.Fault("checkpoint"));
            string name = page.Name is { } given && ClientName.IsValid(given) ? given : throw Parse.Fault("name");
            await service.Begun.WaitAsync(cancel);
            if (!checkpoint.IsSignedBy(service.BankKey, service.LedgerId, new EcdsaP256()))
            {
                return BankProblems.BadSignature("this bank did not sign the checkpoint.");
            }

            if (PartyGuard.KeyOf(context) is { } key)
            {
                name = await service.ReadAsync(bank => bank.Ledger.FindOwner(key)?.Name, cancel) ?? name;
            }

            return TypedResults.Ok(await receiver.ReceiveAsync(new HeldCheckpoint(name, checkpoint), page, cancel));
        }
        catch (FormatFaultException fault)
        {
            return Problems.BadRequest(fault.Message + ".");
        }
    }
}
