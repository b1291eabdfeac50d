using System.Globalization;
using System.Text.RegularExpressions;
using Blockchain.Bookkeeping.Lists;
using Blockchain.Infrastructure.Http;
using Blockchain.Lab.Exams;

namespace Blockchain.Cli.Verbs;

/// <summary>A Canvas gradebook or a Moodle grading worksheet, in which one column is filled in.</summary>
internal sealed partial class ExportedGradebook
{
    private const string GuessNote = "That column is the only one with points: check that it is the lab's. "
        + "Its earlier grades are replaced only if --grade-column names it.";

    private const string CanvasAdvice = "Use --plan to correct a submission's ID or to skip it.";

    private const string MoodleAdvice = "Moodle numbers each assignment's participants anew, so export this "
        + "assignment's worksheet, with its Group column if it has teams. If this is that worksheet, use --plan to "
        + "give a submission its student's name and ID as they are there, or to skip it.";

    private static readonly ListLayout Layout = new(
        ["id"], ["maximum grade"],
        "Export Canvas's gradebook with its row 'Points Possible', or the grading worksheet of a Moodle assignment.")
    {
        Canonical = static names => [.. names.Select(name => name == "identifier" ? "id" : name)],
    };

    private static readonly string[] CanvasIdentity =
    [
        "student", "lastname", "firstname", "id", "sis user id", "sis login id", "integration id", "root account",
        "section",
    ];

    private readonly Dictionary<CsvRecord, string> _submissionOf = [];
    private readonly Dictionary<CsvRecord, string> _grades = [];
    private readonly ListHeader _header;
    private readonly CsvRecord[] _records;
    private readonly CsvRecord? _canvasPoints;
    private readonly int _column;
    private readonly int _possible;
    private readonly bool _isColumnGuessed;

    /// <summary>Finds the column, and the rows of each submission.</summary>
    /// <param name="possible">The most points that a submission can earn.</param>
    /// <exception cref="InvalidDataException">Some grade would have no certain place or scale.</exception>
    public ExportedGradebook(string text, string? heading, Submission[] submissions, int possible)
    {
        _header = HeaderSearch.FindLikeliest(text, Layout, ListOptions.None);
        _records = [.. CsvRecords.Read(text, _header.Delimiter)];
        _canvasPoints = Array.Find(_records, row =>
            IdCell(row) == "" && row.Cells.Any(cell => ListHeader.Fold(cell) == "points possible"));
        Require(Students.Any(), $"it lists no students by ID. {Layout.Rule}");
        foreach (CsvRecord row in _records.Where(row => row.HasBadQuote).Concat(Students))
        {
            Require(
                _header.CheckCells(row) is null && row.Cells.Length >= _header.Width,
                $"line {row.Line} has a misplaced quote, or not one cell for each heading. Export the file again.");
        }

        (_column, _possible) = (FindColumn(heading), possible);
        _isColumnGuessed = _canvasPoints is not null && heading is null;
        MoodleTeams? teams =
            _canvasPoints is null ? MoodleTeams.Find(_header, _column, [.. Students], submissions) : null;
        ILookup<string, CsvRecord> rows = Students.ToLookup(IdOf);
        string[] faults = [.. submissions.Select(one => Assign(one, [.. rows[one.Id]], teams)).OfType<string>()];
        string advice = teams is not null ? MoodleTeams.Advice : _canvasPoints is null ? MoodleAdvice : CanvasAdvice;
        Require(faults is [], $"{string.Join("; ", faults)}. {advice}");
    }

    private IEnumerable<CsvRecord> Students => _records.Where(row => row.Line > _header.Line && IdOf(row) != "");

    /// <summary>What the teacher should check before an import.</summary>
    public IEnumerable<string> Describe() => _submissionOf.Keys.Select(MaximumOf).Distinct()
        .Select(maximum => $"Filling in {_header.Quoted(_column)}, where {_possible} points count as {maximum}.")
        .Concat(_submissionOf.Where(each => each.Key[_column] != "").Select(each =>
            $"{each.Value} has '{each.Key[_column]}', which {(IsOpen(each.Key) ? "a grade replaces" : "is kept")} "
                + $"(line {each.Key.Line})."))
        .Concat(Students.Except(_submissionOf.Keys)
            .Select(row => $"Line {row.Line} ({row[0]}, {row[1]}) has no submission, and stays as it is."))
        .Concat(_isColumnGuessed ? [GuessNote] : []);

    public void Add(Submission submission, int points)
    {
        foreach (CsvRecord row in _submissionOf.Keys.Where(row => _submissionOf[row] == submission.Name && IsOpen(row)))
        {
            string maximum = MaximumOf(row);
            string grade = (NumberOf(maximum) * points / _possible).ToString("0.##", CultureInfo.InvariantCulture);
            bool usesComma = maximum.Contains(',') || (_header.Delimiter == ';' && !maximum.Contains('.'));
            _grades[row] = usesComma ? $"\"{grade.Replace('.', ',')}\"" : grade;
        }
    }

    /// <returns>The number of submissions whose grade is in the file.</returns>
    public int Write(string path)
    {
        using StreamWriter file = LabGradeFile.Create(path);

        // Any other student's row would undo the grading done since the export.
        file.Write(string.Concat(_records.Except(Students.Except(_grades.Keys)).Select(Filled)));
        return _grades.Keys.DistinctBy(row => _submissionOf[row]).Count();
    }

    private static void Require(bool holds, string fault)
    {
        if (!holds)
        {
            throw new InvalidDataException(fault);
        }
    }

