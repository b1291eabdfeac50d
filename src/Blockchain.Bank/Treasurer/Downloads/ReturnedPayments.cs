using Blockchain.Bank.Admin;
using Blockchain.Bank.Contracts;

namespace Blockchain.Bank.Treasurer.Downloads;

/// <summary>Finds the payments that an outgoing row may return: those of its payer and amount, in this download or in
/// the books.</summary>
internal sealed class ReturnedPayments
{
    /// <summary>Among the doubts of a return: its payment had been left out before.</summary>
    public const string WasLeftOut = "was left out";

    private const int FewestOffered = 3;

    // A SEPA direct debit can be reclaimed for eight weeks.
    private const int MaxDays = 60;

    private readonly Matching _matching;
    private readonly Timeline<IncomingRow> _rows;
    private readonly Timeline<MoneyEntry[]> _booked;

    public ReturnedPayments(Matching matching, IncomingRow[] incoming)
    {
        _matching = matching;
        _rows = new(
            from row in incoming
            where row is { Line: { Payer: not "", Filtered: null, Date: not null }, IsReturned: false }
            select (RowIds.PaymentOf(row.Line.Id), row.Line.Date!.Value, row));
        MoneyEntry[][] records =
        [
            .. BookedRows.Group(matching.Book.Deposits.Where(e => IsOpen(e) && !PageKeys.Is(e.Key, PageKeys.Cash))),
        ];
        ILookup<string, MoneyEntry[]> byFacts =
            records.ToLookup(all => FormattableString.Invariant($"{all[0].Date:O} {all.Sum(each => each.Amount)}"));

        // A decision knows the payer of a row that was split, tied or given to another member.
        IEnumerable<(string, MoneyEntry[])> decided =
            from decision in matching.Stale
            let tied = matching.EntriesOf(decision.Ties).Where(IsOpen).ToArray()
            let facts = RowIds.FactsOf(decision.Id)
            where !facts.Contains(" -")
            from deposits in tied is [] ? byFacts[facts].Where(all => IsFor(all, decision)).Take(1) : [tied]
            select (RowIds.PaymentOf(decision.Id), deposits);
        _booked = new(
            from each in decided.Concat(records.Select(all => (KeyOf(all[0].Account, all.Sum(e => e.Amount)), all)))
            select (each.Item1, each.Item2[0].Date ?? each.Item2[0].Booked, each.Item2));

        bool IsOpen(MoneyEntry deposit) => matching.IsFree(deposit) && !matching.Returned.Contains(deposit.Id);

        static bool IsFor(MoneyEntry[] deposits, Decision decision) =>
            decision.Shares?.Any(share => share.Account == deposits[0].Account) == true;
    }

    /// <returns>The recent ones, each with the ID by which it is dismissed. One that the opening balances include has
    /// no answer, because only a withdrawal can take it back.</returns>
    public IEnumerable<(string Doubt, Answer? Answer)> Find(DownloadLine line)
    {
        (DateOnly date, string payment) = (line.Date!.Value, RowIds.PaymentOf(line.Id));
        foreach (IncomingRow row in _rows.Until(payment, date))
        {
            string[] seen = row.Decision.Shares is [] ? [row.Line.Id, WasLeftOut] : [row.Line.Id];
            yield return (row.Line.Id, row.IsInOpening ? null : new(
                $"It returns the payment on line {row.Line.Line}, of {row.Line.Date:O}",
                new Decision(line.Id) { Shares = [], Returns = row.Ties, Seen = seen },
                new Decision(row.Line.Id) { Shares = [], Ties = row.Ties }));
        }

        IEnumerable<MoneyEntry[]> booked = line.Payer is "" ? [] : _booked.Until(payment, date)
            .Concat(_booked.Until(KeyOf(_matching.Payers.Find(line.Payer), -line.Amount!.Value), date));
        foreach (MoneyEntry[] deposits in booked.DistinctBy(each => each[0].Id))
        {
            yield return (deposits[0].Id, new(
                $"It returns the {BookedRows.Describe(deposits)} of {deposits[0].Date ?? deposits[0].Booked:O}",
                new Decision(line.Id) { Shares = [], Returns = [.. deposits.Select(each => each.Id)] }));
        }
    }

    private static string KeyOf(string? account, decimal amount) => FormattableString.Invariant($"{account} {amount}");

    private sealed class Timeline<T>(IEnumerable<(string Key, DateOnly Date, T Item)> items)
    {
        private readonly Dictionary<string, (DateOnly Date, T Item)[]> _byKey = items.OrderBy(each => each.Date)
            .GroupBy(each => each.Key, each => (each.Date, each.Item))
            .ToDictionary(all => all.Key, all => all.ToArray());

        public IEnumerable<T> Until(string key, DateOnly date)
        {
            (DateOnly Date, T Item)[] all = _byKey.GetValueOrDefault(key, []);
            int end = ~Array.BinarySearch(
                all, default, Comparer<(DateOnly Date, T)>.Create((each, _) => each.Date <= date ? -1 : 1));
            return Enumerable.Reverse(all[Math.Max(0, end - Matching.MaxOffered)..end])
                .Where((each, at) => at < FewestOffered || date.DayNumber - each.Date.DayNumber <= MaxDays)
                .Select(each => each.Item);
        }
    }
}
