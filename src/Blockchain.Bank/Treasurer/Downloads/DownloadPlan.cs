using Blockchain.Bank.Admin;
using Blockchain.Bank.Contracts;
using Blockchain.Bookkeeping.Lists;

namespace Blockchain.Bank.Treasurer.Downloads;

/// <summary>What becomes of every amount of a download.</summary>
/// <param name="Ready">The deposits to make; none while the treasurer has something to answer.</param>
internal sealed record DownloadPlan(DownloadReview Review, DepositRowDto[] Ready)
{
    public static DownloadPlan Of(DownloadFile file, string prefix, MoneyBook book, StoredDownloads stored)
    {
        Matching matching = new(file.Lines, prefix, book, stored);
        IncomingRow[] incoming = IncomingRows.Match(matching.Lines.Where(line => !line.IsOutgoing), matching);
        BookedRows unexplained = new(book.Deposits.Where(each => matching.IsFree(each)
            && (IncomingRows.IsListed(each) || (each.Net == 0 && !PageKeys.Is(each.Key, PageKeys.Cash)))));
        DownloadRow[] moneyIn = Array.ConvertAll(incoming, row => row.Describe(unexplained));
        OutgoingRows outgoing = new(matching, incoming);
        List<DownloadRow> moneyOut = outgoing.Describe(matching.Lines.Where(line => line.IsOutgoing));
        DownloadRow[] rows = [.. moneyIn.Concat(moneyOut).OrderBy(row => row.Line)];
        (HandDeposit[] byHand, decimal inTransit) = HandDeposits.Find(incoming, matching);

        HashSet<string> used = [.. book.Deposits.Select(each => each.Key)];
        (IncomingRow Row, string Status)[] states = [.. incoming.Zip(moneyIn, (row, shown) => (row, shown.Status))];
        DepositRowDto[] ready =
        [
            .. from each in states
               where each.Status == DownloadStates.Ready
               let line = each.Row.Line
               from share in each.Row.Missing()
               select new DepositRowDto(
                   line.Line, Id: 0, share.Account, FormattableString.Invariant($"{share.Amount:0.00}"),
                   PageKeys.OfRow(prefix, line.Line, share.Account).First(used.Add), line.Memo, $"{line.Date:O}",
                   RowStates.Ready, Block: null),
        ];

        OpenGiveBack[] earlier = [.. OpenGiveBack.Find(matching)];

        // A row that waits for a deposit to be given back is real money that the books lack afterward.
        DownloadTotals totals = new(
            book.Balances, Sum(DownloadStates.Ready, row => row.Missing()),
            outgoing.Owing + earlier.Sum(each => each.Amount) + Sum(DownloadStates.GiveBack, row => row.Excess())
                - Sum(DownloadStates.GiveBack, row => row.Missing()),
            inTransit);
        bool isAnswered = byHand.All(each => each.IsAnswered)
            && !rows.Any(row => row.Status is DownloadStates.Undecided or DownloadStates.NewPayer);

        // A filter is remembered, and a later download may have payments with another value.
        string? filtered = RowFilter.Note(
            "\"Only\" leaves rows out, which is right if they are pending. Check that no booked payment is among these "
                + "lines",
            rows.Where(row => row is { IsFiltered: true, Amount: not null }).Select(row => row.Line));
        string[] warnings = [.. file.Warnings.Append(filtered).OfType<string>()];
        string[] due = Array.ConvertAll(earlier, each => each.Text);
        DownloadReview review =
            new(rows, byHand, totals, matching.FirstDay, warnings, file.Notes, due, stored.Revision);
        return new DownloadPlan(review, isAnswered ? ready : []);

        decimal Sum(string status, Func<IncomingRow, Share[]> shares) =>
            states.Where(each => each.Status == status).SelectMany(each => shares(each.Row)).Sum(each => each.Amount);
    }
}
