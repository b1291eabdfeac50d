using Blockchain.Bank.Admin;
using Blockchain.Bank.Contracts;

namespace Blockchain.Bank.Treasurer.Downloads;

/// <summary>Lists the deposits that no download has made and that may still be one of its rows.</summary>
internal static class HandDeposits
{
    /// <summary>A transfer is listed whatever its date. A deposit that does not say whether it was cash is listed if
    /// the download covers it.</summary>
    /// <returns>The deposits, and the sum of the transfers that still await a row.</returns>
    public static (HandDeposit[] Deposits, decimal InTransit) Find(IncomingRow[] rows, Matching matching)
    {
        DateOnly? first = rows.Min(row => row.Line.Date), last = rows.Max(row => row.Line.Date);
        HashSet<Share> shares = [.. rows.SelectMany(row => row.Missing())];

        // An answer holds only for the rows that were offered.
        int offered = rows.Count(row => row.Line.Filtered is null || row.Decision.Shares is not null);
        MoneyEntry[] open =
        [
            .. matching.Book.Deposits.Where(each => each.Net > 0 && matching.IsFree(each)
                && !matching.Tied.Contains(each.Id) && !matching.Returned.Contains(each.Id)
                && !IncomingRows.IsListed(each) && !PageKeys.Is(each.Key, PageKeys.Cash)
                && (IsCovered(each) || AwaitsRow(each))),
        ];
        Dictionary<string, Queue<IncomingRow>> exact = rows
            .Where(row => open is not [] && row is { Deposits: [], Line.Filtered: null })
            .GroupBy(row => KeyOf(row.Line.Date, row.Line.Amount, row.Target is [var only] ? only.Account : null))
            .ToDictionary(equal => equal.Key, equal => new Queue<IncomingRow>(equal));
        return (Array.ConvertAll(open, Describe), open.Where(AwaitsRow).Sum(each => each.Net));

        bool AwaitsRow(MoneyEntry deposit) =>
            PageKeys.Is(deposit.Key, PageKeys.Transfer) && matching.Find(RowlessId(deposit)) is not { Shares: [] };

        bool IsCovered(MoneyEntry deposit) =>
            (deposit.Date ?? deposit.Booked).DayNumber is var day && day >= first?.DayNumber - BookedRows.MaxDaysOff
            && (day <= last?.DayNumber + BookedRows.MaxDaysOff
                || (deposit.Date is null && shares.Contains(new(deposit.Account, deposit.Net))));

        HandDeposit Describe(MoneyEntry deposit)
        {
            Decision elsewhere = new($"{matching.Prefix} {offered} {deposit.Id}") { Shares = [] };
            Decision rowless = new(RowlessId(deposit)) { Shares = [] };
            return new HandDeposit(
                deposit.Id, new(deposit.Account, deposit.Net), deposit.Date ?? deposit.Booked, deposit.Memo,
                Take(deposit)?.Line.Id, elsewhere, rowless,
                IsAnswered: (matching.Find(elsewhere.Id) ?? matching.Find(rowless.Id)) is { Shares: [] });
        }

        IncomingRow? Take(MoneyEntry deposit) =>
            exact.GetValueOrDefault(KeyOf(deposit.Date, deposit.Net, deposit.Account)) is { Count: > 0 } all
                ? all.Dequeue()
                : null;
    }

    private static string KeyOf(DateOnly? date, decimal? amount, string? account) =>
        FormattableString.Invariant($"{date:O} {amount:0.00} {account}");

    private static string RowlessId(MoneyEntry deposit) => $"rowless {deposit.Id}";
}
