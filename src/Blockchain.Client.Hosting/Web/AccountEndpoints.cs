using System.Globalization;
using System.Net.ServerSentEvents;
using System.Runtime.CompilerServices;
using Blockchain.Client.Api;
using Blockchain.Client.Application;
using Blockchain.Hosting.Http;
using Blockchain.Infrastructure;
using Blockchain.Infrastructure.Http;
using Blockchain.Payments;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Mvc;
using Microsoft.AspNetCore.Routing;

namespace Blockchain.Client.Hosting.Web;

/// <summary>The balance and the history of the client's account, for the owner's programs. The account page
/// does not use these routes, so they are not among the <see cref="OwnerRoutes"/>.</summary>
internal static class AccountEndpoints
{
    private const int DefaultLimit = 100;
    private const int MaxLimit = 500;

    public static void MapAccount(this RouteGroupBuilder group)
    {
        group.MapGet("/balance", BalanceAsync).WithName("getBalance")
            .WithSummary("The account's balance, from the verified chain.")
            .Produces<AccountBalance>().ProducesProblem(503);
        group.MapGet("/history", HistoryAsync).WithName("getHistory")
            .WithSummary("A page of the account's settled transfers, oldest first, starting at block 'from'.")
            .Produces<PaymentPage>().ProducesProblem(400);
        group.MapGet(OwnerRoutes.TransferStream, Stream).WithName("streamTransfers")
            .WithSummary("The account's settled transfers as server-sent events. The event id is the block index.")
            .Produces<Payment>(200, "text/event-stream").ProducesProblem(400);
    }

    private static async Task<IResult> BalanceAsync(
        HttpRequest request, ClientApplication app, CancellationToken cancellation)
    {
        if (request.Query.Count > 0)
        {
            return Problems.BadRequest("/balance takes no parameters. Use /statement for other accounts or dates.");
        }

        if (await app.Wait().ReadyAsync(Requirement.Balance.Needs, cancellation) is { } unreachable)
        {
            return unreachable.ToProblem().ToResult();
        }

        try
        {
            AccountDto account = await app.Session.BalanceAsync((await app.Queries.StatusAsync()).Id, cancellation);
            return TypedResults.Ok(new AccountBalance(account.Id, account.Name, account.Balance));
        }
        catch (Exception error) when (error is HttpRequestException or ApiException or CliException)
        {
            return Problems.Unavailable($"the bank at {app.Session.BankAddress} gave no balance: {error.Message}");
        }
    }

    private static async Task<IResult> HistoryAsync(
        HttpRequest request, ClientApplication app, long from = 0, int limit = DefaultLimit)
    {
        if (request.Query.Keys.Except(["from", "limit"], StringComparer.OrdinalIgnoreCase).Any())
        {
            return Problems.BadRequest("the only parameters are from and limit.");
        }

        if (from < 0 || limit is < 1 or > MaxLimit)
        {
            return Problems.BadRequest($"'from' is a block index, and 'limit' is from 1 to {MaxLimit}.");
        }

        return await AccountHandlers.HistoryAsync(from, limit, request.ToApi(), app).ToResultAsync();
    }

    // Last-Event-ID wins over 'from', because an SSE library that reconnects repeats its original URL.
    private static IResult Stream(
        HttpResponse response, ClientApplication app, CancellationToken cancellation,
        [FromHeader(Name = "Last-Event-ID")] string? lastEventId, long from = 0)
    {
        if (!string.IsNullOrEmpty(lastEventId))
        {
            from = uint.TryParse(lastEventId, NumberStyles.None, CultureInfo.InvariantCulture, out uint last)
                ? last + 1L
                : -1;
        }

        return from < 0
            ? Problems.BadRequest("Last-Event-ID and 'from' must be block indexes.")
            : EventStream.Of(EventsAsync(response, app, from, cancellation));
    }

    private static async IAsyncEnumerable<SseItem<Payment>> EventsAsync(
        HttpResponse response, ClientApplication app, long from,
        [EnumeratorCancellation] CancellationToken cancellation)
    {
        // Send the headers now: the first transfer may be hours away.
        await response.Body.FlushAsync(cancellation);
        TransferHistory history = new(app.Session, app.Queries);
        await foreach (TransferResult.Recorded each in history.FollowAsync(from, cancellation))
        {
            yield return new SseItem<Payment>(each.ToPayment(), "transfer")
            {
                EventId = each.Index.ToString(CultureInfo.InvariantCulture),
            };
        }
    }
}
