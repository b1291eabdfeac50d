using System.Net;
using Blockchain.IntegrationTests.Support;

namespace Blockchain.IntegrationTests.Releases;

public sealed class HostAliasTests
{
    [Fact]
    public async Task Every_server_answers_to_the_allowed_aliases_and_names_the_option_for_others()
    {
        using TempFolder data = new();
        using HttpClient http = new();
        string[] addresses = [.. Enumerable.Range(0, 4).Select(_ => $"127.0.0.1:{Ports.Free()}")];
        await using ProcessRunner bank = Start(addresses[0], "bank", "--json");
        await bank.WaitForOutputAsync("listening");
        await using ProcessRunner client = Start(addresses[1], "client", "--bank", addresses[0], "--stay");
        await using ProcessRunner node = Start(addresses[2], "node", "--alone");
        await using ProcessRunner tracker = Start(addresses[3], "tracker");

        foreach (string address in addresses)
        {
            await Conditions.UntilAsync(
                async () => (await GetAsync(address, "two.example")).IsSuccessStatusCode, $"{address} answers",
                ProcessRunner.Patience);
            using HttpResponseMessage refused = await GetAsync(address, "three.example");
            refused.StatusCode.Should().Be(HttpStatusCode.MisdirectedRequest);
            (await refused.Content.ReadAsStringAsync()).Should().Contain("--allow-host");
        }

        ProcessRunner Start(string address, params string[] command) =>
            ProcessRunner.Start(data, [.. command, "--listen", address, "--allow-host", "one.example,two.example"]);

        Task<HttpResponseMessage> GetAsync(string address, string host) => http.SendAsync(
            new HttpRequestMessage(HttpMethod.Get, $"http://{address}/metrics") { Headers = { Host = host } });
    }

    [Fact]
    public async Task The_account_page_has_no_aliases_and_advises_no_option()
    {
        using TempFolder data = new();
        using HttpClient http = new() { DefaultRequestHeaders = { Host = "books.example" } };
        int port = Ports.Free();
        await using ProcessRunner page =
            ProcessRunner.Start(data, "client", "--web", "--web-port", $"{port}", "--no-browser");
        await page.WaitForOutputAsync("Your account page: ");

        using HttpResponseMessage refused = await http.GetAsync($"http://127.0.0.1:{port}/");

        refused.StatusCode.Should().Be(HttpStatusCode.MisdirectedRequest);
        (await refused.Content.ReadAsStringAsync()).Should().Contain("Use the address that the program prints.")
            .And.NotContain("--");
    }
}
