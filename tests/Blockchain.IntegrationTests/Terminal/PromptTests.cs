using Blockchain.Bank;
using Blockchain.IntegrationTests.Support;

namespace Blockchain.IntegrationTests.Terminal;

/// <summary>The prompts of the built executable in a pseudo-terminal, as a person uses them.</summary>
public sealed class PromptTests : IAsyncLifetime
{
    private const string Up = "\u001b[A";
    private const string PasteStart = "\u001b[200~";
    private const string PasteEnd = "\u001b[201~";
    private readonly TempFolder _data = new();
    private BankHost _bank = null!;
    private string _address = string.Empty;

    public async ValueTask InitializeAsync()
    {
        _bank = BankHost.Build(new BankOptions { Listen = "127.0.0.1:0", DataDirectory = _data.Path });
        await _bank.StartAsync(CancellationToken.None);
        _address = _bank.Address.Authority;
    }

    public async ValueTask DisposeAsync()
    {
        await _bank.StopAsync();
        await _bank.DisposeAsync();
        _data.Dispose();
    }

    [TerminalFact]
    public async Task Two_people_pay_each_other_and_a_half_typed_line_survives_what_appears()
    {
        await using PseudoTerminal alice = await ClientAsync("alice");
        await using PseudoTerminal bob = await ClientAsync("bob");
        await alice.Screen.UntilRowAsync("bob joined");
        alice.Screen.Rows.Should().ContainMatch($"alice (account 1) · bank {_address} · no peers yet");
        await alice.TypeAsync("b 2 # half");
        await LineAsync(alice, "b 2 # half|");

        await bob.TypeAsync("t 1 2.50 lunch\r");
        await bob.Screen.UntilRowAsync("balance 10.00 -> 7.50");
        await alice.Screen.UntilRowAsync("bob pays alice 2.50: SUCCESS   new balance 12.50   lunch");
        await LineAsync(alice, "b 2 # half|");
        alice.Screen.Rows.Count(row => row.Contains("half", StringComparison.Ordinal)).Should().Be(1);
        await alice.TypeAsync("\r");
        await alice.Screen.UntilRowAsync("  2  bob  7.50");

        await alice.TypeAsync("q\r");
        (await alice.WaitForExitAsync()).Should().Be(0);
        await bob.TypeAsync("\u0004");
        (await bob.WaitForExitAsync()).Should().Be(0);
    }

    [TerminalFact]
    public async Task Lines_are_edited_completed_and_found_again()
    {
        await using PseudoTerminal alice = await ClientAsync("alice");
        await alice.TypeAsync("clock");
        await LineAsync(alice, "clock|");
        await alice.TypeAsync("\u0003");
        await alice.Screen.UntilRowAsync("> clock^C");
        await alice.TypeAsync("cloc\u0001\u001b[C\u001b[C\u001b[D\u0005k\r");
        await alice.Screen.UntilRowAsync("  alice, clock");
        await alice.TypeAsync("bal\t");
        await LineAsync(alice, "balance |");
        await alice.TypeAsync("a\t");
        await LineAsync(alice, "balance al|");
        await alice.TypeAsync("l\t");
        await LineAsync(alice, "balance all |");
        await alice.TypeAsync("\u0015" + Up);
        await LineAsync(alice, "clock|");
        await alice.TypeAsync("\u0015\u0012clo");
        await LineAsync(alice, "(search) 'clo': clock|");
        await alice.TypeAsync("\u0007\u0004");
        (await alice.WaitForExitAsync()).Should().Be(0);

        await using PseudoTerminal again = await ClientAsync("alice");
        await again.TypeAsync(Up);
        await LineAsync(again, "clock|");
        again.Screen.Line.Should().EndWith("> clock|", "the history is kept for the next time");
    }

