using Blockchain.Bank.Admin;
using Blockchain.Bank.Contracts;
using Blockchain.Bookkeeping.Lists;
using Blockchain.Infrastructure.Text;
using static System.FormattableString;

namespace Blockchain.Bank.Treasurer.Downloads;

/// <summary>Gives each incoming row the deposits that are certainly its own.</summary>
internal static class IncomingRows
{
    public static IncomingRow[] Match(IEnumerable<DownloadLine> lines, Matching matching)
    {
        IncomingRow[] rows = [.. lines.Select(line => new IncomingRow(line, matching))];
        foreach (IncomingRow row in rows)
        {
            row.Claim(matching.EntriesOf(row.Decision.Ties));
        }

        ILookup<(string, int)?, MoneyEntry> byRow = matching.Book.Deposits.ToLookup(each => PageKeys.RowOf(each.Key));

        // Equal rows may have changed places, so one whose ties cover it leaves its own deposits to the other.
        foreach (IncomingRow row in rows.Where(row => !(row.Deposits.Sum(each => each.Net) >= row.Line.Amount)))
        {
            row.Claim(byRow[(matching.Prefix, row.Line.Line)].Where(matching.IsFree));
        }

        MatchRepeats(rows, matching);
        return rows;
    }

    /// <summary>Whether a row of a list has made a deposit, which then has that row's date and memo.</summary>
    public static bool IsListed(MoneyEntry deposit) =>
        deposit.Date is not null && DerivedKeys.IsFor(deposit.Key, deposit.Account);

    // Another download has deposited a row if the members, amounts, date and memo are all the same. A booking that was
    // cut short has only some of a row's shares, so those are matched last.
    private static void MatchRepeats(IncomingRow[] rows, Matching matching)
    {
        Dictionary<string, LinkedList<MoneyEntry[]>> listed = BookedRows
            .Group(matching.Book.Deposits.Where(each => IsListed(each) && matching.IsFree(each)))
            .OrderByDescending(shares => shares[0].Net)
            .GroupBy(all => KeyOf(all.Select(each => new Share(each.Account, each.Amount)), all[0].Date, all[0].Memo))
            .ToDictionary(equal => equal.Key, equal => new LinkedList<MoneyEntry[]>(equal));
        IncomingRow[] readable = listed.Count == 0 ? [] : Array.FindAll(rows, row => row.Line.Problem is null);
        Array.ForEach(readable, row => Match(row, row.Missing()));
        foreach (IncomingRow row in readable.Where(row => row.Decision.Shares is [_, _, ..]))
        {
            Share[] missing = row.Missing();
            _ = Enumerable.Range(1, missing.Length).Reverse().Any(count => Match(row, missing[..count]));
        }

        bool Match(IncomingRow row, Share[] shares)
        {
            if (!listed.TryGetValue(KeyOf(shares, row.Line.Date, row.Line.Memo), out LinkedList<MoneyEntry[]>? equal)
                || equal.FirstOrDefault(each => !row.HasSeen(each[0].Id)) is not { } deposits)
            {
                return false;
            }

            equal.Remove(deposits);
            row.Claim(deposits);
            return true;
        }
    }

    private static string KeyOf(IEnumerable<Share> shares, DateOnly? date, string memo) =>
        string.Join(' ', shares.Select(each => Invariant($"{each.Account} {each.Amount:0.00}")).Order())
        + $"|{date:O}|{KeyForms.OfMemo(memo)}";
}
