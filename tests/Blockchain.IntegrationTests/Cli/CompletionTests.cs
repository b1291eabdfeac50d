using System.Diagnostics;
using Blockchain.IntegrationTests.Support;
using Blockchain.Tests;

namespace Blockchain.IntegrationTests.Cli;

/// <summary>What <c>completion</c> prints, run by each shell that this machine has. A stand-in for the program shows
/// what it is asked for; the program's answer to that is another test.</summary>
public sealed class CompletionTests
{
    private const string PrintReplies = """printf '%s\n' "${COMPREPLY[@]}" """;

    [ShellFact("bash")]
    public Task Bash_asks_the_program() => AsksAsync(
        "bash", "-c", $"COMP_LINE='blockchain cli'; COMP_POINT=14; _blockchain blockchain cli; {PrintReplies}");

    // With no reply, Bash completes a file's name.
    [ShellFact("bash")]
    public Task Bash_offers_no_word_that_merely_contains_the_typed_one() => AsksAsync(
        "bash", "-c", $"COMP_LINE='blockchain report li'; COMP_POINT=20; _blockchain blockchain li; {PrintReplies}",
        expected: string.Empty);

    [ShellFact("zsh")]
    public Task Zsh_asks_the_program() => AsksAsync(
        "zsh", "-fc", "BUFFER='blockchain cli'; CURSOR=14; _blockchain",
        "compdef() { }; compadd() { shift; print -l -- $@ }; ");

    [ShellFact("fish")]
    public Task Fish_asks_the_program() => AsksAsync("fish", "-c", "complete -C 'blockchain cli'");

    [Theory]
    [InlineData(3, "cli", "client")]
    [InlineData(12, "client --nam", "--name")]
    [InlineData(10, "wallet sen", "send")]
    public async Task The_program_answers_with_what_fits(int place, string line, string expected)
    {
        RunResult result = await InProcess.RunAsync(null, $"[suggest:{place}]", line);

        result.ExitCode.Should().Be(0, result.ToString());
        result.Lines.Should().Contain(expected);
    }

    private static async Task AsksAsync(
        string shell, string option, string use, string before = "", string expected = "client/[suggest:3]/cli")
    {
        using TempFolder folder = new();
        Executable.Write(folder.Sub("blockchain"), "#!/bin/sh\necho \"client/$1/$2\"\n");

        string script = (await InProcess.RunAsync(null, "completion", shell)).Output;
        ProcessStartInfo start = new(shell, [option, $"{before}{script}\n{use}"])
        {
            RedirectStandardOutput = true,
            RedirectStandardError = true,
        };
        start.Environment["PATH"] = $"{folder.Path}:{Environment.GetEnvironmentVariable("PATH")}";
        start.Environment["HOME"] = folder.Path;
        using Process process = Process.Start(start)!;
        Task<string> errors = process.StandardError.ReadToEndAsync();
        string words = await process.StandardOutput.ReadToEndAsync();

        words.Trim().Should().Be(expected, await errors);
    }
}

/// <summary>A test that needs a shell.</summary>
[AttributeUsage(AttributeTargets.Method)]
public sealed class ShellFactAttribute : FactAttribute
{
    public ShellFactAttribute(string shell)
    {
        string[] folders = (Environment.GetEnvironmentVariable("PATH") ?? string.Empty).Split(Path.PathSeparator);
        Skip = OperatingSystem.IsWindows() || !folders.Any(folder => File.Exists(Path.Combine(folder, shell)))
            ? $"{shell} is not here"
            : null;
    }
}
