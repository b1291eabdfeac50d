using Blockchain.IntegrationTests.Node;
using Blockchain.IntegrationTests.Support;
using Blockchain.Tests;

namespace Blockchain.IntegrationTests.Cli;

/// <summary><c>lab grade</c> records a grade only when it is known, and loses none.</summary>
public sealed class LabKnownGradeTests : IDisposable
{
    private const string Sheet = "Student,ID,Section,Lab (8)\nPoints Possible,,,15\nAnn,1,A,\nBob,2,A,\n";
    private const string Killed = "import os\nos.kill(os.getpid(), 9)\n";

    private static readonly string Correct =
        File.ReadAllText(Repository.PathOf("tests", "Blockchain.Tests", "Lab", "nodes", "lamport.py"));

    private readonly TempFolder _data = new();

    private string Csv => _data.Sub("grades.csv");

    public void Dispose() => _data.Dispose();

    [PythonFact]
    public async Task A_correct_node_that_misses_one_response_gets_its_points()
    {
        Write("class/ann/node.py", Once("time.sleep(600)") + Correct);

        RunResult result = await GradeAsync("class");

        result.ExitCode.Should().Be(0, result.ToString());
        result.Errors.Should().Contain("trying it again alone", Exactly.Once());
        Row("ann").Should().Be("ann,15,15,15,,ann,");
    }

    [LinuxFact]
    public async Task A_retry_waits_until_no_other_program_runs()
    {
        // Ann's first try ends while Bob's program runs, which stays until the retry is announced.
        Write("class/ann/node.sh", $"""
            cd '{_data.Path}'
            if [ -e tried ]; then [ -d "/proc/$(cat bob)" ] && echo beside >retry || echo alone >retry; exit 1; fi
            until [ -s bob ]; do sleep .05; done; touch tried; kill -9 $$
            """);
        Write("class/bob/node.sh", $"cd '{_data.Path}'; echo $$ >bob; until [ -e go ]; do sleep .05; done; sleep 1");
        await using ProcessRunner lab = ProcessRunner.Start(
            _data, new Dictionary<string, string> { ["DOTNET_PROCESSOR_COUNT"] = "2" },
            "lab", "grade", "class", "--node", "sh node.sh", "--level", "crash");

        await lab.WaitForErrorAsync("trying it again alone");
        Write("go", "");

        (await lab.WaitForExitAsync()).ExitCode.Should().Be(0);
        File.ReadAllText(_data.Sub("retry")).Should().Be("alone\n");
    }

    [UnixFact]
    public async Task Whatever_is_cut_short_twice_has_no_grade_until_the_teacher_accepts_that()
    {
        Write("class/ann_1_5_node.sh", "");
        Write("export.csv", Sheet);
        string[][] causes =
        [
            ["--node", "sleep 600", "--timeout", "200ms"],
            ["--node", "sleep 600", "--time-limit", "200ms"],
            ["--node", "sh -c \"kill -9 $$\""],
            ["--node", "true", "--build", "sleep 600", "--time-limit", "200ms"],
            ["--node", "true", "--build", "sh -c \"test -e half && exit 1; touch half; kill -9 $$\""],
        ];
        foreach (string[] cause in causes)
        {
            string[] options = [.. cause, "--gradebook", _data.Sub("export.csv")];

            RunResult result = await GradeAsync("class", options);

            result.ExitCode.Should().Be(1, result.ToString());
            result.Lines.Should().ContainMatch("ann_1_5_node.sh*-  NOT GRADED");
            Row("ann").Should().MatchRegex("^ann_1_5_node.sh,,,15,\"NOT GRADED: .* add --accept-timeouts");
            File.ReadAllText(_data.Sub("grades-import.csv")).Should().NotContain("Ann");

            (await GradeAsync("class", [.. options, "--accept-timeouts"])).ExitCode.Should().Be(0);
            Row("ann").Should().StartWith("ann_1_5_node.sh,0,0,15,");
            File.ReadAllText(_data.Sub("grades-import.csv")).Should().EndWith("15\nAnn,1,A,0\n");
        }
    }

    [PythonFact]
    public async Task Accepting_timeouts_still_gives_a_correct_node_its_second_try()
    {
        Write("class/ann/node.py", Once("os.kill(os.getpid(), 9)") + Correct);
        Write("class/bob/node.py", Killed);

        await GradeAsync("class", "--accept-timeouts");

        Row("ann").Should().StartWith("ann,15,15,");
        Row("bob").Should().StartWith("bob,0,0,");
    }