    [TerminalTheory]
    [InlineData(PasteStart, PasteEnd)]
    [InlineData("", "")]
    public async Task A_pasted_row_pays_what_it_says_once_a_person_presses_enter(string start, string end)
    {
        await using PseudoTerminal alice = await ClientAsync("alice");
        await using PseudoTerminal bob = await ClientAsync("bob");
        await bob.TypeAsync($"{start}t alice 1\t2\rt\talice\t2\t7\r{end}");
        await bob.Screen.UntilRowAsync("Pasted 2 lines");
        await LineAsync(bob, "> t alice 1 2|");
        await bob.TypeAsync("\r");
        await bob.Screen.UntilRowAsync("balance 10.00 -> 9.00");
        await alice.Screen.UntilRowAsync("bob pays alice 1.00: SUCCESS   new balance 11.00   2");
        await LineAsync(bob, "> t alice 2 7|");
        await bob.TypeAsync("\r");
        await bob.Screen.UntilRowAsync("balance 9.00 -> 7.00");

        await alice.Screen.UntilRowAsync("bob pays alice 2.00: SUCCESS   new balance 13.00   7");
    }

    [TerminalFact]
    public async Task A_long_paste_is_taken_whole_and_the_terminal_is_left_as_it_was()
    {
        await using PseudoTerminal alice = await ClientAsync("alice");
        string[] lines = [.. Enumerable.Range(1, 400).Select(number => $"help clock # {number}.")];
        await alice.TypeAsync(PasteStart + string.Join('\r', lines) + PasteEnd);
        await alice.Screen.UntilRowAsync("Pasted 400 lines");
        foreach (string line in lines.Take(3))
        {
            await LineAsync(alice, $"> {line}|");
            await alice.TypeAsync("\r");
        }

        await LineAsync(alice, $"> {lines[3]}|");
        alice.Screen.Rows.Count(row => row == "    show the Lamport clock and the view").Should().Be(3);
        await alice.TypeAsync("\u0003\u0004");
        (await alice.WaitForExitAsync()).Should().Be(0);
        alice.Screen.Raw.Split("\u001b[?2004").Select(rest => rest[..1]).Skip(1).Should().Equal("h", "l");
    }

    [TerminalFact]
    public async Task Wide_and_combining_characters_keep_the_cursor_in_its_place()
    {
        await using PseudoTerminal alice = await ClientAsync("alice");
        await alice.TypeAsync("日本語e\u0301😀x\u0002\u0002");
        await LineAsync(alice, "日本語e\u0301|😀x");
        await alice.TypeAsync("\u007f\u007f");
        await LineAsync(alice, "日本|😀x");
        alice.Screen.Line.Should().EndWith("> 日本|😀x");
        await alice.TypeAsync("\u0005\u0015all; why; verify\r");
        await alice.Screen.UntilRowAsync("blocks verified");
        alice.Screen.Raw.Should().NotMatchRegex("\u001b\\[[0-9;]*m", "nothing is coloured");
    }

    [TerminalFact]
    public async Task Ctrl_Z_leaves_the_view_and_the_shell_brings_the_client_back()
    {
        // With job control and the terminal set right, as a shell does for who types at it.
        await using PseudoTerminal alice = PseudoTerminal.StartIn(
            _data, "xterm-256color", "set -m; {0}; stty sane; bg; sleep 0.3; echo stopped; read -r go; fg",
            "client", "--bank", $"http://{_address}", "--name", "alice");
        await LineAsync(alice, "> |");
        await alice.TypeAsync("trace on; delay 2s\r");
        await alice.Screen.UntilRowAsync("by 2s");
        await LineAsync(alice, "> |");
        await alice.TypeAsync("half\u001a");
        await alice.Screen.UntilRowAsync("stopped");
        (await _bank.Service.ReadAsync(process => process.View!.Members.Count, CancellationToken.None)).Should().Be(0);

        await alice.TypeAsync("go\r");
        await LineAsync(alice, "> |");
        alice.Screen.Rows.Should().ContainMatch("*'trace off' hides*").And.ContainMatch("delaying * by 2s");
        await alice.TypeAsync("b\r");
        await alice.Screen.UntilRowAsync("  1  alice  10.00");
        await alice.TypeAsync("q\r");
        (await alice.WaitForExitAsync()).Should().Be(0);
    }

