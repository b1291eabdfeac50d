using Blockchain.Client.Application;
using Blockchain.Client.Csv;
using Blockchain.Client.Web;
using Blockchain.Host;
using Blockchain.Host.Csv;
using Microsoft.AspNetCore.Http;

namespace Blockchain.Cli.Member;

/// <summary>Checks, pays or collects a CSV list for the account page.</summary>
internal static class ListEndpoint
{
    /// <param name="reviewed">The total that the member has confirmed; null for a dry run.</param>
    public static async Task<IResult> RunAsync(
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
        if (result.FaultOf("the list") is { } fault)
        {
            return new(fault.Causes, warnings, [], "0.00", []);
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
                parties[owed.Key - 1], BatchPlan.Total(owed), [.. owed.Select(item => item.Reason!).Distinct()])),
        ];
        return new ListAnswer([], warnings, rows, BatchPlan.Total(plan.Unpaid), owing);
    }
}
