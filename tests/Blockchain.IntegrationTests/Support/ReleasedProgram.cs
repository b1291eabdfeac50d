using Blockchain.Tests;

namespace Blockchain.IntegrationTests.Support;

/// <summary>Builds earlier releases from the git history, and keeps them in artifacts/releases.</summary>
internal static class ReleasedProgram
{
    /// <returns>The path of the release's blockchain.dll.</returns>
    public static async Task<string> BuildAsync(string commit)
    {
        string output = Repository.PathOf("artifacts", "releases", commit);
        if (!Directory.Exists(output))
        {
            using TempFolder source = new();
            await RunAsync(source, "git", "-C", Repository.Root, "archive", "-o", source.Sub("source.tar"), commit);
            await RunAsync(source, "tar", "xf", "source.tar");
            await RunAsync(
                source, "dotnet", "build", "src/Blockchain.Cli", "-c", "Release", "-o", $"{output}.partial",
                "-nodeReuse:false", "-p:RunAnalyzers=false", "-p:NuGetAudit=false");
            Directory.Move($"{output}.partial", output);
        }

        return Path.Combine(output, "blockchain.dll");
    }

    private static async Task RunAsync(TempFolder source, string program, params string[] arguments)
    {
        await using ProcessRunner step =
            ProcessRunner.StartFile(program, source, new Dictionary<string, string>(), arguments);
        RunResult result = await step.WaitForExitAsync(TimeSpan.FromMinutes(10));
        result.ExitCode.Should().Be(0, result.ToString());
    }
}