    [TerminalFact]
    public async Task A_dumb_terminal_gets_no_control_sequence()
    {
        await using PseudoTerminal alice = PseudoTerminal.Start(
            _data, "dumb", "client", "--bank", $"http://{_address}", "--name", "alice");
        await alice.TypeAsync("b all\n");
        await alice.Screen.UntilRowAsync("total");
        await alice.TypeAsync("q\n");
        (await alice.WaitForExitAsync()).Should().Be(0);
        alice.Screen.Raw.Should().NotContain("\u001b");
    }

    [TerminalFact]
    public async Task The_bank_s_prompt_edits_lines_too_and_tells_who_comes_and_goes()
    {
        string address = $"127.0.0.1:{Ports.Free()}";
        await using PseudoTerminal bank = PseudoTerminal.Start(
            _data, "xterm", "bank", "--listen", address, "--data", _data.Sub("other"));
        await LineAsync(bank, "bank> |");
        await bank.TypeAsync("prnt\r");
        await bank.Screen.UntilRowAsync("no such command: prnt. Did you mean print?");
        await bank.TypeAsync("cli\t");
        await LineAsync(bank, "bank> clients |");
        await bank.TypeAsync("\r");
        await bank.Screen.UntilRowAsync("client_id");
        await bank.TypeAsync(Up);
        await LineAsync(bank, "bank> clients |");
        await bank.TypeAsync("\u0003");
        await bank.Screen.UntilRowAsync("bank> clients ^C");

        await bank.TypeAsync("half");
        RunResult guest = await InProcess.RunAsync(
            _data, "client", "--bank", $"http://{address}", "--name", "guest", "-c", "b");
        guest.ExitCode.Should().Be(0, guest.ToString());
        await bank.Screen.UntilRowAsync("guest joined");
        await bank.Screen.UntilRowAsync("guest left");
        await LineAsync(bank, "bank> half|");
        await bank.TypeAsync("\u0015\u0004");
        (await bank.WaitForExitAsync()).Should().Be(0);
    }

    [TerminalFact]
    public async Task A_question_does_not_take_a_pasted_command_as_its_answer()
    {
        await using PseudoTerminal alice = await ClientAsync("alice");
        await alice.TypeAsync($"{PasteStart}withdraw 4 x2 beers\rwithdraw 1\r{PasteEnd}");
        await alice.Screen.UntilRowAsync("Pasted 2 lines");
        await alice.TypeAsync("\r");
        await LineAsync(alice, "[y/N] |");
        await alice.TypeAsync("\r");
        await LineAsync(alice, "> withdraw 1|");
    }

    [TerminalTheory]
    [InlineData("\u0003")]
    [InlineData("\u0004")]
    public async Task Interrupting_the_bank_s_question_drops_the_rest_of_its_line(string key)
    {
        string address = $"127.0.0.1:{Ports.Free()}";
        await using PseudoTerminal bank = PseudoTerminal.Start(
            _data, "xterm", "bank", "--listen", address, "--data", _data.Sub("other"));
        await LineAsync(bank, "bank> |");
        string[] balance = ["client", "--bank", $"http://{address}", "--name", "guest", "-c", "b"];
        await InProcess.RunAsync(_data, balance);

        await bank.TypeAsync("deposit guest 3 / 3; deposit guest 7\r");
        await LineAsync(bank, "[y/N] |");
        await bank.TypeAsync(key);
        await LineAsync(bank, "bank> |");

        (await InProcess.RunAsync(_data, balance)).Output.Should().Contain("10.00");
    }

    [Fact]
    public async Task Redirected_output_has_no_control_sequence()
    {
        RunResult result = await InProcess.RunAsync(
            _data, "client", "--bank", $"http://{_address}", "--name", "alice", "-c", "all; why; help; verify");
        result.ExitCode.Should().Be(0, result.ToString());
        (result.Output + result.Errors).Should().NotContain("\u001b");
    }

    private static Task LineAsync(PseudoTerminal terminal, string end) => terminal.Screen.UntilAsync(
        screen => screen.Line.EndsWith(end, StringComparison.Ordinal), $"'{end}'");

    private async Task<PseudoTerminal> ClientAsync(string name)
    {
        PseudoTerminal terminal = PseudoTerminal.Start(
            _data, "xterm-256color", "client", "--bank", $"http://{_address}", "--name", name);
        await LineAsync(terminal, "> |");
        return terminal;
    }
}
