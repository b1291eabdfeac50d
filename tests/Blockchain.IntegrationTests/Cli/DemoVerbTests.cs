using System.Globalization;
using System.Net;
using System.Net.Sockets;
using System.Text.Json;
using Blockchain.IntegrationTests.Support;

namespace Blockchain.IntegrationTests.Cli;

/// <summary>`demo` from its first line to its last process.</summary>
[Collection(Ports.DefaultBankPort)]
public sealed class DemoVerbTests : IDisposable
{
    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(60);
    private readonly TempFolder _data = new();

    public void Dispose() => _data.Dispose();

    [Fact]
    public async Task The_race_is_played_the_ledgers_are_verified_and_nothing_is_left_behind()
    {
        using TcpListener usual = Occupy(8_000);
        await using ProcessRunner demo = Start();
        demo.CloseInput();

        RunResult result = await demo.WaitForExitAsync(Patience);

        result.ExitCode.Should().Be(0, result.ToString());
        result.Output.Should().Contain("Port 8000 is in use, so the bank takes ");
        result.Output.Should().Contain("carol pays alice 12.00").And.Contain("bob pays carol 5.00");
        result.Lines.Should().ContainMatch("* 0-* membership blocks *");
        result.Output.Should().MatchRegex(@"alice +22.00\s+2 +bob +5.00\s+3 +carol +3.00")
            .And.MatchRegex(
                @"appended  previous (\w+)  hash (\w+)\n.*inserted  previous \1  hash (\w+)\n"
                    + @".*rehashed  previous \3  hash (?!\2)(\w+), was \2\n[\s\S]* head \4,");
        result.Lines.Should().ContainSingle(line => line.StartsWith("verified: ", StringComparison.Ordinal)).Which
            .Should().Contain("all 3 clients").And.Contain("30.00");
        Directory.GetDirectories(_data.Path, "blockchain-demo-*").Should().BeEmpty();
    }

    [Fact]
    public async Task A_second_run_on_kept_data_does_not_claim_the_opening_balances()
    {
        foreach (string expected in (string[])["Each has 10.00.", "They continue the ledger"])
        {
            await using ProcessRunner demo = Start("--port", "0", "--data", _data.Sub("kept"));
            demo.CloseInput();

            (await demo.WaitForExitAsync(Patience)).Output.Should().Contain(expected).And.Contain("verified: ");
        }
    }

    [Fact]
    public async Task A_port_that_was_asked_for_and_is_in_use_is_one_line()
    {
        using TcpListener taken = new(IPAddress.Loopback, 0);
        taken.Start();
        string port = ((IPEndPoint)taken.LocalEndpoint).Port.ToString(CultureInfo.InvariantCulture);

        RunResult result = await InProcess.RunAsync(_data, "demo", "--port", port);

        result.ExitCode.Should().Be(1, result.ToString());
        result.Errors.Split('\n').Should().ContainSingle().Which.Should().Contain(port).And.Contain("--port");
    }

    [Fact]
    public async Task Its_processes_end_with_it_even_when_it_is_killed()
    {
        await using ProcessRunner demo = Start("--port", "0", "--delay", "5s");
        string address = (await demo.WaitForOutputAsync("A bank at ", Patience)).Split(' ')[3];
        Uri bank = new(address);
        await demo.WaitForOutputAsync("The race", Patience);
        await demo.WaitForOutputAsync("delayed by 5 s", Patience);
        Uri[] clients = await MembersAsync(bank);

        demo.Kill();

        clients.Should().HaveCount(3);
        foreach (Uri process in clients.Append(bank))
        {
            await Conditions.UntilRefusedAsync(process);
        }
    }

    [UnixFact]
    public async Task Ctrl_C_stops_everything_and_ends_with_130()
    {
        await using ProcessRunner demo = Start("--port", "0", "--delay", "5s");
        Uri bank = new((await demo.WaitForOutputAsync("A bank at ", Patience)).Split(' ')[3]);
        demo.Signal(UnixSignal.Interrupt);

        (await demo.WaitForExitAsync()).ExitCode.Should().Be(130);
        await Conditions.UntilRefusedAsync(bank);
        Directory.GetDirectories(_data.Path, "blockchain-demo-*").Should().BeEmpty();
    }

    [Theory]
    [InlineData("--clients", "2")]
    [InlineData("--clients", "17")]
    [InlineData("--deposit", "-1")]
    [InlineData("--delay", "2m")]
    [InlineData("--port", "65536")]
    public async Task A_wrong_setting_is_one_line_and_exit_2(string option, string value)
    {
        RunResult result = await InProcess.RunAsync(_data, "demo", option, value);

        result.ExitCode.Should().Be(2, result.ToString());
        result.Errors.Split('\n').Should().ContainSingle().Which.Should().StartWith($"blockchain: {option}");
    }

    private static TcpListener Occupy(int port)
    {
        TcpListener listener = new(IPAddress.Loopback, port);
        try
        {
            listener.Start();
        }
        catch (SocketException)
        {
            // Somebody else has it, which serves as well.
        }

        return listener;
    }

    private static async Task<Uri[]> MembersAsync(Uri bank)
    {
        using HttpClient http = new();
        using JsonDocument view = JsonDocument.Parse(await http.GetStringAsync(new Uri(bank, "/members")));
        return
        [
            .. view.RootElement.GetProperty("members").EnumerateArray()
                .Select(member => new Uri(member.GetProperty("endpoint").GetString()!)),
        ];
    }

    private ProcessRunner Start(params string[] more)
    {
        // Its temporary folder is made below the test's.
        Dictionary<string, string> environment = new()
        {
            ["TMPDIR"] = _data.Path,
            ["TMP"] = _data.Path,
            ["TEMP"] = _data.Path,
        };
        return ProcessRunner.Start(_data, environment, ["demo", .. more]);
    }
}
