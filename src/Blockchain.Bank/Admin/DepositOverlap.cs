using Blockchain.Core.Ledger;
using Blockchain.Host.Csv;
using Blockchain.Host.Http;
using Blockchain.Host.Terminal;

namespace Blockchain.Bank.Admin;

/// <summary>Finds the rows of a list that may be deposited already, by hand or from another download of the same
/// statement. Their keys differ, so only the account, amount and value date can show it.</summary>
internal sealed class DepositOverlap
{
    // Less than the time between two monthly payments, even if a holiday has delayed the first.
    private const int MaxDaysUntilBooked = 24;

    private readonly (Transfer Deposit, DateOnly? Date)[] _earlier;
    private readonly (Transfer Deposit, DateOnly? Date)[] _reversed;
    private readonly string? _prefix;

    /// <param name="prefix">The list's key prefix; null if it has its own keys.</param>
    public DepositOverlap(LedgerState ledger, string? prefix)
    {
        _prefix = prefix is null ? null : $"{prefix}:";
        HashSet<TransferId> reversed =
        [
            .. ledger.Outflows.Select(each => each.RefundOf).OfType<TransferId>()
                .Where(id => ledger.FindReversible(id)?.Remaining == Money.Zero),
        ];
        ILookup<bool, (Transfer Deposit, DateOnly?)> byIsReversed = ledger.KeyedDeposits.Concat(ledger.UnkeyedDeposits)
            .ToLookup(deposit => reversed.Contains(deposit.Id), deposit => (deposit, ledger.FindValueDate(deposit.Id)));
        ILookup<bool, (Transfer, DateOnly?)> byIsOwn = byIsReversed[false].ToLookup(
            each => _prefix is not null && each.Deposit.PaymentKey.StartsWith(_prefix, StringComparison.Ordinal));
        (_earlier, Own, _reversed) = ([.. byIsOwn[false]], [.. byIsOwn[true]], [.. byIsReversed[true]]);
    }

    /// <summary>The deposits under the list's own prefix that are not reversed.</summary>
    public (Transfer Deposit, DateOnly? Date)[] Own { get; }

    /// <summary>The same under any other key, or none.</summary>
    public (Transfer Deposit, DateOnly? Date)[] Others => _earlier;

    /// <summary>Says what the first of some shared rows resembles, and lists the others.</summary>
    public static string Describe(IReadOnlyList<SharedRow> shared, bool showsKey = true)
    {
        (DatedRow row, Transfer earlier, bool isDated) = shared[0];
        string when = isDated ? $"with the value date {row.Date:O}" : $"booked on {DerivedKeys.DayOf(earlier)}";
        string key = earlier.PaymentKey.Length == 0 ? ", without a key" : $", as '{earlier.PaymentKey}'";
        string memo = earlier.Memo.Length == 0 || shared[0].IsLikely
            ? string.Empty
            : $", with the memo \"{FieldText.Excerpt(earlier.Memo)}\"";
        return $"{row.Name} already has a deposit of {row.Amount} {when}{(showsKey ? key : null)}{memo}"
            + $"{RowFilter.Note(". The same applies to lines", shared.Skip(1).Select(each => each.Row.Line))}.";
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

    /// <summary>A doubt for each ready row that has an earlier deposit's account and amount, but no date.</summary>
    public IEnumerable<ListDoubt> FindIncomparable(List<DepositRowDto> rows, HashSet<string> repeated)
    {
        IEnumerable<Transfer> deposits =
            _earlier.Select(each => each.Deposit).Where(deposit => !repeated.Contains(deposit.PaymentKey));
        return
            from row in rows
            where row is { Status: RowStates.Ready, Date: null }
            join deposit in deposits on (row.Id, row.Amount) equals (deposit.To, $"{deposit.Amount}") into equal
            where equal.Any()
            select new ListDoubt(
                row.Line,
                $"{row.Name} already has a deposit of {row.Amount}, and --strict needs a date to tell this row from "
                    + "it. If the file has dates, add --column date=HEADING.");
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
                shared.Add(new SharedRow(rows[at], deposit, IsDated: false) { IsOld = isOld });
            }

            deposits = left;
        }
    }

    private IEnumerable<SharedRow> MatchDated(IEnumerable<DatedRow> rows, IEnumerable<Transfer> deposits)
    {
        HashSet<string> listed = [.. rows.Select(row => KeyForms.OfMemo(row.Memo))];
        HashSet<string> booked = [.. deposits.Select(MemoOf)];
        HashSet<string> keyed = [.. deposits.Where(each => each.PaymentKey.Length > 0).Select(MemoOf)];
        IEnumerable<(DatedRow Row, bool IsLikely)> ranked =
            from row in rows
            let memo = KeyForms.OfMemo(row.Memo)
            let isLikely = _prefix is not null && keyed.Count > 0
                && (memo.Length == 0 || keyed.Contains(memo) || keyed.Contains(string.Empty))
            orderby (!keyed.Contains(memo), !isLikely, row.IsReturned, !booked.Contains(memo))
            select (row, isLikely);
        return ranked.Zip(
            deposits.OrderBy(each => !listed.Contains(MemoOf(each))),
            (each, deposit) => new SharedRow(each.Row, deposit, IsDated: true) { IsLikely = each.IsLikely });

        static string MemoOf(Transfer deposit) => KeyForms.OfMemo(deposit.Memo);
    }
}

/// <summary>A row that is not booked under its own key, and has a value date.</summary>
internal sealed record DatedRow(int Line, int Account, string Name, Money Amount, string Memo, DateOnly Date)
{
    /// <summary>Whether the list takes it back. It is in doubt anyway, so the other rows are matched first.</summary>
    public bool IsReturned { get; init; }
}

/// <summary>A row, and the earlier deposit that it may repeat.</summary>
internal sealed record SharedRow(DatedRow Row, Transfer Earlier, bool IsDated)
{
    /// <summary>Whether it is a warning, and not just a doubt: the row has a derived key, and no memo tells it from a
    /// keyed deposit with its value date.</summary>
    public bool IsLikely { get; init; }

    /// <summary>Whether it is only a remark: the deposit has no value date, and was booked long after the row's.
    /// </summary>
    public bool IsOld { get; init; }
}
