namespace Blockchain.Bookkeeping.Lists;

/// <summary>Finds payments that a later row takes back, where a filter leaves that row out.</summary>
public static class ReturnedRows
{
    // A treasurer pays out, or books the payouts, once a month. A more distant withdrawal must not hide a return.
    public const int MaxDaysFromPayout = 35;

    /// <summary>Pairs each row of the opposite sign with at most one payment of the same account and amount.</summary>
    /// <param name="opposite">The rows that are left out for their sign.</param>
    /// <param name="debits">The rows that are left out for a word that may mean a debit.</param>
    /// <returns>A hold for each such payment, a note about the rows that are read as payouts, and whether any of the
    /// <paramref name="opposite"/> rows has an amount.</returns>
    public static (RowHold[] Holds, string? Note, bool HasOpposite) Find(
        ListHeader header, RowReader reader, ListLedger ledger, List<CsvRecord> payments, List<CsvRecord> opposite,
        IEnumerable<CsvRecord> debits)
    {
        // A statement with a column for each direction has its returns in one where no payment has an amount.
        Lazy<int[]> outgoing = new(() =>
        [
            .. Enumerable.Range(0, header.Width).Where(column =>
                header.RoleOf(column) is null && !payments.Exists(row => Magnitude(row[column]) > 0)),
        ]);
        ILookup<(string?, decimal? Amount), CsvRecord> returns = opposite.Concat(debits)
            .SelectMany(AmountsOf, (row, amount) => (Row: row, Key: (NameOf(row), amount)))
            .ToLookup(each => each.Key, each => each.Row);
        ILookup<(string?, decimal?), DateOnly> withdrawn = ledger.Withdrawals.ToLookup(
            each => (ledger.NameOf($"{each.From}"), (decimal?)each.Amount.Minor / 100), DerivedKeys.DateOf);
        List<int> payouts = [];
        (CsvRecord Payment, CsvRecord Return)[] pairs = returns.Count == 0 ? [] :
        [
            .. payments.GroupBy(KeyOf).Where(equal => equal.Key is (not null, not null))
                .SelectMany(equal => Pair(equal, returns[equal.Key], new(withdrawn[equal.Key]), reader, payouts))
                .OrderBy(pair => pair.Payment.Line),
        ];
        string? note = RowFilter.Note("lines read as payouts of withdrawals, and not as returns", payouts.Order());
        RowHold[] holds = Array.ConvertAll(pairs, pair => Describe(pair.Payment.Line, pair.Return.Line));
        return (holds, note, opposite.SelectMany(AmountsOf).Any(amount => amount > 0));

        string? NameOf(CsvRecord row) => ledger.NameOf(row[header.Party].Trim());

        (string?, decimal?) KeyOf(CsvRecord row) => (NameOf(row), Magnitude(row[header.Amount]));

        IEnumerable<decimal?> AmountsOf(CsvRecord row) => Magnitude(row[header.Amount]) is > 0 and var amount
            ? [amount]
            : outgoing.Value.Select(column => Magnitude(row[column])).Distinct();
    }

    private static RowHold Describe(int payment, int back) => new(
        payment,
        $"line {back} may be a reversal of this payment: it has the same account and amount, and is left out for its "
            + "direction. If so, leave both lines in the file, and have the payment refunded if it is booked. If not, "
            + $"remove line {back}.")
    {
        Return = back,
    };

    private static decimal? Magnitude(string cell) => MemberCells.ValueOf(cell) is { } value ? Math.Abs(value) : null;

    // A return takes the latest payment that is not after it. Without dates, the order of the rows says nothing.
    private static IEnumerable<(CsvRecord Payment, CsvRecord Return)> Pair(
        IEnumerable<CsvRecord> payments, IEnumerable<CsvRecord> returns, Queue<DateOnly> withdrawn, RowReader reader,
        List<int> payouts)
    {
        Queue<CsvRecord> later = new(payments.OrderBy(reader.DateOf));
        Stack<CsvRecord> earlier = [];
        foreach (CsvRecord back in returns.OrderBy(row => reader.DateOf(row) ?? DateOnly.MaxValue))
        {
            while (withdrawn.Count > 0 && withdrawn.Peek().AddDays(MaxDaysFromPayout) < reader.DateOf(back))
            {
                withdrawn.Dequeue();
            }

            while (later.Count > 0 && !(reader.DateOf(later.Peek()) > reader.DateOf(back)))
            {
                earlier.Push(later.Dequeue());
            }

            // Each withdrawal explains one outgoing row as its payout.
            if (withdrawn.Count > 0 && !(withdrawn.Peek().AddDays(-MaxDaysFromPayout) > reader.DateOf(back)))
            {
                withdrawn.Dequeue();
                payouts.Add(back.Line);
            }
            else if (earlier.TryPop(out CsvRecord? payment))
            {
                yield return (payment, back);
            }
        }
    }
}
