using Blockchain.Infrastructure.Text;

namespace Blockchain.Bookkeeping.Lists;

/// <summary>The policy for the columns that a list has and a command does not use.</summary>
public sealed class UnusedColumns
{
    /// <summary>A column with more different values is not shown, unless it is a conflict.</summary>
    public const int MaxGroups = 4;

    /// <summary>How many of a column's values a finding offers to keep.</summary>
    public const int MaxChoices = 8;

    private const int MaxValueLength = 80;
    private const string Direction = "may tell credits from debits, since no amount is negative";

    /// <summary>Questions with several answers, so that <c>--yes</c> is none. They refuse the list until an option
    /// gives one.</summary>
    public List<ColumnFinding> Conflicts { get; } = [];

    /// <summary>Notes about columns that divide the rows into groups.</summary>
    public List<ColumnFinding> Remarks { get; } = [];

    public string[] RemarkLines => [.. Remarks.SelectMany(remark => new[] { remark.Text, remark.Advice })];

    /// <param name="records">The rows that would be booked.</param>
    /// <param name="hasDebits">Whether the amounts themselves show that other rows go in the opposite direction.
    /// </param>
    public static UnusedColumns Of(ListHeader header, IReadOnlyList<CsvRecord> records, bool hasDebits = false)
    {
        UnusedColumns found = new();

        // Short rows under thousands of headings must not be visited once for each heading.
        IReadOnlyList<CsvRecord> reaching = records;
        foreach (int index in header.Unused)
        {
            reaching = [.. reaching.Where(record => record.Cells.Length > index)];
            bool isEmpty = reaching.All(record => record[index].Length == 0);
            found.Add(new ListColumn(header, isEmpty ? [] : records, index), hasDebits);
        }

        return found;
    }

    /// <summary>A question for each unused column that seems meant for a role that no column has.</summary>
    public static IEnumerable<(int Line, string Text)> FindMisnamed(ListHeader header, List<CsvRecord> records)
    {
        bool lacksBalance = header.Amount < 0 && !header.Unused.Any(column => MeantBy(column) == "balance");
        foreach (int column in header.Unused)
        {
            bool mayBeBalance = lacksBalance && records.Exists(record =>
                record[column].Any(char.IsAsciiDigit) && MemberCells.ValueOf(record[column]) is not null);
            if ((MeantBy(column) ?? (mayBeBalance ? "balance" : null)) is { } role)
            {
                string name = header.ReferenceTo(column);
                ColumnChoice[] choices = [.. UsesOf(role, name), ColumnChoice.Ignore("to leave it out", name)];
                ColumnFinding finding = new($"the column {header.Quoted(column)} is ignored", choices);
                yield return (header.Line, header.Options.IsFromPage
                    ? $"{finding.Text}, but may be the {role}. Say under Columns what it is."
                    : finding.ToString());
            }
        }

        string? MeantBy(int column) => header.Misspelled(column) ?? header.Qualified(column);
    }

    /// <summary>A question for each position that may be out of date, because another column has the role's heading.
    /// </summary>
    /// <param name="canReplace">Whether a column has any cell that would do in place of the chosen column's.</param>
    public static IEnumerable<(int Line, string Text)> FindMoved(
        ListHeader header, Func<int, int, bool>? canReplace = null) =>
        from role in header.Layout.Required.Union([header.Layout.Amount])
        let holder = header.At(role)
        from displaced in header.FindDisplaced(role).Where(column => canReplace?.Invoke(column, holder) ?? true).Take(1)
        select (
            header.Line,
            $"'{role}' is read from {ListHeader.PositionOf(holder)}, which is {header.Quoted(holder)}, and not from "
                + $"{header.Quoted(displaced)}. If the columns have moved, choose them by their headings. If not, "
                + $"{header.Terms.Ignore(header.ReferenceTo(displaced))}.");

    // Even "owed" does not say who owes whom.
    private static ColumnChoice[] UsesOf(string role, string column) => role == "balance"
        ? [
            ColumnChoice.Use("if it is what members have", role, column),
            ColumnChoice.Use("if it is what members owe", ListLayout.Debt, column),
        ]
        : [ColumnChoice.Use("to use it", role, column)];

    private static ColumnFinding Rivalry(ListColumn column, string role)
    {
        ListHeader header = column.Header;
        int holder = header.At(role);
        string text = $"the columns {header.Quoted(holder)} and {header.Quoted(column.Index)} could both be the {role}";
        return header.IsChosen(holder)
            ? new(text, [ColumnChoice.Ignore("to use the first", column.Reference)])
            : new(text, [
                ColumnChoice.Use("to use the first", role, header.ReferenceTo(holder)),
                ColumnChoice.Use("to use the second", role, column.Reference)]);
    }

    private static ColumnChoice[] ChoicesOf(ListColumn column, bool isConflict)
    {
        ListHeader header = column.Header;
        string[] values = [.. column.Values.Take(MaxChoices)];
        List<ColumnChoice> choices = [];
        foreach (string value in values.Where(value => value.Length <= MaxValueLength && !ScaleWords.IsUnit(value)))
        {
            ListOption where = new(ListSyntax.Where, $"{column.Reference}={value}");
            if (isConflict && header.Layout == ListLayout.Members && !header.IsChosen(header.Amount)
                && ColumnWords.Of(value).HasFlag(Sense.Outgoing))
            {
                ListOption debt = new(ListSyntax.Column, $"{ListLayout.Debt}={header.ReferenceTo(header.Amount)}");
                choices.Add(new("to import debts as negative balances", where, debt));
            }
            else if (values.Length > 1)
            {
                choices.Add(new("to keep only some rows", where));
            }
        }

        string all = isConflict ? "only if every row is to be booked as written" : "to use all";
        return [.. choices, ColumnChoice.Ignore(all, column.Reference)];
    }

    private void Add(ListColumn column, bool hasDebits)
    {
        ColumnEvidence evidence = new(column);
        string subject = $"column {column.Header.Quoted(column.Index)}";
        if (evidence.FindRivalRole() is { } role)
        {
            Conflicts.Add(Rivalry(column, role));
        }
        else if (evidence.HasUnreadDates)
        {
            Conflicts.Add(new($"{subject} has dates, without which a row that is deposited already goes unnoticed", [
                ColumnChoice.Use("if the money arrived on those days", "date", column.Reference),
                ColumnChoice.Ignore("if not", column.Reference)]));
        }
        else if ((evidence.Find() ?? (!hasDebits && evidence.MayBeDirections ? Direction : null)) is { } meaning)
        {
            Conflicts.Add(new($"{subject} {meaning}:  {column.Describe()}", ChoicesOf(column, isConflict: true)));
        }
        else if (column.Header.Options.StrictColumns)
        {
            Conflicts.Add(new(
                $"{subject} is not used, which {ListSyntax.StrictColumns} does not accept",
                [ColumnChoice.Ignore("if it does not matter", column.Reference)]));
        }
        else if (column.Values.Take(MaxGroups + 1).Count() is > 1 and <= MaxGroups || evidence.MentionsDebit)
        {
            Remarks.Add(new($"{subject} is not used:  {column.Describe()}", ChoicesOf(column, isConflict: false)));
        }
    }
}
