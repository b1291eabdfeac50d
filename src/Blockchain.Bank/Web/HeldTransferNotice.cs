using Blockchain.Bank.Service;
using Blockchain.Host.Http;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;

namespace Blockchain.Bank.Web;

/// <summary>Tells a client before 0.6.0 why its collection stays pending. No message on its link can say so, but when a
/// transfer stalls it asks whether the bank is ready, and shows the answer. Only TLS identifies the caller.</summary>
internal static class HeldTransferNotice
{
    public static void UseHeldTransferNotice(this WebApplication app, BankService service) =>
        app.Use(async (context, next) =>
        {
            if (context.Request.Path != SharedRoutes.Ready || await FindPayerAsync(context, service) is not { } payer)
            {
                await next(context);
                return;
            }

            await TypedResults.Text(
                $"{payer} is suspended, so the collection from {payer} and any transfers sent with it wait until the "
                    + "operator resumes that account. A client of version 0.6.0 or later skips such a collection",
                "text/plain", statusCode: StatusCodes.Status503ServiceUnavailable).ExecuteAsync(context);
        });

    private static async Task<string?> FindPayerAsync(HttpContext context, BankService service) =>
        PartyGuard.KeyOf(context) is { } key && service.Knows(key)
            ? await service.ReadAsync(
                bank => bank.FindAwaitedPayer(bank.Ledger.FindOwner(key)?.Id ?? 0)?.Name, context.RequestAborted)
            : null;
}
