using Blockchain.IntegrationTests.Support;
using Blockchain.Tests;

namespace Blockchain.IntegrationTests.Cli;

/// <summary>The lab on a machine whose only working tool is a Python named <c>python</c>.</summary>
public sealed class LabToolTests : IDisposable
{
    private const string Missing = "cannot be graded: 'node' was not found.";

    private readonly TempFolder _data = new();

    public LabToolTests()
    {
        // The stand-in for Python responds without ever entering, so a node that it runs is FAILED and not an ERROR.
        Install("python", "while read -r line; do echo '{}'; done");
        Install("python3", "exit 1");
    }

    public void Dispose() => _data.Dispose();

    [UnixFact]
    public async Task A_new_template_comes_with_a_command_that_works()
    {
        RunResult result = await LabAsync("new", "python", "mine");

        (result.ExitCode, result.Errors).Should().Be((0, ""));
        result.Output.Should().Contain("--node \"python node.py\"");
    }

    [UnixFact]
    public async Task A_Python_that_starts_but_does_not_work_is_explained() =>
        (await LabAsync("--node", "python3 node.py")).Errors
            .Should().Contain("'python3' does not run Python 3 here, but 'python' does");

    [UnixFact]
    public async Task A_command_that_cannot_start_gets_an_example_that_works() =>
        (await LabAsync("--node", "py node.py")).Output.Should().Contain("for example --node \"python node.py\"");

    [UnixFact]
    public async Task A_missing_tool_leaves_its_students_without_a_grade_and_the_others_are_graded()
    {
        Write("class/ann/node.py", "");
        Write("class/bob/node.js", "");

        RunResult result = await LabAsync("grade", "class", "--level", "exclusion", "--reports", "feedback");

        result.ExitCode.Should().Be(1, result.ToString());
        result.Errors.Should().StartWith($"lab: 1 of 2 submissions {Missing}").And.EndWith(Missing);
        result.Lines[1].Should().MatchRegex("^ann +FAILED +0$");
        result.Lines[2].Should().MatchRegex("^bob +- +NOT GRADED$");
        File.ReadAllLines(_data.Sub("grades.csv"))[2].Should().StartWith("bob,,,40,NOT GRADED: 'node' was not found.");
        Directory.GetDirectories(_data.Sub("feedback")).Select(Path.GetFileName).Should().Equal("ann");
    }

    [UnixFact]
    public async Task A_dry_run_reports_a_missing_tool()
    {
        Write("class/ann/node.py", "");
        Write("class/bob/node.js", "");

        RunResult result = await LabAsync("grade", "class", "--dry-run");

        (result.ExitCode, result.Errors).Should().Be((1, $"blockchain: 1 of 2 submissions {Missing}"));
        result.Output.Should().Contain("python -B node.py").And.Contain("1 of 2 submissions would run");
        result.Lines[2].Should().MatchRegex("^bob +node.js +NOT GRADED$");
    }

    [UnixFact]
    public async Task A_tool_that_fails_only_in_the_course_folder_costs_no_points()
    {
        Install("node", "test ! -f ../.node-version");
        Write("class/.node-version", "20");
        Write("class/ann/node.py", "");
        Write("class/bob/node.js", "");

        RunResult result = await LabAsync("grade", "class", "--dry-run");

        result.Lines[2].Should().MatchRegex("^bob +node.js +NOT GRADED$");
    }

    [UnixFact]
    public async Task A_tool_that_works_only_in_the_course_folder_is_found()
    {
        Install("node", "test -f ../.node-version");
        Write("class/.node-version", "20");
        Write("class/ann/node.py", "");
        Write("class/bob/node.js", "");

        RunResult result = await LabAsync("grade", "class", "--dry-run");

        result.Output.Should().Contain("2 of 2 submissions would run");
    }

    [UnixFact]
    public async Task Earlier_grades_are_kept_if_no_submission_can_run()
    {
        Write("class/bob/node.js", "");
        Write("grades.csv", "earlier");

        RunResult result = await LabAsync("grade", "class");

        result.Should().Be(new RunResult(1, "", $"blockchain: 1 of 1 submissions {Missing}"));
        File.ReadAllText(_data.Sub("grades.csv")).Should().Be("earlier");
    }

    private async Task<RunResult> LabAsync(params string[] arguments)
    {
        Dictionary<string, string> environment = new() { ["PATH"] = _data.Sub("bin") };
        await using ProcessRunner lab = ProcessRunner.Start(_data, environment, ["lab", .. arguments]);
        lab.CloseInput();
        return await lab.WaitForExitAsync();
    }

    private void Install(string name, string script)
    {
        Directory.CreateDirectory(_data.Sub("bin"));
        Executable.Write(_data.Sub($"bin/{name}"), $"#!/bin/sh\n{script}\n");
    }

    private void Write(string name, string text)
    {
        Directory.CreateDirectory(Path.GetDirectoryName(_data.Sub(name))!);
        File.WriteAllText(_data.Sub(name), text);
    }
}
