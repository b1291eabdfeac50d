using Blockchain.Core.Ledger;
using Blockchain.Host.Csv;
using Blockchain.Host.Http;

namespace Blockchain.Bank.Admin;

/// <summary>Finds the rows that a list shares with earlier ones, as two downloads from a bank often do. Their derived
/// keys differ, so only the account, amount and value date can show it.</summary>
internal sealed class DepositOverlap
{
    private readonly (Transfer Deposit, DateOnly Date)[] _earlier;

    /// <param name="prefix">The list's key prefix; null to find nothing.</param>
    public DepositOverlap(LedgerState ledger, string? prefix)
    {
        string own = $"{prefix}:";
        _earlier = prefix is null ? [] :
        [
            .. from deposit in ledger.KeyedDeposits
               where !deposit.PaymentKey.StartsWith(own, StringComparison.Ordinal)
               let date = ledger.FindValueDate(deposit.Id)
               where date is not null
               select (deposit, date.Value),
        ];
    }

    /// <summary>Says what the first of some shared rows resembles, and lists the others.</summary>
    public static string Describe(List<(DepositRowDto Row, Transfer Earlier)> shared)
    {
        (DepositRowDto row, Transfer earlier) = shared[0];
        return $"{row.Name} already has a deposit of {row.Amount} with the value date {row.Date}, as "
            + $"'{earlier.PaymentKey}'"
            + $"{RowFilter.Note(". The same applies to lines", shared.Skip(1).Select(each => each.Row.Line))}.";
    }

    /// <summary>Matches each earlier deposit with at most one ready row, preferably one with its memo.</summary>
    public List<(DepositRowDto Row, Transfer Earlier)> Find(IEnumerable<DepositRowDto> rows)
    {
        ILookup<(int, string, string?), Transfer> earlier = _earlier.ToLookup(
            each => (each.Deposit.To, $"{each.Deposit.Amount}", (string?)$"{each.Date:O}"), each => each.Deposit);
        return
        [
            .. from row in rows
               where row.Status == RowStates.Ready && earlier.Contains((row.Id, row.Amount, row.Date))
               group row by (row.Id, row.Amount, row.Date) into equal
               let memos = earlier[equal.Key].Select(deposit => deposit.Memo).ToHashSet()
               from pair in equal.OrderBy(row => !memos.Contains(row.Memo)).Zip(earlier[equal.Key])
               orderby pair.First.Line
               select pair,
        ];
    }
}
