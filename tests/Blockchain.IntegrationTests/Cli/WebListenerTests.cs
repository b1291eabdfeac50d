using System.Net;
using System.Text.Json.Nodes;
using Blockchain.Infrastructure.Http;
using Blockchain.Infrastructure.Keys;
using Blockchain.IntegrationTests.Support;

namespace Blockchain.IntegrationTests.Cli;

public sealed class WebListenerTests
{
    [Fact]
    public async Task A_service_prints_no_secret_and_invite_prints_one_address()
    {
        using TempFolder data = new();
        await using ProcessRunner bank = await StartAsync(data);

        Uri link = new((await ProcessRunner.RunAsync(data, "invite", "--web")).Output);
        RunResult command = await ProcessRunner.RunAsync(data, "invite");

        using HttpClient http = new();
        (await http.GetStringAsync(link)).Should().Be("page");
        (await http.GetStringAsync(new Uri(link, "/client.json"))).Should().Contain("\"bank\":\"https://127.0.0.1:");
        command.Lines.Should().ContainSingle().Which.Should().Contain("https://").And.Contain(link.Fragment);
        bank.Kill();
        $"{await bank.WaitForExitAsync()}".Should().Contain(link.Authority).And.NotContain(link.Fragment[1..]);
    }

    [Fact]
    public async Task The_program_refuses_a_link_for_browsers_before_it_opens_or_claims_an_account()
    {
        using TempFolder data = new();
        await using ProcessRunner bank = await StartAsync(data);
        await File.WriteAllTextAsync(data.Sub("members.csv"), "name,balance\nben,5\n");
        await ProcessRunner.RunAsync(data, "admin", "import", data.Sub("members.csv"));
        string general = (await ProcessRunner.RunAsync(data, "invite", "--web")).Output.Trim();
        string personal = (await File.ReadAllTextAsync(data.Sub("bank", "invitations", "browser", "ben.txt"))).Trim();
        string main = (await File.ReadAllTextAsync(data.Sub("bank", "invitation"))).Split('#')[0];

        foreach ((string options, string link) in new[] { ("--name ann --bank", general), ("--yes --claim", personal) })
        {
            using TempFolder member = new();
            string[] client = ["client", "-c", "balance", .. options.Split(' ')];
            string before = await ReadAccountsAsync();
            RunResult refused = await ProcessRunner.RunAsync(member, [.. client, link]);
            string after = await ReadAccountsAsync();
            RunResult advised = await ProcessRunner.RunAsync(member, [.. client, main + new Uri(link).Fragment]);

            refused.ExitCode.Should().NotBe(0);
            refused.Errors.Should().Contain("is for browsers").And.Contain(main);
            after.Should().Be(before);
            advised.ExitCode.Should().Be(0, advised.ToString());
        }

        async Task<string> ReadAccountsAsync()
        {
            using IBankApi api = Rest.Bank(new Uri(main + new Uri(general).Fragment));
            return string.Join(' ', (await api.GetAccountsAsync(default)).Select(account => account.PublicKey));
        }
    }

    [Fact]
    public async Task A_command_sent_to_a_running_client_rejects_a_browser_link_without_waiting()
    {
        using TempFolder data = new();
        await using ProcessRunner bank = await StartAsync(data);
        string link = (await ProcessRunner.RunAsync(data, "invite", "--web")).Output.Trim();
        string main = (await File.ReadAllTextAsync(data.Sub("bank", "invitation"))).Trim();
        await using ProcessRunner ann = ProcessRunner.Start(data, "client", "--name", "ann", "--bank", main);
        await ann.SendLineAsync("balance");
        await ann.WaitForOutputAsync(".00");

        RunResult refused = await ProcessRunner.RunAsync(data, "client", "--name", "ann", "--bank", link, "-c", "b");

        refused.ExitCode.Should().Be(1, refused.ToString());
        refused.Errors.Should().Contain("is for browsers").And.NotContain("waiting for the bank");
    }

    [TerminalFact]
    public async Task At_a_terminal_invite_draws_the_code()
    {
        using TempFolder data = new();
        await using ProcessRunner bank = await StartAsync(data);

        await using PseudoTerminal invite = PseudoTerminal.Start(data, "xterm", "invite");

        (await invite.WaitForExitAsync()).Should().Be(0);
        await invite.Screen.UntilRowAsync("client --bank");
        await invite.Screen.UntilRowAsync("they add --follow");
        await invite.Screen.UntilRowAsync("████ ▄▄▄▄▄ █");
    }

