using Blockchain.Bank.Contracts;
using Blockchain.Bookkeeping.Lists;
using Blockchain.Core.Ledger;
using Blockchain.Infrastructure.Text;

namespace Blockchain.Bank.Admin;

/// <summary>Finds the rows of a list that may be deposited already, by hand or from another download of the same
/// statement. Their keys differ, so only the account, amount and value date can show it.</summary>
internal sealed class DepositOverlap
{
    // Rows this recent are matched first. It is less than the time between two monthly payments.
    private const int MaxDaysUntilBooked = 24;

    private readonly (Transfer Deposit, DateOnly? Date)[] _earlier;
    private readonly (Transfer Deposit, DateOnly? Date)[] _reversed;
    private readonly string? _prefix;

    /// <param name="prefix">The list's key prefix; null if it has its own keys.</param>
    /// <param name="withCash">Whether to compare with what the treasurer has entered as cash, which no row can be.
    /// </param>
    public DepositOverlap(LedgerState ledger, string? prefix, bool withCash = false)
    {
        _prefix = prefix;
        HashSet<TransferId> reversed =
        [
            .. ledger.Outflows.Select(each => each.RefundOf).OfType<TransferId>()
                .Where(id => ledger.FindReversible(id)?.Remaining == Money.Zero),
        ];
        ILookup<bool, (Transfer Deposit, DateOnly?)> byIsReversed = ledger.KeyedDeposits.Concat(ledger.UnkeyedDeposits)
            .Where(deposit => withCash || !PageKeys.Is(deposit.PaymentKey, PageKeys.Cash))
            .ToLookup(deposit => reversed.Contains(deposit.Id), deposit => (deposit, ledger.FindValueDate(deposit.Id)));
        ILookup<bool, (Transfer, DateOnly?)> byIsOwn = byIsReversed[false].ToLookup(
            each => prefix is not null && DerivedKeys.IsUnder(each.Deposit.PaymentKey, prefix));
        (_earlier, Own, _reversed) = ([.. byIsOwn[false]], [.. byIsOwn[true]], [.. byIsReversed[true]]);
    }

    /// <summary>The deposits under the list's own prefix that are not reversed.</summary>
    public (Transfer Deposit, DateOnly? Date)[] Own { get; }

    /// <summary>Says what a row resembles.</summary>
    public static string Describe(SharedRow shared)
    {
        (DatedRow row, Transfer earlier, bool isDated) = shared;
        string when = isDated ? $"with the value date {row.Date:O}" : $"booked on {DerivedKeys.DayOf(earlier)}";
        string key = CallKey.IsUnnamed(earlier.PaymentKey) ? ", without a key" : $", as '{earlier.PaymentKey}'";
        string memo = earlier.Memo.Length == 0 || shared.IsCertain
            ? string.Empty
            : $", with the memo \"{FieldText.Excerpt(earlier.Memo)}\"";
        return $"{row.Name} already has a deposit of {row.Amount} {when}{key}{memo}.";
    }

    /// <summary>Matches each earlier deposit with at most one row, first by value date and then by booking day.
    /// </summary>
    /// <param name="repeated">The keys of the list's other rows, whose deposits are accounted for.</param>
    public List<SharedRow> Find(List<DatedRow> rows, HashSet<string> repeated)
    {
        HashSet<DateOnly> days = [.. rows.Select(row => row.Date)];
        var open = _earlier.Where(each => rows.Count > 0 && !repeated.Contains(each.Deposit.PaymentKey));
        ILookup<(int, Money, DateOnly), Transfer> dated = open.Where(each => each.Date is { } day && days.Contains(day))
            .ToLookup(each => (each.Deposit.To, each.Deposit.Amount, each.Date!.Value), each => each.Deposit);
        List<SharedRow> shared =
        [
            .. rows.Where(row => dated.Contains(KeyOf(row))).GroupBy(KeyOf)
                .SelectMany(equal => MatchDated(equal, dated[equal.Key])),
        ];
        HashSet<int> matched = [.. shared.Select(each => each.Row.Line)];
        ILookup<(int, Money), Transfer> undated = open.Where(each => each.Date is null)
            .ToLookup(each => (each.Deposit.To, each.Deposit.Amount), each => each.Deposit);
        shared.AddRange(
            from row in rows
            where undated.Count > 0 && !matched.Contains(row.Line)
            group row by (row.Account, row.Amount) into equal
            from match in MatchByDay([.. equal], [.. undated[equal.Key]])
            select match);
        return [.. shared.OrderBy(each => each.Row.Line)];

        static (int, Money, DateOnly) KeyOf(DatedRow row) => (row.Account, row.Amount, row.Date);
    }

