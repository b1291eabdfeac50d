using Blockchain.Bookkeeping.Lists;

namespace Blockchain.Bank.Treasurer.Downloads;

/// <summary>Finds the columns of a download about which the treasurer must decide. Each is asked about once, because
/// the answer is remembered.</summary>
internal static class DownloadColumns
{
    private const int MaxKinds = 3;
    private const string Advice = "Say what it means, or choose \"Does not matter\".";

    /// <param name="incoming">The rows that would be deposited.</param>
    /// <param name="hasDebits">Whether the format tells money out from money in.</param>
    public static IEnumerable<string> FindQuestions(
        ListHeader header, CsvRecord[] all, List<CsvRecord> incoming, bool hasDebits)
    {
        List<ColumnFinding> conflicts = UnusedColumns.Of(header, incoming, hasDebits).Conflicts;
        IEnumerable<int> unnamed = Enumerable.Range(0, all.Select(row => row.Cells.Length).DefaultIfEmpty().Max())
            .Where(column => !header.IsNamed(column) && 2 * all.Count(row => row[column] is not "") > all.Length);
        IEnumerable<string> others =
            from column in header.Unused.Select(at => new ListColumn(header, incoming, at))
            where conflicts is [] && header.Conditions.Count == 0 && SortsRows(column)
            select $"column {header.Quoted(column.Index)} has a few values, as a status would:  "
                + column.Describe();
        return conflicts.Select(conflict => conflict.Text)
            .Concat(unnamed.Select(column => $"column {column + 1} has no heading")).Concat(others)
            .Select(text => $"{text}. {Advice}")
            .Concat(UnusedColumns.FindMoved(header).Concat(UnusedColumns.FindMisnamed(header, incoming))
                .Select(each => each.Text));
    }

    // A status is one of a few words, in any language.
    private static bool SortsRows(ListColumn column) =>
        column.Values.Take(MaxKinds + 1).ToArray() is { Length: > 1 and <= MaxKinds } kinds
        && (ColumnWords.TopicOf(column.Heading) == Topic.Status || (kinds.Length < column.Records.Count
            && kinds.All(value => value is not "" && !value.Any(char.IsAsciiDigit))));
}
