using Blockchain.IntegrationTests.Node;
using Blockchain.IntegrationTests.Support;
using Blockchain.Tests;

namespace Blockchain.IntegrationTests.Cli;

/// <summary>Debugging one node and grading a class, from the command line.</summary>
public sealed class LabVerbTests : IDisposable
{
    private const string Greedy = """
        import json, sys
        for line in sys.stdin:
            kind = json.loads(line)["type"]
            print("saw", kind, file=sys.stderr)
            print(json.dumps({"enter": kind == "want", "note": "mine </script>"}))
        """;

    private static readonly string Correct =
        File.ReadAllText(Repository.PathOf("tests", "Blockchain.Tests", "Lab", "nodes", "lamport.py"));

    private readonly TempFolder _data = new();

    public void Dispose() => _data.Dispose();

    [PythonFact]
    public async Task A_counterexample_shows_debug_output_and_replays_before_and_after_a_fix()
    {
        string[] lab = ["lab", "--node", $"python3 \"{Write("node.py", Greedy)}\"", "--timeout", "30s"];
        string trace = PathOf("failure.jsonl");

        RunResult found = await InProcess.RunAsync(null, [.. lab, "--trace", trace, "--html", PathOf("f.html")]);
        RunResult before = await InProcess.RunAsync(null, [.. lab, "--replay", trace]);
        Write("node.py", Correct);
        RunResult after = await InProcess.RunAsync(null, [.. lab, "--replay", trace]);

        (found.ExitCode, before.ExitCode, after.ExitCode).Should().Be((1, 1, 0), after.ToString());
        found.Output.Should().Contain("stderr: saw want", Exactly.Twice()).And.Contain("note: mine </script>");
        before.Lines[0].Should().Be(found.Lines[0]);
        after.Output.Should().Contain("2 of 2 events");
        File.ReadAllText(PathOf("f.html")).Should().Contain("saw want").And.NotContain("mine </script>");
    }

    [PythonFact]
    public async Task Broken_submissions_do_not_stop_the_class_and_feedback_names_no_seed()
    {
        Write("class/=1+1/node.py", "syntax error");
        Write("class/Zoë, B/node.py", Correct);
        Write("class/empty/notes.md", "todo");
        Write("class/greedy one.py", Greedy);

        RunResult result = await InProcess.RunAsync(
            null, "lab", "grade", PathOf("class"), "--level", "crash", "--seeds", "70001..70002",
            "--csv", PathOf("grades.csv"), "--reports", PathOf("feedback"));

        result.ExitCode.Should().Be(0, result.ToString());
        File.ReadAllLines(PathOf("grades.csv"))
            .Select(line => line.Split(["crash FAILED", "crash ERROR"], StringSplitOptions.None)[0].TrimEnd('"'))
            .Should()
            .Equal(
                "submission,crash,total,possible,notes,name,id", "'=1+1,0,0,15,",
                "\"Zoë, B\",15,15,15,,\"Zoë, B\",", "empty,0,0,15,", "greedy one.py,0,0,15,");
        File.ReadAllText(PathOf("feedback/Zoë, B/lab.txt")).Should().Contain("3/4/5 clients").And.NotContain("7000");
        File.ReadAllText(PathOf("feedback/Zoë, B/results.json")).Should().NotContain("7000");
        File.Exists(PathOf("feedback/greedy one.py/failure.html")).Should().BeTrue();
    }

    [PythonFact]
    public async Task The_page_of_a_ledger_failure_shows_both_chains_as_text()
    {
        string node = Write("node.py", Correct.Replace("sorted(chain)", "['<b>', 7654321] if chain else []"));

        RunResult result = await InProcess.RunAsync(
            null, "lab", "--node", $"python3 \"{node}\"", "--level", "ledger", "--html", PathOf("f.html"));

        result.ExitCode.Should().Be(1, result.ToString());
        File.ReadAllText(PathOf("f.html")).Should().Contain("the bank   [[1,1,2,3,&quot;SUCCESS&quot;]]")
            .And.Contain("&quot;,7654321]").And.Contain("in the order in which they entered");
    }

    [PythonFact]
    public async Task A_node_that_passes_gets_a_page_with_its_debug_output_and_no_trace()
    {
        string node = Write("node.py", Correct.Replace("send = []", "send = []; print('saw', kind, file=sys.stderr)"));

        RunResult result = await InProcess.RunAsync(
            null, "lab", "--node", $"python3 \"{node}\"", "--level", "crash", "--clients", "2", "--seeds", "1..10",
            "--html", PathOf("run.html"), "--trace", PathOf("run.jsonl"));

        result.ExitCode.Should().Be(0, result.ToString());
        File.ReadAllText(PathOf("run.html")).Should().ContainAll("Passed: crash", "saw want", "\"violation\":null");
        File.Exists(PathOf("run.jsonl")).Should().BeFalse();
    }

