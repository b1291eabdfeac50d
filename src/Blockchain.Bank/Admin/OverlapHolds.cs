using Blockchain.Core.Ledger;
using Blockchain.Host.Csv;
using Blockchain.Host.Http;

namespace Blockchain.Bank.Admin;

/// <summary>The questions about rows whose money may be in the books already.</summary>
internal static class OverlapHolds
{
    public const string FirstDayOption = "--first-day";

    public static RowHold Shared(SharedRow shared) => new(shared.Row.Line, DepositOverlap.Describe(shared));

    public static RowHold Reversed(DatedRow row) =>
        new(row.Line, $"{row.Name} has given back a deposit of {row.Amount} with this date.");

    public static RowHold Moved(int line, Transfer deposit, string owner) => new(
        line,
        $"this row may be the {deposit.Amount} that {owner} has received as '{deposit.PaymentKey}', which is no "
            + "longer in the list. If that account was wrong, have its deposit reversed before you book this row.");

    /// <param name="firstDay">The first day that the opening balances do not include; null if that is unknown.</param>
    public static IEnumerable<RowHold> InOpeningBalances(List<DatedRow> rows, MoneyBook book, DateOnly? firstDay) =>
        from row in rows
        let imported = book.Accounts.ElementAtOrDefault(row.Account - 1)?.Imported
        where row.Date <= imported && !(row.Date >= firstDay)
        select new RowHold(
            row.Line,
            $"the opening balances, which were imported on {imported:O}, may include this row. If they do not, add "
                + $"{FirstDayOption} with the first day that they do not include.");

    /// <summary>Compares rows with what the treasurer's page has deposited, where they could have been split, given to
    /// another member or entered by hand with a slip.</summary>
    /// <param name="unexplained">The page's deposits that no row accounts for.</param>
    public static IEnumerable<RowHold> FromPage(IEnumerable<DatedRow> rows, IEnumerable<MoneyEntry> unexplained)
    {
        MoneyEntry[] open = [.. unexplained.Where(each => each.Net > 0 && !PageKeys.Is(each.Key, PageKeys.Cash))];
        ILookup<string, MoneyEntry> transfers = open.Where(IsTransfer).ToLookup(each => each.Account);

        // A typed memo says nothing about the row's.
        BookedRows booked = new(open.Select(each => IsTransfer(each) ? each with { Memo = "" } : each));
        ILookup<(DateOnly?, decimal), MoneyEntry[]> split = open.Where(IsTransfer).GroupBy(each => each.Date)
            .ToLookup(day => (day.Key, day.Sum(each => each.Net)), day => day.ToArray());
        return
            from row in rows
            from shares in booked.Resembling(row.Date, MoneyBooks.ValueOf(row.Amount), row.Memo, [row.Name])
                .Concat(split[(row.Date, MoneyBooks.ValueOf(row.Amount))])
                .Concat(transfers[row.Name].Where(each => IsNear(each, row)).Select(each => new[] { each })).Take(1)
            select new RowHold(
                row.Line,
                $"this row may be what the treasurer's page has deposited with the date {shares[0].Date:O}: "
                    + $"{BookedRows.Describe(shares)}. Book the file on that page, which matches such rows.");

        static bool IsTransfer(MoneyEntry deposit) => PageKeys.Is(deposit.Key, PageKeys.Transfer);

        static bool IsNear(MoneyEntry transfer, DatedRow row) =>
            Math.Abs((transfer.Date ?? transfer.Booked).DayNumber - row.Date.DayNumber) <= BookedRows.MaxDaysOff;
    }
}