    [PythonFact]
    public async Task Files_that_may_hold_a_correct_program_earn_no_grade_but_documents_earn_zero()
    {
        Write("class/two/first.py", Correct);
        Write("class/two/second.py", $"{Correct}\n# again");
        Write("class/ruby/node.rb", "");
        Write("class/tar/node.tar.gz", "");
        Write("class/damaged/node.zip", "damaged");
        Write("class/essay/report.pdf", "");
        Write("class/crash/node.py", "raise KeyError()");

        RunResult result = await GradeAsync("class", "--reports", _data.Sub("feedback"));

        result.ExitCode.Should().Be(1, result.ToString());
        result.Errors.Should().Contain("4 of 6 submissions cannot be graded").And.NotContain("again alone");
        "two ruby tar damaged".Split(' ').Should()
            .AllSatisfy(name => Row(name).Should().MatchRegex($"^{name},,,15,\"?NOT GRADED: "));
        "essay crash".Split(' ').Should().AllSatisfy(name => Row(name).Should().StartWith($"{name},0,0,15,"));
        Directory.GetDirectories(_data.Sub("feedback")).Select(Path.GetFileName).Should()
            .BeEquivalentTo("essay", "crash");
    }

    [PythonFact]
    public async Task A_plan_gives_the_student_with_two_programs_a_grade()
    {
        Write("class/two/first.py", "raise KeyError() # stdin want enter\n" + Correct);
        Write("class/two/second.py", Correct);
        Write("plan.csv", "submission,program,node,name,id,build,skip\ntwo,second.py\n");

        (await GradeAsync("class")).Errors.Should().Contain("Choose one with --plan");
        (await GradeAsync("class", "--plan", _data.Sub("plan.csv"))).ExitCode.Should().Be(0);

        Row("two").Should().StartWith("two,15,15,");
    }

    [UnixFact]
    public async Task A_program_that_cannot_be_read_earns_no_grade()
    {
        // The lock is the one way to make a file unreadable for root too.
        using FileStream locked =
            new(Write("class/ann/lamport.py", Correct), FileMode.Open, FileAccess.Read, FileShare.None);
        Write("class/bob/report.pdf", "");

        (await GradeAsync("class")).ExitCode.Should().Be(1);

        Row("ann").Should().MatchRegex("^ann,,,15,\"?NOT GRADED: ");
    }

    [UnixFact]
    public async Task A_program_whose_helper_cannot_be_read_earns_no_grade()
    {
        // A broken link is left out like a file without read permission, which root could read.
        Write("class/ann_1_5_node.py", "import lamport");
        File.CreateSymbolicLink(_data.Sub("class/ann_1_6_lamport.py"), _data.Sub("missing"));
        Write("class/bob_2_7_report.pdf", "");

        (await GradeAsync("class")).ExitCode.Should().Be(1);

        Row("ann").Should().Contain("NOT GRADED: lamport.py cannot be read");
    }

    [PythonFact]
    public async Task Commands_for_another_file_earn_no_grade_until_a_plan_corrects_them()
    {
        Write("class/ann/lamport.py", Correct);
        Write("class/bob/node.py", "raise KeyError()");
        Write("class/cy/node.py.txt", Correct);
        Write("plan.csv", "submission,node,name,id,program,build,skip\nann,python3 lamport.py\nbob\ncy,,,,,,yes\n");
        string[][] mistakes =
        [
            ["--node", "python3 node.py"], ["--build", "python3 node.py"],
            ["--build", "false", "--node", "python3 node.py"],
        ];

        foreach (string[] commands in mistakes)
        {
            (await GradeAsync("class", commands)).ExitCode.Should().Be(1);
            Row("ann").Should().Contain("NOT GRADED: it has no node.py");
            Row("bob").Should().StartWith("bob,0,0,");
        }

        Write("class/build.sh", "exit 1");
        await GradeAsync("class", "--build", "sh ../build.sh", "--node", "node node.js");
        Row("ann").Should().Contain("NOT GRADED: it has no node.js");
        await GradeAsync("class", "--build", "sh ../build.sh", "--node", "python3 node.py");
        File.Delete(_data.Sub("class/build.sh"));
        Row("bob").Should().StartWith("bob,0,0,");

        await GradeAsync("class");
        Row("cy").Should().Contain("NOT GRADED");
        (await GradeAsync("class", "--plan", _data.Sub("plan.csv"))).ExitCode.Should().Be(0);
        Row("ann").Should().StartWith("ann,15,15,");
    }

    [PythonFact]
    public async Task A_typo_in_either_command_earns_no_grade_but_the_students_own_fault_earns_zero()
    {
        Write("my class/bob/node.py", "def");
        Write("my class/build.sh", "true");
        (string Build, string Node, string Row)[] cases =
        [
            ("sh biuld.sh", "python3 node.py", "NOT GRADED: it has no biuld.sh"),
            ("sh ../biuld.sh", "python3 node.py", "NOT GRADED: it has no ../biuld.sh"),
            ("test -e node.py", "python3 nod.py", "NOT GRADED: it has no nod.py"),
            ("true", "python3 ../runer.py node.py", "NOT GRADED: it has no ../runer.py"),
            ("true", "python3 /missing/runner.py node.py", "NOT GRADED: it has no /missing/runner.py"),
            ("false", "python3 out/node.py", "NOT GRADED: it has no out/node.py"),
            ("python3 -m py_compile node.py", "python3 out/node.py", "bob,0,0,"),
            ("true --script=../build.sh", "python3 node.py", "bob,0,0,"),
            ("sh \"../build.sh\"", "python3 node.py", "bob,0,0,"),
        ];

        foreach ((string build, string node, string row) in cases)
        {
            await GradeAsync("my class", "--build", build, "--node", node);

            Row("bob").Should().Contain(row, $"the commands are '{build}' and '{node}'");
        }
    }

