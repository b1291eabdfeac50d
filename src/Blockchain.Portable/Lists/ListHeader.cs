using Blockchain.Host.Http;
using Blockchain.Host.Terminal;

namespace Blockchain.Host.Csv;

/// <summary>The heading row of a list, and what each column is used for. Finding it also determines the delimiter.
/// </summary>
internal sealed class ListHeader
{
    private const int MaxTitleRows = 50;
    private const int MaxListed = 60;
    private readonly string[] _names;
    private readonly Dictionary<string, int> _roles = [];
    private readonly HashSet<int> _chosen = [];
    private readonly HashSet<int> _ignored;
    private readonly List<string> _unknown = [];

    private ListHeader(CsvRecord record, char delimiter, ListLayout layout, ListOptions options)
    {
        _names = Array.ConvertAll(record.Cells, Fold);
        (Record, Delimiter, Layout, Options) = (record, delimiter, layout, options);
        Width = Array.FindLastIndex(_names, name => name.Length > 0) + 1;
        _ignored = [.. (options.Ignore ?? []).SelectMany(ColumnsNamed)];
        Conditions = (options.Where ?? []).SelectMany(ReadCondition).ToLookup(each => each.Column, each => each.Value);
        AssignRoles();
        (Party, Amount, Key, Memo) = (At(layout.Required[0]), At(layout.Amount), At("key"), At("memo"));
        (Own, Date) = (At(layout.Own), At("date"));
    }

    public ListLayout Layout { get; }

    public ListOptions Options { get; }

    public CsvRecord Record { get; }

    public char Delimiter { get; }

    /// <summary>The number of columns up to the last named one.</summary>
    public int Width { get; }

    public int Party { get; }

    public int Amount { get; }

    /// <summary>-1 if the keys are derived.</summary>
    public int Key { get; }

    /// <summary>-1 if there is no such column.</summary>
    public int Memo { get; }

    /// <summary>-1 if there is no such column.</summary>
    public int Own { get; }

    /// <summary>-1 if there is no such column.</summary>
    public int Date { get; }

    /// <summary>Whether the amounts are what members owe.</summary>
    public bool IsDebt { get; private set; }

    /// <summary>The folded values that a row must have one of, by column.</summary>
    public ILookup<int, string> Conditions { get; }

    public IEnumerable<int> Named => Enumerable.Range(0, Width).Where(IsNamed);

    /// <summary>The named columns that have no role, and that no option mentions.</summary>
    public IEnumerable<int> Unused =>
        Named.Where(column => RoleOf(column) is null && !_ignored.Contains(column) && !Conditions.Contains(column));

    /// <summary>The required roles that no column has.</summary>
    public IEnumerable<string> Missing => Layout.Required.Where(IsVacant);

    // Among rows that lack roles, the likeliest has the most text, and comes first.
    private (int, int) Rank => (-Named.Count(column => MemberCells.ValueOf(Record[column]) is null), Record.Line);

    private IEnumerable<string> Vacant => Layout.Known.Where(role => role != Layout.Own && IsVacant(role));

    /// <summary>The form in which headings and values are compared.</summary>
    public static string Fold(string text) => KeyForms.Visible(OneLine(text)).ToLowerInvariant();

    public static string OneLine(string text) => text.Replace('\n', ' ').Replace('\t', ' ').Trim();

    /// <param name="options">Null for a command that takes none.</param>
    /// <exception cref="InvalidDataException">There is no usable heading row.</exception>
    public static ListHeader Find(string text, ListLayout layout, ListOptions? options = null)
    {
        ListHeader header = FindLikeliest(text, layout, options ?? ListOptions.None);
        return (header.CheckMissing(options is not null) ?? header.CheckAmbiguous()) is { } error
            ? throw new InvalidDataException(error)
            : header;
    }

    /// <summary>The row that is most like a heading row, even if it lacks columns.</summary>
    /// <exception cref="InvalidDataException">The text is empty, or the options are malformed.</exception>
    public static ListHeader FindLikeliest(string text, ListLayout layout, ListOptions options)
    {
        if (ListSyntax.Check(options, layout) is { } error)
        {
            throw new InvalidDataException(error);
        }

        return (DeclaredDelimiter(text)?.ToString() ?? ",;\t|")
            .SelectMany(delimiter => CsvRecords.Read(text, delimiter).Take(MaxTitleRows)
                .Select(record => new ListHeader(record, delimiter, layout, options)))
            .MinBy(row => (row._unknown.Count, row.Missing.Count(), row.Missing.Any() ? row.Rank : default))
            ?? throw new InvalidDataException($"it has no heading row. {layout.Rule}");
    }

    /// <summary>The delimiter in Excel's first line <c>sep=;</c>, if there is one.</summary>
    public static char? DeclaredDelimiter(ReadOnlySpan<char> text) =>
        text.TrimStart('"') is ['s' or 'S', 'e' or 'E', 'p' or 'P', '=', (',' or ';' or '\t' or '|') and var sep, ..]
            ? sep
            : null;

    public bool IsNamed(int column) => column < Width && _names[column].Length > 0;