    [PythonFact]
    public async Task A_class_is_graded_on_snapshots_only_if_their_levels_are_named()
    {
        string designs =
            File.ReadAllText(Repository.PathOf("tests", "Blockchain.Tests", "Lab", "corpus", "snapshots.py"));
        foreach ((string student, string design) in new[] { ("ann", "ChandyLamport"), ("bob", "NoCredit") })
        {
            Write($"class/{student}/node.py", $"""
                {designs}
                import json, sys
                for event in map(json.loads, sys.stdin):
                    node = {design}(event) if event["type"] == "init" else node
                    print(json.dumps(node.step(event)))
                """);
        }

        string[] grade = ["lab", "grade", PathOf("class"), "--seeds", "1..20", "--clients", "2", "--csv"];
        await InProcess.RunAsync(
            null, [.. grade, PathOf("new.csv"), "--level", "snapshot,overlap", "--reports", PathOf("feedback")]);
        await InProcess.RunAsync(null, [.. grade, PathOf("all.csv"), "--level", "all"]);

        File.ReadAllText(PathOf("new.csv")).Should()
            .ContainAll("submission,snapshot,overlap,total,possible", "ann,50,50,100,100", "bob,50,0,50,100");
        File.ReadAllText(PathOf("feedback/bob/failure.html")).Should().Contain("\"crossing\":");
        File.ReadAllText(PathOf("all.csv")).Should().Contain("submission,exclusion,ledger,crash,reorder,loss,total");
    }

    [LinuxFact]
    public async Task Gradescope_gets_no_zero_for_a_level_that_was_cut_short()
    {
        string[][] causes =
        [
            ["sleep 600", "--timeout", "200ms"], ["sleep 600", "--time-limit", "200ms"], ["sh -c \"kill -9 $$\""],
        ];
        string file = PathOf("results.json");
        await InProcess.RunAsync(null, "lab", "--gradescope", file, "--node", "false");
        File.ReadAllText(file).Should().Contain("\"score\": 0", "a crash is the program's fault");

        foreach (string[] cause in causes)
        {
            RunResult result = await InProcess.RunAsync(null, ["lab", "--gradescope", file, "--node", .. cause]);

            result.Errors.Should().Contain("NOT GRADED: exclusion was cut short");
            File.Exists(file).Should().BeFalse();
            await InProcess.RunAsync(null, ["lab", "--gradescope", file, "--accept-timeouts", "--node", .. cause]);
            File.ReadAllText(file).Should().Contain("\"score\": 0");
        }
    }

    [LinuxFact]
    public async Task A_node_runs_under_the_batch_policy()
    {
        RunResult result = await InProcess.RunAsync(
            null, "lab", "--node", "sh -c \"echo policy $(cut -d' ' -f41 /proc/$$/stat) >&2\"");

        result.Output.Should().Contain("policy 3");
    }

    [Fact]
    public async Task A_language_without_a_template_is_pointed_to_the_options_that_take_it()
    {
        Write("class/ann/node.c", "int main(void) { return 0; }");

        RunResult created = await InProcess.RunAsync(null, "lab", "new", "c", PathOf("new"));
        RunResult graded = await InProcess.RunAsync(null, "lab", "grade", PathOf("class"), "--dry-run");

        created.Errors.Should().Contain("--node").And.Contain("--build");
        graded.Output.Should().Contain("in --plan, or in --node and --build if everyone uses it");
    }

    [Theory]
    [InlineData("")]
    [InlineData("[1]")]
    [InlineData("""{"format":"blockchain-steps","version":1}""")]
    [InlineData("""{"schedule":{"level":"loss","checks":"all","clients":2,"events":[null]}}""")]
    [InlineData("""{"schedule":{"level":"loss","checks":"all","clients":900,"events":[]}}""")]
    public async Task An_invalid_replay_file_is_one_usage_error(string text)
    {
        RunResult result = await InProcess.RunAsync(null, "lab", "--node", "x", "--replay", Write("bad.jsonl", text));

        result.ExitCode.Should().Be(2);
        result.Errors.Split('\n').Should().ContainSingle().Which.Should().Contain("lab --trace");
    }

    private string PathOf(string name) => Path.Combine(_data.Path, name);

    private string Write(string name, string text)
    {
        Directory.CreateDirectory(Path.GetDirectoryName(PathOf(name))!);
        File.WriteAllText(PathOf(name), text);
        return PathOf(name);
    }
}
