using Blockchain.Core;
using Blockchain.Infrastructure.Http;

namespace Blockchain.Bookkeeping.Lists;

/// <summary>A CSV file of members to import, as spreadsheets save it and people type it.</summary>
public sealed class MemberList
{
    private readonly List<MemberRow> _rows = [];
    private readonly List<(int Line, string Text)> _errors = [];
    private readonly List<(int Line, string? Text)> _questions = [];
    private readonly List<string?> _notes = [];
    private readonly HashSet<string> _names = new(StringComparer.OrdinalIgnoreCase);

    private MemberList(UnusedColumns columns) => Columns = columns;

    /// <summary>The rows without an error.</summary>
    public IReadOnlyList<MemberRow> Rows => _rows;

    /// <summary>Why the list must not be imported.</summary>
    public IReadOnlyList<(int Line, string Text)> Errors => _errors;

    /// <summary>Why it might not mean what it says.</summary>
    public IEnumerable<(int Line, string Text)> Questions =>
        _questions.Where(each => each.Text is not null).Select(each => (each.Line, each.Text!));

    /// <summary>Which parts of the file are ignored.</summary>
    public IEnumerable<string> Notes => _notes.OfType<string>();

    /// <summary>Its conflicts are also among the errors.</summary>
    public UnusedColumns Columns { get; }

    /// <summary>Null unless <c>closing-list</c> wrote the file.</summary>
    public ClosingTitle? Closing { get; private init; }

    /// <summary>Reads a file.</summary>
    /// <exception cref="InvalidDataException">The file as a whole is unusable; the message says why.</exception>
    public static MemberList Parse(byte[] content) => Parse(content, ListOptions.None);

    public static MemberList Parse(byte[] content, ListOptions options)
    {
        string text = ListText.Decode(content);
        ListHeader header = HeaderSearch.Find(text, ListLayout.Members, options);
        ClosingTitle? closing = CsvRecords.Read(text, header.Delimiter)
            .TakeWhile(record => record.Line < header.Record.Line)
            .Select(record => ClosingTitle.Parse(record[0])).FirstOrDefault(title => title is not null);
        MemberReader reader = new(header, isEscaped: closing is not null);
        MemberTotals totals = new(header, reader);
        List<CsvRecord> members = [], sums = [], titles = [];
        foreach (CsvRecord record in CsvRecords.Read(text, header.Delimiter)
            .Where(record => record.Line != header.Record.Line))
        {
            bool isTotal = closing is null && totals.IsOne(record)
                && RowFilter.AdmitsTotal(header, record, isLabeled: totals.CheckLabel(record) is null);
            (record.Line < header.Record.Line ? titles : isTotal ? sums : members).Add(record);
            if (Math.Max(members.Count, sums.Count) > Limits.ImportedAccounts)
            {
                throw new InvalidDataException($"it has more than {Limits.ImportedAccounts:N0} rows. Split it.");
            }
        }

        List<CsvRecord> kept = RowFilter.Apply(header, members, record => reader.CheckShape(record) is not null);
        MemberList list = new(UnusedColumns.Of(header, kept)) { Closing = closing };
        list.ReadTitles(reader, titles.FindAll(title => ClosingTitle.Parse(title[0]) is null));
        list._questions.Add((1, closing?.CheckComplete(members)));
        list._questions.Add((header.Line, CheckInferred(header)));
        var unmatched = RowFilter.FindUnmatched(header, members);
        list._questions.AddRange(unmatched.Questions.Concat(UnusedColumns.FindMoved(header))!);
        list._notes.AddRange(unmatched.Notes);
        list.CheckUnused(header, kept);
        list._notes.Add(RowFilter.Describe(header, members, kept, skipsTotals: sums.Count > 0));
        list.ReadMembers(header, reader, totals, kept);
        list.ReadTotals(totals, sums, areAllRead: list._rows.Count == members.Count);
        return members.Count + list._errors.Count > 0
            ? list
            : throw new InvalidDataException("it has no members below the headings.");
    }

    /// <summary>Whether a row has this name, even one with an error.</summary>
    public bool Contains(string name) => _names.Contains(name);

    // Any word can be the name of a new member, and a heading such as 2025 can be a balance.
    private static string? CheckInferred(ListHeader header) => header switch
    {
        { IsInferred: false } => null,
        { IsInFile: true } => "this row is read as the headings. If it is a member, write its balance as a number.",
        _ => "the file is read as having no heading row. If it has one, choose a column by its heading.",
    };

    private void ReadTitles(MemberReader reader, List<CsvRecord> titles)
    {
        _errors.AddRange(titles.Where(reader.IsMember)
            .Select(record => (record.Line, "this looks like a member, but it is above the headings.")));
        int[] lines = [.. titles.Where(t => HeaderSearch.DeclaredDelimiter(t.Raw) is null).Select(t => t.Line)];
        _notes.Add(lines.Length == 0 ? null : $"ignored lines above the headings: {string.Join(", ", lines)}");
    }

    // Opening terms cannot be imported again, so a column that may hold some must not be ignored in passing.
    private void CheckUnused(ListHeader header, List<CsvRecord> members)
    {
        _notes.Add(header.DescribeIgnored());
        _errors.AddRange(Columns.Conflicts.Select(conflict => (header.Line, conflict.ToString())));
        _questions.AddRange(
            UnusedColumns.FindMisnamed(header, members).Select(each => (each.Line, (string?)each.Text)));
    }

    private void ReadMembers(ListHeader header, MemberReader reader, MemberTotals totals, List<CsvRecord> members)
    {
        decimal above = 0;
        foreach (CsvRecord record in members)
        {
            _names.Add(reader.AccountOf(record));
            if (reader.Read(record, out MemberRow member) is { } error)
            {
                _errors.Add((record.Line, error));
                continue;
            }

            string? question = Closing is null ? totals.CheckName(member) : null;
            if (question is not null && _rows.Count > 1 && above != 0 && member.Balance.Minor == above)
            {
                _errors.Add((record.Line, $"the balance of {member.Name} is the sum of the rows above. If this row is "
                    + "a total, remove it. If it is a member, give it a display name."));
                continue;
            }

            _rows.Add(member);
            above += member.Balance.Minor;
            _questions.Add((record.Line, Closing is null ? question ?? reader.CheckSamePerson(member) : null));
            _questions.Add((record.Line, reader.CheckThousands(record)));
        }

        if (members.Count > 1)
        {
            _questions.Add((members[^1].Line, CutRow.Check(header, members)));
        }
    }

    private void ReadTotals(MemberTotals totals, List<CsvRecord> sums, bool areAllRead)
    {
        _errors.AddRange(areAllRead ? totals.Check(sums, _rows) : []);
        _questions.AddRange(sums.Select(total => (total.Line, totals.CheckLabel(total))));
        _notes.Add(RowFilter.Note("lines read as totals", sums));
    }
}
