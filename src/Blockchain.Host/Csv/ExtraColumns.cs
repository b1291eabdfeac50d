using Blockchain.Host.Terminal;

namespace Blockchain.Host.Csv;

/// <summary>Finds rows that the otherwise ignored columns set apart: another currency, or the opposite direction. A
/// column is judged by its values, because its heading can be anything.</summary>
internal static class ExtraColumns
{
    private static readonly string[] Debit =
        "debit|debits|débit|dbit|dr|db|d|soll|s|out|outgoing|outflow|sent|withdrawal|expense|payable|-".Split('|');

    private static readonly string[] Credit =
        "credit|credits|crédit|crdt|cr|c|haben|h|in|incoming|inflow|received|deposit|income|receivable|+".Split('|');

    private static readonly string[] Unmistakable = "debit|credit|débit|crédit|dbit|crdt|soll|haben".Split('|');

    /// <summary>An error for each line that conflicts with an earlier one, or with its own amount.</summary>
    /// <param name="records">The rows that are transfers.</param>
    /// <param name="advice">What to do about rows in opposite directions.</param>
    public static ILookup<int, string> FindConflicts(
        ListHeader header, IReadOnlyList<CsvRecord> records, string advice = "Keep only the rows to pay.")
    {
        HashSet<int> extra = [.. header.Extra];
        IEnumerable<IGrouping<int, Cell>> columns =
            from record in records
            from column in Enumerable.Range(0, record.Cells.Length)
            where extra.Contains(column) && !string.IsNullOrWhiteSpace(record[column])
            group new Cell(record, record[column].Trim()) by column;
        return columns.SelectMany(column =>
            {
                // A lone dash usually stands for an empty cell, unless other rows have a plus sign.
                bool hasSigns = column.Any(cell => cell.Text == "+");
                Cell[] cells = [.. column.Where(cell => hasSigns || cell.Text != "-")];
                return CurrencyConflicts(header, records, cells, isDeclared: column.Key == header.Currency)
                    .Concat(Opposites(Directions(header, cells), advice))
                    .Concat(Scaled(cells));
            })
            .Concat(Opposites(FilledSides(header, records), advice))
            .ToLookup(conflict => conflict.Line, conflict => conflict.Error);
    }

    private static IEnumerable<(int Line, string Error)> CurrencyConflicts(
        ListHeader header, IReadOnlyList<CsvRecord> records, Cell[] cells, bool isDeclared)
    {
        (int Line, string Currency)[] found =
        [
            .. cells.Select(cell => (cell.Record.Line, Currency: Currencies.Of(cell.Text)
                    ?? (isDeclared ? FieldText.Excerpt(cell.Text.ToUpperInvariant()) : string.Empty)))
                .Where(each => each.Currency.Length > 0),
        ];
        bool areWords = !isDeclared && found.All(each => Currencies.IsWordlike(each.Currency))
            && (found.Length < cells.Length || cells.Any(cell => cell.Text.Any(char.IsLower)));
        if (2 * found.Length <= cells.Length || areWords)
        {
            return [];
        }

        // "$" agrees with both USD and CAD, so the reference is a code if there is one.
        (int line, string expected) = found.FirstOrDefault(each => each.Currency.Length > 1, found[0]);
        return records
            .Select(record => (record.Line, Currency: Currencies.Of(CellAmount.Of(record[header.Amount]).Currency)))
            .Concat(found.Select(each => (each.Line, Currency: (string?)each.Currency)))
            .Where(each => each.Currency is not null && !Currencies.Agree(expected, each.Currency))
            .Select(each => (
                each.Line,
                $"the amount is in {each.Currency}, but line {line} says {expected}. A ledger has one currency."));
    }

    // A column of units, unlike one that happens to hold the surname Pence.
    private static IEnumerable<(int Line, string Error)> Scaled(Cell[] cells)
    {
        Cell[] scaled = Array.FindAll(cells, cell => ScaleWords.IsUnit(cell.Text));
        return 2 * (scaled.Length + cells.Count(cell => Currencies.Of(cell.Text) is not null)) > cells.Length
            ? scaled.Select(cell =>
                (cell.Record.Line, $"the row says '{cell.Text}', which would change its amount. Write a plain amount."))
            : [];
    }

    private static Side[] Directions(ListHeader header, Cell[] cells)
    {
        Side[] sides = [.. cells.Select(cell => SideOf(cell.Record, cell.Text) ?? SignOf(header, cell)).OfType<Side>()];

        // Single letters could be grades or categories, so they count only in a column with nothing else.
        bool isDirection = sides.Length == cells.Length
            || sides.Where(side => Unmistakable.Contains(side.Text.ToLowerInvariant()))
                .DistinctBy(side => side.IsDebit).Count() == 2
            || 2 * sides.Count(side => side.Text.Length > 1) > cells.Length;
        return isDirection ? sides : [];
    }

    // Bank exports often have a debit and a credit column, and fill one of them in each row.
    private static Side[] FilledSides(ListHeader header, IReadOnlyList<CsvRecord> records)
    {
        int[] columns = [.. header.Extra.Where(column => header.Record[column].Length > 1
            && SideOf(header.Record, header.Record[column]) is not null)];
        return
        [
            .. records.SelectMany(record =>
                columns.Where(column => record[column].Any(c => c is (>= '1' and <= '9') or 'x' or 'X')).ToArray()
                    is [var only] ? [SideOf(record, header.Record[only])!] : Array.Empty<Side>()),
        ];
    }

    private static Side? SideOf(CsvRecord record, string text)
    {
        string word = text.Trim().TrimEnd('.').ToLowerInvariant();
        return Debit.Contains(word) || Credit.Contains(word) ? new Side(record.Line, text, Debit.Contains(word)) : null;
    }

    // A column that repeats the amount with a sign.
    private static Side? SignOf(ListHeader header, Cell cell)
    {
        string magnitude = cell.Text.Trim('-', '\u2212', '(', ')');
        return CellAmount.Of(magnitude).Value is { } value && value == CellAmount.Of(cell.Record[header.Amount]).Value
            ? new Side(cell.Record.Line, cell.Text, magnitude != cell.Text)
            : null;
    }

    private static IEnumerable<(int Line, string Error)> Opposites(Side[] sides, string advice) =>
        sides.Where(side => side.IsDebit != sides[0].IsDebit).Select(side => (
            side.Line,
            $"this row says '{FieldText.Excerpt(side.Text)}' and line {sides[0].Line} says "
                + $"'{FieldText.Excerpt(sides[0].Text)}': they go in opposite directions. {advice}"));

    private readonly record struct Cell(CsvRecord Record, string Text);

    private sealed record Side(int Line, string Text, bool IsDebit);
}
