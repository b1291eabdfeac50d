using Blockchain.Bank;
using Blockchain.IntegrationTests.Support;

namespace Blockchain.IntegrationTests.Terminal;

public sealed class AccountChoiceTests
{
    [TerminalFact]
    public async Task Pasting_an_invitation_again_opens_an_account_only_on_request()
    {
        using TempFolder data = new();
        await using BankHost bank = await StartBankAsync(data, tls: true);
        string invitation = bank.Invitation!.ToString();

        await RunAsync(
            data, invitation, "ann (account 1)", ("Name your account:", "Ann Lee"), ("Invalid name", "ann"),
            ("named ann? [Y/n]", ""));
        invitation = (await InProcess.RunAsync(data, "invite", "--new")).Output.Split('"')[1];
        await RunAsync(data, invitation, "ann (account 1)", ("Continue as ann? [Y/n]", ""));
        await RunAsync(
            data, invitation, "ben (account 2)", ("Continue as", "n"), ("Name your", "ben"), ("named ben?", "y"));
        await RunAsync(
            data, invitation, "ann (account 1)", ("Account to use", "an"), ("named an? [y/N]", "n"), ("use", "ANN"));

        using TempFolder otherMachine = new();
        await using PseudoTerminal other = PseudoTerminal.Start(otherMachine, "xterm", "client", "--bank", invitation);
        await other.Screen.UntilRowAsync("Name your account:");
        await other.TypeAsync("ann\r");
        await other.Screen.UntilRowAsync("ann is taken");
        await other.TypeAsync("q\r");
        (await other.WaitForExitAsync()).Should().Be(1);
        await InProcess.RunAsync(data, "backup", data.Sub("key"), "--name", "ann");
        await InProcess.RunAsync(otherMachine, "restore", data.Sub("key"), "--name", "ann");
        await RunAsync(otherMachine, invitation, "ann (account 1)", ("Continue as ann? [Y/n]", ""));
        (await bank.Service.ReadAsync(process => process.Ledger.Accounts.Count, default)).Should().Be(2);
    }

    [TerminalFact]
    public async Task A_generated_name_does_not_suggest_another_account()
    {
        using TempFolder data = new();
        await using BankHost bank = await StartBankAsync(data, tls: false);

        await RunAsync(data, bank.Address.Authority, "client-a (account 1)");
        RunResult script = await ProcessRunner.RunAsync(
            data, "client", "--bank", bank.Address.Authority, "-c", "b");

        script.Output.Should().StartWith("2  client-2  10.00");
    }

    private static async Task<BankHost> StartBankAsync(TempFolder data, bool tls)
    {
        BankHost bank = BankHost.Build(new() { DataDirectory = data.Path, Listen = "127.0.0.1:0", Tls = tls });
        await bank.StartAsync(default);
        return bank;
    }

    private static async Task RunAsync(
        TempFolder data, string bank, string greeting, params (string Shown, string Answer)[] dialog)
    {
        await using PseudoTerminal terminal = PseudoTerminal.Start(data, "xterm", "client", "--bank", bank);
        foreach ((string shown, string answer) in dialog)
        {
            await terminal.Screen.UntilRowAsync(shown);
            await terminal.TypeAsync($"{answer}\r");
        }

        await terminal.Screen.UntilRowAsync(greeting);
        await terminal.Screen.UntilAsync(screen => screen.Line.EndsWith("> |", StringComparison.Ordinal), "the prompt");
        await terminal.TypeAsync("\u0003");
        await terminal.Screen.UntilRowAsync("To quit, press Ctrl-C again");
        await terminal.TypeAsync("\u0003");
        (await terminal.WaitForExitAsync()).Should().Be(0);
    }
}
