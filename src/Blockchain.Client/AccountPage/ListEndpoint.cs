using Blockchain.Bookkeeping.Lists;
using Blockchain.Client.Api;
using Blockchain.Client.Application;
using Blockchain.Infrastructure.Http;

namespace Blockchain.Client.AccountPage;

/// <summary>Checks, pays or collects a CSV list for the account page.</summary>
internal static class ListEndpoint
{
    public static async Task<ApiResponse> RunAsync(ApiRequest request, ClientApplication app)
    {
        if ((request.Parameter<bool>("collect"), request.Parameter<bool>("allowSimilar"))
            is not ({ } collect, { } allowSimilar))
        {
            return ApiResponse.BadRequest("'collect' and 'allowSimilar' are required.");
        }

        // The total that the member has confirmed.
        decimal? reviewed = request.Parameter<decimal>("reviewed");
        byte[] content = await request.ReadBytesAsync(ListFile.MaxBytes);
        return await app.AnswerAsync(
            Requirement.List.OrDryRun(reviewed is null), request,
            op => RunAsync(content, collect, allowSimilar, reviewed, request, op));
    }

    private static async Task<ApiResponse> RunAsync(
        byte[] content, bool collect, bool allowSimilar, decimal? reviewed, ApiRequest request, Operation op)
    {
        bool dryRun = reviewed is null;
        ListOptions options = OptionsOf(request);
        SheetColumns sheet = new(
            ListText.Decode(content), TransferList.LayoutOf(collect), options,
            request.Parameter<bool>("byPosition") == true);
        ListAnswer unread = new([], [], [], "0.00", []) { Columns = dryRun ? sheet.Describe() : [] };
        if (sheet.Missing is [_, ..] missing)
        {
            return ApiResponse.Ok(unread with { Missing = missing });
        }

        if (sheet.HeadingError is { } error)
        {
            throw new InvalidDataException(error);
        }

        TransferList list = await TransferList.ReadAsync(op, content, collect, options, allowSimilar);
        if (list.Columns.Conflicts is [_, ..] conflicts)
        {
            return ApiResponse.Ok(unread with { Conflicts = conflicts.ConvertAll(conflict => conflict.Text) });
        }

        if (await CountHeldAsync(list.Rows, op) is > 0 and var count)
        {
            string held = $"Overview holds {RowFilter.Count(count)} of this list for review. Cancel those there, and "
                + "check this file again, with the same keys or name. Then only what is missing is paid.";
            return ApiResponse.Ok(unread with { Errors = [held] });
        }

        // The page shows that day itself, in the member's time zone.
        BatchOrder order = new([.. list.Rows.Select(row => row with { KeyUsedOn = null })])
        {
            IsCollection = collect,
            DryRun = dryRun,
            Lookalikes = new KeyLookalikes(FromCsv: true, Confirmed: allowSimilar) { Terms = ListTerms.Page },
            Questions = list.Questions,
            Reviewed = reviewed,
        };
        return await AnswerAsync(order, list.Notes, request, op, answer => answer with
        {
            Columns = unread.Columns,
            Remarks = list.Columns.Remarks.ConvertAll(remark => remark.Text),
        });
    }

    /// <summary>Runs a list, and describes its rows.</summary>
    /// <param name="complete">Adds what the list's source has to say.</param>
    public static async Task<ApiResponse> AnswerAsync(
        BatchOrder order, IEnumerable<string> notes, ApiRequest request, Operation op,
        Func<ListAnswer, ListAnswer> complete)
    {
        BankWait wait = op.Wait(limit: OrderHandler.WaitLimit(request));
        BatchResult result = await op.Batches.RunAsync(order, wait, request.Aborted);
        Party[] parties = await op.Accounts.PartiesAsync();
        if (result.Rejection is { } rejection)
        {
            return rejection.ToProblem();
        }

        ListAnswer answer = complete(
            Describe(result, notes, order.IsCollection, parties, op.Copy.State) with
            {
                Doubts = result.Plan.Questions.Lines,
            });
        return ApiResponse.Ok(
            order.DryRun ? await MarkTwinsAsync(answer, result.Plan, order.IsCollection, op) : answer);
    }

    /// <summary>Counts the rows whose transfers are held. The planner would refuse each in a command's words.</summary>
    public static async Task<int> CountHeldAsync(IEnumerable<BatchRow> rows, Operation op)
    {
        HashSet<string?> keys =
        [
            .. (await op.Queries.UnsettledAsync()).Held.Where(each => each.IsHeld)
                .Select(each => each.Transfer.PaymentKey),
        ];
        return rows.Count(row => keys.Contains(row.Order?.Key));
    }

    private static async Task<ListAnswer> MarkTwinsAsync(ListAnswer answer, BatchPlan plan, bool collect, Operation op)
    {
        long nowMs = TimeProvider.System.GetUtcNow().ToUnixTimeMilliseconds();
        HashSet<int> lines = await RecentTwins.FindAsync(plan, op.Session, nowMs);
        if (lines.Count == 0 || answer.Errors.Count > 0)
        {
            return answer;
        }

        (string verb, string past) = collect ? ("ask for", "asked for") : ("pay", "paid");
        string doubt = $"You just {past} {lines.Count} of these rows: the same amounts for the same accounts are "
            + $"pending or held, or were {past} in the last 24 hours. Confirm only if you want to {verb} them "
            + "again.";
        return answer with
        {
            Doubts = [doubt, .. answer.Doubts],
            Rows =
            [
                .. answer.Rows.Select(row => lines.Contains(row.Line)
                    ? row with { IsTwin = true, Note = $"you just {past} the same{row.Note?.Insert(0, "; ")}" }
                    : row),
            ],
        };
    }

    private static ListOptions OptionsOf(ApiRequest request)
    {
        return new(Chosen("column"), Chosen("where"), Chosen("ignore"), request.Parameter("key"))
        {
            Sign = request.Parameter("sign"),
            IsFromPage = true,
        };

        string[] Chosen(string option) => [.. request.Parameter(option).OfType<string>()];
    }

    private static ListAnswer Describe(
        BatchResult result, IEnumerable<string> notes, bool isCollection, Party[] parties, CopyState copy)
    {
        BatchPlan plan = result.Plan;
        string[] stale = copy.Level switch
        {
            CopyLevel.Partial => ["This comes from your own records, which are incomplete."],
            CopyLevel.Stale => ["This comes from your own records. The bank could not be asked."],
            _ => [],
        };
        string[] warnings = [.. notes, .. plan.Questions.Lines, .. plan.Notes.Lines, .. stale];
        if (result.FaultOf("the list") is { } fault)
        {
            return new(fault.Causes, warnings, [], "0.00", []);
        }

        ListAnswerRow[] rows =
        [
            .. plan.Items.Select(item => new ListAnswerRow(
                item.Line, parties[(isCollection ? item.Transfer.From : item.Transfer.To) - 1], $"{item.Order.Amount}",
                item.Order.Memo, $"{item.Status}", item.Reason is null ? null : BatchPlan.CauseOf(item), item.Note,
                item.IsSubmitted, item.Order.Key, item.Status == BatchStatus.PaidBefore ? item.Transfer.UnixMs : null)),
        ];
        PartyAmount[] owing =
        [
            .. plan.Owing.Select(owed => new PartyAmount(
                parties[owed.Key - 1], BatchPlan.Total(owed), [.. owed.Select(BatchPlan.CauseOf).Distinct()])),
        ];
        return new ListAnswer([], warnings, rows, BatchPlan.Total(plan.Unpaid), owing);
    }
}
