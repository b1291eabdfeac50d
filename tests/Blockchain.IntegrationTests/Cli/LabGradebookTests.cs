using Blockchain.Cli.Verbs;
using Blockchain.IntegrationTests.Node;
using Blockchain.IntegrationTests.Support;
using Blockchain.Lab.Exams;
using Blockchain.Tests;

namespace Blockchain.IntegrationTests.Cli;

/// <summary><c>lab grade --gradebook</c>. In the sheets, § marks the cell that gets a grade.</summary>
public sealed class LabGradebookTests : IDisposable
{
    private const string Canvas = "Student,ID,Section,Quiz (7),Lab (8),Final Score\n,,,,Manual Posting,\n"
        + "    Points Possible,,,0.00,10.00,(read only)\n";

    private const string LabOnly = "Student,ID,Section,Lab (8)\n,,,Manual Posting\n    Points Possible,,,10.00\n";

    private const string Teams = "Participant 12,Bo Elm,R&D,,40\nParticipant 13,Cy Ash,Red_1: A,,40\n"
        + "Participant 14,Di Fir,Red_1: A,,40\n";

    private const string TeamHeadings = "Identifier,Full name,Group,Grade,Maximum Grade\n";

    private const string Moodle = "Identifier,\"Full name\",Grade,\"Maximum grade\",\"Feedback comments\"\n";

    private readonly TempFolder _data = new();

    public void Dispose() => _data.Dispose();

    [Theory]
    [InlineData(LabOnly + "\"Ng, \"\"Al\"\"\",11, A ,§\n", "lab", "7.5")]
    [InlineData("LastName;FirstName;ID;Lab (8)\nPoints Possible;;;2,50\nNg;Äl;11;§", "Lab", "\"1,88\"")]
    [InlineData(Moodle + "\"Participant 11\",\"Al\n\",§,100.00,\"a\n\nb\"\n", null, "75")]
    [InlineData("ID,Name,Bewertung,Bestwertung\nTeilnehmer/in11,Al,§,\"10,00\"\n", "Bewertung", "\"7,5\"")]
    [InlineData("Identifiant,Nom,Note,Note maximale\nParticipant11,Al,§,20\n", "Note", "15")]
    [InlineData("Status,Grade,Maximum grade,Full name,Identifier\nLate,§,20,Al,Participant 11\n", null, "15")]
    public void Only_the_grade_changes_and_it_is_scaled_to_the_maximum(string sheet, string? column, string grade)
    {
        Submission student = new("Al", "") { Id = "11" };
        foreach (string earlier in (string[])["", "\"1\""])
        {
            Fill(sheet.Replace("§", earlier), column, student).Should().Be(sheet.Replace("§", grade));
        }
    }

    [Theory]
    [InlineData(LabOnly, "Al,11,A,EX\nBo,111,A,\n", "Lab", "")]
    [InlineData(LabOnly, "Bo,111,A,\nAl,11,A,\nCy,1,A,3\n", "Lab", "Al,11,A,7.5\n")]
    [InlineData("Identifiant,Nom,Note,Maximum\n", "P11,Al,,20\nP2,Points Possible,,20\n", "Note", "P11,Al,15,20\n")]
    public void Only_graded_students_are_in_the_copy(string headings, string rows, string column, string kept) =>
        Fill(headings + rows, column, new("Al", "") { Id = "11" }).Should().Be(headings + kept);

    [Fact]
    public void Canvas_gets_no_other_assignment_or_notes() => Fill(
        "Student,Lab (7),ID,SIS Login ID,Section,Notes,Lab (8),Total\nPoints Possible,5,,,,,40,(read only)\n"
            + "Al,4,11,al,A,\"a,\nb\",,9\n",
        "Lab (8)", new Submission("al", "") { Id = "11" })
        .Should().Be("Student,ID,SIS Login ID,Section,Lab (8)\nPoints Possible,,,,40\nAl,11,al,A,30\n");

    [Theory]
    [InlineData("", "Al,11,A,7.5\n")]
    [InlineData("0.00", "")]
    public void A_guessed_column_keeps_its_grades(string earlier, string row) =>
        Fill($"{LabOnly}Al,11,A,{earlier}\n", null, new Submission("al", "") { Id = "11" })
            .Should().Be(LabOnly + row);

