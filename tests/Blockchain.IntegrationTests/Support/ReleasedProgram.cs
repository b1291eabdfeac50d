using Blockchain.Tests;

namespace Blockchain.IntegrationTests.Support;

/// <summary>Builds the last release from the git history, and keeps it in the user's cache for all checkouts.
/// </summary>
internal static class ReleasedProgram
{
    public const string Commit = "ba632cfa";
    public const string Version = "0.11.0";

    private static string Cache => Environment.GetEnvironmentVariable("XDG_CACHE_HOME") is { Length: > 0 } chosen
        ? chosen
        : Path.Combine(Environment.GetFolderPath(Environment.SpecialFolder.UserProfile), ".cache");

    /// <returns>The path of the release's blockchain.dll.</returns>
    public static async Task<string> BuildAsync()
    {
        string folder = Path.GetFullPath(Path.Combine(Cache, "blockchain", "releases", $"{Commit}-net11"));
        await CachedBuild.EnsureAsync(folder, async output =>
        {
            using TempFolder source = new();
            await RunAsync(source, "git", "-C", Repository.Root, "archive", "-o", source.Sub("source.tar"), Commit);
            await RunAsync(source, "tar", "xf", "source.tar", "--exclude", "global.json");
            await RunAsync(
                source, "dotnet", "build", "src/Blockchain.Cli", "-c", "Release", "-o", output,
                $"@{Repository.PathOf("tests", "fixtures", "releases", "build.rsp")}");
        });
        return Path.Combine(folder, "blockchain.dll");
    }

    private static async Task RunAsync(TempFolder source, string program, params string[] arguments)
    {
        await using ProcessRunner step =
            ProcessRunner.StartFile(program, source, new Dictionary<string, string>(), arguments);
        RunResult result = await step.WaitForExitAsync(TimeSpan.FromMinutes(10));
        result.ExitCode.Should().Be(0, result.ToString());
    }
}