    [PythonFact]
    public async Task A_plan_chooses_between_the_nodes_of_two_exercises()
    {
        Write("class/ann/node.py", Correct);
        Write("class/ann/cut.py", "import sys; sys.stdin # snapshot, paid, record");
        Write("plan.csv", "submission,program,name,id,node,build,skip\nann,node.py\n");

        (await GradeAsync("class")).ExitCode.Should().Be(1);
        (await GradeAsync("class", "--plan", _data.Sub("plan.csv"))).ExitCode.Should().Be(0);

        Row("ann").Should().StartWith("ann,15,15,");
    }

    [UnixFact]
    public async Task Every_earlier_file_of_grades_is_kept()
    {
        Write("class/ann_1_5_report.pdf", "");
        Write("late/bob_2_6_report.pdf", "");
        Write("export.csv", Sheet);
        Write("grades.csv", "the teacher's own");
        string[] export = ["--gradebook", _data.Sub("export.csv")];
        await GradeAsync("class", export);
        (string grades, string import) = (File.ReadAllText(Csv), File.ReadAllText(_data.Sub("grades-import.csv")));

        RunResult result = await GradeAsync("late", export);

        result.ExitCode.Should().Be(0, result.ToString());
        result.Errors.Should().Contain("the earlier grades.csv is kept as grades (3).csv");
        File.ReadAllText(_data.Sub("grades (2).csv")).Should().Be("the teacher's own");
        File.ReadAllText(_data.Sub("grades (3).csv")).Should().Be(grades).And.Contain("\nann_1");
        File.ReadAllText(_data.Sub("grades-import (2).csv")).Should().Be(import).And.Contain("Ann,1,A,0");
        File.ReadAllText(_data.Sub("grades-import.csv")).Should().Contain("Bob,2,A,0").And.NotContain("Ann");
        Row("bob").Should().Contain(",0,0,15,");
    }

    [UnixFact]
    public async Task A_second_run_cannot_write_into_the_file_of_one_that_is_running()
    {
        Write("class/ann/node.sh", "");
        Write("late/bob/report.pdf", "");
        Task<RunResult> first = GradeAsync(
            "class", "--node", $"sh -c \"cd '{_data.Path}'; touch started; until [ -e go ]; do sleep .05; done\"");
        await Conditions.UntilAsync(
            () => File.Exists(_data.Sub("started")), "the first run grades", ProcessRunner.Patience);

        RunResult second = await GradeAsync("late");
        Write("go", "");
        await first;

        second.ExitCode.Should().Be(1, second.ToString());
        Row("ann").Should().StartWith("ann,0,0,15,");
    }

    [UnixFact]
    public async Task Nothing_that_a_student_names_or_prints_starts_a_formula()
    {
        string[] texts = ["=1", "x;=1", "x; +1", "x;-1;@A", "x;\"=1", "x\t=1", "x\r=1"];
        foreach ((int index, string text) in texts.Index())
        {
            Write($"class/{text}/node.sh", "cat text >&2; exit 1");
            Write($"class/{text}/text", $"{index}{text};{text}");
        }

        await GradeAsync("class", "--node", "sh node.sh");
        await GradeAsync("class", "--node", "sh node.sh", "--dry-run", "--write-plan", _data.Sub("plan.csv"));

        File.ReadAllText(Csv).Should().Contain("1x;'=1;x;'=1");
        foreach (string file in (string[])[Csv, _data.Sub("plan.csv")])
        {
            File.ReadAllLines(file).Should().HaveCount(texts.Length + 1)
                .And.AllSatisfy(row => row.Should().NotMatchRegex("(^|[,;\t])[ \"]*[-=+@]"));
        }
    }

    /// <summary>Python that runs a statement only in the first process.</summary>
    private string Once(string statement) =>
        $"import os, time\nmark = r'{_data.Sub("once")}'\nif not os.path.exists(mark): open(mark, 'w'); {statement}\n";

    private string Row(string name) =>
        File.ReadLines(Csv).Single(row => row.StartsWith(name, StringComparison.Ordinal));

    private async Task<RunResult> GradeAsync(string download, params string[] options)
    {
        await using ProcessRunner lab = ProcessRunner.Start(
            _data, ["lab", "grade", download, "--level", "crash", "--clients", "3", "--seeds", "1", .. options]);

        // One test waits out a whole response timeout.
        return await lab.WaitForExitAsync(TimeSpan.FromMinutes(3));
    }

    private string Write(string name, string text)
    {
        string path = Path.GetFullPath(_data.Sub(name));
        Directory.CreateDirectory(Path.GetDirectoryName(path)!);
        File.WriteAllText(path, text);
        return path;
    }
}
