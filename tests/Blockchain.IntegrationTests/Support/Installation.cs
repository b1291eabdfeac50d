using System.Text.Json.Nodes;
using Blockchain.Tests;

namespace Blockchain.IntegrationTests.Support;

/// <summary>What the archive and the tool must both bring along.</summary>
internal static class Installation
{
    public static void CheckManual(string folder) =>
        Repository.Files("docs", "*.md").Concat(Repository.Files("docs", "*.png")).Concat(["UPGRADING.md"])
            .Should().Contain("docs/restore.md").And.OnlyContain(page => File.Exists(Path.Combine(folder, page)));

    /// <summary>Checks that an installed program serves its pages without being told where they are.</summary>
    public static async Task CheckPagesAsync(string program)
    {
        using TempFolder data = new();
        await using ProcessRunner bank = ProcessRunner.StartFile(
            program, data, new Dictionary<string, string> { ["BLOCKCHAIN_BROWSER_FILES"] = "" },
            "bank", "--json", "--listen", "127.0.0.1:0", "--web", "127.0.0.1:0");
        JsonNode listening = JsonNode.Parse(await bank.WaitForOutputAsync("listening"))!;

        using HttpClient http = new() { BaseAddress = new Uri($"{listening["web"]}") };
        (await http.GetStringAsync("/")).Should().Contain("tab/main.js");
        (await http.GetStringAsync("/_framework/dotnet.js")).Should().Contain("Blockchain.Core");

        await using ProcessRunner treasurer = ProcessRunner.StartFile(
            program, data, new Dictionary<string, string>(), "treasurer", "--web", "127.0.0.1:0", "--no-browser");
        string page = (await treasurer.WaitForOutputAsync("page: ")).Split(' ')[^1];
        (await http.GetStringAsync(page)).Should().Contain("<title>Treasurer</title>");
    }
}
