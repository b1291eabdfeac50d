using System.Text.Json.Nodes;
using Blockchain.IntegrationTests.Support;
using Blockchain.IntegrationTests.Tabs;
using Blockchain.Tests.Releases;

namespace Blockchain.IntegrationTests.Releases;

[Collection(Ports.DefaultBankPort)]
public sealed class ReleasedClassTests
{
    [TabFact]
    public async Task A_class_of_0_7_0_resumes_as_it_was_left_and_a_new_class_prints_its_link()
    {
        Release release = new("0.7.0");
        JsonNode expected = release.Expected("class.tar.gz");
        using TempFolder data = new();
        release.Unpack("class.tar.gz", data.Path);
        foreach (JsonNode ledger in (JsonNode[])[expected, expected["before"]!])
        {
            RunResult audit = await InProcess.RunAsync(data, "verify", data.Sub($"{ledger["path"]}"), "--json");
            audit.ExitCode.Should().Be(0, audit.ToString());
            JsonNode bank = JsonNode.Parse(audit.Output)!["sources"]![0]!;
            $"{bank["blocks"]} {bank["head"]}".Should().Be($"{ledger["blocks"]} {ledger["head"]}");
        }

        (await ProcessRunner.RunAsync(data, "statement", "tara", data.Sub("ui", "bank"))).Output.Should()
            .ContainAll($"{expected["raceEntries"]![0]!["memo"]}", $"{expected["balances"]!["tara"]}");
        string web = $"127.0.0.1:{Ports.Free()}";

        await using ProcessRunner ui = ProcessRunner.Start(
            data, "ui", "--join", "--data", data.Path, "--web", web, "--web-url", $"http://{web}", "--listen",
            "127.0.0.1:0", "--no-browser");

        Uri page = new((await ui.WaitForOutputAsync("Web UI: ")).Split(' ')[^1]);
        using HttpClient http = new(new SocketsHttpHandler { UseProxy = false });
        JsonNode? lecture = null;
        await Conditions.UntilAsync(HasStudentsAsync, "the class is listed", ProcessRunner.Patience);
        ((bool)lecture!["isOpen"]!).Should().BeFalse();
        lecture["removed"]!.AsArray().Select(each => $"{each!["hiddenName"]}").Should().Equal("sam");

        string oldLink = (await ui.WaitForOutputAsync("Link to join: ")).Split(' ')[^1];
        http.DefaultRequestHeaders.Add("X-Blockchain-Key", page.Fragment.Split('=')[1]);
        (await http.PostAsJsonAsync(new Uri(page, "/api/class/new"), new JsonObject())).EnsureSuccessStatusCode();
        JsonNode shown = JsonNode.Parse(await http.GetStringAsync(new Uri(page, "/api/join")))!;
        (await ui.WaitForOutputAsync("New class. Link to join: ")).Split(' ')[^1]
            .Should().Be($"{shown["url"]}").And.NotBe(oldLink);

        async Task<bool> HasStudentsAsync()
        {
            string text = await http.GetStringAsync(new Uri(page, "/api/class"));
            lecture = text.Length > 0 ? JsonNode.Parse(text) : null;
            return lecture?["students"] is JsonArray { Count: > 0 };
        }
    }
}
