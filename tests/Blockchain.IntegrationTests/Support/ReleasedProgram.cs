using Blockchain.Tests;

namespace Blockchain.IntegrationTests.Support;

/// <summary>Builds earlier releases from the git history, and keeps them in the user's cache for all checkouts.
/// </summary>
internal static class ReleasedProgram
{
    public const string Commit031 = "b175cbc";
    public const string Commit040 = "3bb1815";
    public const string Commit050 = "fda2af58";
    public const string Commit060 = "f287f4e1";
    public const string Commit070 = "d3414b5d";
    public const string Commit080 = "dbab1632";
    public const string Commit090 = "03319481";
    public const string Commit0100 = "02730214";

    /// <summary>The only release that the gate runs beside this version.</summary>
    public const string LastCommit = Commit0100;
    public const string LastVersion = "0.10.0";

    private static string Cache => Environment.GetEnvironmentVariable("XDG_CACHE_HOME") is { Length: > 0 } chosen
        ? chosen
        : Path.Combine(Environment.GetFolderPath(Environment.SpecialFolder.UserProfile), ".cache");

    /// <returns>The path of the release's blockchain.dll.</returns>
    public static async Task<string> BuildAsync(string commit)
    {
        string folder = Path.GetFullPath(Path.Combine(Cache, "blockchain", "releases", commit));
        await CachedBuild.EnsureAsync(folder, async output =>
        {
            using TempFolder source = new();
            await RunAsync(source, "git", "-C", Repository.Root, "archive", "-o", source.Sub("source.tar"), commit);
            await RunAsync(source, "tar", "xf", "source.tar");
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
