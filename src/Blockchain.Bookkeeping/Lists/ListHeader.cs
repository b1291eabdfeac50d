using System.Globalization;
using Blockchain.Infrastructure.Http;
using Blockchain.Infrastructure.Text;

namespace Blockchain.Bookkeeping.Lists;

/// <summary>The heading row of a list, and what each column is used for.</summary>
public sealed class ListHeader
{
    private const int MaxListed = 60;
    private readonly List<string> _names;
    private readonly Dictionary<string, int> _roles = [];
    private readonly HashSet<int> _chosen = [];
    private readonly HashSet<int> _positional = [];
    private readonly HashSet<int> _ignored;
    private readonly List<string> _unknown = [];
    private readonly ListSample _sample;
    private ILookup<string, string>? _byName;
    private int[] _ambiguous = [];

    public ListHeader(CsvRecord record, ListSample sample, ListLayout layout, ListOptions options)
    {
        _names = [.. record.Cells.Select(Fold)];
        (Record, _sample, Layout, Options) = (record, sample, layout, options);
        Sign = ListSyntax.SignOf(options);
        _ignored = [.. (options.Ignore ?? []).SelectMany(heading => ColumnsNamed(heading, isUsed: false))];
        Conditions = (options.Where ?? []).SelectMany(ReadCondition).ToLookup(each => each.Column, each => each.Value);
        AssignRoles();
        Width = _names.FindLastIndex(name => name.Length > 0) + 1;
        (Party, Amount, Key, Memo) = (At(layout.Required[0]), At(layout.Amount), At("key"), At("memo"));
        (Own, Date) = (At(layout.Own), At("date"));
    }

    public ListLayout Layout { get; }

    public ListOptions Options { get; }

    public ListTerms Terms => ListTerms.Of(Options);

    /// <summary>For a file without a heading row, one of positions that precedes its first record.</summary>
    public CsvRecord Record { get; }

    public bool IsInFile => Record.Raw.Length > 0;

    /// <summary>Whether no heading was needed, so that the file's amounts decided where the rows begin.</summary>
    public bool IsInferred { get; init; }

    public bool UsesPositions { get; private set; }

    /// <summary>The line for messages about columns.</summary>
    public int Line => Math.Max(1, Record.Line);

    public char Delimiter => _sample.Delimiter;

    /// <summary>The sign of the amounts to keep; 0 for any.</summary>
    public int Sign { get; }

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

    /// <summary>Whether the names are those of people, and not of their accounts.</summary>
    public bool IsFullName { get; private set; }

    /// <summary>The folded values that a row must have one of, by column.</summary>
    public ILookup<int, string> Conditions { get; }

    public IEnumerable<int> Named => Enumerable.Range(0, Width).Where(IsNamed);

    /// <summary>The named columns that have no role, and that no option mentions.</summary>
    public IEnumerable<int> Unused =>
        Named.Where(column => RoleOf(column) is null && !_ignored.Contains(column) && !Conditions.Contains(column));

    /// <summary>The required roles that no column has.</summary>
    public IEnumerable<string> Missing => Layout.Required.Where(IsVacant);

    /// <summary>How many columns that the options name, and how many required ones, are not there.</summary>
    public (int Unknown, int Missing) Faults => (_unknown.Count, Missing.Count());

    private IEnumerable<string> Vacant => Layout.Known.Where(role => role != Layout.Own && IsVacant(role));

    /// <summary>The form in which headings and values are compared.</summary>
    public static string Fold(string text) => KeyForms.Visible(OneLine(text)).ToLowerInvariant();

    public static string OneLine(string text) => text.Replace('\n', ' ').Replace('\t', ' ').Trim();

    public static string PositionOf(int column) => $"#{column + 1}";

    /// <summary>Why the file cannot be read with this heading row; null if it can.</summary>
    public string? Check(bool takesOptions) => CheckMissing(takesOptions) ?? CheckAmbiguous(takesOptions);