    /// <summary>Checks that a record's quotes are balanced, and that its cells all have headings.</summary>
    public string? CheckCells(CsvRecord record)
    {
        if (record.HasBadQuote)
        {
            return "a quote is unclosed or misplaced. Put the whole cell in quotes, and double any quote inside it.";
        }

        for (int column = 0; column < record.Cells.Length; column++)
        {
            if (!IsNamed(column) && !string.IsNullOrWhiteSpace(record[column]))
            {
                return $"the row has more cells than headings: '{FieldText.Excerpt(record[column])}' in column "
                    + $"{column + 1} has no heading. Quote cells that contain the delimiter, or name the column.";
            }
        }

        return null;
    }

    public bool IsRepeatedBy(CsvRecord record) =>
        record[Amount].Equals(Record[Amount], StringComparison.OrdinalIgnoreCase);

    /// <summary>Says which named columns are not used; null if all are.</summary>
    public string? DescribeIgnored()
    {
        string[] ignored =
        [
            .. Unused.Select(column => Quoted(column)
                + (Misspelled(column) is { } meant ? $" (did you mean {meant}?)" : string.Empty)),
        ];
        return ignored.Length == 0 ? null : $"ignored columns: {string.Join(", ", ignored)}";
    }

    /// <summary>The missing column that an ignored heading resembles; null for none.</summary>
    public string? Misspelled(int column) => Suggestion.Nearest(_names[column], Vacant);

    /// <summary>The missing column that an ignored heading contains, as in "Balance (EUR)"; null for none.</summary>
    public string? Qualified(int column) =>
        Vacant.FirstOrDefault(role => _names[column].Contains(role, StringComparison.Ordinal));

    /// <summary>The position of a column of the layout; -1 if the file or the layout lacks it.</summary>
    public int At(string? name) => _roles.GetValueOrDefault(name ?? string.Empty, -1);

    /// <summary>What a column is used for; null for nothing.</summary>
    public string? RoleOf(int column) => _roles.FirstOrDefault(role => role.Value == column).Key;

    /// <summary>Whether the user gave a column its role.</summary>
    public bool IsChosen(int column) => _chosen.Contains(column);

    /// <summary>A heading as an option names it.</summary>
    public string HeadingOf(int column) => OneLine(Record[column]);

    /// <summary>A heading as a message shows it.</summary>
    public string Quoted(int column) => $"'{FieldText.Excerpt(HeadingOf(column))}'";

    private bool IsVacant(string role) => At(role) < 0 && (role != "key" || Options.KeyPrefix is null);

    private int[] ColumnsNamed(string heading)
    {
        string name = Fold(heading);
        int[] columns = [.. Named.Where(column => _names[column] == name)];
        if (columns.Length == 0)
        {
            _unknown.Add(heading);
        }

        return columns;
    }

    // Both the heading and the value may contain '='.
    private IEnumerable<(int Column, string Value)> ReadCondition(string condition)
    {
        int split = Enumerable.Range(1, condition.Length - 1).LastOrDefault(
            at => condition[at] == '=' && _names.Contains(Fold(condition[..at])), condition.IndexOf('='));
        return ColumnsNamed(condition[..split]).Select(column => (column, Fold(condition[(split + 1)..])));
    }

    private void AssignRoles()
    {
        foreach (string[] choice in (Options.Columns ?? []).Select(choice => choice.Split('=', 2)))
        {
            foreach (int column in ColumnsNamed(choice[1]))
            {
                _roles[Layout.RoleOf(choice[0])!] = column;
                _chosen.Add(column);
                IsDebt |= Fold(choice[0]) == ListLayout.Debt;
            }
        }

        string[] free = [.. _names.Select((name, at) => IsChosen(at) || _ignored.Contains(at) ? string.Empty : name)];
        foreach ((int column, string role) in Layout.Canonical(free).Index())
        {
            if (Layout.Known.Contains(role))
            {
                _roles.TryAdd(role, column);
            }
        }
    }

    private string? CheckMissing(bool takesOptions)
    {
        if (_unknown.Concat(Missing).FirstOrDefault() is not { } name)
        {
            return null;
        }

        string fact = $"line {Record.Line} names no column '{FieldText.Excerpt(name)}'. Its headings are "
            + $"{string.Join(", ", Named.Take(MaxListed).Select(Quoted))}.";
        if (_unknown.Count > 0)
        {
            return fact;
        }

        if (Party < 0 && Own >= 0)
        {
            fact += " Check the command: 'pay' takes a list with 'to', and 'collect' one with 'from'.";
        }

        string columns = string.Join(' ', Missing.Select(role => $"{ListSyntax.Column} {role}=HEADING"));
        string keys = Missing.Contains("key") ? " For a list without keys, add --key PREFIX, such as dues-2027." : "";
        return takesOptions ? $"{fact} {Layout.Rule} Say which to use: {columns}.{keys}" : $"{fact} {Layout.Rule}";
    }

    private string? CheckAmbiguous()
    {
        if (Record.HasBadQuote)
        {
            return $"line {Record.Line} has an unclosed or misplaced quote.";
        }

        if (_ignored.FirstOrDefault(column => IsChosen(column) || Conditions.Contains(column), -1) is >= 0 and var both)
        {
            return $"the column {Quoted(both)} is both used and ignored.";
        }

        if (Named.Except(_ignored).CountBy(at => _names[at]).FirstOrDefault(name => name.Value > 1).Key is { } twice)
        {
            return $"line {Record.Line} names the column '{FieldText.Excerpt(twice)}' twice. Remove or rename one.";
        }

        return Key >= 0 && Options.KeyPrefix is not null
            ? $"it has keys in the column {Quoted(Key)}. A key prefix is only for a list without keys."
            : null;
    }
}
