using System.Text.RegularExpressions;
using Blockchain.IntegrationTests.Support;
using Blockchain.Tests;

namespace Blockchain.IntegrationTests.Cli;

[Trait("Stage", "packages")]
public sealed class InstallTests
{
    /// <summary>Tests the last commit, not the working tree.</summary>
    [CommitFact("HEAD")]
    public async Task The_installed_tool_runs_the_demo_after_its_clone_is_deleted()
    {
        using TempFolder folder = new();
        string clone = Path.Combine(folder.Path, "a clone");
        await RunAsync(folder, "git", "clone", "--quiet", "--depth=1", new Uri(Repository.Root).AbsoluteUri, clone);
        await ReuseBrowserClientAsync(folder, clone);
        string packed = await RunAsync(folder, "sh", Path.Combine(clone, "scripts", "pack"));
        string install = Regex.Match(packed, "dotnet tool install .*").Value;
        install.Should().Contain("--global");
        await RunAsync(folder, "sh", "-c", install.Replace("--global", "--tool-path tools"));
        Directory.Delete(clone, recursive: true);

        string demo = await RunAsync(folder, Path.Combine(folder.Path, "tools", "blockchain"), "demo", "--port", "0");

        demo.Should().Contain("verified: ").And.Contain("balances sum to 30.00");
        await Installation.CheckPagesAsync(Path.Combine(folder.Path, "tools", "blockchain"));
        Installation.CheckManual(Path.GetDirectoryName(
            Directory.GetFiles(folder.Sub("tools"), "blockchain.dll", SearchOption.AllDirectories).Single())!);
    }

    // scripts/pack builds it again unless the checksums of its sources match.
    private static async Task ReuseBrowserClientAsync(TempFolder folder, string clone)
    {
        string site = Repository.PathOf("artifacts", "browser");
        if (File.Exists($"{site}.built"))
        {
            string artifacts = Directory.CreateDirectory(Path.Combine(clone, "artifacts")).FullName;
            await RunAsync(folder, "cp", "-R", site, $"{site}.built", artifacts);
        }
    }

    private static async Task<string> RunAsync(TempFolder folder, string program, params string[] arguments)
    {
        Dictionary<string, string> environment = new()
        {
            // Reused build nodes would keep the output pipes open.
            ["MSBUILDDISABLENODEREUSE"] = "1",
            ["DOTNET_TC_CallCountingDelayMs"] = "100",
            ["DOTNET_TC_CallCountThreshold"] = "0x1e",
            ["BLOCKCHAIN_COMMAND"] = "",
        };
        await using ProcessRunner process = ProcessRunner.StartFile(program, folder, environment, arguments);
        process.CloseInput();
        RunResult result = await process.WaitForExitAsync(TimeSpan.FromMinutes(15));
        result.ExitCode.Should().Be(0, result.ToString());
        return result.Output;
    }
}
