using System.Security.Cryptography;
using Blockchain.Bank.Service;
using Blockchain.Core.Ledger;
using Blockchain.Host.Csv;
using Blockchain.Host.Http;

namespace Blockchain.Bank.Admin;

/// <summary>Checks a download from the group's real bank for the treasurer's page, as <c>admin deposit --sign
/// positive</c> would.</summary>
internal static class DownloadReviewer
{
    /// <summary>Ledgers keep these keys, so a change to their form would only hold a repeated file's rows.</summary>
    private const string KeyFamily = "download-";

    private const int DigestBytes = 7;
    private const int MaxCellsLength = 300;

    public static async Task<DownloadReview> ReviewAsync(
        BankService service, DownloadBody body, CancellationToken cancellationToken)
    {
        // The same bytes get the same keys. The rows of any other download are compared by their dates.
        byte[] hash = body.OriginalHash is [_, ..] ? body.OriginalHash : SHA256.HashData(body.File);
        ListOptions options = body.Options with
        {
            KeyPrefix = KeyFamily + Convert.ToHexStringLower(hash[..DigestBytes]),
            Sign = ListSyntax.Positive,
            IsFromPage = true,
            Choices = body.Choices,
            ShortensMemos = body.ShortensMemos,
        };

        DepositListBody list = new(body.File) { Options = options, Accepted = body.Accepted };
        DepositPlan plan =
            await DepositPlanner.CheckAsync(service, list, body.IsByHand ? null : KeyFamily, cancellationToken);
        if (plan.List.Columns.Conflicts is [_, ..])
        {
            return new DownloadReview(PageFindings.OfConflicts(plan.List.Columns), [], [], $"{plan.Balances}");
        }

        ListSource source = plan.List.Source!;
        DownloadRow[] rows = DescribeRows(plan, source);
        HashSet<int> unchosen = [.. rows.Where(row => row.Status == DownloadStates.NewPayer).Select(row => row.Line)];
        if (plan.Findings.Errors is [])
        {
            Bookkeeper.ReadTotal(body.ExpectTotal)?.Check(plan.Balances, plan.Rows, [], []);
        }

        ListFindings findings = PageFindings.Of(
            plan.Findings.Errors.Where(error => !unchosen.Contains(error.Line)),
            [.. plan.Findings.Questions, .. plan.List.Questions, .. WarnOfFiltered(source)],
            plan.Holds.Concat(plan.Repeats).Select(hold => hold.Message).Concat(plan.Reversals)
                .Concat(plan.Findings.Notes),
            plan.List.Notes, plan.List.Columns, locksOut: plan.Objection is not null);
        return new DownloadReview(findings, rows, DescribeLeftOut(plan, body.Outgoing), $"{plan.Balances}");
    }

    private static DownloadRow[] DescribeRows(DepositPlan plan, ListSource source)
    {
        HashSet<int> invalid = [.. plan.Findings.Errors.Select(error => error.Line)];
        HashSet<int> held = [.. plan.Holds.Select(hold => hold.Line)];
        HashSet<int> repeats = [.. plan.Repeats.Select(hold => hold.Line)];
        Dictionary<int, DepositRowDto> deposits = plan.Rows.ToDictionary(row => row.Line);
        IEnumerable<DownloadRow> rows =
        [
            .. source.Transfers.Select(DescribeTransfer),
            .. source.Declined.Select(record => Unbooked(record, DownloadStates.Declined)),
            .. source.Totals.Select(record => Unbooked(record, DownloadStates.Total)),
        ];
        return [.. rows.OrderBy(row => row.Line)];

        DownloadRow DescribeTransfer(CsvRecord record)
        {
            if (record.Choice is null && !source.Reader.IsDamaged(record))
            {
                return Unbooked(record, DownloadStates.NewPayer);
            }

            bool canAccept = held.Contains(record.Line);
            return !invalid.Contains(record.Line) && deposits.TryGetValue(record.Line, out DepositRowDto? deposit)
                ? new(
                    record.Line, record.Id, record.Payer!, deposit.Status, deposit, Cells: null,
                    (canAccept && deposit.Status != RowStates.DepositedBefore) || repeats.Contains(record.Line))
                : Unbooked(record, DownloadStates.Invalid) with { CanAccept = canAccept };
        }

        DownloadRow Unbooked(CsvRecord record, string status) => new(
            record.Line, source.Reader.IsDamaged(record) ? null : record.Id,
            record.Payer ?? ListHeader.OneLine(record[source.Header.Party]), status, Deposit: null,
            CellsOf(source.Header, record), CanAccept: false);
    }

    private static LeftOutRow[] DescribeLeftOut(DepositPlan plan, string? outgoing)
    {
        ListSource source = plan.List.Source!;
        ListHeader header = source.Header;
        int column = header.Named.FirstOrDefault(each => header.ReferenceTo(each) == outgoing, -1);
        HashSet<int> held = [.. plan.Rows.Where(row => row.Status == RowStates.Held).Select(row => row.Line)];
        ILookup<int, RowHold> holds = plan.Holds.ToLookup(hold => hold.Line);

        // With a second hold, the payment may be deposited already, and must then be given back.
        HashSet<int?> settled =
            [.. held.Where(line => holds[line].Count() == 1).Select(line => holds[line].First().Return)];

        // Where debits have neither a sign nor a column of their own, only a filter tells them from credits.
        if (column >= 0 || source.All.Any(record => MemberCells.ValueOf(record[header.Amount]) < 0))
        {
            settled.UnionWith(FindFiltered(source).Select(record => (int?)record.Line));
        }

        IEnumerable<int> incoming = source.Transfers.Concat(source.Declined).Select(record => record.Line);
        return
        [
            .. source.All.ExceptBy(incoming, record => record.Line)
                .Select(record => new LeftOutRow(
                    record.Line, AmountOf(record[header.Amount]) ?? AmountOf(record[column]), CellsOf(header, record),
                    settled.Contains(record.Line))),
        ];

        static string? AmountOf(string cell) =>
            MemberCells.ReadBalance(cell, out Money amount) is null && amount != Money.Zero
                ? $"{new Money(Math.Abs(amount.Minor))}"
                : null;
    }

    /// <summary>The rows with a positive amount that a filter leaves out.</summary>
    private static IEnumerable<CsvRecord> FindFiltered(ListSource source) => source.All.Where(
        record => source.Header.AmountOf(record).Value > 0 && !RowFilter.Matches(source.Header, record));

    // A filter is remembered, and a later download may have credits with another value.
    private static IEnumerable<(int Line, string Text)> WarnOfFiltered(ListSource source) =>
        RowFilter.Note("Check under Money out that \"Only\" leaves no deposit out. See lines", FindFiltered(source))
            is { } text ? [(0, text)] : [];

    private static string CellsOf(ListHeader header, CsvRecord record)
    {
        string text = string.Join(" · ", record.Cells
            .Select((cell, at) => at == header.Party ? record.Payer ?? cell : cell)
            .Select(ListHeader.OneLine).Where(cell => cell.Length > 0));
        return text.Length <= MaxCellsLength ? text : $"{text[..MaxCellsLength]}...";
    }
}
