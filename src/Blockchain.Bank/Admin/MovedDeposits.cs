using Blockchain.Bank.Contracts;
using Blockchain.Core.Ledger;
using Blockchain.Infrastructure.Text;

namespace Blockchain.Bank.Admin;

/// <summary>Finds rows that may have been deposited for another account. A derived key contains its account, so
/// correcting that gives the row a new key, and leaves a deposit that no row accounts for.</summary>
internal static class MovedDeposits
{
    /// <summary>Matches each such deposit with at most one row of the same amount and value date.</summary>
    /// <param name="rows">The rows that are ready, and match no deposit of their own account.</param>
    /// <param name="own">The deposits under the list's prefix that no row accounts for.</param>
    public static List<(DepositRowDto Row, Transfer Deposit)> Find(
        IEnumerable<DepositRowDto> rows, (Transfer Deposit, DateOnly? Date)[] own)
    {
        List<(DepositRowDto Row, Transfer Deposit)> moved = [];
        HashSet<int> matchedRows = [];
        HashSet<TransferId> matchedDeposits = [];
        Match(own, KeyForms.OfMemo);
        Match(own.Where(each => each.Date is not null), _ => string.Empty);
        return [.. moved.OrderBy(each => each.Row.Line)];

        void Match(IEnumerable<(Transfer Deposit, DateOnly? Date)> deposits, Func<string, string> formOfMemo)
        {
            Dictionary<(string, string, string), LinkedList<Transfer>> open = deposits
                .Where(each => !matchedDeposits.Contains(each.Deposit.Id))
                .GroupBy(each => ($"{each.Deposit.Amount}", $"{each.Date:O}", formOfMemo(each.Deposit.Memo)))
                .ToDictionary(equal => equal.Key, equal => new LinkedList<Transfer>(equal.Select(one => one.Deposit)));
            foreach (DepositRowDto row in open.Count == 0 ? [] : rows.Where(row => !matchedRows.Contains(row.Line)))
            {
                if (open.GetValueOrDefault((row.Amount, $"{row.Date}", formOfMemo(row.Memo))) is { } equal
                    && equal.FirstOrDefault(each => each.To != row.Id) is { } deposit)
                {
                    equal.Remove(deposit);
                    matchedRows.Add(row.Line);
                    matchedDeposits.Add(deposit.Id);
                    moved.Add((row, deposit));
                }
            }
        }
    }
}
