using Blockchain.Infrastructure.Text;

namespace Blockchain.Bookkeeping.Lists;

/// <summary>Applies <c>--where</c> and <c>--sign</c>.</summary>
public static class RowFilter
{
    /// <param name="isDamaged">Such a row is kept for its error, because its cells may be in the wrong columns.</param>
    /// <exception cref="InvalidDataException">No row matches.</exception>
    public static List<CsvRecord> Apply(ListHeader header, List<CsvRecord> records, Func<CsvRecord, bool> isDamaged)
    {
        if ((header.Conditions.Count == 0 && header.Sign == 0) || records.Count == 0)
        {
            return records;
        }

        List<CsvRecord> kept = records.FindAll(record => Matches(header, record) || isDamaged(record));
        return kept.Count > 0
            ? kept
            : throw new InvalidDataException($"no row has the chosen values. {DescribeValues(header, records)}");
    }

    /// <summary>Whether a row that looks like a total can be one. If the filter excludes it, it may as well be a bank
    /// fee, unless it has a label and nothing in the filter's columns.</summary>
    public static bool AdmitsTotal(ListHeader header, CsvRecord record, bool isLabeled) => Matches(header, record)
        || (isLabeled && HasSign(header, record) && header.Conditions.All(values => record[values.Key].Trim() == ""));

    /// <summary>Reports each chosen value that no row has, if its column leaves rows out. That is a question if one
    /// of those rows has nearly the same value, and otherwise a note.</summary>
    public static (IEnumerable<(int Line, string Text)> Questions, IEnumerable<string> Notes) FindUnmatched(
        ListHeader header, List<CsvRecord> records)
    {
        ILookup<bool, string> byIsNearMiss = (
            from values in header.Conditions
            where values.Skip(1).Any()
            let present = records.Select(record => record[values.Key]).Distinct().Select(ListHeader.Fold).ToHashSet()
            where !present.IsSubsetOf(values)
            from value in values.Except(present)
            let text = $"no row has the value '{FieldText.Excerpt(value)}' under {header.Quoted(values.Key)}, "
                + $"which has:  {new ListColumn(header, records, values.Key).Describe()}"
            select (IsNearMiss: Suggestion.Nearest(value, present.Except(values)) is not null, Text: text))
            .ToLookup(each => each.IsNearMiss, each => each.Text);
        return (
            byIsNearMiss[true].Select(text => (header.Line, text)).Concat(FindOtherCase(header, records)),
            byIsNearMiss[false]);
    }

    /// <summary>The rows that <c>--sign</c> leaves out.</summary>
    public static List<CsvRecord> Opposite(ListHeader header, List<CsvRecord> records) =>
        header.Sign == 0 ? [] : records.FindAll(record => !HasSign(header, record));

    /// <summary>The deposits that <c>--where</c> leaves out for a word such as Debit.</summary>
    public static IEnumerable<CsvRecord> Debits(ListHeader header, List<CsvRecord> records) =>
        from record in records
        where header.Layout == ListLayout.Deposits && HasSign(header, record) && header.Conditions.Any(values =>
            ColumnWords.Of(record[values.Key].Trim()).HasFlag(Sense.Outgoing)
            && !values.Contains(ListHeader.Fold(record[values.Key])))
        select record;

    /// <summary>A note with the values of the rows that were left out, to expose a misspelled one; null for none.
    /// </summary>
    public static string? Describe(ListHeader header, List<CsvRecord> all, List<CsvRecord> kept, bool skipsTotals)
    {
        if (all.Count == kept.Count)
        {
            return null;
        }

        List<CsvRecord> others = [.. all.ExceptBy(kept.Select(record => record.Line), record => record.Line)];
        return $"left out {others.Count} of {Count(all.Count)}{(skipsTotals ? ", so totals are not checked" : "")}. "
            + DescribeValues(header, others);
    }

    /// <summary>The sum of the rows that each filter leaves out. Labeled totals are not counted.</summary>
    public static IEnumerable<string> SumLeftOut(ListHeader header, List<CsvRecord> all) =>
        from row in all
        where !Matches(header, row) && !TotalRows.IsLabeled(header, row)
        group row by HasSign(header, row) ? ListSyntax.Where : ListSyntax.Sign into rows
        select $"left out by {rows.Key}:  {ListColumn.Sum(header, [.. rows])}";

    public static bool Matches(ListHeader header, CsvRecord record) => HasSign(header, record)
        && header.Conditions.All(values => values.Contains(ListHeader.Fold(record[values.Key])));

    public static string Count(int rows) => rows == 1 ? "1 row" : $"{rows} rows";

    /// <summary>A note that lists the lines of some records; null for none.</summary>
    public static string? Note(string label, IEnumerable<CsvRecord> records) =>
        Note(label, records.Select(record => record.Line));

    public static string? Note(string label, IEnumerable<int> lines) =>
        lines.Any() ? $"{label}: {FieldText.Excerpt(string.Join(", ", lines))}" : null;

    // Case depends on the language, which a list does not state: in Turkish, I and İ are the capitals of ı and i.
    private static IEnumerable<(int Line, string Text)> FindOtherCase(ListHeader header, List<CsvRecord> records)
    {
        List<CsvRecord> missed = header.Conditions.Count == 0 ? [] : records.FindAll(record =>
            !Matches(header, record) && HasSign(header, record) && header.Conditions.All(
                values => values.Select(Caseless).Contains(Caseless(ListHeader.Fold(record[values.Key])))));
        return
            from record in missed.Take(1)
            let column = header.Conditions.First(values => !values.Contains(ListHeader.Fold(record[values.Key]))).Key
            select (
                record.Line,
                $"this row is left out, but '{FieldText.Excerpt(record[column])}' under {header.Quoted(column)} may be "
                    + "a chosen value in other letter case. If so, write the value alike in every row."
                    + Note(" The same applies to lines", missed.Skip(1)));

        static string Caseless(string folded) =>
            folded.Replace("i\u0307", "i").Replace('ı', 'i').Replace('ς', 'σ').Replace("ß", "ss");
    }

    // A row whose amount cannot be read is kept for its error.
    private static bool HasSign(ListHeader header, CsvRecord record) => header.Sign == 0
        || record.Cells.Length <= header.Amount || MemberCells.ValueOf(record[header.Amount]) is not { } amount
        || Math.Sign(amount) == header.Sign || (amount == 0 && RowReader.MayBeSplit(header, record, header.Amount));

    private static string DescribeValues(ListHeader header, List<CsvRecord> records)
    {
        IEnumerable<string> parts =
            from values in header.Conditions
            select $"By {header.Quoted(values.Key)}:  {new ListColumn(header, records, values.Key).Describe()}";
        CsvRecord[] opposite = [.. Opposite(header, records)];
        string sign = $"Not {(header.Sign > 0 ? ListSyntax.Positive : ListSyntax.Negative)}:  ";
        return string.Join(". ", opposite is [] ? parts : parts.Append(sign + ListColumn.Sum(header, opposite)));
    }
}
