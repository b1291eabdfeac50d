using Blockchain.IntegrationTests.Support;
using Blockchain.Tests;

namespace Blockchain.IntegrationTests.Cli;

public sealed class PermissionTests : IDisposable
{
    private const string BankKey = "VCOh6hEHtc930V7zA_xXfHHdcxu40nmkMmT8a0i566k";
    private readonly TempFolder _folder = new();

    public PermissionTests() =>
        File.Copy(Repository.PathOf("tests", "fixtures", "releases", "0.4.0", "export.jsonl"), _folder.Sub("ledger"));

    public void Dispose() => _folder.Dispose();

    [UnixFact]
    public async Task A_command_runs_in_a_working_directory_that_it_cannot_access()
    {
        RunResult result = await ShellAsync($"""
            top=$PWD
            trap 'chmod 700 "$top/private"' EXIT
            mkdir -p private/inner && cd private/inner && chmod 0 ..
            export BLOCKCHAIN__VERIFY__JSON=true
            {ServiceUser.WithoutPrivileges} {TestedProgram.ShellCommand} verify "$top/ledger" --bank-key={BankKey}
            """);

        result.ExitCode.Should().Be(0, "{0}", result);
        result.Output.Should().MatchRegex(@"\A[{\[]", "settings in the environment still apply");
        result.Errors.Should().Contain("no appsettings.json could be read", Exactly.Once());
    }

    [StraceFact]
    public async Task Where_chmod_is_refused_output_replaces_a_file_unless_that_widens_its_permissions()
    {
        RunResult replaced = await ExportAsync("644");
        replaced.ExitCode.Should().Be(0, "{0}", replaced);
        File.ReadAllText(_folder.Sub("out")).Should().StartWith("{");

        RunResult refused = await ExportAsync("400");
        refused.ExitCode.Should().Be(1);
        refused.Errors.Should().Contain("wider permissions").And.NotContain("--data");
        Directory.GetFiles(_folder.Path, "out*").Select(File.ReadAllText).Should().Equal("old\n");

        Task<RunResult> ExportAsync(string mode) => ShellAsync($"""
            echo old >out && chmod {mode} out
            strace --follow-forks --seccomp-bpf --output strace.log --trace=fchmod --inject=fchmod:error=EPERM \
                {TestedProgram.ShellCommand} export ./ledger --output out
            """);
    }

    [UnixFact]
    public async Task A_build_says_that_artifacts_is_not_writable_instead_of_waiting()
    {
        RunResult result = await ShellAsync($"""
            mkdir scripts && mkdir -m 555 artifacts && cp '{Repository.PathOf("scripts", "common.sh")}' scripts
            {ServiceUser.WithoutPrivileges} sh -euc '. "$0"; lock_build' scripts/common.sh
            """);

        result.ExitCode.Should().Be(1);
        result.Errors.Should().Contain("artifacts is not writable").And.NotContain("another build");
    }

    private async Task<RunResult> ShellAsync(string script)
    {
        await using ProcessRunner shell =
            ProcessRunner.StartFile("sh", _folder, new Dictionary<string, string>(), "-ec", script);
        return await shell.WaitForExitAsync();
    }
}
