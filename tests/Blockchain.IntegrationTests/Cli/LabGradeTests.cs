using System.IO.Compression;
using Blockchain.IntegrationTests.Node;
using Blockchain.IntegrationTests.Support;
using Blockchain.Tests;

namespace Blockchain.IntegrationTests.Cli;

/// <summary>Grading a download from the command line.</summary>
public sealed class LabGradeTests : IDisposable
{
    private static readonly string Correct =
        File.ReadAllText(Repository.PathOf("tests", "Blockchain.Tests", "Lab", "nodes", "lamport.py"));

    private readonly TempFolder _data = new();

    public void Dispose() => _data.Dispose();

    [PythonFact]
    public async Task A_zipped_download_is_graded_with_names_and_IDs_as_text()
    {
        Write("class/=A1, Jo_7_assignsubmission_file/lab/my node (1).py", Correct);
        Write("class/=A1, Jo_7_assignsubmission_onlinetext/onlinetext.html", "");
        Write("class/=A1, Jo_8_assignsubmission_file/node.zip", "damaged");
        Write("class/handout.pdf", "");
        ZipFile.CreateFromDirectory(_data.Sub("class"), _data.Sub("class.zip"));

        RunResult result = await GradeAsync("class.zip");

        result.ExitCode.Should().Be(1, result.ToString());
        result.Output.Should().Contain("Skipped documents: handout.pdf");
        File.ReadAllLines(_data.Sub("grades.csv")).Should().Equal(
            "submission,crash,total,possible,notes,name,id",
            "\"'=A1, Jo_7_assignsubmission_file\",15,15,15,,\"'=A1, Jo\",7",
            "\"'=A1, Jo_8_assignsubmission_file\",,,15,"
                + "NOT GRADED: cannot unpack: node.zip: it is damaged or not a zip file.,\"'=A1, Jo\",8");
        Directory.GetDirectories(_data.Sub("feedback")).Should().ContainSingle();
    }

    [PythonFact]
    public async Task Table_CSV_and_feedback_give_the_same_verdict_and_the_whole_reason()
    {
        Write("class/ann/node.py", "raise KeyError('no' + ' clock')");

        RunResult result = await GradeAsync("class");

        result.Lines[1].Should().MatchRegex("^ann +ERROR +0$");
        string[] files = ["grades.csv", "feedback/ann/lab.txt", "feedback/ann/results.json"];
        files.Select(file => File.ReadAllText(_data.Sub(file))).Append(result.Output).Should().AllSatisfy(text => text
            .Should().Contain("ERROR").And.Contain("KeyError: 'no clock'")
            .And.NotContain("FAILED").And.NotContain("blockchain-grade-"));
        File.ReadAllLines(_data.Sub("grades.csv")).Should().HaveCount(2);
        File.ReadAllText(_data.Sub("feedback/ann/failure.html")).Should().Contain("KeyError");
    }

    [PythonFact]
    public async Task A_template_folder_reaches_a_shared_module_and_writes_no_cache()
    {
        string[] files =
        [
            Write("class/ann/node.py", $"import sys\nsys.path.insert(0, '../.common')\nimport shared\n{Correct}"),
            Write("class/ann/final.zip", ""), Write("class/.common/shared.py", ""),
        ];

        RunResult result = await GradeAsync("class");

        result.Lines[1].Should().MatchRegex("^ann +15 +15$");
        result.Output.Should().NotContain("for the reasons");
        File.ReadAllText(_data.Sub("feedback/ann/results.json")).Should().Contain("final.zip was not unpacked");
        Directory.GetFiles(_data.Sub("class"), "*", SearchOption.AllDirectories).Should().BeEquivalentTo(files);
    }

    [PythonFact]
    public async Task Programs_leave_the_download_unchanged()
    {
        const string Untidy = "import helper\nopen('log', 'w')\nraise KeyError('wrote' + ' it')";
        string[] files =
        [
            Write("class/ann/lamport.py", Untidy + "\ninput()"), Write("class/ann/helper.py", ""),
            Write("class/bob.py", Untidy), Write("class/helper.py", ""),
        ];

        RunResult result = await GradeAsync("class");

        result.Output.Should().Contain("KeyError: 'wrote it'", Exactly.Twice());
        Directory.GetFiles(_data.Sub("class"), "*", SearchOption.AllDirectories).Should().BeEquivalentTo(files);
    }

    [PythonFact]
    public async Task A_dry_run_lists_programs_and_runs_and_writes_nothing()
    {
        Write("class/ann_1_5_lamport.py", "");
        Write("class/bob_2_6_a.py", "");
        Write("class/bob_2_7_b.py", "pass");

        RunResult result = await GradeAsync("class", "--dry-run", "--build", $"touch \"{_data.Sub("built")}\"");

        result.ExitCode.Should().Be(1, result.ToString());
        result.Lines[1].Should().MatchRegex("^ann +1 +lamport.py +touch .* && python3 ./lamport.py$");
        result.Lines[2].Should().MatchRegex("^bob +2 +NOT GRADED$");
        result.Output.Should().Contain("NOT GRADED: several nodes found: a.py, b.py");
        Directory.GetFileSystemEntries(_data.Path).Should().Equal(_data.Sub("class"));
    }

    [LinuxFact]
    public async Task Every_program_starts_while_other_submissions_are_being_copied()
    {
        // The padding keeps each copy open for longer.
        Executable.Write(_data.Sub("run"), $"#!/bin/sh\nexit 7\n{new string('#', 100_000)}");
        const int Students = 600;
        foreach (int student in Enumerable.Range(1, Students))
        {
            Directory.CreateDirectory(_data.Sub($"class/s{student}"));
            File.Copy(_data.Sub("run"), _data.Sub($"class/s{student}/run"));
        }

        ZipFile.CreateFromDirectory(_data.Sub("class"), _data.Sub("class.zip"));
        Dictionary<string, string> manyCores = new() { ["DOTNET_PROCESSOR_COUNT"] = "8" };
        foreach (string download in (string[])["class", "class.zip"])
        {
            await using ProcessRunner lab =
                ProcessRunner.Start(_data, manyCores, "lab", "grade", download, "--node", "./run", "--level", "crash");

            (await lab.WaitForExitAsync(TimeSpan.FromMinutes(3))).ExitCode.Should().Be(0);
            File.ReadLines(_data.Sub("grades.csv")).Skip(1).Should().HaveCount(Students)
                .And.OnlyContain(row => row.Contains("exited with code 7"));
        }
    }

    [Theory]
    [InlineData("class.zip", "not a zip file")]
    [InlineData("grades.csv", "--csv would overwrite it")]
    public async Task An_unusable_download_is_one_usage_error(string name, string reason)
    {
        string path = Write(name, "text");

        RunResult result = await GradeAsync(name);

        result.ExitCode.Should().Be(2);
        result.Errors.Split('\n').Should().ContainSingle().Which.Should().Contain(reason);
        File.ReadAllText(path).Should().Be("text");
    }

    private Task<RunResult> GradeAsync(string download, params string[] more) => InProcess.RunAsync(
        null,
        [
            "lab", "grade", _data.Sub(download), "--level", "crash", "--seeds", "1..2", "--csv",
            _data.Sub("grades.csv"), "--reports", _data.Sub("feedback"), .. more,
        ]);

    private string Write(string name, string text)
    {
        string path = Path.GetFullPath(_data.Sub(name));
        Directory.CreateDirectory(Path.GetDirectoryName(path)!);
        File.WriteAllText(path, text);
        return path;
    }
}
