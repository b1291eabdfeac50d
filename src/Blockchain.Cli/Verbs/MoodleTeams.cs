using Blockchain.Bookkeeping.Lists;
using Blockchain.Lab.Exams;

namespace Blockchain.Cli.Verbs;

/// <summary>The Group column of a Moodle worksheet. A team's submission has the group's name and number, and that
/// number may also be some participant's.</summary>
internal sealed class MoodleTeams(CsvRecord[] students, int column)
{
    public const string Advice = "Use --plan to correct a submission's name or to skip it. If two groups differ only "
        + "in case, spaces or punctuation, also rename one in the worksheet.";

    private const int FullName = 1;

    // Moodle leaves these out of a file's name, except that an underscore becomes a space, and & becomes "amp;".
    private const string Unwritten = "&<>\"`|':\\/_ ";

    /// <returns>Null if the assignment has no teams.</returns>
    public static MoodleTeams? Find(ListHeader header, int gradeColumn, CsvRecord[] students, Submission[] submissions)
    {
        HashSet<string> names = [.. submissions.Select(one => KeyOf(one.Student)).Where(name => name != "")];

        // A translated heading is unknown, but its column lies between the name and the grade, and names the teams.
        IEnumerable<int> columns = header.Named.Any(at => IsHeaded(at, "identifier"))
            ? header.Named.Where(at => IsHeaded(at, "group"))
            : header.Named.Where(at =>
                at > FullName && at < gradeColumn && students.Any(row => names.Contains(KeyOf(row[at]))));
        return columns.ToArray() is [.., var last] ? new MoodleTeams(students, last) : null;

        bool IsHeaded(int at, string heading) => ListHeader.Fold(header.HeadingOf(at)) == heading;
    }

    /// <summary>The rows of the submission's team; none unless exactly one group has its name.</summary>
    public CsvRecord[] MembersOf(Submission one)
    {
        CsvRecord[] rows = [.. students.Where(row => row[column] != "" && KeyOf(row[column]) == KeyOf(one.Student))];
        return rows.DistinctBy(row => row[column]).Count() == 1 ? rows : [];
    }

    /// <summary>Whether a submission is named after this participant, so that its number is a participant's. Under
    /// blind marking, the name is the word "Participant".</summary>
    /// <param name="prefix">What precedes the name.</param>
    public static bool IsNamedAfter(Submission one, CsvRecord row, string prefix = "") =>
        KeyOf(one.Student) == KeyOf(prefix + row[FullName]) || KeyOf(one.Student + one.Id) == KeyOf(prefix + row[0]);

    /// <summary>The same, or named GROUP-NAME, as older versions of Moodle name each member's copy.</summary>
    public bool IsPersonal(Submission one, CsvRecord row) =>
        IsNamedAfter(one, row) || IsNamedAfter(one, row, $"{row[column]}-");

    private static string KeyOf(string name) =>
        string.Concat(ListHeader.Fold(name).Replace("amp;", "").Where(c => !Unwritten.Contains(c)));
}
