using System.Globalization;
using Blockchain.Cli.Ledgers;
using Blockchain.Client.Application;
using Blockchain.Client.Csv;
using Blockchain.Client.Web;
using Blockchain.Commands.Settings;
using Blockchain.Core.Ledger;
using Blockchain.Host;
using Blockchain.Host.Csv;
using Blockchain.Host.Http;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Routing;

namespace Blockchain.Cli.Member;

/// <summary>What the page needs of a running client beyond the client API: names, a history that starts with the
/// newest entry, receipts and CSV lists.</summary>
internal static class PageEndpoints
{
    public static void MapPage(this IEndpointRouteBuilder routes)
    {
        routes.MapGet("/page/parties", PartiesAsync);
        routes.MapGet("/page/entries", EntriesAsync);
        routes.MapGet("/page/receipts/{txid}", ReceiptAsync);
        routes.MapPost("/page/lists", ListAsync);
    }

    // A follower learns of blocks up to two seconds late, and a payee may just have joined or changed its name.
    private static async Task<Party[]> PartiesAsync(ClientApplication app)
    {
        await app.Session.SyncAsync();
        return await app.Accounts.PartiesAsync();
    }

    private static async Task<IResult> EntriesAsync(
        ClientApplication app, string? account, long? from, long? before, string? search, string? kind,
        CancellationToken cancel)
    {
        EntryFilter filter = new(account, from ?? 0, before ?? long.MaxValue, search ?? string.Empty, kind);
        return from < 0 || before < 0 ? Problems.BadRequest("'from' and 'before' are block indexes.")
            : await app.Entries.ReadAsync(filter, cancel) is { } page ? TypedResults.Ok(page)
            : Problems.NotFound("there is no such account.");
    }

    // From the bank, which signs for exactly this block. A later checkpoint would disclose the blocks in between.
    private static async Task<IResult> ReceiptAsync(
        string txid, RequestAccount account, MemberClient client, CancellationToken cancel)
    {
        if (!TransferId.TryParse(txid, out TransferId id))
        {
            return Problems.BadRequest("a transfer id has 32 hexadecimal digits.");
        }

        using UrlSource bank = new("the bank", account.Host.Bank, new DataFolders(client.Options.DataDirectory));
        Receipt receipt = await Receipt.MakeAsync(await bank.ResolveAsync(cancel), id, cancel);
        return TypedResults.Bytes((byte[])[.. receipt.ToBytes(), (byte)'\n'], "application/json");
    }

    /// <param name="reviewed">The total that the member has confirmed; null for a dry run.</param>
    private static async Task<IResult> ListAsync(
        HttpContext http, ClientApplication app, bool collect, bool allowSimilar, decimal? reviewed)
    {
        bool dryRun = reviewed is null;
        TransferList list = TransferList.Parse(await Upload.ReadAsync(http.Request, ListFile.MaxBytes), collect);
        if (await app.Wait().ReadyAsync(dryRun ? Needs.Bank : Needs.Membership, http.RequestAborted) is { } down)
        {
            return down.ToProblem();
        }

        BatchOrder order = new(list.Rows)
        {
            IsCollection = collect,
            DryRun = dryRun,
            Lookalikes = new KeyLookalikes(FromCsv: true, Confirmed: allowSimilar),
            Warnings = list.Warnings,
            Paying = plan =>
            {
                if (BatchPlan.Sum(plan.Unpaid) > reviewed)
                {
                    throw new CliException(
                        ExitCode.Failed, "more rows can be paid now than you reviewed. Check the list again.");
                }
            },
        };
        BatchResult result = await app.Batches.RunAsync(order, app.Wait(limit: BankWait.Patience), http.RequestAborted);
        return result.Rejection?.ToProblem()
            ?? TypedResults.Ok(Describe(result, list, collect, await app.Accounts.PartiesAsync()));
    }

    private static ListAnswer Describe(BatchResult result, TransferList list, bool isCollection, Party[] parties)
    {
        BatchPlan plan = result.Plan;
        string[] warnings = [.. list.Notes, .. plan.Warnings.Lines];
        if (result.End is BatchEnd.Invalid or BatchEnd.Uncovered)
        {
            string uncovered = $"the list needs {Total(plan.Unpaid)}, and only {plan.Available} is available.";
            return new(result.End == BatchEnd.Invalid ? plan.Errors.Lines : [uncovered], warnings, [], "0.00", []);
        }

        ListAnswerRow[] rows =
        [
            .. plan.Items.Select(item => new ListAnswerRow(
                item.Line, parties[(isCollection ? item.Transfer.From : item.Transfer.To) - 1], $"{item.Order.Amount}",
                item.Order.Memo, $"{item.Status}", item.Reason)),
        ];
        PartyAmount[] owing =
        [
            .. plan.Owing.Select(owed => new PartyAmount(
                parties[owed.Key - 1], Total(owed), [.. owed.Select(item => item.Reason!).Distinct()])),
        ];
        return new ListAnswer([], warnings, rows, Total(plan.Unpaid), owing);
    }

    private static string Total(IEnumerable<BatchItem> items) =>
        BatchPlan.Sum(items).ToString("0.00", CultureInfo.InvariantCulture);
}
