using Blockchain.IntegrationTests.Support;
using Blockchain.Tests;

namespace Blockchain.IntegrationTests.Cli;

public sealed class AdvisoryTests
{
    [Theory]
    [InlineData("", false)]
    [InlineData("1", true)]
    public async Task A_NuGet_advisory_fails_the_build_only_in_a_strict_audit(string strict, bool isError)
    {
        using TempFolder folder = new();
        Dictionary<string, string> environment = new() { ["CI"] = "true", ["BLOCKCHAIN_STRICT_AUDIT"] = strict };
        await using ProcessRunner msbuild = ProcessRunner.StartFile(
            "dotnet", folder, environment, "msbuild", Repository.PathOf("src", "Blockchain.Cli"),
            "-getProperty:WarningsNotAsErrors");

        RunResult result = await msbuild.WaitForExitAsync();

        result.ExitCode.Should().Be(0, result.ToString());
        string[] advisories = ["NU1901", "NU1902", "NU1903", "NU1904"];
        advisories.Should().OnlyContain(code => result.Output.Contains(code) != isError);
    }
}
