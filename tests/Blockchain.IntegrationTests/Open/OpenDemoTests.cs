using System.Text.RegularExpressions;
using Blockchain.IntegrationTests.Support;
using Blockchain.Tests;

namespace Blockchain.IntegrationTests.Open;

/// <summary>`open-demo` from its first line to its last process.</summary>
public sealed partial class OpenDemoTests : IDisposable
{
    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(120);
    private readonly TempFolder _data = new();

    public void Dispose() => _data.Dispose();

    // Three nodes that mine with all they have take most of a minute. Its short form is the next test, and
    // that of forks and their end is Node.GroupTests.
    [LongFact]
    [Trait("Stage", "open-demo")]
    public async Task A_network_forks_agrees_and_loses_nothing_and_nothing_is_left_behind()
    {
        await using ProcessRunner demo = Start("--blocks", "10");
        demo.CloseInput();

        RunResult result = await demo.WaitForExitAsync(Patience);

        result.ExitCode.Should().Be(0, result.ToString());
        result.Lines.Count(line => line.StartsWith("  ok     ", StringComparison.Ordinal)).Should().Be(5);
        result.Output.Should().NotContain("WRONG").And.Contain("| Valid: True").And.Contain("  reorganization  ")
            .And.Contain("Connected.").And.Contain("Partitioned.").And.Contain("best chain (most work)")
            .And.MatchRegex(@"Transfer \w+ \(wallet \d pays [\d.]+ to \d\) was in block \d+ of node 3, returned to the "
                + @"mempool, and is now in block \d+ on all nodes\.");
        result.Lines[^1].Should().StartWith("verified: 3 nodes, one chain of ");
        result.Errors.Should().BeEmpty();
        Directory.GetDirectories(_data.Path, "blockchain-open-demo-*").Should().BeEmpty();
    }

    [Fact]
    public async Task Its_processes_end_with_it_even_when_it_is_killed()
    {
        await using ProcessRunner demo = Start();
        await demo.WaitForOutputAsync("Connected.", Patience);
        Uri[] processes = [.. Addresses().Matches(demo.Output.Text).Select(match => new Uri(match.Value))];

        demo.Kill();

        processes.Should().HaveCount(4);
        foreach (Uri process in processes)
        {
            await Conditions.UntilRefusedAsync(process);
        }
    }

    [UnixFact]
    public async Task A_signal_stops_it_while_it_subscribes_to_the_nodes()
    {
        await using ProcessRunner demo = Start();
        await demo.WaitForOutputAsync("An oracle sends", Patience);

        demo.Signal(UnixSignal.Interrupt);

        (await demo.WaitForExitAsync()).ExitCode.Should().Be(130);
    }

    [Fact]
    public async Task A_folder_with_another_network_is_refused()
    {
        Directory.CreateDirectory(Path.Combine(_data.Path, "nodes"));

        RunResult result = await ProcessRunner.RunAsync(_data, "open-demo", "--data", _data.Path);

        result.ExitCode.Should().Be(2, result.ToString());
        result.Errors.Should().Contain("Use an empty folder, or omit --data");
    }

    [Theory]
    [InlineData("--blocks", "3")]
    [InlineData("--spacing", "100ms")]
    [InlineData("--slow", "2m")]
    public async Task A_wrong_setting_is_one_line_and_exit_2(string option, string value)
    {
        RunResult result = await InProcess.RunAsync(_data, "open-demo", option, value);

        result.ExitCode.Should().Be(2, result.ToString());
        result.Errors.Split('\n').Should().ContainSingle().Which.Should().StartWith($"blockchain: {option}");
    }

    private ProcessRunner Start(params string[] more)
    {
        // Its temporary folder is made below the test's.
        Dictionary<string, string> environment = new()
        {
            ["TMPDIR"] = _data.Path,
            ["TMP"] = _data.Path,
            ["TEMP"] = _data.Path,
        };
        return ProcessRunner.Start(_data, environment, ["open-demo", .. more]);
    }

    [GeneratedRegex("http://127\\.0\\.0\\.1:\\d+")]
    private static partial Regex Addresses();
}