    /// <summary>A row's amount; without its minus sign if the user has chosen the negative ones.</summary>
    public CellAmount AmountOf(CsvRecord record) => Sign < 0 && MemberCells.Signed(record[Amount]) is (var amount, true)
        ? amount
        : CellAmount.Of(record[Amount]);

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
                string only = Options.IsFromPage
                    ? " If it says which rows count, such as credits or debits, choose \"Only\" for it instead."
                    : string.Empty;
                return $"the row has more cells than headings: '{FieldText.Excerpt(record[column])}' in column "
                    + $"{column + 1} has no heading. Quote cells that contain the delimiter. If it is a column of its "
                    + $"own, give it a heading, or {Terms.Ignore(PositionOf(column))}.{only}";
            }
        }

        return null;
    }

    public bool IsRepeatedBy(CsvRecord record) =>
        Record[Amount].Length > 0 && record[Amount].Equals(Record[Amount], StringComparison.OrdinalIgnoreCase);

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

    /// <summary>Whether a column is used by a heading that another one has too.</summary>
    public bool IsAmbiguous(int column) => _ambiguous.Contains(column);

    /// <summary>Whether the user gave a column its role.</summary>
    public bool IsChosen(int column) => _chosen.Contains(column);

    /// <summary>The columns whose headings name a role that was given to another by position.</summary>
    public IEnumerable<int> FindDisplaced(string role)
    {
        int holder = At(role);

        // In a bank statement, a deposit comes from the member and goes to the group.
        if (!_positional.Contains(holder)
            || (Layout == ListLayout.Deposits && holder == Party && _names.ElementAtOrDefault(holder) == "from"))
        {
            return [];
        }

        // Credit and Debit name an amount as well as "Original amount" does. Only a payer books debits.
        Sense sides = Layout == ListLayout.Payments ? Sense.Incoming | Sense.Outgoing : Sense.Incoming;
        bool isSide = (ColumnWords.Of(HeadingOf(holder)) & sides) != 0;
        return Named.Where(column => Fit(column) > Math.Max(Fit(holder), isSide ? 1 : 0) && !_ignored.Contains(column));

        // 'name' stands in for 'to' only where there is no such column. An amount may have a unit: Amount (EUR).
        int Fit(int column)
        {
            bool hasWord = role == Layout.Amount && ColumnWords.Split(_names[column]).Contains(role);
            return Layout.Canonical([_names[column], Layout.Required[0]])[0] == role ? 2 : Convert.ToInt32(hasWord);
        }
    }

    public string HeadingOf(int column) => OneLine(Record[column]);

    /// <summary>A column as an option names it: by its position, if its heading is missing or repeated.</summary>
    public string ReferenceTo(int column) => HasOwnHeading(column) ? HeadingOf(column) : PositionOf(column);

    /// <summary>A column as a message shows it.</summary>
    public string Quoted(int column) => HasOwnHeading(column) || HeadingOf(column).Length == 0
        ? $"'{FieldText.Excerpt(ReferenceTo(column))}'"
        : $"'{FieldText.Excerpt(HeadingOf(column))}' ({PositionOf(column)})";

    private bool HasOwnHeading(int column) => Fold(Record[column]) is [_, ..] name
        && !(_byName ??= _names.ToLookup(each => each))[name].Skip(1).Any();

    private bool IsVacant(string role) => At(role) < 0 && (role != "key" || Options.KeyPrefix is null);

    // A heading such as #3 takes precedence over the position.
    private int[] ColumnsNamed(string heading, bool isUsed = true)
    {
        string name = Fold(heading);
        int[] columns = [.. Enumerable.Range(0, _names.Count).Where(at => name.Length > 0 && _names[at] == name)];
        if (columns.Length > 0)
        {
            _ambiguous = isUsed && columns.Length > 1 ? columns : _ambiguous;
            return columns;
        }

        // A column to ignore may first appear far down the file.
        if (name is ['#', .. var digits]
            && ushort.TryParse(digits, NumberStyles.None, CultureInfo.InvariantCulture, out ushort position)
            && position > 0 && (!isUsed || position <= _sample.Width))
        {
            UsesPositions = true;
            _names.AddRange(Enumerable.Repeat(string.Empty, Math.Max(0, position - _names.Count)));
            _names[position - 1] = _names[position - 1] is "" ? name : _names[position - 1];
            return [position - 1];
        }

        _unknown.Add(heading);
        return [];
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
                _positional.UnionWith(Fold(Record[column]) == Fold(choice[1]) ? [] : [column]);
                IsDebt |= Fold(choice[0]) == ListLayout.Debt;
                IsFullName |= Fold(choice[0]) == ListLayout.FullName;
            }
        }

        string[] free = [.. _names.Select((name, at) => IsChosen(at) || _ignored.Contains(at) ? string.Empty : name)];
        foreach ((int column, string role) in Layout.Canonical(free).Index())
        {
            if (Layout.Known.Contains(role) && !_roles.TryAdd(role, column) && free[At(role)] == free[column])
            {
                _ambiguous = [At(role), column];
            }
        }
    }

    private string? CheckMissing(bool takesOptions)
    {
        if (_unknown.Concat(Missing).FirstOrDefault() is not { } name)
        {
            return null;
        }

        string fact = IsInFile
            ? $"line {Record.Line} names no column '{FieldText.Excerpt(name)}'. Its headings are "
                + $"{string.Join(", ", Named.Take(MaxListed).Select(Quoted))}."
            : $"it has no heading row, and no column '{FieldText.Excerpt(name)}'.";
        if (_unknown.Count > 0 || Options.IsFromPage)
        {
            return fact;
        }

        if (Party < 0 && Own >= 0)
        {
            fact += " Check the command: 'pay' takes a list with 'to', and 'collect' one with 'from'.";
        }

        string columns = string.Join(' ', Missing.Select(role => $"{ListSyntax.Column} {role}=HEADING"));
        string keys = Missing.Contains("key") ? " For a list without keys, add --key PREFIX, such as dues-2027." : "";
        return takesOptions
            ? $"{fact} {Layout.Rule} Say which to use: {columns}. A position such as #2 can replace a heading.{keys}"
            : $"{fact} {Layout.Rule}";
    }

    private string? CheckAmbiguous(bool takesOptions)
    {
        if (Record.HasBadQuote)
        {
            return $"line {Record.Line} has an unclosed or misplaced quote.";
        }

        if (_ignored.FirstOrDefault(column => IsChosen(column) || Conditions.Contains(column), -1) is >= 0 and var both)
        {
            return $"the column {Quoted(both)} is both used and ignored.";
        }

        if (_ambiguous is [var first, var second, ..])
        {
            string positions = $", or choose one by its position, '{PositionOf(first)}' or '{PositionOf(second)}'";
            return $"line {Record.Line} names the column '{FieldText.Excerpt(_names[first])}' twice. Remove or rename "
                + $"one{(takesOptions ? positions : null)}.";
        }

        return Key >= 0 && Options.KeyPrefix is not null
            ? $"it has keys in the column {Quoted(Key)}. A {Terms.KeyPrefix} is only for a list without keys."
            : null;
    }
}