    [Theory]
    [InlineData("Red 1 A", "12", new[] { 1, 2 })]
    [InlineData("Red 1 A", "13", new[] { 1, 2 })]
    [InlineData("R&D", "", new[] { 0 })]
    [InlineData("Red 1 A-Cy Ash", "13", new[] { 1 })]
    [InlineData("Red 1 A-Participant", "13", new[] { 1 })]
    [InlineData("Ramp;D", "13", new[] { 0 })]
    public void A_team_s_grade_goes_to_its_members(string name, string id, int[] rows)
    {
        foreach (string headings in (string[])[TeamHeadings, "ID,Name,Gruppe,Bewertung,Bestwertung\n"])
        {
            string filled = Fill(headings + Teams, headings.Split(',')[3], new Submission(name, "") { Id = id });

            filled.Trim().Split('\n')[1..].Should()
                .Equal(rows.Select(at => Teams.Split('\n')[at].Replace(",,", ",30,")));
        }
    }

    [Fact]
    public void Two_groups_with_one_folder_name_are_refused() => Assert.Throws<InvalidDataException>(() =>
        Fill(TeamHeadings + Teams.Replace("R&D", "Red 1 A"), null, new Submission("Red 1 A", "") { Id = "7" }));

    [Theory]
    [InlineData("Bo Elm")]
    [InlineData("bo_elm")]
    [InlineData("Participant")]
    public void A_Moodle_row_takes_its_own_student_s_grade_or_an_anonymous_one(string name) =>
        Fill($"ID,Nom,Groupe,Note,Maximum\n{Teams}", "Note", new(name, "") { Id = "12" }).Should().Contain("R&D,30,");

    [Theory]
    [InlineData("ID,Nom,Groupe,Note,Maximum\n", "Note", "Green")]
    [InlineData("ID,Nom,Groupe,Note,Maximum\n", "Note", "Cy Ash")]
    [InlineData("Identifier,Full name,Status,Grade,Maximum Grade\n", null, "Cy Ash")]
    [InlineData(TeamHeadings, null, "Cy Ash")]
    public void A_Moodle_row_takes_no_grade_of_another_name(string headings, string? column, string name) =>
        Assert.Throws<InvalidDataException>(() => Fill(headings + Teams, column, new(name, "") { Id = "12" }));

    [PythonFact]
    public async Task Another_assignment_s_worksheet_is_refused_and_each_remedy_grades_the_right_student()
    {
        const string Import = "grades-import.csv";
        Write("class/Ann Adams_17_assignsubmission_file/node.py", "input()");
        Write("other.csv", $"{Moodle}Participant 17,Bob Baker,,100.00,\nParticipant 18,Ann Adams,,100.00,\n");
        Write("own.csv", $"{Moodle}Participant 17,Ann Adams,,100.00,\nParticipant 18,Bob Baker,,100.00,\n");
        Write("plan.csv", "submission,name,id,node,program,build,skip\n"
            + "Ann Adams_17_assignsubmission_file,Ann Adams,18");

        RunResult result = await GradeAsync("other.csv");

        result.ExitCode.Should().Be(2, result.ToString());
        result.Errors.Should().ContainAll("Bob Baker), which has another name", "this assignment's worksheet");
        Directory.GetFiles(_data.Path, "grades*").Should().BeEmpty();
        foreach (string[] remedy in (string[][])[["own.csv"], ["other.csv", "--plan", _data.Sub("plan.csv")]])
        {
            File.Delete(_data.Sub(Import));
            await GradeAsync(remedy[0], remedy[1..]);
            File.ReadAllText(_data.Sub(Import)).Should().Contain("Ann Adams,0,").And.NotContain("Bob Baker");
        }
    }

    [PythonFact]
    public async Task An_unknown_team_stops_the_run_until_a_plan_gives_its_name_or_a_participant()
    {
        Write("class/Green_12_assignsubmission_file/node.py", "input()");
        Write("export.csv", TeamHeadings + Teams);

        (await PlanAsync("Green,12")).Errors.Should().Contain("is not the name of exactly one group");
        (await PlanAsync("Red_1: A,12")).Output.Should().Contain("Bo Elm) has no").And.NotContain("Di Fir) has no");
        (await PlanAsync("Green,13")).Output.Should().Contain("Di Fir) has no").And.NotContain("Cy Ash) has no");

        Task<RunResult> PlanAsync(string cells)
        {
            Write("plan.csv", $"submission,name,id,node,program,build,skip\nGreen_12_assignsubmission_file,{cells}\n");
            return GradeAsync("export.csv", "--dry-run", "--plan", _data.Sub("plan.csv"));
        }
    }

