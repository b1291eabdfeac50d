using Blockchain.Bank.Contracts;
using Blockchain.Bookkeeping.Lists;
using Blockchain.Core.Ledger;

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

    /// <summary>Holds the rows about which the treasurer's page would ask. A transfer that was entered there may be any
    /// row, and only the page knows what it is tied to. A row that it has booked may be split, or given to another
    /// member.</summary>
    /// <param name="unexplained">The page's deposits that no row accounts for.</param>
    public static IEnumerable<RowHold> FromPage(List<DatedRow> rows, IEnumerable<MoneyEntry> unexplained)
    {
        ILookup<bool, MoneyEntry> byHand = unexplained
            .Where(each => each.Net > 0 && !PageKeys.Is(each.Key, PageKeys.Cash))
            .ToLookup(each => PageKeys.RowOf(each.Key) is null);
        int? first = rows.Min(row => (int?)row.Date.DayNumber) - BookedRows.MaxDaysOff;
        MoneyEntry[] transfer = [.. byHand[true].Where(e => (e.Date ?? e.Booked).DayNumber >= first).Take(1)];
        BookedRows booked = new(byHand[false]);
        return
            from row in rows
            let shares = booked.Resembling(row.Date, MoneyBooks.ValueOf(row.Amount), row.Memo, [row.Name])
                .FirstOrDefault(transfer)
            where shares is not []
            select new RowHold(
                row.Line,
                $"this row may be what the treasurer's page has deposited with the date {shares[0].Date:O}: "
                    + $"{BookedRows.Describe(shares)}. Book the file on that page, which matches such rows.");
    }
}
