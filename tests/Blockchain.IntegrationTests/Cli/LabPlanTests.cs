using System.IO.Compression;
using System.Text;
using Blockchain.IntegrationTests.Node;
using Blockchain.IntegrationTests.Support;
using Blockchain.Tests;

namespace Blockchain.IntegrationTests.Cli;

/// <summary>Correcting the table of <c>lab grade --dry-run</c> and passing it back.</summary>
public sealed class LabPlanTests : IDisposable
{
    private const string Headings = "submission,name,id,program,build,node,skip,notes\n";

    private readonly TempFolder _data = new();

    private string Plan => _data.Sub("plan.csv");

    public void Dispose() => _data.Dispose();

    [PythonFact]
    public async Task Corrections_decide_who_and_what_is_graded()
    {
        string correct = File.ReadAllText(Repository.PathOf("tests", "Blockchain.Tests", "Lab", "nodes", "lamport.py"));
        Write("class/ann/node.py", "input()");
        Write("final/second.py", correct);
        ZipFile.CreateFromDirectory(_data.Sub("final"), _data.Sub("class", "ann", "final.zip"));
        Write("class/bob/node.txt", correct);
        Write("class/helper.py", "");
        File.WriteAllText(
            Plan,
            "Lab 1\r\nSkip;Submission;Name;ID;Program;Build;Node;Section\r\nYes;helper.py\r\n;;;;;;;\r\n"
                + ";bob;;;;;python3 node.txt;B\r\n;ann;'t Hart, Änn;'007;.\\final\\second.py;;;A\r\n",
            Encoding.Unicode);

        RunResult result = await GradeAsync("--plan", Plan);

        result.ExitCode.Should().Be(0, result.ToString());
        result.Output.Should().Contain("Skipped by the plan: helper.py");
        File.ReadAllLines(_data.Sub("grades.csv")).Skip(1).Should().Equal(
            "ann,15,15,15,\"Note: final/second.py is graded, not node.py.\",\"'t Hart, Änn\",007",
            "bob,15,15,15,,bob,");
    }

    [PythonFact]
    public async Task An_unchanged_plan_changes_nothing_and_keeps_names_as_text()
    {
        string[] files =
        [
            "=A1, Jo/-a.py", "'=A1/node.py", "007/lab/b.py", "@李.py", " cy/a.py", "two_1_5_a.py", "two_1_6_b.py",
            "one_2_7_a.py", "di;=1;'=2; -3;4.5/node.py",
        ];
        Array.ForEach(files, file => Write($"class/{file}", $"input() # {file}"));
        foreach (string[] commands in (string[][])[[], ["--node", "python3 \"my node.py\""]])
        {
            File.Delete(Plan);
            RunResult written = await GradeAsync(["--dry-run", "--write-plan", Plan, .. commands]);
            RunResult read = await GradeAsync("--dry-run", "--plan", Plan);

            read.Lines.Should().Equal(written.Lines[..^1], read.ToString());
            File.ReadAllText(Plan).Should().ContainAll(
                "\n\"'=A1, Jo\",\"'=A1, Jo\",", "\n''=A1,''=A1,", "\n'007,'007,", "\n'@李.py,'@李,,'@李.py,,,,",
                "\ntwo_1,two,1,,", "di;'=1;''=2;' -3;'4.5");
        }
    }

    [Fact]
    public async Task A_chosen_Java_upload_takes_the_name_of_its_class()
    {
        const string Java = "public class Node { public static void main(String[] a) { } }";
        Write("class/ann_1_5_Node.java", Java);
        Write("class/ann_1_6_Node-1.java", $"{Java} // corrected");
        Write("plan.csv", $"{Headings}ann_1,,,Node-1.java");

        RunResult result = await GradeAsync("--dry-run", "--plan", Plan);

        result.Output.Should().MatchRegex("ann +1 +Node.java").And.Contain("Node-1.java is graded as Node.java");
    }

    [Theory]
    [InlineData("ann", "no row for 'bob.py'")]
    [InlineData("ann\nbob.py\nann", "line 4: 'ann' is also on line 2")]
    [InlineData("ann\nbob.py\ncy", "line 4: the download has no submission 'cy'")]
    [InlineData("ann,,,nod.py\nbob.py", "line 2: the program 'nod.py' is not one of node.py")]
    [InlineData("ann,,,../bob.py\nbob.py", "line 2: the program '../bob.py' is not one of node.py")]
    [InlineData("ann\nbob.py,,,node.py", "line 3: the program 'node.py' is not one of bob.py")]
    [InlineData("ann,,,node.py,,ruby a.rb\nbob.py", "line 2: both program and node")]
    [InlineData("ann,,,,,,later\nbob.py", "line 2: skip is 'later'")]
    [InlineData("ann,Lee, Ann,1,,,,,note\nbob.py", "line 2: the row has more cells than headings")]
    [InlineData("ann,,,,,,yes\nbob.py,,,,,,yes", "every row is skipped")]
    public async Task A_wrong_plan_grades_nobody(string rows, string reason)
    {
        Write("plan.csv", Headings + rows);

        await ShouldRefuseAsync(reason, "--plan", Plan);

        File.Exists(_data.Sub("grades.csv")).Should().BeFalse();
    }

    [Fact]
    public async Task No_plan_is_overwritten_and_no_option_or_column_is_ignored()
    {
        Write("plan.csv", Headings.Replace("skip", "skipped"));

        await ShouldRefuseAsync("may hold corrections", "--dry-run", "--write-plan", Plan);
        await ShouldRefuseAsync("would overwrite", "--plan", _data.Sub("grades.csv"));
        await ShouldRefuseAsync("needs --dry-run", "--write-plan", _data.Sub("new.csv"));
        await ShouldRefuseAsync("Omit --node", "--plan", Plan, "--node", "ruby a.rb");
        await ShouldRefuseAsync("no column 'skip'", "--plan", Plan);
    }

    private async Task ShouldRefuseAsync(string reason, params string[] options)
    {
        Write("class/ann/node.py", "input()");
        Write("class/bob.py", "input()");

        RunResult result = await GradeAsync(options);

        result.ExitCode.Should().Be(2, result.ToString());
        result.Errors.Split('\n').Should().ContainSingle().Which.Should().Contain(reason).And.NotContain("--column");
    }

    private Task<RunResult> GradeAsync(params string[] options) => InProcess.RunAsync(
        null,
        [
            "lab", "grade", _data.Sub("class"), "--level", "crash", "--seeds", "1..2", "--csv", _data.Sub("grades.csv"),
            .. options,
        ]);

    private void Write(string name, string text)
    {
        string path = Path.GetFullPath(_data.Sub(name));
        Directory.CreateDirectory(Path.GetDirectoryName(path)!);
        File.WriteAllText(path, text);
    }
}
