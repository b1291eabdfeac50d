using Blockchain.IntegrationTests.Support;
using Blockchain.Tests;

namespace Blockchain.IntegrationTests.Cli;

/// <summary><c>scripts/blockchain</c> in a small checkout, with a fake SDK. Its program waits for the end of its input,
/// and then prints how it was built and from which source.</summary>
public sealed class BuildScriptTests : IDisposable
{
    private const string Sdk = """
        #!/bin/sh
        cd "${0%/*}"
        case $1 in
            --list-sdks) echo 11.0.100; exit ;;
            build) output="$2/bin/Release/net11.0" ;;
            publish) output=$4 ;;
            *) echo started; cat >/dev/null; cat "$1"; exit ;;
        esac
        echo "$1" >>calls
        while [ -e paused ]; do sleep 0.1; done
        [ ! -e "$1-fails" ] && mkdir -p "$output/runtimes" && echo "$1 $(cat src/a.cs)" >"$output/blockchain.dll"
        """;

    private readonly TempFolder _folder = new();

    public BuildScriptTests()
    {
        Directory.CreateDirectory(PathOf("scripts"));
        Directory.CreateDirectory(PathOf("src"));
        foreach (string script in (string[])["blockchain", "common.sh", "program.sh"])
        {
            File.Copy(Repository.PathOf("scripts", script), PathOf($"scripts/{script}"));
        }

        Executable.Write(PathOf("dotnet"), Sdk);
        Write("Directory.Build.props");
        Write("global.json");
        Write("src/a.cs", "one");
    }

    private string[] Calls => File.ReadAllLines(PathOf("calls"));

    public void Dispose() => _folder.Dispose();

    [UnixFact]
    public async Task Three_terminals_wait_for_one_build_and_say_so()
    {
        Write("paused");
        await using ProcessRunner first = Start("bank");
        await first.WaitForErrorAsync("building");
        await using ProcessRunner second = Start("demo"), third = Start("--help");
        await second.WaitForErrorAsync("waiting for another build");
        await third.WaitForErrorAsync("waiting for another build");
        File.Delete(PathOf("paused"));

        (await Task.WhenAll(EndAsync(first), EndAsync(second), EndAsync(third))).Should().AllBe("build one");
        Calls.Should().Equal("build");
    }

    [UnixFact]
    public async Task The_first_script_precompiles_for_every_later_command_and_says_so()
    {
        (await RunAsync("demo")).Should().Be("build one");
        (await RunAsync("client", "-c", "balance")).Should().Be("publish one");
        (await RunAsync("demo")).Should().Be("publish one");
        Calls.Should().Equal("build", "publish");

        Write("src/a.cs", "two");
        await using ProcessRunner script = Start("client");
        await script.WaitForErrorAsync("precompiling");
        (await EndAsync(script)).Should().Be("publish two");
    }

    [UnixFact]
    public async Task A_build_stays_unchanged_while_it_runs_and_is_deleted_later()
    {
        await using ProcessRunner bank = Start("bank");
        await bank.WaitForOutputAsync("started");

        (await RunAsync("verify")).Should().Be("publish one");
        Write("src/a.cs", "two");
        (await RunAsync("demo")).Should().Be("build two");

        (await EndAsync(bank)).Should().Be("build one");
        (await RunAsync("verify")).Should().Be("publish two");
        Directory.GetDirectories(PathOf("artifacts/builds")).Should().HaveCount(2);
    }

    [UnixFact]
    public async Task A_failed_precompilation_falls_back_once_but_a_failed_build_runs_nothing()
    {
        Write("publish-fails");
        (await RunAsync("verify")).Should().Be("build one");
        (await RunAsync("verify")).Should().Be("build one");
        Calls.Should().Equal("publish", "build");

        Write("build-fails");
        Write("src/a.cs", "two");
        await using ProcessRunner broken = Start("demo");
        RunResult result = await broken.WaitForExitAsync();
        (result.ExitCode, result.Output).Should().Be((1, ""));
    }

    private static async Task<string> EndAsync(ProcessRunner process)
    {
        process.CloseInput();
        RunResult result = await process.WaitForExitAsync();
        result.ExitCode.Should().Be(0, result.ToString());
        return result.Lines[^1];
    }

    private async Task<string> RunAsync(params string[] arguments)
    {
        await using ProcessRunner process = Start(arguments);
        return await EndAsync(process);
    }

    private ProcessRunner Start(params string[] arguments) => ProcessRunner.StartFile(
        "sh", _folder,
        new Dictionary<string, string> { ["PATH"] = $"{PathOf("")}:{Environment.GetEnvironmentVariable("PATH")}" },
        [PathOf("scripts/blockchain"), .. arguments]);

    private void Write(string file, string text = "") => File.WriteAllText(PathOf(file), text);

    private string PathOf(string file) => _folder.Sub("a checkout", file);
}
