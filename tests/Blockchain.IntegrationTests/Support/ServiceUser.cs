namespace Blockchain.IntegrationTests.Support;

/// <summary>A user like systemd's dynamic ones, with no passwd entry and no home. It has its own copy of the program,
/// because it may be unable to read the checkout.</summary>
public sealed class ServiceUser : IDisposable
{
    public const string Id = "61234";
    private readonly TempFolder _program = new();
    private readonly Task _copied;

    public ServiceUser() => _copied = WhyNot is not null ? Task.CompletedTask : ShellAsync(
        _program, $"cp -R '{Path.GetDirectoryName(TestedProgram.Command[^1])}'/* . && chmod -R a+rX .");

    public static string? WhyNot =>
        OperatingSystem.IsLinux() && Environment.IsPrivilegedProcess ? null : "acting as another user needs root";

    /// <summary>A command prefix that makes file permissions apply to root too.</summary>
    public static string WithoutPrivileges => WhyNot is null ? "setpriv --bounding-set=-all --inh-caps=-all" : "";

    /// <summary>Runs a shell command as root, which must succeed.</summary>
    /// <returns>Its lines of output.</returns>
    public static async Task<string[]> ShellAsync(TempFolder folder, string command)
    {
        await using ProcessRunner shell =
            ProcessRunner.StartFile("sh", folder, new Dictionary<string, string>(), "-c", command);
        RunResult result = await shell.WaitForExitAsync();
        result.ExitCode.Should().Be(0, result.ToString());
        return result.Lines;
    }

    public async Task<ProcessRunner> StartAsync(TempFolder data, params string[] arguments)
    {
        await _copied;
        string[] program = [.. TestedProgram.Command[..^1], _program.Sub(Path.GetFileName(TestedProgram.Command[^1]))];
        return ProcessRunner.StartFile(
            "setpriv", data, new Dictionary<string, string>(),
            ["--reuid", Id, "--regid", Id, "--clear-groups", "env", "-u", "HOME", .. program, .. arguments]);
    }

    public void Dispose() => _program.Dispose();
}
