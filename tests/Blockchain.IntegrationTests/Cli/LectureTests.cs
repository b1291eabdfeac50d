using System.Text.Json.Nodes;
using Blockchain.IntegrationTests.Support;

namespace Blockchain.IntegrationTests.Cli;

/// <summary><c>ui --join</c> and <c>ui --export-client</c>, with a stand-in for the browser client's files.</summary>
public sealed class LectureTests
{
    private const string AnyPort = "127.0.0.1:0";

    [Theory]
    [InlineData("--join", "--join requires --allow-remote")]
    [InlineData("--join --web-url https://class.test --web 192.0.2.1:0", "--join requires --allow-remote")]
    [InlineData("--web 127.0.0.1:0", "require --join")]
    [InlineData("--web-proxy 127.0.0.1", "require --join")]
    [InlineData("--web-class 30", "require --join")]
    [InlineData("--allow-remote --join --export-lessons site", "--join cannot be combined")]
    [InlineData("--allow-remote --join --open steps.jsonl", "--join cannot be combined")]
    [InlineData("--port 0 --bank http://127.0.0.1:1", "--port starts a bank")]
    [InlineData("--export-client site", "--export-client requires --bank")]
    [InlineData("--export-client site --export-lessons site", "--export-client cannot be combined")]
    public async Task An_option_that_would_have_no_effect_is_refused(string options, string error)
    {
        using TempFolder data = new();

        RunResult result = await ProcessRunner.RunAsync(data, ["ui", .. options.Split(' ')]);

        result.ExitCode.Should().Be(2);
        result.Errors.Should().Contain(error);
    }

    [TwoMachinesFact]
    public async Task Without_any_setup_the_link_works_on_another_machine()
    {
        using NetworkSpaces machines = new("teacher", "student");
        using TempFolder teacher = new(), student = new();
        await using ProcessRunner ui =
            machines.Start("teacher", teacher, "ui", "--allow-remote", "--join", "--open", "worlds?lesson=tie");
        string link = (await ui.WaitForOutputAsync("Link to join: ")).Split(' ')[^1];

        await using ProcessRunner visit =
            machines.Start("student", student, "ui", "--export-client", "site", "--bank", link);
        await using ProcessRunner second = machines.Start("teacher", teacher, "ui", "--allow-remote", "--join");

        link.Should().StartWith("http://10.77.0.1:8082/#");
        (await visit.WaitForExitAsync()).Output.Should().Contain("Exported");
        (await second.WaitForExitAsync()).Errors.Should().Contain("add --bank", "that ledger may not be for a class");
    }

    [Fact]
    public async Task Only_the_current_link_of_the_observed_bank_is_shown()
    {
        using TempFolder data = new(), otherData = new();
        await using ProcessRunner bank = StartBank(data), otherBank = StartBank(otherData);
        (string url, _) = await AddressesAsync(bank);
        string[] join =
        [
            "ui", "--bank", url, "--node", url, "--listen", AnyPort, "--allow-remote", "--classroom", AnyPort,
            "--join",
        ];
        await AddressesAsync(otherBank);
        await using ProcessRunner ui = Start(data, join);
        string classroom = (await ui.WaitForOutputAsync("Classroom URL")).Split(' ')[^1];

        string replaced = (await RunAsync(data, "invite", "--web", "--new")).Output;

        using HttpClient http = new();
        JsonNode code = JsonNode.Parse(await http.GetStringAsync(new Uri(new Uri(classroom), "api/join")))!;
        $"{code["url"]}".Should().Be(replaced);
        (await RunAsync(otherData, join)).Errors.Should().Contain("has no browser link for the bank at");
        (await RunAsync(data, [.. join, "--web", AnyPort])).Errors.Should().Contain("to that bank");
    }

    [Theory]
    [InlineData("", false)]
    [InlineData("--web-class 30", true)]
    public async Task The_tabs_of_a_running_bank_form_a_class_only_if_a_size_is_given(string option, bool isClass)
    {
        using TempFolder data = new(), home = new();
        await using ProcessRunner bank = StartBank(data);
        (string url, string web) = await AddressesAsync(bank);

        await using ProcessRunner ui = Start(home,
        [
            "ui", "--bank", url, "--node", url, "--listen", AnyPort, "--join", "--data", data.Path,
            .. option.Split(' ', StringSplitOptions.RemoveEmptyEntries),
        ]);
        await ui.WaitForOutputAsync("Link to join: ");

        using HttpClient http = new();
        (await http.GetStringAsync($"{web}/client.json")).Contains("isClass").Should().Be(isClass);
    }

    [Fact]
    public async Task An_export_has_the_local_code_and_the_banks_address_but_no_invitation()
    {
        using TempFolder data = new(), member = new();
        await using ProcessRunner bank = StartBank(data);
        (string main, string web) = await AddressesAsync(bank);
        string link = (await RunAsync(data, "invite", "--web")).Output;

        (await ExportAsync(main)).Errors.Should().Contain("not a bank's web listener");
        (await ExportAsync($"{web}/#{new string('A', 64)}")).Errors.Should().Contain("for another bank");
        (await ExportAsync(link)).ExitCode.Should().Be(0);
        (await ExportAsync(link)).Errors.Should().Contain("already exists");

        using HttpClient http = new();
        JsonNode expected = JsonNode.Parse(await http.GetStringAsync($"{web}/client.json"))!;
        expected["api"] = web;
        File.ReadAllText(member.Sub("site/client.json")).Should().Be(expected.ToJsonString()).And.NotContain("#");
        File.ReadAllText(member.Sub("site/tab/main.js")).Should().Be(member.Path);

        Task<RunResult> ExportAsync(string url) => RunAsync(member, "ui", "--export-client", "site", "--bank", url);
    }

    private static ProcessRunner StartBank(TempFolder data) =>
        Start(data, "bank", "--json", "--listen", AnyPort, "--web", AnyPort);

    private static async Task<(string Main, string Web)> AddressesAsync(ProcessRunner bank)
    {
        JsonNode listening = JsonNode.Parse(await bank.WaitForOutputAsync("listening"))!;
        return ($"{listening["address"]}", $"{listening["web"]}");
    }

    private static async Task<RunResult> RunAsync(TempFolder data, params string[] arguments)
    {
        await using ProcessRunner process = Start(data, arguments);
        return await process.WaitForExitAsync();
    }

    private static ProcessRunner Start(TempFolder data, params string[] arguments)
    {
        Directory.CreateDirectory(data.Sub("browser/tab"));
        File.WriteAllText(data.Sub("browser/index.html"), "<!doctype html>");
        File.WriteAllText(data.Sub("browser/tab/main.js"), data.Path);
        return ProcessRunner.Start(
            data, new Dictionary<string, string> { ["BLOCKCHAIN_BROWSER_FILES"] = data.Sub("browser") }, arguments);
    }

    private sealed class TwoMachinesFactAttribute : FactAttribute
    {
        public TwoMachinesFactAttribute() =>
            Skip = Environment.GetEnvironmentVariable("BLOCKCHAIN_BROWSER_FILES") is null
                ? "scripts/test --native runs it"
                : NetworkSpaces.WhyNot();
    }
}
