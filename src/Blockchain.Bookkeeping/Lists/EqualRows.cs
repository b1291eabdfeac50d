using Blockchain.Core.Ledger;

namespace Blockchain.Bookkeeping.Lists;

/// <summary>Finds rows whose derived keys may have changed places. The ledger records only the account, amount, memo
/// and date of a row, so it cannot show which of two rows was booked if they differ in nothing else.</summary>
internal sealed class EqualRows
{
    private readonly SortedDictionary<int, (int Other, Transfer Booked)> _uncertain = [];
    private readonly SortedSet<int> _interchangeable = [];
    private readonly HashSet<int> _withTwinLeftOut = [];
    private readonly ListTerms _terms;

    /// <param name="kept">Those of <paramref name="all"/> that the filter keeps.</param>
    public EqualRows(ListHeader header, RowReader reader, List<CsvRecord> all, List<CsvRecord> kept, ListLedger ledger)
    {
        _terms = header.Terms;
        Dictionary<int, string> keys = reader.Keys;
        if (keys.Count == 0 || ledger.Keyed.Length == 0)
        {
            return;
        }

        HashSet<int> keptLines = [.. kept.Select(record => record.Line)];
        int[] others = [.. header.Named.Except([header.Party, header.Amount])];
        foreach (IEnumerable<CsvRecord> equal in all.Where(record => keys.ContainsKey(record.Line))
            .GroupBy(record => (
                keys[record.Line][..keys[record.Line].LastIndexOf(':')], header.AmountOf(record).Value,
                record[header.Memo], reader.DateOf(record))))
        {
            if (!equal.All(row => keptLines.Contains(row.Line)))
            {
                _withTwinLeftOut.UnionWith(equal.Select(row => row.Line));
            }

            if (equal.FirstOrDefault(record => BookingOf(record) is null) is not { } open)
            {
                continue;
            }

            CsvRecord? leftOut = equal.FirstOrDefault(row => !keptLines.Contains(row.Line) && BookingOf(row) is null);
            foreach (CsvRecord row in equal.Where(row => keptLines.Contains(row.Line) && BookingOf(row) is not null))
            {
                if (leftOut is not null)
                {
                    _uncertain[row.Line] = (leftOut.Line, BookingOf(row)!);
                }
                else if (Array.Exists(others, column => row[column] != open[column]))
                {
                    _interchangeable.UnionWith([row.Line, open.Line]);
                }
            }
        }

        Transfer? BookingOf(CsvRecord record) => ledger.FindKeyed(keys[record.Line]);
    }

    /// <summary>About rows that are all booked after this run, but perhaps under each other's keys; null for none.
    /// </summary>
    public string? Note => RowFilter.Note(
        "equal rows may show each other's status, but each is booked once; see lines", _interchangeable);

    public ListRow Mark(ListRow row) => !_withTwinLeftOut.Contains(row.Line) ? row : row with
    {
        HasTwinLeftOut = true,
        Uncertainty = !_uncertain.TryGetValue(row.Line, out var twin) ? null
            : $"the booking of {DerivedKeys.DayOf(twin.Booked)} ({twin.Booked.PaymentKey}) may be this row or line "
                + $"{twin.Other}, which is left out and has the same account, amount and memo. If this row is new, "
                + $"book it from a file of its own, with another {_terms.Prefix}.",
    };
}