    [Theory]
    [InlineData(Canvas + "Al,11,A,,,\n", "", "--grade-column: 'Quiz (7)', 'Lab (8)'.")]
    [InlineData(Canvas + "Al,11,A,,,\n", "Final Score", "no column fits")]
    [InlineData(Canvas + "Al,11,A,,,\n", "Quiz", "line 3 gives 'Quiz (7)' the maximum '0.00'")]
    [InlineData(Canvas + "Al,12,A,,,\n", "Lab", "ID 11 of al_11_1_node.py is in no row")]
    [InlineData(Canvas + "Al,11,A,,,\nAl,11,B,,,\n", "Lab", "is in lines 4 and 5")]
    [InlineData(Canvas + "Al,11,A,,,\n", "Lab", "both have ID 11")]
    [InlineData(Canvas + "Al,11,A\n", "Lab", "line 4 has a misplaced quote, or not one cell")]
    [InlineData(Moodle + "Participant 11,Al,,\"1,000\",\n", "", "the maximum '1,000'")]
    [InlineData("First name,Last name,ID number,Grade\nAl,Ng,11,-\n", "", "grading worksheet")]
    public async Task A_doubtful_sheet_stops_the_run_before_grading(string sheet, string column, string reason)
    {
        Write("class/al_11_1_node.py", "input()");
        Write("class/bo_11_2_node.py", "input()");
        Write("export.csv", sheet);

        RunResult result = await GradeAsync("export.csv", column == "" ? [] : ["--grade-column", column]);

        result.ExitCode.Should().Be(2, result.ToString());
        result.Errors.Should().Contain(reason);
        Directory.GetFiles(_data.Path, "grades*").Should().BeEmpty();
    }

    [Theory]
    [InlineData("grades.csv")]
    [InlineData("grades-import.csv")]
    public async Task The_export_is_never_overwritten(string name) =>
        (await GradeAsync(name)).Errors.Should().Contain("would overwrite");

    [PythonFact]
    public async Task A_failure_gets_a_zero_but_an_ungraded_or_absent_student_does_not()
    {
        const string Sheet = Canvas + "Al,11,A,,§,\nBo,12,A,,9.00,\nCy,13,A,,,\nDi,14,A,,,\n";
        string correct = File.ReadAllText(Repository.PathOf("tests", "Blockchain.Tests", "Lab", "nodes", "lamport.py"));
        Write("class/al/node.py", correct);
        Write("class/bo/node.py", "input()");
        Write("class/cy/node.py", correct);
        Write("class/export.csv", Sheet.Replace("§", ""));
        Write("plan.csv", "submission,id,node,name,program,build,skip\nal,11\nbo,12\ncy,13,no-such-tool node.py\n");

        RunResult result =
            await GradeAsync("class/export.csv", "--grade-column", "Lab", "--plan", _data.Sub("plan.csv"));

        result.ExitCode.Should().Be(1, result.ToString());
        result.Output.Should().ContainAll(
            "15 points count as 10.00", "bo has '9.00', which a grade replaces", "(Di, 14) has no submission",
            "2 of 3 submissions");
        File.ReadAllText(_data.Sub("grades-import.csv")).Should().Be(LabOnly + "Al,11,A,10\nBo,12,A,0\n");
        File.ReadAllLines(_data.Sub("grades.csv"))[1].Should().Be("al,15,15,15,,al,11");
    }

    private string Fill(string sheet, string? column, Submission one)
    {
        ExportedGradebook gradebook = new(sheet, column, [one], possible: 40);
        gradebook.Add(one, 30);
        gradebook.Write(_data.Sub("filled.csv"));
        return File.ReadAllText(_data.Sub("filled.csv"));
    }

    private Task<RunResult> GradeAsync(string export, params string[] options) => InProcess.RunAsync(
        null,
        [
            "lab", "grade", _data.Sub("class"), "--level", "crash", "--seeds", "1..2", "--csv", _data.Sub("grades.csv"),
            "--gradebook", _data.Sub(export), .. options,
        ]);

    private void Write(string name, string text)
    {
        Directory.CreateDirectory(Path.GetDirectoryName(_data.Sub(name))!);
        File.WriteAllText(_data.Sub(name), text);
    }
}
