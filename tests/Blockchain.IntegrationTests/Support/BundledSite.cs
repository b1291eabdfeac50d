using System.Text.Json.Nodes;

namespace Blockchain.IntegrationTests.Support;

internal static class BundledSite
{
    /// <summary>Checks that an installed program serves the browser client without being told where it is.</summary>
    public static async Task CheckAsync(string program)
    {
        using TempFolder data = new();
        await using ProcessRunner bank = ProcessRunner.StartFile(
            program, data, new Dictionary<string, string> { ["BLOCKCHAIN_BROWSER_FILES"] = "" },
            "bank", "--json", "--listen", "127.0.0.1:0", "--web", "127.0.0.1:0");
        JsonNode listening = JsonNode.Parse(await bank.WaitForOutputAsync("listening"))!;

        using HttpClient http = new() { BaseAddress = new Uri($"{listening["web"]}") };
        (await http.GetStringAsync("/")).Should().Contain("tab/main.js");
        (await http.GetStringAsync("/_framework/dotnet.js")).Should().Contain("Blockchain.Core");
    }
}