    /// <summary>Matches each reversed deposit with at most one row of the same account, amount and value date.
    /// </summary>
    /// <param name="own">The keys of the list's rows.</param>
    public IEnumerable<DatedRow> FindReversed(IEnumerable<DatedRow> rows, HashSet<string> own) =>
        from equal in rows.GroupBy(row => (row.Account, row.Amount, Date: (DateOnly?)row.Date))
        join each in _reversed.Where(each => !own.Contains(each.Deposit.PaymentKey))
            on equal.Key equals (each.Deposit.To, each.Deposit.Amount, each.Date) into deposits
        from row in equal.Take(deposits.Count())
        select row;

    /// <summary>A hold for each ready row that has an earlier deposit's account and amount, but no date.</summary>
    public IEnumerable<RowHold> FindIncomparable(List<DepositRowDto> rows, HashSet<string> repeated)
    {
        IEnumerable<Transfer> deposits =
            _earlier.Select(each => each.Deposit).Where(deposit => !repeated.Contains(deposit.PaymentKey));
        return
            from row in rows
            where row is { Status: RowStates.Ready, Date: null }
            join deposit in deposits on (row.Id, row.Amount) equals (deposit.To, $"{deposit.Amount}") into equal
            where equal.Any()
            select new RowHold(
                row.Line,
                $"{row.Name} already has a deposit of {row.Amount}, and this row has no date to tell them apart.");
    }

    /// <summary>Matches rows and undated deposits that all have one account and amount.</summary>
    private static List<SharedRow> MatchByDay(DatedRow[] rows, List<Transfer> deposits)
    {
        Array.Sort(rows, (a, b) => (a.Date, a.Line).CompareTo((b.Date, b.Line)));
        deposits.Sort((a, b) => a.UnixMs.CompareTo(b.UnixMs));
        List<SharedRow> shared = [];
        bool[] isMatched = new bool[rows.Length];
        Match(isReturned: false, isOld: false);
        Match(isReturned: true, isOld: false);
        Match(isReturned: false, isOld: true);
        return shared;

        void Match(bool isReturned, bool isOld)
        {
            (int at, List<Transfer> left) = (0, []);
            foreach (Transfer deposit in deposits)
            {
                DateOnly booked = DerivedKeys.DateOf(deposit);
                DateOnly earliest = isOld ? DateOnly.MinValue : booked.AddDays(-MaxDaysUntilBooked);
                while (at < rows.Length
                    && (isMatched[at] || rows[at].IsReturned != isReturned || rows[at].Date < earliest))
                {
                    at++;
                }

                // Money cannot have been booked before it arrived.
                if (at == rows.Length || rows[at].Date > booked.AddDays(DepositCheck.MaxDaysAhead))
                {
                    left.Add(deposit);
                    continue;
                }

                isMatched[at] = true;
                shared.Add(new SharedRow(rows[at], deposit, IsDated: false));
            }

            deposits = left;
        }
    }

    // Equal memos are matched first, and among them the deposits of other lists.
    private List<SharedRow> MatchDated(IEnumerable<DatedRow> rows, IEnumerable<Transfer> deposits)
    {
        // A returned row is held anyway, so it takes a deposit only if no other row does.
        DatedRow[] ranked = [.. rows.OrderBy(row => row.IsReturned)];
        Dictionary<string, Queue<Transfer>> byMemo = deposits.OrderBy(each => !IsListed(each))
            .GroupBy(each => KeyForms.OfMemo(each.Memo))
            .ToDictionary(equal => equal.Key, equal => new Queue<Transfer>(equal));
        (List<SharedRow> shared, List<DatedRow> others) = ([], []);
        foreach (DatedRow row in ranked)
        {
            if (byMemo.GetValueOrDefault(KeyForms.OfMemo(row.Memo)) is { Count: > 0 } equal)
            {
                Transfer deposit = equal.Dequeue();
                bool isCertain = _prefix is not null && row.IsIdentified && IsListed(deposit);
                shared.Add(new SharedRow(row, deposit, IsDated: true) { IsCertain = isCertain });
            }
            else
            {
                others.Add(row);
            }
        }

        IEnumerable<Transfer> left = byMemo.Values.SelectMany(equal => equal);
        return [.. shared, .. others.Zip(left, (row, deposit) => new SharedRow(row, deposit, IsDated: true))];

        bool IsListed(Transfer deposit) => DerivedKeys.IsFor(deposit.PaymentKey, ranked[0].Name);
    }
}

/// <summary>A row that is not booked under its own key, and has a value date.</summary>
internal sealed record DatedRow(int Line, int Account, string Name, Money Amount, string Memo, DateOnly Date)
{
    /// <summary>Whether the list takes it back.</summary>
    public bool IsReturned { get; init; }

    /// <summary>Whether its date and memo identify it: the date is not one that was given for the whole list, and no
    /// row that is left out has the same.</summary>
    public bool IsIdentified { get; init; }
}

/// <summary>A row, and the earlier deposit that it may repeat.</summary>
internal sealed record SharedRow(DatedRow Row, Transfer Earlier, bool IsDated)
{
    /// <summary>Whether the row counts as deposited: another list has booked one with its date and memo, and neither
    /// has a key of its own that would tell them apart.</summary>
    public bool IsCertain { get; init; }
}
