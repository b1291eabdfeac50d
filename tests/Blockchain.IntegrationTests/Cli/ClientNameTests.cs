using Blockchain.Bank;
using Blockchain.IntegrationTests.Support;

namespace Blockchain.IntegrationTests.Cli;

/// <summary>A <c>--name</c> that is new, mistyped or in another case. Each test starts with alice's account.</summary>
public sealed class ClientNameTests : IAsyncLifetime
{
    private const string Hint = "Did you mean --name alice?";

    private readonly TempFolder _data = new();
    private BankHost _bank = null!;

    private string Bank => _bank.Address.Authority;

    private IEnumerable<string?> Folders => Directory.GetDirectories(_data.Sub("clients")).Select(Path.GetFileName);

    private bool IgnoresCase => Directory.Exists(_data.Sub("CLIENTS"));

    public async ValueTask InitializeAsync()
    {
        _bank = await StartBankAsync(_data);
        (await RunAsync("alice")).ExitCode.Should().Be(0);
    }

    public async ValueTask DisposeAsync()
    {
        await _bank.DisposeAsync();
        _data.Dispose();
    }

    [Theory]
    [InlineData("bob", false)]
    [InlineData("alice2", false)]
    [InlineData("alcie", true)]
    public async Task A_new_account_is_announced_once_on_standard_error(string name, bool isSimilar)
    {
        RunResult first = await RunAsync(name);

        first.Output.Should().Be($"2  {name}  10.00");
        first.Errors.Should().Contain($"a new account named {name}.");
        first.Errors.Contains(Hint).Should().Be(isSimilar);
        (await RunAsync(name)).Errors.Should().BeEmpty();
    }

    [Fact]
    public async Task A_new_account_is_still_announced_after_an_attempt_that_reached_no_bank()
    {
        await _bank.StopAsync();
        await RunAsync("alcie", "help");
        await _bank.DisposeAsync();
        _bank = await StartBankAsync(_data);

        (await RunAsync("alcie")).Errors.Should().ContainAll("a new account named alcie.", Hint);
    }

    [Fact]
    public async Task Another_case_suggests_the_local_account_instead_of_a_recovery()
    {
        RunResult result = await RunAsync("Alice");

        Folders.Should().Equal("alice");
        result.ExitCode.Should().Be(IgnoresCase ? 0 : 1);
        result.Errors.Should().NotContain("recover").And.Match(IgnoresCase ? "" : $"*{Hint}*give --name alice.");
    }

    [Fact]
    public async Task The_json_of_the_refusal_is_that_of_any_taken_name()
    {
        using TempFolder elsewhere = new();
        RunResult usual = await InProcess.RunAsync(
            elsewhere, "client", "--bank", Bank, "--name", "Alice", "-c", "b", "--json");

        RunResult result = await RunAsync("Alice", "b", "--json");

        usual.Output.Should().Contain("client recover");
        (result.Output == usual.Output).Should().Be(!IgnoresCase, result.ToString());
    }

    [TerminalFact]
    public async Task The_prompt_suggests_it_too()
    {
        await using PseudoTerminal terminal =
            PseudoTerminal.Start(_data, "xterm", "client", "--bank", Bank, "--name", "Alice");

        await terminal.Screen.UntilRowAsync(IgnoresCase ? "alice (account 1)" : "this name is taken");
    }

    [Fact]
    public async Task Another_case_leaves_no_folder_if_no_bank_answers()
    {
        await _bank.StopAsync();

        await RunAsync("Alice", "help");

        Folders.Should().Equal("alice");
    }

    [Fact]
    public async Task Another_case_can_have_an_account_at_another_bank()
    {
        using TempFolder elsewhere = new();
        await using BankHost other = await StartBankAsync(elsewhere);
        string[] command = ["client", "--bank", other.Address.Authority, "--name", "Alice", "-c", "b"];

        await InProcess.RunAsync(_data, command);
        RunResult again = await InProcess.RunAsync(_data, command);

        (again is { Output: "1  Alice  10.00", Errors: "" }).Should().Be(!IgnoresCase, again.ToString());
    }

    [Fact]
    public async Task Recovery_makes_no_key_for_an_account_whose_key_is_here()
    {
        await RunAsync("bob");
        (await RunAsync("alice", "guardians 1 bob")).ExitCode.Should().Be(0);

        RunResult result = await InProcess.RunAsync(_data, "client", "recover", "--bank", Bank, "--name", "Alice");

        result.ExitCode.Should().Be(0, result.ToString());
        result.Output.Should().Contain("is on this machine").And.EndWith(IgnoresCase ? "Alice" : "--name alice");
        Folders.Should().BeEquivalentTo("alice", "bob");
    }

    [Theory]
    [InlineData("client new-key")]
    [InlineData("client rejoin")]
    [InlineData("client recover --bank BANK")]
    [InlineData("backup DEST")]
    [InlineData("token")]
    public async Task Other_subcommands_suggest_a_similar_name(string command)
    {
        IEnumerable<string> words =
            command.Replace("BANK", Bank).Split(' ').Select(word => word == "DEST" ? _data.Sub("backup") : word);

        RunResult result = await InProcess.RunAsync(_data, [.. words, "--name", "alcie"]);

        (result.ExitCode, result.Output).Should().Be((1, ""));
        result.Errors.Should().Contain(Hint);
        Folders.Should().Equal("alice");
    }

    private static async Task<BankHost> StartBankAsync(TempFolder data)
    {
        BankHost bank = BankHost.Build(new BankOptions { Listen = "127.0.0.1:0", DataDirectory = data.Path });
        await bank.StartAsync(default);
        return bank;
    }

    private Task<RunResult> RunAsync(string name, string commands = "b", params string[] options) =>
        InProcess.RunAsync(_data, ["client", "--bank", Bank, "--name", name, "-c", commands, .. options]);
}