    private static decimal NumberOf(string cell) => decimal.Parse(cell.Replace(',', '.'), CultureInfo.InvariantCulture);

    // Moodle translates its headings and the word in "Participant 17", but not the order of its columns.
    private string IdCell(CsvRecord row) => row[Math.Max(0, _header.At("id"))].Trim();

    private string IdOf(CsvRecord row) =>
        _canvasPoints is null ? Participant().Match(IdCell(row)).Groups[1].Value : IdCell(row);

    private string MaximumOf(CsvRecord row) =>
        (_canvasPoints?[_column] ?? row[_header.At("maximum grade") is >= 0 and var at ? at : _column + 1]).Trim();

    // Canvas marks an excused student with EX, and one without this assignment with N/A.
    private bool IsOpen(CsvRecord row) =>
        _isColumnGuessed ? row[_column] == "" : ListHeader.Fold(row[_column]) is not ("ex" or "n/a");

    private int FindColumn(string? heading)
    {
        int[] known = [.. _header.Named.Where(at => _canvasPoints is null
            ? ListHeader.Fold(_header.HeadingOf(at)) == "grade"
            : _canvasPoints[at] is [>= '0' and <= '9', ..])];
        int[] choices = known is [] ? [.. _header.Named] : known;
        int[] found = heading is null ? known : Array.FindAll(choices, at =>
            new[] { _header.ReferenceTo(at), AssignmentId().Replace(_header.HeadingOf(at), "") }
                .Any(name => ListHeader.Fold(name) == ListHeader.Fold(heading)));
        Require(found is [_], $"{(found is [] ? "no" : "more than one")} column fits. Name one of these with "
            + $"--grade-column: {string.Join(", ", (found is [] ? choices : found).Select(_header.Quoted))}.");
        return found[0];
    }

    /// <param name="rows">Those with the submission's ID.</param>
    /// <returns>Why it has no certain row; null if it has.</returns>
    private string? Assign(Submission one, CsvRecord[] rows, MoodleTeams? teams)
    {
        if (teams is not null && !one.IsIdCorrected)
        {
            if (teams.MembersOf(one) is [_, ..] members)
            {
                return members.Select(member => Claim(one, member)).FirstOrDefault(fault => fault is not null);
            }

            if (!rows.Any(row => teams.IsPersonal(one, row)))
            {
                return $"'{one.Student}' of {one.Name} is not the name of exactly one group";
            }
        }

        if (rows is not [var only])
        {
            string places = rows is [] ? "no row" : $"lines {string.Join(" and ", rows.Select(each => each.Line))}";
            return one.Id == "" ? $"{one.Name} has no ID" : $"ID {one.Id} of {one.Name} is in {places}";
        }

        if (_canvasPoints is null && teams is null && !one.IsIdCorrected && !IsNamedAfter(one, only))
        {
            return $"by its number, {one.Name} would go to line {only.Line} ({only[0]}, {only[1]}), which has another "
                + "name";
        }

        return Claim(one, only);
    }

    // A member's copy of a team's work is named GROUP-NAME, and a translated Group column may be unknown.
    private bool IsNamedAfter(Submission one, CsvRecord row)
    {
        int name = _header.Named.FirstOrDefault(at => ListHeader.Fold(_header.HeadingOf(at)) == "full name", 1);
        CsvRecord student = row with { Cells = [IdCell(row), row[name]] };
        return row.Cells.Select(group => $"{group}-").Prepend("")
            .Any(prefix => MoodleTeams.IsNamedAfter(one, student, prefix));
    }

    private string? Claim(Submission one, CsvRecord row)
    {
        Require(
            Number().IsMatch(MaximumOf(row)) && NumberOf(MaximumOf(row)) > 0,
            $"line {(_canvasPoints ?? row).Line} gives {_header.Quoted(_column)} the maximum '{MaximumOf(row)}'. "
                + "The assignment needs a number of points, such as 100.00.");
        return _submissionOf.TryAdd(row, one.Name)
            ? null
            : $"{_submissionOf[row]} and {one.Name} both have ID {IdOf(row)}";
    }

    // Canvas imports every column, so another assignment's would undo the grading done since the export.
    private bool IsWritten(int column) => _canvasPoints is null || column == _column
        || ListHeader.Fold(_canvasPoints[column]) == "points possible"
        || CanvasIdentity.Contains(ListHeader.Fold(_header.HeadingOf(column)));

    // Parsed cells have lost their spaces and quotes, so the row is rebuilt from its original text.
    private string Filled(CsvRecord row)
    {
        string text = row.Raw.TrimEnd('\r', '\n');
        IEnumerable<string> cells = Regex.Match(text, $"^(?:((?:\"[^\"]*\"|[^\"{_header.Delimiter}])*).?)+")
            .Groups[1].Captures.Take(row.Cells.Length)
            .Select((cell, at) => at == _column ? _grades.GetValueOrDefault(row, cell.Value) : cell.Value);
        return string.Join(_header.Delimiter, cells.Where((_, at) => IsWritten(at))) + row.Raw[text.Length..];
    }

    [GeneratedRegex(@"^\p{L}[^0-9]*([0-9]+)\z")]
    private static partial Regex Participant();

    [GeneratedRegex(@" \([0-9]+\)\z")]
    private static partial Regex AssignmentId();

    // Three digits after a separator could be decimals or thousands.
    [GeneratedRegex(@"^[0-9]{1,9}(?:[.,](?![0-9]{3}\z)[0-9]{1,5})?\z")]
    private static partial Regex Number();
}
