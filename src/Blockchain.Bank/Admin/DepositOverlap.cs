using Blockchain.Core.Ledger;
using Blockchain.Host.Csv;
using Blockchain.Host.Http;

namespace Blockchain.Bank.Admin;

/// <summary>Finds the rows that a list shares with earlier ones, as two downloads from a bank often do. Their derived
/// keys differ, so only the account, amount and value date can show it.</summary>
internal sealed class DepositOverlap
{
    private readonly (Transfer Deposit, DateOnly? Date)[] _earlier;

    /// <param name="prefix">The list's key prefix; null to find nothing.</param>
    public DepositOverlap(LedgerState ledger, string? prefix)
    {
        string own = $"{prefix}:";
        _earlier = prefix is null ? [] :
        [
            .. from deposit in ledger.KeyedDeposits
               where !deposit.PaymentKey.StartsWith(own, StringComparison.Ordinal)
               select (deposit, ledger.FindValueDate(deposit.Id)),
        ];
    }

    /// <summary>Says what the first of some shared rows resembles, and lists the others.</summary>
    public static string Describe(List<SharedRow> shared)
    {
        (DepositRowDto row, Transfer earlier, bool isDated) = shared[0];
        string when = isDated ? $"with the value date {row.Date}" : $"booked on {DerivedKeys.DayOf(earlier)}";
        return $"{row.Name} already has a deposit of {row.Amount} {when}, as '{earlier.PaymentKey}'"
            + $"{RowFilter.Note(". The same applies to lines", shared.Skip(1).Select(each => each.Row.Line))}.";
    }

    /// <summary>Matches each earlier deposit with at most one ready row, preferably one with its memo.</summary>
    /// <param name="withUndated">Whether a list's deposit without a value date matches too.</param>
    public List<SharedRow> Find(IEnumerable<DepositRowDto> rows, bool withUndated)
    {
        DepositRowDto[] ready = [.. rows.Where(row => row is { Status: RowStates.Ready, Date: not null })];
        ILookup<(int, string, string), Transfer> earlier = _earlier.ToLookup(
            each => (each.Deposit.To, $"{each.Deposit.Amount}", $"{each.Date:O}"), each => each.Deposit);
        SharedRow[] dated =
        [
            .. from row in ready
               where earlier.Contains((row.Id, row.Amount, row.Date!))
               group row by (row.Id, row.Amount, row.Date!) into equal
               let memos = earlier[equal.Key].Select(deposit => deposit.Memo).ToHashSet()
               from pair in equal.OrderBy(row => !memos.Contains(row.Memo)).Zip(earlier[equal.Key])
               select new SharedRow(pair.First, pair.Second, IsDated: true),
        ];
        IEnumerable<SharedRow> undated = ready.Except(dated.Select(each => each.Row))
            .GroupBy(row => (row.Id, row.Amount, string.Empty)).SelectMany(equal => Match(equal, earlier[equal.Key]));
        return [.. dated.Concat(withUndated ? undated : []).OrderBy(each => each.Row.Line)];
    }

    // Money cannot have been booked before it arrived. Only a derived key shows that it came from a list.
    private static IEnumerable<SharedRow> Match(IEnumerable<DepositRowDto> rows, IEnumerable<Transfer> undated)
    {
        Queue<DepositRowDto> open = new(rows.OrderBy(row => row.Date, StringComparer.Ordinal));
        foreach (Transfer deposit in undated.Where(each => each.PaymentKey.AsSpan().Count(':') >= 2))
        {
            if (open.Count > 0 && string.CompareOrdinal(open.Peek().Date, DerivedKeys.DayOf(deposit)) <= 0)
            {
                yield return new SharedRow(open.Dequeue(), deposit, IsDated: false);
            }
        }
    }
}

/// <summary>A row, and the earlier deposit that it may repeat.</summary>
internal sealed record SharedRow(DepositRowDto Row, Transfer Earlier, bool IsDated);
