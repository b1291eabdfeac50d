using System.Net;
using System.Text.Json.Nodes;
using Blockchain.IntegrationTests.Support;

namespace Blockchain.IntegrationTests.Cli;

/// <summary>"Add a client" in a web UI that has started its own bank.</summary>
public sealed class AddedClientTests
{
    [Fact]
    public async Task A_client_that_cannot_join_is_refused_in_words_and_blocks_no_later_start()
    {
        using TempFolder data = new(), student = new();
        string[] start = ["ui", "--port", "0", "--listen", "127.0.0.1:0", "--data", data.Path];
        await using (ProcessRunner ui = ProcessRunner.Start(data, start))
        {
            using HttpClient page = await ConnectAsync(ui);
            string bank = $"{JsonNode.Parse(await page.GetStringAsync("/api/about"))!["bank"]}";
            new Uri(bank).Port.Should().NotBeInRange(8_000, 8_100, "--port 0 takes any free one");
            (await ProcessRunner.RunAsync(student, ["client", "--bank", bank, "--name", "dana", "-c", "balance"]))
                .ExitCode.Should().Be(0);

            foreach (string name in (string[])["dana", "DANA", "alice", "Alice"])
            {
                (await ActAsync(page, $"{name}/start")).Should().StartWith("that name is taken");
            }

            await AdmitAsync(data, "closed");
            (await ActAsync(page, "erin/start")).Should().Contain("joining is locked");
            await AdmitAsync(data, "open");
            (await ActAsync(page, "bank/kill")).Should().BeEmpty();
            (await ActAsync(page, "frank/start")).Should().Contain("needs the bank");
            (await ActAsync(page, "bank/start")).Should().BeEmpty();
            (await ActAsync(page, "frank/start")).Should().BeEmpty();
            (await ListAsync(page)).Should().Equal("bank", "alice", "bob", "carol", "frank");

            foreach (string name in await ListAsync(page))
            {
                await ActAsync(page, $"{name}/kill");
            }
        }

        await using ProcessRunner again = ProcessRunner.Start(data, start);
        using HttpClient next = await ConnectAsync(again);
        (await ListAsync(next)).Should().Equal("bank", "alice", "bob", "carol", "frank");
    }

    private static async Task AdmitAsync(TempFolder data, string state) =>
        (await ProcessRunner.RunAsync(data, ["admin", "admission", state, "--data", data.Sub("ui")]))
            .ExitCode.Should().Be(0);

    private static async Task<HttpClient> ConnectAsync(ProcessRunner ui)
    {
        Uri address = new((await ui.WaitForOutputAsync("Web UI: ")).Split(' ')[^1]);
        HttpClient http = new() { BaseAddress = address, Timeout = ProcessRunner.Patience };
        http.DefaultRequestHeaders.Add("X-Blockchain-Key", address.Fragment["#key=".Length..]);
        return http;
    }

    /// <returns>The reason for a refusal; empty if it was done.</returns>
    private static async Task<string> ActAsync(HttpClient page, string action)
    {
        using HttpResponseMessage answer = await page.PostAsync($"/api/processes/{action}", null);
        return answer.StatusCode == HttpStatusCode.NoContent
            ? string.Empty
            : $"{JsonNode.Parse(await answer.Content.ReadAsStringAsync())!["detail"]}";
    }

    private static async Task<string[]> ListAsync(HttpClient page) =>
        [.. JsonNode.Parse(await page.GetStringAsync("/api/processes"))!["processes"]!.AsArray()
            .Select(process => $"{process!["name"]}")];
}