    [Theory]
    [InlineData("--web-class 100", "need --web.")]
    [InlineData("--web-title \u00a0", "the title is empty")]
    [InlineData("--web-title Garden\u202eClub", "the title has the invisible directional mark U+202E at position 7")]
    [InlineData("--web-title 0123456789012345678901234567890123456789012345678901234567890", "the limit is 60")]
    [InlineData("--web 127.0.0.1:0 --web-proxy 8080", "expected IP addresses")]
    [InlineData("--web 127.0.0.1:0 --web-url https://bank.test/path", "without a path")]
    public async Task A_wrong_option_is_refused(string options, string error)
    {
        using TempFolder data = new();

        RunResult run = await ProcessRunner.RunAsync(data, ["bank", "--listen", "127.0.0.1:0", .. options.Split(' ')]);

        run.ExitCode.Should().Be(2);
        run.Errors.Should().Contain(error);
    }

    [Fact]
    public async Task The_hints_of_a_starting_bank_name_the_program_as_it_was_started()
    {
        using TempFolder data = new();

        await using ProcessRunner bank = await StartAsync(data, command: "./ledger");

        bank.Output.Text.Should().ContainAll("'./ledger invite'", "'./ledger invite --web'");
    }

    /// <summary>Step 4 of a restore, for a bank on loopback that members reach through a proxy.</summary>
    [Fact]
    public async Task A_restored_invitation_is_replaced_before_the_bank_starts()
    {
        using TempFolder data = new();
        Uri leaked;
        await using (ProcessRunner bank = await StartAsync(data, usesTls: false))
        {
            leaked = new((await ProcessRunner.RunAsync(data, "invite", "--web")).Output);
            await ProcessRunner.RunAsync(data, "backup", "monday");
            bank.Kill();
            await bank.WaitForExitAsync();
        }

        Directory.Move(data.Sub("bank"), data.Sub("lost"));
        await ProcessRunner.RunAsync(data, "restore", "monday");

        RunResult refused = await ProcessRunner.RunAsync(data, "invite", "--web", "--new");
        refused.ExitCode.Should().Be(1);
        refused.Errors.Should().Contain("was not replaced");
        (await File.ReadAllTextAsync(data.Sub("bank", "invitation"))).Should().NotContain(leaked.Fragment);

        RunResult replaced = await ProcessRunner.RunAsync(data, "invite", "--new");
        replaced.ExitCode.Should().Be(0, "{0}", replaced);
        await using ProcessRunner restored = await StartAsync(data, usesTls: false);
        Uri link = new((await ProcessRunner.RunAsync(data, "invite", "--web")).Output);
        replaced.Output.Should().Contain(link.Fragment);

        using HttpClient http = new();
        JsonNode challenge = JsonNode.Parse(await http.GetStringAsync(new Uri(link, "/challenge")))!;
        http.DefaultRequestHeaders.Add("Blockchain-Proof", $"{challenge["challenge"]}");
        (await ReadAsync(link)).Should().Be(HttpStatusCode.OK);
        (await ReadAsync(leaked)).Should().Be(HttpStatusCode.Forbidden);

        async Task<HttpStatusCode> ReadAsync(Uri invitation)
        {
            http.DefaultRequestHeaders.Authorization = new("Bearer", Pin.RightOf(invitation));
            using HttpResponseMessage response = await http.GetAsync(new Uri(link, "/ledger"));
            return response.StatusCode;
        }
    }

    private static async Task<ProcessRunner> StartAsync(
        TempFolder data, string command = "blockchain", bool usesTls = true)
    {
        string site = Directory.CreateDirectory(data.Sub("site")).FullName;
        await File.WriteAllTextAsync(Path.Combine(site, "index.html"), "page");
        string[] tls = usesTls ? ["--tls"] : [];
        ProcessRunner bank = ProcessRunner.Start(
            data,
            new Dictionary<string, string> { ["BLOCKCHAIN_BROWSER_FILES"] = site, ["BLOCKCHAIN_COMMAND"] = command },
            ["bank", "--listen", "127.0.0.1:0", "--web", "127.0.0.1:0", .. tls]);
        await bank.WaitForOutputAsync("invite --web");
        return bank;
    }
}
