using System.Text.Json.Nodes;
using Blockchain.Cli;
using Blockchain.Client.Files;
using Blockchain.Client.Hosting.AccountPage;
using Blockchain.Client.Hosting.Remote;
using Blockchain.Tests.Scenarios.Operations;

namespace Blockchain.Tests.Client.AccountPage;

/// <summary>A browser keeps the page's unfinished payments per port.</summary>
public sealed class PagePortTests
{
    private const int Usual = 1;

    [Fact]
    public async Task The_page_warns_of_a_new_port_and_returns_to_it_after_a_restart()
    {
        await using Site site = await Site.StartAsync();
        await Site.QuitAsync(await site.MemberAsync("alice"));
        new PagePorts(site.Data).Remember("alice", Usual).Should().BeFalse();

        (int port, bool hasMoved) = await VisitAsync(site.Data, "--web-port", "0");

        hasMoved.Should().BeTrue();
        (await VisitAsync(site.Data)).Should().Be((port, false));
    }

    [Theory]
    [InlineData("2", new[] { 2, Usual, 0 })]
    [InlineData("1", new[] { Usual, 0 })]
    [InlineData("0", new[] { Usual, 0 })]
    [InlineData("70000", new[] { Usual, 0 })]
    public void The_last_port_is_tried_first_if_it_is_valid(string stored, int[] expected)
    {
        using TemporaryFolder data = new();
        File.WriteAllText(Path.Combine(Directory.CreateDirectory(data.File("web")).FullName, "alice.port"), stored);

        new PagePorts(data.Path).Candidates("alice", Usual).Should().Equal(expected);
        new PagePorts(data.Path).Candidates("bob", Usual).Should().Equal(Usual, 0);
    }

    private static async Task<(int Port, bool HasMoved)> VisitAsync(string data, params string[] options)
    {
        int before = new PagePorts(data).Candidates("alice", Usual)[0];
        Task<int> program = CommandLine.RunAsync(["client", "--web", "--no-browser", "--data", data, .. options]);
        using CancellationTokenSource timeout = new(SmallNetwork.Patience);
        string? url;
        while ((url = RunningAddress.Find(ClientFolder.PathOf(data, "alice"))?.Page) is null)
        {
            await Task.Delay(20, timeout.Token);
        }

        string[] saved = [.. Directory.GetFiles(Path.Combine(data, "web"), "*.port").Select(File.ReadAllText)];
        saved.Should().Equal([$"{before}"], "no browser has seen the page yet");
        Uri page = new(url);
        using HttpClient http = new() { BaseAddress = page };
        http.DefaultRequestHeaders.Authorization = new("Bearer", page.Fragment["#key=".Length..]);
        JsonNode? running;
        do
        {
            await Task.Delay(20, timeout.Token);
            running = JsonNode.Parse(await http.GetStringAsync("/page/state"))!["running"];
        }
        while (running?["account"] is null);

        using HttpResponseMessage quit = await http.PostAsync("/page/quit", null);
        await program.WaitAsync(timeout.Token);
        return (page.Port, (bool)running["hasPageMoved"]!);
    }
}
